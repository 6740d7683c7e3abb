/// What Kafka says of a partition beside its replicas.
package struct PartitionCondition: Hashable, Sendable {
    /// The nodes that have all its data; nil: all nodes that hold a replica.
    package var inSync: [String]?
    /// Those of ``inSync`` that have all confirmed data, but do not follow the leader now.
    package var eligible: [String] = []
    /// Whether it has no leader now.
    package var isLeaderless = false
    /// Whether its replicas are being changed.
    package var isBeingReassigned = false
    /// Whether it has observers, or placement constraints that a plan cannot express.
    package var isBound = false

    package init() {}
}
