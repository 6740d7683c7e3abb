/// The quality of an assignment. Every number is 0 or 1 in the best case.
public struct Score: Hashable, Sendable {
    /// Replicas that should exist and do not, including those on dead nodes.
    public var missing: Int
    /// Replicas beyond the fair number in their failure domain, over all partitions and levels. The fair number is an
    /// even share among the domains with a node that keeps its replicas, rounded up. So three replicas in the only rack
    /// are no excess. If these numbers alone would let a domain go short, as four replicas may leave one of three racks
    /// empty, the replicas that a domain lacks of its share, rounded down, count too.
    public var spreadExcess: Int
    /// The largest difference in replica counts between two nodes of equal weight that are up.
    public var replicaSpread: Int
    /// The largest difference in leader counts between two nodes of equal weight that are up.
    public var leaderSpread: Int
    /// Partitions without a live replica.
    public var leaderless: Int
    /// Partitions with two replicas in one innermost failure domain, whose loss takes both. Unlike `spreadExcess` this
    /// counts what is unavoidable, such as three replicas over two racks.
    public var underSpread: Int
    /// Replicas that a rule forbids, and pinned replicas that do not exist.
    public var ruleViolations: Int
    /// Nodes that hold more bytes than their capacity.
    public var overCapacity: Int

    /// Creates a score.
    public init(
        missing: Int = 0, spreadExcess: Int = 0, replicaSpread: Int = 0, leaderSpread: Int = 0, leaderless: Int = 0,
        underSpread: Int = 0, ruleViolations: Int = 0, overCapacity: Int = 0
    ) {
        self.missing = missing
        self.spreadExcess = spreadExcess
        self.replicaSpread = replicaSpread
        self.leaderSpread = leaderSpread
        self.leaderless = leaderless
        self.underSpread = underSpread
        self.ruleViolations = ruleViolations
        self.overCapacity = overCapacity
    }
}
