import Placement
import SWIM

/// How a plan becomes the target.
extension Coordinator {
    /// A partition as the planner saw it.
    private struct Subject {
        /// Nil if it does not exist yet.
        var partition: Diagnosis?
        /// The members that count as placed.
        var placed: [MemberID]
        /// How many replicas an operator has ordered; nil if none has.
        var ordered: Int?

        /// Whether these members are too few for a broker that takes their number for the replication factor.
        func areTooFew(_ members: [MemberID]) -> Bool {
            guard let partition, partition.voting == .none else { return false }
            return members.count < min(ordered ?? partition.replicationFactor, partition.voters.count)
        }
    }

    /// Makes the plan the target, unless the plan is empty.
    ///
    /// - Parameter isPartial: whether the planner was not asked for everything.
    mutating func adopt(_ plan: Plan, input: Input, in table: ReplicaTable, isPartial: Bool) {
        let active = target.active
        // The planner counts on the room that other moves of its plan make. Such moves are planned again afterwards.
        let misfits = input.basis.rooms.misfits(among: plan.moves)
        let deferred = Set(misfits.map(\.move.partition))
        var leavesOut = isPartial || !misfits.isEmpty
        // How many of the planned copies are adopted.
        var copies = 0
        var adopted: [Goal] = []
        var planned = plan.moves.filter { !deferred.contains($0.partition) }.sorted { $0.partition < $1.partition }[...]
        var stuck = input.basis.refused[...]
        for (number, partition) in input.basis.partitions.enumerated() {
            let move = planned.first?.partition == partition.id ? planned.removeFirst() : nil
            // Refused partitions that no member reports are not part of the planner's input.
            while let first = stuck.first, first.partition < partition.id { stuck.removeFirst() }
            if stuck.first?.partition == partition.id || scope?.contains(partition.id) == false { continue }
            var subject = Subject(
                partition: situation.diagnosis(of: partition.id, in: table), placed: input.placed[number],
                ordered: table.row(of: partition.id).flatMap(input.resizes.replicas(of:)))
            if let index = active[partition.id] {
                // No plan replaces a goal that has begun.
                target.goals[index].isOutdated = move?.isBalance == false
                if move != nil { leavesOut = true }
            } else if move != nil, subject.partition?.awaitsHolder == true {
                // No replica moves yet, but the broker's own move may have to be cancelled.
                leavesOut = true
                if !isOnlyWatching, let rest = remainder(of: subject) { adopted.append(rest) }
            } else if let move, !isCancelled(partition.id, relieving: Coordinator.nodesRelieved(by: move)) {
                if let goal = goal(of: move, subject) {
                    adopted.append(goal)
                    copies += move.add.count
                } else {
                    leavesOut = true
                }
            } else if !isOnlyWatching {
                // Only an unfinished change may be left to complete.
                if isCancelled(partition.id), let group = subject.partition?.group { subject.placed = group.voters }
                if let rest = remainder(of: subject) { adopted.append(rest) }
            }
        }
        let count = adopted.count
        adopted.removeAll {
            situation.diagnosis(of: $0.partition, in: table)?.losesData(keeping: $0.change.target) == true
        }
        if adopted.count < count { leavesOut = true }
        // A member that died a moment ago may be back soon and lead again, or be the first of many. Until it is given
        // up, leaders are not balanced. New refusals are no reason for a new target either: the hold already names the
        // member that these groups wait for.
        if isRecoveryDelayed, adopted.contains(where: { $0.move.class == .leader && $0.move.isBalance }) {
            adopted.removeAll { $0.move.class == .leader && $0.move.isBalance }
            leavesOut = true
        }
        if leavesOut { basis.leavesOut = true }
        adopted = mostUrgentFirst(adopted, in: table)
        let cramped = misfits.filter { !$0.move.isBalance }.map {
            $0.refusal(ending: " until other replicas move away")
        }
        unplaced.noteTarget(refusing: plan.refused + cramped, and: input.basis.refused)
        let refused = publishedRefusals
        // No hold explains a replica without a place, or names a member of a partition that has no known group.
        let told = Set(target.refused.map(\.partition))
        let placeless = Set(plan.refused.map(\.partition))
        let isUnexplained = refused.lazy.map(\.partition).contains {
            !told.contains($0) && (placeless.contains($0) || situation.diagnosis(of: $0, in: table) == nil)
        }
        let areRefusalsNew = !refused.isSame(as: target.refused)
        let haveRefusalsChanged = areRefusalsNew && (!isRecoveryDelayed || isUnexplained)
        // The hold may end without another input for the planner. Then the refusals are due.
        if areRefusalsNew, !haveRefusalsChanged { basis.leavesOut = true }
        target.backlog = []
        guard !adopted.isEmpty || haveRefusalsChanged || target.goals.contains(where: \.isWaiting) else { return }
        if target.goals.isEmpty {
            // A rollback also undoes what the previous coordinator has done.
            target.goals = inherited.goals(in: table, situation).filter { $0.outcome == .done && !$0.isRollback }
        }
        target.adopt(adopted, limit: configuration.scale.largestPlan)
        let copying = adopted.lazy.map(\.move).filter { $0.isBalance && !$0.add.isEmpty }
        let lasting = Array(copying) + adopted.map(\.move).filter { $0.cause == .crowding }
        if basis.isByLoad, !lasting.isEmpty { loadTrigger.noteCopies(lasting, at: situation.now) }
        if basis.permissions.due >= .copies, adopted.contains(where: \.move.isBalance) {
            // Its leaders suit the load only if that is known, and if all its copies are made.
            let isComplete = !leavesOut && basis.partitions.contains { $0.load != nil }
            loadTrigger.notePlan(settlesLeaders: copying.isEmpty || isComplete, at: situation.now)
        }
        target.refused = refused
        // The planner's bound includes the moves that are left out.
        target.lowerBound = min(max(0, plan.lowerBound + copies - plan.replicaMoves), Int(Int32.max))
        publishTarget()
    }

