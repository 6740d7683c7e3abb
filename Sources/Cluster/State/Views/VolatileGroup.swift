import Placement

/// A group that keeps its messages only in memory, and has no replica to spare. A restart of a member can lose them.
struct VolatileGroup: Hashable, Codable, Sendable {
    var partition: PartitionID
    /// The nodes that it cannot do without.
    var nodes: [String]
    /// Whether it has a leader, so that a drain can copy its messages.
    var isLed: Bool
    /// Whether the broker has a procedure for this very group.
    var hasProcedure: Bool
}
