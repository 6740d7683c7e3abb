/// An assignment of replicas to nodes that can be planned again and again.
///
/// Feed it events (`update`, `setReplicas`), ask for a `plan`, and `apply` the plan when it has been carried out. To
/// plan once, use `Planner`.
public struct Assignment: Sendable {
    /// What plans respect, and how hard the planner tries.
    public let policy: Policy
    /// The present partitions, ordered by name. The first replica leads.
    public internal(set) var partitions: [Partition]
    var draft: Draft
    /// The rank of each topic in the order of their names.
    private(set) var topics: [String: Int32] = [:]

    /// The present nodes, ordered by id.
    public var nodes: [Node] { draft.topology.nodes }
    /// The score of the assignment. O(nodes).
    public var score: Score { Score(draft, faults: draft.faults) }

    /// Creates an assignment. O(replicas).
    ///
    /// - Parameters:
    ///   - nodes: every node that exists or holds a replica, in any order.
    ///   - partitions: every partition with its present replicas, in any order.
    ///   - policy: what to respect, and how hard to try.
    /// - Throws: `PlacementError` if the input contradicts itself.
    public init(nodes: [Node], partitions: [Partition], policy: Policy = Policy()) throws(PlacementError) {
        self.policy = policy
        let (sorted, ranks, count) = Catalog.sorted(partitions)
        self.partitions = sorted
        for (position, rank) in ranks.enumerated() where position == 0 || ranks[position - 1] != rank {
            topics[sorted[position].id.topic] = rank
        }
        draft = try Self.draft(Topology(nodes, policy), sorted, ranks, count, policy)
    }

    private static func draft(
        _ topology: Topology, _ sorted: [Partition], _ ranks: [Int32], _ topics: Int, _ policy: Policy
    ) throws(PlacementError) -> Draft {
        var rules = RuleSets(policy.rules)
        let catalog = try Catalog(
            sorted, ranks: ranks, topics: topics, nodes: topology.count, rules: &rules,
            unbalanced: policy.unbalancedTopics)
        rules.compile(topology)
        var start: [Int32] = [0]
        var holders: [Int32] = []
        start.reserveCapacity(sorted.count + 1)
        holders.reserveCapacity(sorted.count * 3)
        for partition in sorted {
            holders += try self.holders(partition.replicas, of: partition.id, on: topology)
            start.append(Int32(holders.count))
        }
        return Draft(topology, catalog, rules, Purposes(policy.purposes), start: start, holders: holders)
    }

    /// The numbers of the nodes in a partition's list of replicas.
    static func holders(
        _ replicas: [String], of id: PartitionID, on topology: Topology
    ) throws(PlacementError) -> [Int32] {
        var holders: [Int32] = []
        holders.reserveCapacity(replicas.count)
        for name in replicas {
            guard let node = topology.numbers[name] else { throw .unknownNode(id, node: name) }
            if holders.contains(node) { throw .duplicateReplica(id, node: name) }
            holders.append(node)
        }
        return holders
    }

    /// Makes a plan for the best assignment. The present assignment does not change.
    ///
    /// O(replicas).
    public mutating func plan() -> Plan {
        var copy = self
        return copy.planOnce()
    }

    /// Makes a plan. The draft cannot be used afterwards.
    mutating func planOnce() -> Plan {
        let before = score
        var isOptimal = draft.solve(policy)
        if draft.topology.hasCapacities, settleCapacities() { isOptimal = false }
        return Plan(&draft, of: partitions, before: before, isOptimal: isOptimal)
    }

    /// Plans on from the result until nothing moves. With capacities the order of the moves matters, because one that
    /// has moved makes room for others. So after the plan is carried out, nothing is left to do. O(replicas).
    ///
    /// - Returns: Whether this has changed the plan.
    private mutating func settleCapacities() -> Bool {
        var hasChanged = false
        for _ in 0..<Self.mostRounds {
            var outcome = draft
            let plan = Plan(&outcome, of: partitions, before: Score(), isOptimal: false)
            let planned = plan.assignment
            guard var next = try? Assignment(nodes: nodes, partitions: planned, policy: policy) else {
                return hasChanged
            }
            _ = next.draft.solve(policy)
            let more = Plan(&next.draft, of: planned, before: Score(), isOptimal: false)
            if more.isEmpty { return hasChanged }
            var start: [Int32] = [0]
            var holders: [Int32] = []
            for partition in more.assignment {
                holders += partition.replicas.compactMap { draft.topology.numbers[$0] }
                start.append(Int32(holders.count))
            }
            draft.adopt(start: start, holders: holders)
            hasChanged = true
        }
        return hasChanged
    }

    private static let mostRounds = 16
}
