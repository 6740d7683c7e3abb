import Placement

/// Which part of the planner's wishes is carried out, by `placement.act` and `placement.balance`.
extension Coordinator {
    /// Whether every move needs no approval, unless it deletes a replica that an operator has added.
    var balancesFreely: Bool { situation.act == .always && configuration.balance == .counts }
    /// Whether nothing may begin. Groups that are on their way still reach their goals.
    var isOnlyWatching: Bool { situation.act == .never }

    /// ``MovePermissions/isCalm``; always false if nothing is ever proposed.
    var isCalm: Bool { isCalm(on: basis) }

    private func mayPropose(on basis: PlanBasis) -> Bool { !balancesFreely || !basis.grown.isEmpty }

    private func isCalm(on basis: PlanBasis) -> Bool {
        mayPropose(on: basis) && target.isReached && !isMissingReplicas && situation.dueFailbacks.isEmpty
            && situation.roster.entries.allSatisfy { entry in
                !situation.isNamed(entry.id)
                    || entry.standing.isSpeaking && !entry.isSteppingAside && !entry.isUnlistable
            }
    }

    mutating func permissions(for basis: PlanBasis, doCopiesWeaken: Bool) -> MovePermissions {
        let returnedNodes = returnedNodes()
        var permissions = MovePermissions(act: situation.act, balancing: configuration.balancing)
        (permissions.isCalm, permissions.doCopiesWeaken) = (isCalm(on: basis), doCopiesWeaken)
        (permissions.failbacks, permissions.returnedNodes) = (situation.dueFailbacks.count, returnedNodes)
        permissions.approval = situation.directives.active(.approval)?.approval
        permissions.backfills = dueBackfills()
        permissions.areNewRacksKnown = areNewRacksKnown(basis)
        for (name, disks) in situation.roster.diskFacts where disks.work != .idle && !disks.hasFailed {
            permissions.hasDiskWork = true
            if disks.work.isProposed { permissions.unevenNodes.include(name) }
            if disks.work == .urgent { permissions.isDiskFilling = true }
        }
        if permissions.isCalm, permissions.backfills.isEmpty { nodeEvents.noteCalm(basis.partitions) }
        if basis.isByLoad { permitBalancing(byLoadOf: basis, in: &permissions) }
        return permissions
    }

    /// The backfills of nodes that can take replicas now. Ends those that are void.
    private mutating func dueBackfills() -> [Backfill] {
        var due: [Backfill] = []
        for record in situation.directives.records where record.isActive {
            guard let backfill = record.backfill else { continue }
            guard let entry = situation.roster.id(named: backfill.node).flatMap({ situation.roster[$0] }),
                !balancesFreely
            else {
                if hasPlanned { end(record, .void, "the node is gone, or is rebalanced like any other") }
                continue
            }
            if entry.isPresent, situation.node(for: entry)?.state == .up, !situation.isContested {
                due.append(backfill)
            }
        }
        return due
    }

    /// Notes which balancing the load calls for, and for which it has called long enough.
    private mutating func permitBalancing(byLoadOf basis: PlanBasis, in permissions: inout MovePermissions) {
        if canRelieve(basis) {
            permissions.wanted = .relief
        } else if permissions.isCalm || isOnlyWatching {
            // While replicas move or a node is away, the load says little about the next hours.
            permissions.wanted = basis.need
        }
        if basis.nodes != self.basis.nodes || !permissions.backfills.isEmpty { loadTrigger.noteEvent() }
        permissions.due = loadTrigger.note(permissions.wanted, patience: configuration.balanceAfter, at: situation.now)
        permissions.isLeaderPause = permissions.due == .copies && loadTrigger.isPausing(at: situation.now)
        // Balancing that has begun goes on to its aim, also if something else calls for another plan.
        let begun = self.basis.permissions.due
        if begun < .relief, target.goals.contains(where: { $0.move.isBalance && !$0.isOver }) {
            permissions.due = max(permissions.due, begun)
        }
    }

    /// The plan to carry out. What the planner wants beyond it becomes the proposal.
    ///
    /// - Throws: `PlacementError` if the input contradicts itself.
    mutating func permittedPlan() throws(PlacementError) -> Plan {
        guard mayPropose(on: basis) else {
            // The moves of the last proposal may have just removed the last replica that needed one.
            if approvals.begun != nil, let record = situation.directives.active(.approval) {
                end(record, .done, "its moves need no further approval")
            }
            withdrawApproval(because: "all plans run automatically")
            return try automaticPlan()
        }
        guard !isOnlyWatching else { return try watchedPlan() }
        var plan = try automaticPlan()
        let isIdle = !plan.moves.contains(where: isAdoptable)
        // A full disk cannot wait until every node is back.
        let isUrgent = (basis.permissions.wanted == .relief || basis.permissions.isDiskFilling) && target.isReached
        let isSettled = isIdle && (basis.permissions.isCalm || isUrgent)
        if isSettled { try propose() } else { approvals.proposal = nil }
        if isSettled, approvals.proposal == nil { endWaitForRacks() }
        let planned = Set(plan.moves.map(\.partition))
        let approved = approvedMoves(isSettled: isSettled).filter { !planned.contains($0.partition) }
        if !basis.isByLoad { plan.lowerBound += approved.reduce(0) { $0 + $1.add.count } }
        plan.moves += approved
        guard isIdle, target.isReached else { return plan }
        // No plan by load fills a node while another one is in maintenance.
        let isPostponed = basis.isByLoad && basis.nodes.contains { $0.state == .maintenance }
        for backfill in basis.permissions.backfills where !(isPostponed && backfill.isForReplicas) {
            guard let record = situation.directives.active(.backfill(backfill.node)) else { continue }
            let isProposed = backfill.isForReplicas && basis.permissions.needsApprovalForCopies
            end(record, .done, isProposed ? "its replicas need approval" : "\(backfill.node) has its share")
        }
        return plan
    }

