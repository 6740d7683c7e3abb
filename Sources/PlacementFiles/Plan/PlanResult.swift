package import Placement

/// A plan for a cluster, the moves that were selected from it, and their result.
package struct PlanResult: Sendable {
    /// The cluster as it is.
    package let cluster: ClusterFile
    /// The cluster as the planner got it: failed disks are dead nodes, and capacities are without other data.
    package let planned: ClusterFile
    /// The rules and options of the plan, with the constraints of the cluster's file.
    package let policy: Policy
    /// The whole plan, for ``planned``.
    package let plan: Plan
    /// The score of the assignment as it is.
    package let before: Score
    /// The selected moves, most urgent first.
    package let moves: [Move]
    /// The selected moves in waves.
    package let waves: Waves
    /// How many moves of the whole plan the selection left out, or took only in part.
    package let leftOut: Int
    /// The partitions after the selected moves, ordered by name.
    package let assignment: [Partition]
    /// The score after the selected moves.
    package let after: Score
    /// How even the load is now, and after the selected moves; `nil` in a plan by counts.
    package let load: (before: LoadBalance, after: LoadBalance)?
    /// What is impossible. If a partition wants more replicas than there are nodes, this is a warning instead: it has
    /// as many as it can.
    package let refused: [Refusal]
    /// What concerns many partitions, or none in particular: warnings of the plan, the limits and the waves.
    package let warnings: [Reason]

    /// Makes a plan.
    ///
    /// - Throws: `PlacementError` if the cluster contradicts itself. A cluster that was read from a file does not.
    package init(
        _ cluster: ClusterFile, policy: Policy = Policy(), selection: PlanSelection = PlanSelection(),
        limits: Waves.Limits = Waves.Limits()
    ) throws(PlacementError) {
        self.cluster = cluster
        let view = PlannedCluster(cluster, selection)
        let cluster = view.cluster
        planned = cluster
        var policy = policy
        let standstill = Standstill(cluster, selection, for: policy.purposes)
        policy.rules += cluster.rules + selection.rules + standstill.rules
        policy.rules += selection.rules(for: cluster.partitions, on: cluster.nodes)
        let nodes = selection.prepare(cluster.nodes)
        var plan = try Planner(policy: policy).plan(nodes: nodes, partitions: cluster.partitions)
        while case let rules = selection.rules(against: plan, nodes: nodes), !rules.isEmpty {
            policy.rules += rules
            plan = try Planner(policy: policy).plan(nodes: nodes, partitions: cluster.partitions)
        }
        self.plan = plan
        self.policy = policy
        let planner = Planner(policy: policy)
        // Frozen nodes have another state for the planner, so its score is not that of the cluster.
        let isWhole = nodes == cluster.nodes
        before = isWhole ? plan.before : try planner.score(nodes: cluster.nodes, partitions: cluster.partitions)
        let minimum = InSyncMinimum(cluster)
        var ordered = plan
        ordered.moves = minimum.urgentFirst(plan.moves)
        let selected = selection.moves(of: ordered, nodes: cluster.nodes, partitions: cluster.partitions)
        // A move that the limits allow only in part is not in the plan.
        let whole = Set(plan.moves)
        leftOut = plan.moves.count - selected.moves.count(where: whole.contains)
        let moves =
            leftOut == 0
            ? selected.moves
            : try selected.moves
                + Self.successions(policy, nodes, Self.apply(selected.moves, to: cluster.partitions))
        self.moves = view.real(moves)
        waves = Waves(self.moves, limits: limits, nodes: cluster.nodes, partitions: cluster.partitions)
        let scarcity = NodeScarcity(plan.refused, in: cluster)
        refused =
            standstill.refused.isEmpty
            ? scarcity.others : (scarcity.others + standstill.refused).sorted { $0.partition < $1.partition }
        let assignment = leftOut == 0 ? plan.assignment : Self.apply(moves, to: cluster.partitions)
        self.assignment = view.real(assignment)
        load = policy.loadTolerance.map { _ in
            (
                LoadBalance(nodes: cluster.nodes, partitions: cluster.partitions, rules: policy.rules),
                LoadBalance(nodes: cluster.nodes, partitions: assignment, rules: policy.rules)
            )
        }
        let remarks = PlanRemarks.remarks(on: assignment, of: cluster, policy, isWhole: leftOut == 0)
        warnings =
            [
                cluster.warnings, minimum.warnings, standstill.warnings, remarks, plan.warnings, scarcity.warnings,
                selected.warnings, waves.warnings,
            ].flatMap(\.self)
        after =
            isWhole && leftOut == 0
            ? plan.after : try planner.score(nodes: cluster.nodes, partitions: assignment)
    }

    /// Takes all moves of a plan that a coordinator has made for the cluster.
    ///
    /// - Throws: `PlacementError` if the cluster contradicts itself.
    package init(_ cluster: ClusterFile, adopting plan: Plan, policy: Policy, limits: Waves.Limits)
        throws(PlacementError)
    {
        var policy = policy
        policy.rules += cluster.rules
        (self.cluster, self.policy, self.plan) = (cluster, policy, plan)
        (planned, moves, leftOut) = (PlannedCluster(cluster, PlanSelection()).cluster, plan.moves, 0)
        let assignment = Self.apply(plan.moves, to: cluster.partitions)
        self.assignment = assignment
        waves = Waves(plan.moves, limits: limits, nodes: cluster.nodes, partitions: cluster.partitions)
        before = try Planner(policy: policy).score(nodes: planned.nodes, partitions: planned.partitions)
        after = try Planner(policy: policy).score(nodes: cluster.nodes, partitions: assignment)
        load = policy.loadTolerance.map { _ in
            (
                LoadBalance(nodes: cluster.nodes, partitions: cluster.partitions, rules: policy.rules),
                LoadBalance(nodes: cluster.nodes, partitions: assignment, rules: policy.rules)
            )
        }
        let scarcity = NodeScarcity(plan.refused, in: cluster)
        refused = scarcity.others
        warnings = cluster.warnings + InSyncMinimum(cluster).warnings + scarcity.warnings + waves.warnings
    }

    /// Whether the plan is for all purposes.
    package var isForEverything: Bool { policy.purposes.count == Move.Class.allCases.count }
    /// Whether the plan evens out topics or the load, and so may copy more than even counts need.
    package var isForMoreThanCounts: Bool { policy.balancesTopics || policy.loadTolerance != nil }
    /// How many replicas are copied.
    package var copies: Int { moves.reduce(0) { $0 + $1.add.count } }
    /// How many bytes are copied.
    package var bytes: UInt64 { moves.reduce(0) { $0 &+ UInt64($1.add.count) &* $1.bytes } }
    /// How many partitions get another leader.
    package var leaderChanges: Int { moves.count { $0.leaderBefore != $0.leaderAfter } }

    /// What to do about the assignment: nothing, moves, other nodes or limits, or a decision.
    package var verdict: Verdict { verdict(hasMoves: !moves.isEmpty) }

    /// The same if some of the moves are not used.
    ///
    /// `infeasible` comes only when no moves are left. So a script that plans while there are moves to make does all
    /// that is possible, and ends.
    package func verdict(hasMoves: Bool) -> Verdict {
        if refused.contains(where: { Standstill.lost.contains($0.reason.rule) }) { return .unsafe }
        if hasMoves { return .movesToMake }
        return refused.isEmpty && leftOut == 0 ? .nothingToDo : .infeasible
    }

    package enum Verdict: Int32, Sendable {
        case nothingToDo = 0
        case movesToMake = 2
        /// Something is impossible with these nodes or limits.
        case infeasible = 3
        /// A partition has lost all its replicas, or all that are in sync. A plan without it would hide the loss of
        /// data.
        case unsafe = 4
    }

    /// New leaders for partitions whose leader is gone. Nothing is copied, so the limits do not matter.
    private static func successions(
        _ policy: Policy, _ nodes: [Node], _ partitions: [Partition]
    ) throws(PlacementError) -> [Move] {
        var policy = policy
        policy.purposes = []
        return try Planner(policy: policy).plan(nodes: nodes, partitions: partitions).moves
    }

    private static func apply(_ moves: [Move], to partitions: [Partition]) -> [Partition] {
        var sorted = partitions.sorted { $0.id < $1.id }
        var byName: [PartitionID: Move] = [:]
        for move in moves { byName[move.partition] = move }
        for index in sorted.indices {
            if let move = byName[sorted[index].id] { sorted[index].apply(move) }
        }
        return sorted
    }
}
