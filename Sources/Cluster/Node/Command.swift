public import SWIM

/// The commands that a node's owner can give.
public enum Command: Hashable, Codable, Sendable {
    /// Join the cluster through these members. If none of them answers, join through the remembered members of an
    /// earlier run.
    case join(seeds: [Endpoint], remembered: [Endpoint] = [])
    /// Leave the cluster for good.
    case leave
    /// The local broker's replicas, all of them. Replaces the last report; cheap if little changed.
    case report([ReplicaReport])
    /// Accept an operator's directive. This has no effect if `ClusterNode.objection(to:)` returns an objection.
    case direct(Directive)
    /// The local broker is gone. Until its next report none of its replicas counts as caught up, and this node gets no
    /// new ones.
    case brokerAbsent
}
