import Placement
import SWIM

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
        guard !replaced.isEmpty, !PlanningMutant.evensOutAmidReplacement.isActive else { return false }
        if target.goals.contains(where: { $0.isActive && $0.move.remove.contains(where: replaced.contains) }) {
            return true
        }
        let stuck = Set(basis.refused.map(\.partition))
        return basis.partitions.contains { partition in
            let left = partition.replicas.filter(replaced.contains)
            return !left.isEmpty && !stuck.contains(partition.id) && !isCancelled(partition.id, relieving: left)
        }
    }

    /// Makes a plan. The planner knows only disks, and upper limits for racks. So a move that exceeds another limit of
    /// its node, or that leaves a rack without a replica, is sent elsewhere.
    ///
    /// - Throws: `PlacementError` if the input contradicts itself.
    func plan(
        _ basis: PlanBasis, for purposes: Set<Move.Class> = Set(Move.Class.allCases)
    ) throws(PlacementError) -> Plan {
        var basis = basis
        var plan = try carefulPlan(basis, for: purposes)
        for _ in 0..<Self.mostRetries {
            let rules = basis.rulesAgainstExceededLimits(in: plan) + basis.rulesAgainstVacatedRacks(in: plan)
            // A partition without another place gets its misfit again.
            guard !Set(rules).isSubset(of: basis.refusedTargets) else { break }
            basis.refusedTargets += rules
            plan = try carefulPlan(basis, for: purposes)
        }
        return plan
    }

    /// Nodes on probation get a replica only for a partition that has no other place.
    private func carefulPlan(_ basis: PlanBasis, for purposes: Set<Move.Class>) throws(PlacementError) -> Plan {
        var plan: Plan = try promptPlan(basis, for: purposes)
        guard !basis.avoided.isEmpty, !plan.refused.isEmpty, !PlanningMutant.hasNoLastResort.isActive else {
            return plan
        }
        var trusting: PlanBasis = basis
        for index in trusting.nodes.indices where basis.avoided.contains(basis.nodes[index].id) {
            trusting.nodes[index].state = .up
        }
        if PlanningMutant.fillsNodesOnProbation.isActive { return try promptPlan(trusting, for: purposes) }
        let stuck: Set<PartitionID> = Set(plan.refused.map(\.partition))
        let copies: Int = plan.replicaMoves
        plan.moves.removeAll { stuck.contains($0.partition) }
        if !PlanningMutant.spendsCapacityTwice.isActive { trusting.assume(plan.moves) }
        let other: Plan = try promptPlan(trusting, for: purposes.subtracting([.balance]))
        for var move in other.moves where stuck.contains(move.partition) && move.class != .leader {
            if move.leaderAfter.map(basis.avoided.contains) == true { move.keepLeader() }
            plan.moves.append(move)
        }
        plan.refused = other.refused.filter { stuck.contains($0.partition) }
        plan.lowerBound = max(0, plan.lowerBound + plan.replicaMoves - copies)
        return plan
    }

    /// Nodes that are away get no replica if a lost replica would have to wait for them. A target that a broker has refused
    /// is tried again only for a partition that has no other place.
    private func promptPlan(_ basis: PlanBasis, for purposes: Set<Move.Class>) throws(PlacementError) -> Plan {
        var basis = basis
        var open = try Coordinator.solve(basis, purposes)
        if !basis.refusedTargets.isEmpty {
            let (demands, refused) = (basis.constraints, Set(open.refused.map(\.partition)))
            basis.constraints = demands + basis.refusedTargets
            open = try Coordinator.solve(basis, purposes)
            let stuck = Set(open.refused.lazy.map(\.partition).filter { !refused.contains($0) })
            if !stuck.isEmpty {
                let isStuck = { (rule: PlacementRule) in
                    stuck.contains(PartitionID(topic: rule.topic ?? "", index: rule.index ?? 0))
                }
                basis.constraints = demands + basis.refusedTargets.filter { !isStuck($0) }
                open = try Coordinator.solve(basis, purposes)
            }
        }
        let waits = open.moves.contains { move in
            move.class == .recover && !move.remove.isEmpty && move.add.contains(where: basis.away.contains)
        }
        guard waits, !PlanningMutant.recoveriesWait.isActive else { return open }
        var careful = basis
        for index in careful.nodes.indices where basis.away.contains(basis.nodes[index].id) {
            careful.nodes[index].state = .cordoned
        }
        let plan = try Coordinator.solve(careful, purposes)
        return plan.after.missing <= open.after.missing && plan.refused.count <= open.refused.count ? plan : open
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
            rules: basis.constraints, purposes: purposes,
            balanceReserve: PlanningMutant.fillsSmallNodes.isActive ? 0 : balanceReserve)
        policy.unbalancedTopics = basis.unbalancedTopics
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
        return fast.replicaMoves > fast.lowerBound && isSmall && !PlanningMutant.plansFastOnly.isActive
            ? try plan(.exact) : fast
    }
}