    /// Repairs come first, and among them those of the groups that can spare the fewest replicas.
    ///
    /// With Kafka, small copies come next. Nothing can pause them, so few run at a time, and alone they fill no link.
    private func mostUrgentFirst(_ goals: [Goal], in table: ReplicaTable) -> [Goal] {
        func spareReplicas(_ goal: Goal) -> Int {
            guard goal.lane == .recovery else { return .max }
            return situation.diagnosis(of: goal.partition, in: table)?.standing.spareReplicas ?? .max
        }
        let ranks = goals.map {
            ($0.move.class, spareReplicas($0), situation.voting == .none && !$0.isBrief ? 1 : 0, $0.partition)
        }
        return goals.indices.sorted { ranks[$0] < ranks[$1] }.map { goals[$0] }
    }

    /// The nodes from which a move takes a replica or the lead.
    static func nodesRelieved(by move: Move) -> [String] {
        guard let leader = move.leaderBefore, leader != move.leaderAfter else { return move.remove }
        return move.remove + [leader]
    }

    // MARK: - Goals

    /// The goal of a planned move; nil if the move cannot be made now.
    private func goal(of planned: Move, _ subject: Subject) -> Goal? {
        let roster = situation.roster
        var move = planned
        if let ordered = subject.ordered, move.class == .recover, subject.partition?.lacksReplica == false {
            // A further replica is copied at the usual pace, and leaves the capacity for repairs free.
            (move.class, move.cause) = (.spread, .rule)
            move.reasons = [Self.reason(forResizingTo: ordered)] + move.reasons.dropFirst()
            // The order is about replicas, so the leader stays.
            move.keepLeader()
        }
        let added = move.add.compactMap { roster.id(named: $0) }
        let removed = move.remove.compactMap { roster.id(named: $0) }
        guard added.count == move.add.count, removed.count == move.remove.count else { return nil }
        var leader = move.leaderAfter.flatMap { roster.id(named: $0) }
        if let id = leader, !roster.standing(of: id).canTake {
            // A node that may come back keeps its replicas, but cannot lead now. A leader that should not lead does not
            // wait for it.
            leader = subject.partition.flatMap { situation.relief(of: $0, leaving: removed) }
            move.leaderAfter = leader.map(roster.name) ?? move.leaderBefore
            if leader == nil, added.isEmpty, removed.isEmpty { return nil }
        } else if let id = leader, situation.diagnoses[node: id].isFlapping,
            let heir = subject.partition.flatMap({ situation.relief(of: $0, leaving: removed) })
        {
            // To the planner, a flapping node is no worse an heir than one that is cordoned or was voted out.
            (leader, move.leaderAfter) = (heir, roster.name(of: heir))
        }
        var members = subject.placed.filter { !removed.contains($0) } + added
        // A lost replica that no node can replace stays in the list, so that the others are replaced anyway.
        let lost = subject.partition?.voters.filter { $0.condition == .failed }.map(\.id) ?? []
        for id in lost + removed.filter({ situation.diagnoses[node: $0].isGivenUp }) where !members.contains(id) {
            guard !added.isEmpty, subject.areTooFew(members) else { break }
            members.append(id)
            move.remove.removeAll { $0 == roster.name(of: id) }
        }
        // Where a new member votes at once, a lost one has to go if the group would have no quorum with both.
        if let partition = subject.partition, partition.voting == .atOnce, !added.isEmpty,
            !partition.standing(with: members).canDecide
        {
            let gone = members.filter { situation.diagnoses[node: $0].isGivenUp }
            members.removeAll(where: gone.contains)
            move.remove += gone.map(roster.name)
        }
        guard !members.isEmpty, members.count <= ReplicaPage.largestGroup, !subject.areTooFew(members) else {
            return nil
        }
        if let leader, let position = members.firstIndex(of: leader) {
            members.remove(at: position)
            members.insert(leader, at: 0)
        }
        let change = GroupChange(target: members, leader: leader, isCreation: subject.partition == nil)
        // The planner counts on the broker's reassignment, so it may add a member that has not left yet.
        return Goal(move: move, change: change, receivers: added.filter { subject.partition?.isInSync($0) != true })
    }

