import Placement

/// How the planner is asked.
extension Coordinator {
    /// Up to this many pairs of a node and a partition, a plan provably copies as little as possible.
    private static let largestExactPlan = 100_000
    /// How much of a node's capacity balancing leaves free, in thousandths, because replicas grow and shrink.
    static let balanceReserve: UInt32 = 100

    /// How often a plan is made again because some of its moves are sent elsewhere.
    private static let mostRetries = 4

    /// Whether any successor still has replicas to take over. Partitions that cannot be changed now do not count.
    ///
    /// - Complexity: O(replicas) while a node is replaced.
    var isReplacing: Bool {
        let replaced = Set(basis.nodes.lazy.filter { $0.successor != nil }.map(\.id))
        guard !replaced.isEmpty else { return false }
        if target.goals.contains(where: { $0.isActive && $0.move.remove.contains(where: replaced.contains) }) {
            return true
        }
        let stuck = Set(basis.refused.map(\.partition))
        return basis.partitions.contains { partition in
            let left = partition.replicas.filter(replaced.contains)
            return !left.isEmpty && !stuck.contains(partition.id) && !isCancelled(partition.id, relieving: left)
        }
    }

    /// Makes a plan.
    ///
    /// The planner knows one capacity for each node. It does not know that a replica has to fit on one of the node's
    /// disks, or that it counts against a broker's quotas with what it reserves. That is bin packing across the moves
    /// of a plan, so a move that exceeds such a limit is sent elsewhere by another plan.
    ///
    /// - Throws: `PlacementError` if the input contradicts itself.
    func plan(
        _ basis: PlanBasis, for purposes: Set<Move.Class> = Set(Move.Class.allCases)
    ) throws(PlacementError) -> Plan {
        var basis = basis
        let known = Set(basis.nodes.map(\.id))
        basis.nodes += basis.expected.filter { !known.contains($0.id) }
        var plan = try Coordinator.solve(basis, purposes)
        for _ in 0..<Self.mostRetries {
            let rules = basis.rulesAgainstExceededLimits(in: plan)
            // A partition without another place gets its misfit again.
            guard !Set(rules).isSubset(of: basis.refusedTargets) else { break }
            basis.refusedTargets += rules
            plan = try Coordinator.solve(basis, purposes)
        }
        return plan
    }

    private static func solve(_ basis: PlanBasis, _ purposes: Set<Move.Class>) throws(PlacementError) -> Plan {
        let purposes = basis.areRacksInDoubt ? purposes.intersection([.recover, .drain]) : purposes
        guard !basis.isByLoad else { return try solveByLoad(basis, purposes) }
        // With capacities the planner cannot prove that it copies as little as possible. Usually there is room anyway.
        let open = try solve(basis, on: basis.nodes, purposes)
        guard !basis.rooms.easilyHold(open.moves, reserving: balanceReserve) else { return open }
        return try solve(basis, on: basis.rooms.limiting(basis.nodes, holding: basis.partitions), purposes)
    }

    private static func policy(of basis: PlanBasis, _ purposes: Set<Move.Class>) -> Policy {
        var policy = Policy(
            rules: basis.constraints + basis.softRules, purposes: purposes, balanceReserve: balanceReserve)
        policy.unbalancedTopics = basis.unbalancedTopics
        policy.lastResorts = basis.avoided
        policy.expected = basis.expected.map(\.id)
        return policy
    }

    private static func solveByLoad(_ basis: PlanBasis, _ purposes: Set<Move.Class>) throws(PlacementError) -> Plan {
        var policy = policy(of: basis, purposes)
        (policy.loadTolerance, policy.takers) = (LoadTrigger.tolerance, basis.takers)
        if basis.permissions.joiners.isEmpty { policy.refinements.insert(.onlyIfUneven) }
        let (nodes, partitions) = basis.weighed
        var plan = try Planner(policy: policy).plan(nodes: nodes, partitions: partitions)
        for index in plan.moves.indices {
            plan.moves[index].bytes = basis.partition(plan.moves[index].partition)?.bytes ?? 0
        }
        // The bound is about counts.
        plan.lowerBound = 0
        return plan
    }

    private static func solve(
        _ basis: PlanBasis, on nodes: [Node], _ purposes: Set<Move.Class>
    ) throws(PlacementError) -> Plan {
        func plan(_ solver: Policy.Solver) throws(PlacementError) -> Plan {
            var policy = policy(of: basis, purposes)
            policy.solver = solver
            return try Planner(policy: policy).plan(nodes: nodes, partitions: basis.partitions)
        }
        let fast = try plan(.fast)
        // If fewer copies might be enough, the slower solver is worth its time.
        let isSmall = basis.nodes.count * basis.partitions.count <= largestExactPlan
        return fast.replicaMoves > fast.lowerBound && isSmall ? try plan(.exact) : fast
    }
}
