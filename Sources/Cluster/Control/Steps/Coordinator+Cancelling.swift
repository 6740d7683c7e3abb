import Placement
import SWIM

/// Goals that are given up: their groups keep what they have.
extension Coordinator {
    /// Leaves a partition's group, or every group, as it is: see ``Directive/cancel(partition:)``.
    mutating func cancel(_ partition: PartitionID?) {
        target.backlog.removeAll { partition == nil || $0.partition == partition }
        for index in target.goals.indices where !StepMutant.neverCancels.isActive {
            guard partition == nil || target.goals[index].partition == partition else { continue }
            var goal = target.goals[index]
            giveUp(&goal)
            target.goals[index] = goal
        }
    }

    /// Asks the planner again for a partition whose new members were second choices, unless one of them has been added.
    mutating func reconsider(_ partition: PartitionID, in table: ReplicaTable) {
        let voters = situation.diagnosis(of: partition, in: table)?.group.voters ?? []
        guard let index = target.goals.firstIndex(where: { $0.partition == partition && !$0.isOver }) else { return }
        var goal = target.goals[index]
        guard !goal.isRollback, !goal.receivers.isEmpty, !goal.receivers.contains(where: voters.contains) else {
            return
        }
        end(&goal, as: .cancelled)
        target.goals[index] = goal
    }

    /// Gives up a goal. One that has not started never does.
    private mutating func giveUp(_ goal: inout Goal) {
        guard !goal.isOver, goal.ending == nil else { return }
        // Whatever a creation has created by now stays, and the next plan completes it.
        guard goal.isActive, !goal.change.isCreation else { return end(&goal, as: .cancelled) }
        goal.ending = .cancelled
    }

    /// Why a goal is not needed any more; nil if it is.
    ///
    /// A recovery is not needed once the members that it replaces are back. A drain is not needed once its node is not to
    /// be emptied any more. Both only as long as no new replica has taken their place.
    func reasonToCancel(of goal: Goal, _ partition: Diagnosis) -> Goal.Ending? {
        let replaced = partition.group.voters.filter { !goal.change.target.contains($0) }
        guard isReversible(goal, partition) || isOnlyRepairLeft(of: goal, replacing: replaced) else { return nil }
        if goal.lane == .recovery, !replaced.isEmpty, areBack(replaced, for: goal, partition) {
            let names = replaced.map(situation.roster.name).joined(separator: ", ")
            return .needless("\(names) \(replaced.count == 1 ? "is" : "are") back")
        }
        guard isForNobody(goal, partition) else { return nil }
        let names = goal.move.remove.joined(separator: ", ")
        return .needless(goal.move.remove.count == 1 ? "\(names) keeps its replicas" : "\(names) keep their replicas")
    }

    /// Whether a goal has completed some of its copies, and the others would only replace members that had failed.
    private func isOnlyRepairLeft(of goal: Goal, replacing replaced: [MemberID]) -> Bool {
        if StepMutant.finishesCombinedRepairs.isActive { return false }
        guard let transfer = goal.transfer, !goal.isRollback, !transfer.copied.isEmpty else { return false }
        return replaced.count == goal.receivers.count - transfer.copied.count
            && replaced.allSatisfy(transfer.outOfSync.contains)
    }

    private func areBack(_ replaced: [MemberID], for goal: Goal, _ partition: Diagnosis) -> Bool {
        let voters = partition.group.voters.filter {
            !goal.receivers.contains($0) || goal.transfer?.copied.contains($0) == true
        }
        guard voters.count >= goal.change.target.count else { return false }
        // A drain would begin the same copy again.
        if replaced.contains(where: { situation.diagnoses[node: $0].isEmptied }),
            !StepMutant.cancelsRepairsOfDrainedNodes.isActive
        {
            return false
        }
        // Before a copy has begun, a replica that is catching up is ahead of it.
        guard goal.receivers.contains(where: { partition[$0] != nil }) || StepMutant.replacesTheReturned.isActive else {
            return replaced.allSatisfy { partition.isInSync($0) || partition.isAdvancing($0) }
        }
        // A learner goes on while any voter is missing, because it can replace that one instead.
        return (partition.hasLearners ? voters : replaced).allSatisfy(partition.isInSync)
    }

    /// ``PlacementTarget/Goal/Ending/abandoned`` if the broker of a member that copies for a goal is gone; else nil.
    ///
    /// The group is not a replica short because of that, so the copy does not wait for `recover_after`.
    func reasonToAbandon(of goal: Goal, _ partition: Diagnosis) -> Goal.Ending? {
        guard !goal.change.isCreation, !DiagnosisMutant.waitsForDeadTargets.isActive else { return nil }
        let isLost = goal.receivers.contains { id in
            guard let replica = partition[id], situation.diagnoses[node: id].isLostAsTarget else { return false }
            guard partition.hasLearners else { return goal.transfer?.copied.contains(id) == false }
            // A learner whose agent is gone, too, makes the change impossible.
            return replica.role == .learner && replica.presence == .brokerLost
        }
        return isLost || !partition.fallbackVoters.isEmpty ? .abandoned : nil
    }

    /// Whether the broker has already exchanged the old replica for the new one. NATS and Kafka drop a member only for
    /// another one, so the new member stays until a repair replaces it.
    func isTooLateToTurnBack(_ goal: Goal, _ partition: Diagnosis) -> Bool {
        guard !partition.hasLearners, partition.upcomingVoters.isEmpty, !StepMutant.abandonsEndedMoves.isActive else {
            return false
        }
        let voters = partition.group.voters
        return goal.transfer?.fillsGap == false && voters.count == goal.change.target.count
            && goal.kept(of: partition).target.count < voters.count
    }

    /// A member that has run out of room before it has finished its copy for a goal.
    func fullReceiver(of goal: Goal) -> MemberID? {
        guard !goal.change.isCreation, !StepMutant.copiesToFullDisks.isActive else { return nil }
        return goal.receivers.first { id in
            situation.roster[id]?.isFull ?? false && goal.transfer?.copied.contains(id) == false
        }
    }

    /// Whether replicas are being copied for a goal, and none of them has taken another one's place yet. A broker without
    /// learners lists a new replica from the start, so there that happens once it is in sync.
    private func isReversible(_ goal: Goal, _ partition: Diagnosis) -> Bool {
        guard !StepMutant.finishesNeedlessCopies.isActive, !goal.isRollback, !goal.change.isCreation,
            !goal.receivers.isEmpty
        else { return false }
        let listed = goal.receivers.filter(partition.group.voters.contains)
        if StepMutant.finishesListedCopies.isActive { return listed.isEmpty }
        return !listed.contains {
            partition.hasLearners || partition.isInSync($0) || goal.transfer?.copied.contains($0) == true
        }
    }

    /// Whether a goal is for the drain or replacement of nodes of which none is to be emptied any more. Once more than
    /// half is copied, the goal stays: to drop the copy would waste more than it saves.
    func isForNobody(_ goal: Goal, _ partition: Diagnosis) -> Bool {
        guard goal.move.class == .drain, !goal.move.remove.isEmpty,
            goal.move.cause == .drain || goal.move.cause == .succession,
            isReversible(goal, partition), goal.transfer?.copiedBytes ?? 0 <= goal.bytes / 2
        else { return false }
        return goal.move.remove.allSatisfy { name in
            let isPresent = situation.roster.id(named: name).map(situation.roster.isPresent) ?? false
            return isPresent && situation.directives.emptying(of: name) == nil
        }
    }
}