    /// The goal that completes a change which an earlier coordinator or plan left unfinished, where the planner sees
    /// nothing to do.
    private func remainder(of subject: Subject) -> Goal? {
        guard let partition = subject.partition, !subject.areTooFew(subject.placed) else { return nil }
        let (placed, group, upcoming) = (subject.placed, partition.group, partition.upcomingVoters)
        // The broker finishes its own change, unless the planner's input has given that up.
        guard upcoming.isEmpty || !upcoming.allSatisfy(placed.contains) else { return nil }
        var names: [String] = []
        for id in placed + group.voters + group.learners where !(placed.contains(id) && group.voters.contains(id)) {
            let name = situation.roster.name(of: id)
            if !names.contains(name) { names.append(name) }
        }
        guard !names.isEmpty else { return nil }
        if let ordered = subject.ordered, placed.count == ordered,
            ordered < (partition.voting == .none ? partition.replicationFactor : group.voters.count)
        {
            let leader = situation.leader(of: partition).flatMap { placed.contains($0) ? $0 : nil }
            return difference(
                of: partition, to: GroupChange(target: placed, leader: leader), .balance, for: .surplus,
                because: [Self.reason(forResizingTo: ordered)])
        }
        let isCopying = placed.contains { !partition.hasVote($0) }
        let text = "an earlier reassignment was left unfinished on \(names.joined(separator: ", "))"
        let isDraining = group.voters.contains { !placed.contains($0) && situation.diagnoses[node: $0].isEmptied }
        let kind: Move.Class = !isCopying ? .balance : isDraining && !partition.lacksReplica ? .drain : .recover
        return difference(
            of: partition, to: GroupChange(target: placed), kind, for: .unfinished,
            because: [MoveReasonCode.unfinished.reason(text)])
    }
}

extension Move {
    /// Leaves the leader where it is, unless its replica is removed.
    mutating func keepLeader() {
        guard let leader = leaderBefore, !remove.contains(leader) else { return }
        leaderAfter = leader
        reasons.removeAll { $0.rule.hasPrefix("leader-") }
    }

    /// Whether it only balances. A move does more if it empties a node, relieves one that is too full, or replaces a
    /// leader. So does the removal of a surplus replica: that costs nothing, and until then the replica counts for the
    /// majority.
    var isBalance: Bool {
        switch cause {
        case .balance: true
        case .unfinished: self.class >= .balance && (!add.isEmpty || remove.isEmpty)
        case .loss, .crowding, .drain, .rule, .capacity, .surplus, .leadership, .succession, .rollback: false
        }
    }
}

extension [Refusal] {
    /// Whether the same partitions are refused by the same rules. The texts contain sizes, which change all the time.
    fileprivate func isSame(as other: [Refusal]) -> Bool {
        elementsEqual(other) { $0.partition == $1.partition && $0.reason.rule == $1.reason.rule }
    }
}