    /// The moves that need no approval.
    private func automaticPlan() throws(PlacementError) -> Plan {
        var permissions = basis.permissions
        let duties: Set<Move.Class> = permissions.act == .always ? [.recover, .spread, .drain] : [.recover, .drain]
        // While a node is being replaced nothing is balanced: its successor may end up with more than its share, and
        // everything would be balanced again.
        guard !isReplacing else { return try permitted(plan(basis, for: duties)) }
        guard !balancesFreely else { return try plan(basis) }
        let isDue = permissions.act == .always && (permissions.due >= .copies || basis.hasSurplus)
        if isDue || !permissions.joiners.isEmpty {
            var input = permissions.act == .always && permissions.due == .relief ? basis.relievingFullDisks : basis
            // The rest of a plan is uneven if its copies between the other nodes are left out. And each plan by load
            // would find more such copies, so the backfill would never end.
            if !isDue { input.takers = permissions.joiners }
            if isDue { input.refusedTargets += noReturns }
            var plan = try permitted(self.plan(input))
            // Replicas that have to leave a crowded rack are placed with all nodes in mind, or they would move again.
            if permissions.act == .always, !input.takers.isEmpty,
                plan.moves.contains(where: { $0.class == .spread && isAdoptable($0) })
            {
                input.takers = []
                plan = try permitted(self.plan(input))
            }
            // Its leaders are balanced for copies that may have been left out.
            if plan.moves.contains(where: { $0.class != .leader && isAdoptable($0) }) { return plan }
        }
        if permissions.isLeaderPause { permissions.due = .none }
        let plan = try plan(basis, for: duties.union([.leader]))
        return plan.keeping(permissions.permitted(among: plan.moves, on: basis))
    }

    /// Rules that keep rebalancing by load from undoing the last copies, which may have been planned for new nodes only.
    /// A repair or a drain may choose any node.
    private var noReturns: [PlacementRule] {
        guard basis.isByLoad else { return [] }
        let staying = Set(basis.nodes.lazy.filter { $0.state != .dead && $0.state != .draining }.map(\.id))
        return loadTrigger.recentCopies.flatMap { move -> [PlacementRule] in
            guard let partition = basis.partition(move.partition),
                partition.replicas.count(where: staying.contains) >= partition.replicationFactor
            else { return [] }
            return move.remove.filter { !partition.replicas.contains($0) }.map {
                PlacementRule(move.partition, .exclude([.node($0)]))
            }
        }
    }

    private func permitted(_ plan: Plan) -> Plan {
        plan.keeping(basis.permissions.permitted(among: plan.moves, on: basis))
    }

    /// No moves, and a refusal for each that a repair or an order needs.
    private mutating func watchedPlan() throws(PlacementError) -> Plan {
        if let record = situation.directives.active(.approval) { end(record, .void, "placement.act is never") }
        try propose()
        var plan = try plan(basis, for: [.recover, .drain])
        let text = situation.unsafeMoves.map { "nothing moves: \($0)" } ?? "placement.act is never, so nothing moves"
        plan.refused += plan.moves.map { Refusal($0.partition, .actNever, text) }
        return plan.keeping([])
    }

    /// Whether ``adopt(_:input:in:isPartial:)`` takes a move up, now or later.
    func isAdoptable(_ move: Move) -> Bool {
        basis.refused.element(move.partition, sortedBy: \.partition) == nil
            && !isCancelled(move.partition, relieving: Coordinator.nodesRelieved(by: move))
    }
}

extension PlanBasis {
    /// Whether a partition has more replicas than it should.
    var hasSurplus: Bool { partitions.contains { $0.replicas.count > $0.replicationFactor } }
}

extension Plan {
    /// The plan with only some of its moves. Its `assignment` must not be read.
    fileprivate func keeping(_ moves: [Move]) -> Plan {
        var plan = self
        plan.moves = moves
        plan.lowerBound = max(0, lowerBound + plan.replicaMoves - replicaMoves)
        return plan
    }
}
