/// Decides which node should hold each replica.
///
/// The planner optimises in this order: rules and capacities; missing replicas; an even spread over failure domains;
/// replicas per node; replicas of a topic per node (if data moves anyway); leaders per node; replicas copied; changes
/// of leader; bytes copied. The counts are as even as possible: no exchange improves them. With `Policy.Solver.fast`
/// the number of moves is near `Plan.lowerBound`, which the plan states too. With `exact` it is the least possible.
///
/// With `Policy.loadTolerance` it evens out bytes and traffic instead of the counts. Rules, capacities, missing
/// replicas and failure domains still come first.
///
/// What it guarantees:
/// - The same input gives the same plan, to the byte. The order of the nodes and partitions does not matter.
/// - Once a plan is carried out, the next one is empty.
/// - A replica is given up only if there are others. A replica on a draining node stays if no other node can hold it,
///   and a partition whose replicas are all on dead nodes is left alone. Both are refused with a reason.
///
/// Each call reads all nodes and partitions again. To plan repeatedly, use `Assignment`.
public struct Planner: Sendable {
    /// What plans respect, and how hard the planner tries.
    public var policy: Policy

    /// Creates a planner.
    public init(policy: Policy = Policy()) { self.policy = policy }

    /// Finds the moves that make an assignment as good as possible.
    ///
    /// O(replicas × domains) for a change of one node.
    ///
    /// - Parameters:
    ///   - nodes: every node that exists or holds a replica, in any order.
    ///   - partitions: every partition with its present replicas, in any order. A partition without replicas is placed
    ///     for the first time.
    /// - Returns: The moves, the resulting assignment, and what was impossible.
    /// - Throws: `PlacementError` if the input contradicts itself. A replica without a place is no error.
    public func plan(nodes: [Node], partitions: [Partition]) throws(PlacementError) -> Plan {
        var assignment = try Assignment(nodes: nodes, partitions: partitions, policy: policy)
        return assignment.planOnce()
    }

    /// Returns the score of an assignment.
    ///
    /// - Throws: `PlacementError` if the input contradicts itself.
    public func score(nodes: [Node], partitions: [Partition]) throws(PlacementError) -> Score {
        try Assignment(nodes: nodes, partitions: partitions, policy: policy).score
    }
}
