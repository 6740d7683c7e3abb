import Placement
import SWIM

/// The way back to the target before the present one, see ``Directive/rollback``.
extension Coordinator {
    /// Makes the previous target the present one. Replicas move back within the same budgets, and no plan is made
    /// before ``endRollback()``.
    mutating func goBack(in table: ReplicaTable) {
        guard !target.isRollback else { return }
        if target.goals.isEmpty { target.goals = inherited.goals(in: table, situation) }
        // First the moves that are under way, then the finished ones, the last one first. Those of a rollback that the
        // previous coordinator has begun are left out.
        let begun = target.goals.filter { !$0.isRollback }
        var refused: [Refusal] = []
        var ways: [Goal] = []
        let undone = begun.filter(\.isActive) + begun.reversed().filter { $0.outcome == .done }
        // A move that was given up may have left an extra voter, which no plan removes during a rollback.
        let interrupted = begun.filter { goal in
            goal.isOver && situation.diagnosis(of: goal.partition, in: table)?.surplusVoters.isEmpty == false
                && !undone.contains { $0.partition == goal.partition }
        }
        for goal in undone + interrupted {
            guard !goal.change.isCreation, let former = goal.former else {
                let text = "\(goal.partition) did not exist before: a rollback deletes nothing"
                if goal.outcome == .done { refused.append(Refusal(goal.partition, .rollbackImpossible, text)) }
                continue
            }
            guard let partition = situation.diagnosis(of: goal.partition, in: table) else { continue }
            if partition.voting == .none, goal.outcome == .done, former.target.count != partition.replicationFactor {
                refused.append(
                    Refusal(
                        partition.id, .rollbackImpossible, "use 'muster topics set' to restore the replication factor"))
                continue
            }
            if let absent = former.target.first(where: { !partition.group.voters.contains($0) && !isExpected($0) }) {
                let text = "\(situation.roster.name(of: absent)) is down and cannot take its replica back"
                refused.append(Refusal(partition.id, .rollbackImpossible, text))
                continue
            }
            let reason = MoveReasonCode.rollback.reason("an operator rolled the plan back")
            if let way = difference(of: partition, to: former, .drain, for: .rollback, because: [reason]) {
                ways.append(way)
            }
        }
        for index in target.goals.indices where !target.goals[index].isOver && !target.goals[index].isRollback {
            var goal = target.goals[index]
            if goal.transfer?.added != nil { goal.lateStepUntil = situation.now + configuration.reportPatience }
            end(&goal, as: .cancelled)
            target.goals[index] = goal
        }
        let limit = configuration.scale.largestPlan
        refused += target.forgotten.map {
            Refusal($0, .rollbackImpossible, "a rollback undoes only the last \(limit) moves of a plan")
        }
        target.goBack(by: ways)
        unplaced.noteTarget(refusing: refused)
        target.refused = publishedRefusals
        publishTarget()
    }

    /// Whether a member can take a replica back, now or in a moment: it may be suspect, or restart.
    private func isExpected(_ id: MemberID) -> Bool {
        situation.diagnoses[node: id].presence == .present || situation.isAwaited(id)
    }

    /// Removes copies without a goal. Their goals were given up before the copies were reported, or by the previous
    /// coordinator. During a rollback no plan removes them, and every group is to be as it was.
    ///
    /// - Complexity: O(replicas + goals)
    mutating func dropCopies(in table: ReplicaTable) {
        var places: [PartitionID: Int] = [:]
        for (index, goal) in target.goals.enumerated() { places[goal.partition] = index }
        for number in table.order {
            guard let partition = situation.diagnoses[Int(number)],
                !partition.group.learners.isEmpty || !partition.copies.isEmpty
            else { continue }
            let former: Goal? = places[partition.id].map { target.goals[$0] }
            let mayBeLate: Bool = former?.lateStepUntil.map { situation.now < $0 } ?? false
            let late: [MemberID] = partition.copies.filter { mayBeLate && former?.receivers.contains($0) == true }
            let staying: [MemberID] = partition.group.voters.filter { !late.contains($0) }
            let isNeedless: Bool = !late.isEmpty && staying.allSatisfy(partition.isInSync)
            guard !partition.group.learners.isEmpty || isNeedless,
                // A voter that lost its data copies it as a learner.
                staying.count >= partition.replicationFactor, former?.isOver ?? true,
                var way = difference(
                    of: partition, to: GroupChange(target: staying), .balance, for: .rollback,
                    because: [MoveReasonCode.rollback.reason("the copy was abandoned")])
            else { continue }
            if let place = places[partition.id] {
                way.former = target.goals[place].former
                target.goals[place] = way
            } else {
                target.goals.append(way)
            }
            publisher.notePlan(.moves)
        }
    }

    /// Lets plans be made again. What has not been undone yet stays as it is.
    mutating func endRollback() {
        guard target.isRollback else { return }
        cancel(nil)
        target.endRollback()
        basis.leavesOut = true
        reviews.request(by: situation.now)
    }
}

extension PlacementTarget.Goal {
    /// What a rollback restores: the group as it is now, without the surplus that an unfinished move has left.
    func origin(in partition: Diagnosis) -> GroupChange {
        let group = partition.group
        let surplus = min(partition.surplusVoters.count, max(0, group.voters.count - partition.replicationFactor))
        let leaving = group.voters.filter { !change.target.contains($0) }
        let dropped = leaving.prefix(surplus)
        return GroupChange(
            target: group.voters.filter { !dropped.contains($0) },
            leader: group.leader.flatMap { dropped.contains($0) ? nil : $0 })
    }
}
