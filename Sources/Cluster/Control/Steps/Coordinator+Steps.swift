import Placement
import SWIM

/// The last of the coordinator's four steps: each group that differs from the target gets its next step.
extension Coordinator {
    typealias Goal = PlacementTarget.Goal

    /// Gives every group that is on its way its next step, and starts as many others as may start.
    mutating func takeSteps(in table: ReplicaTable, _ brakes: Brakes) {
        // A group without a leader does not wait for a plan.
        if isOnlyWatching {
            setLeaderSteps([])
        } else if brakes.permitRepairs {
            replaceLeaders(in: table, areMovesAhead: brakes.permitPlans && !target.isReached)
        }
        advanceGoals(in: table, brakes)
        measureCopies(in: table)
        startGoals(in: table, brakes)
        throttleCopies(in: table)
        showProgress(brakes)
    }

    /// Checks how far each group is on its way to its goal, and gives it its next step.
    mutating func advanceGoals(in table: ReplicaTable, _ brakes: Brakes) {
        for index in target.goals.indices {
            guard let transfer = target.goals[index].transfer else { continue }
            var goal = target.goals[index]
            advance(&goal, transfer, in: table, brakes)
            target.goals[index] = goal
        }
    }

    /// Checks how far one group is on its way to its goal, and gives it its next step.
    mutating func advance(_ goal: inout Goal, _ former: Transfer, in table: ReplicaTable, _ brakes: Brakes) {
        assert(goal.isActive, "only a goal that has started advances")
        guard let row = table.row(of: goal.partition), let partition = situation.diagnosis(of: row.id, in: table) else {
            if !isBetweenReports(goal, former) { create(&goal, former, in: table, brakes) }
            return
        }
        // The partition has turned up on other members. It exists, and the next plan begins with what it has.
        if goal.change.isCreation, partition.group.voters.sorted() != goal.change.target.sorted() {
            return end(&goal, as: .cancelled)
        }
        var former = former
        goal.keepVotersAdded(to: partition, since: &former)
        var transfer = progress(of: goal, since: former, partition, row)
        judgeCopies(of: &goal, &transfer, partition)
        if let ending = goal.ending, isBack(goal, partition) { return end(&goal, as: ending.outcome) }
        if let outcome = takeNextStep(of: &goal, &transfer, partition, row, brakes) {
            return end(&goal, as: outcome)
        }
        // A group does not stall because steps are forbidden.
        if !brakes.permitSteps(of: goal) { transfer.progressAt = situation.now }
        goal.transfer = transfer
        if transfer.state != former.state { tell(&goal) }
        if hasStalled(transfer) { stall(&goal, transfer, partition) }
    }

    /// Whether a goal's next step has not come about, although no copy is to blame.
    private func hasStalled(_ transfer: Transfer) -> Bool {
        situation.now - max(transfer.progressAt, transfer.waitedAt ?? transfer.progressAt) >= configuration.stallAfter
    }

    /// The copies that a goal waits for, as far as they have a leader and a rate to copy with. One that is to be taken
    /// back counts until it has provably failed.
    private func copies(of goal: Goal, _ partition: Diagnosis) -> [ReplicaProgress] {
        guard !partition.progress.isEmpty else { return [] }
        let receivers = goal.change.isCreation ? goal.change.target : goal.receivers
        let idle: [ReplicaProgress.State] =
            [.disconnected, .throttled] + (goal.ending == nil ? [] : [.stalled, .stopped])
        return partition.progress.filter { receivers.contains($0.member) && !idle.contains($0.state) }
    }

    /// The transfer with what has been copied since the last tick.
    private func progress(of goal: Goal, since former: Transfer, _ partition: Diagnosis, _ row: ReplicaTable.Row)
        -> Transfer
    {
        var transfer = former
        transfer.noteCopied(by: goal, partition, row)
        transfer.notice(Transfer.Seen(partition, row), at: situation.now)
        let (copies, copied) = (copies(of: goal, partition), row.bytes(on: goal.receivers))
        // A new replica may not even start while another copy takes its link.
        let isQueued = goal.receivers.contains { id in
            partition.group.leader.map { situation.diagnoses.flows.isBusy(between: $0, id) } ?? false
        }
        // Late polls prove nothing.
        let isInDoubt = (goal.receivers + [partition.group.leader].compactMap(\.self)).contains {
            partition[$0] != nil && situation.diagnoses[node: $0].standing.isSlow
        }
        if !copies.isEmpty || isQueued || isInDoubt { transfer.waitedAt = situation.now }
        // Without a copy, it may wait for a follower.
        let awaited = copies.isEmpty ? partition.progress : copies
        for progress in awaited where progress.state == .advancing && !transfer.keepsRestarting {
            let advancedAt = situation.now.earlier(by: progress.idleTime(at: situation.now))
            transfer.progressAt = max(transfer.progressAt, advancedAt)
        }
        guard !goal.receivers.isEmpty else { return transfer }
        transfer.pace.measure(copied, at: situation.now)
        transfer.owed = min(transfer.owed, goal.bytes - min(goal.bytes, copied))
        return transfer
    }

    /// Gives a group its next step, or notes what it waits for. Returns how the goal ends, if it does.
    private mutating func takeNextStep(
        of goal: inout Goal, _ transfer: inout Transfer, _ partition: Diagnosis, _ row: ReplicaTable.Row,
        _ brakes: Brakes
    ) -> PlanView.MoveState? {
        let change = goal.destination(of: partition)
        var rules = situation.rules(for: change, of: partition)
        (rules.receivers, rules.added, rules.isInherited) = (goal.receivers, transfer.added, transfer.startedAt == nil)
        rules.isTakenBack = goal.isGoingBack
        rules.copies = goal.newMembers(of: partition).filter { !transfer.copied.contains($0) }
        rules.dropped = droppedCopies(of: goal, transfer, partition)
        rules.balanced = goal.isGoingBack ? [] : transfer.balanced
        rules.isOverdue = situation.now - transfer.progressAt >= configuration.stallPatience
        // A replica that was lost or drained on the way is replaced next.
        let hasLoss = change.target.contains { id in
            (partition[id]?.isLost == true || situation.diagnoses[node: id].isEmptied)
                && !transfer.irreplaceable.contains(id)
                && (id != transfer.added || transfer.copied.contains(id))
        }
        if hasLoss { goal.isOutdated = true }
        goal.wait = nil
        if partition.losesData(keeping: change.target) {
            // The broker goes on with its copy, which may still have to be cancelled.
            if rules.isCopying {
                withdrawStep(of: &transfer)
                return nil
            }
            // A goal that waited for an operator would keep its share of the budgets from other partitions.
            let text = "given up: it would erase data that only an absent member holds"
            goal.move.reasons.insert(MoveReasonCode.dataLoss.reason(text), at: 0)
            return .cancelled
        }
        switch rules.next {
        case .done:
            // The intended leader is gone. When it is back the planner's input may be the same as now, and yet the lead
            // still has to change.
            if let leader = change.leader, leader != partition.group.leader { basis.leavesOut = true }
            return goal.ending?.outcome ?? .done
        case .impossible:
            return .failed
        case .step(let action, let state):
            // A group without a leader gets one even during a pause.
            if brakes.permitSteps(of: goal) || (brakes.permitRepairs && rules.election != nil) {
                transfer.step = step(action, keeping: transfer.step, of: partition, to: rules.stage(of: action))
                if case .addLearner(let learner) = action, partition[learner] == nil { transfer.added = learner }
                transfer.state = state
            } else if transfer.step?.action != action {
                goal.wait = brakes.wait
            }
            guard let step = transfer.step else { return nil }
            let slow = step.slowMember(isInSync: partition.isInSync) {
                situation.diagnoses[node: $0].standing.isInDoubt
            }
            if let slow { (goal.wait, transfer.waitedAt) = (.slow(slow), situation.now) }
            let refusal = row.holder(step.leader)?.report.refusal
            if let refusal { goal.wait = .refused(by: step.leader, refusal) }
            // NATS drops a member only for another one. Once the old one is gone, the next plan replaces the new one.
            if refusal != nil, let ending = goal.ending, partition.voters.count <= goal.change.target.count,
                partition.voting == .atOnce
            {
                return ending.outcome
            }
            // A refusal during a reassignment says nothing against its target.
            guard !goal.isGoingBack, !rules.isCopying else { return nil }
            let patience = goal.move.patienceWithRefusals + situation.doubt(aboutRefusalOf: step, partition)
            if situation.refusedTargets.note(
                step, refusal: refusal, configuration, patience: patience, at: situation.now)
            {
                return .failed
            }
        case .wait(let state):
            // The goal has done what it can. The next plan does not wait for the member that is behind.
            let isBehind = (change.target + partition.upcomingVoters).contains {
                partition[$0]?.role == .voter && !partition.isInSync($0)
            }
            // While the leader changes, the newest report may be an old one.
            let isSettled = situation.now - transfer.changedAt >= configuration.stabilize
            if goal.isOutdated, isBehind, isSettled, !goal.isGoingBack, !rules.isCopying {
                if rules.leaving.isEmpty, rules.joining.isEmpty { return .done }
                // The next plan would drop a member that is only restarting, in place of the one that is to leave.
                if hasLoss || partition.voters.count <= change.target.count {
                    let text = "no longer needed: another member is lost or drained, so the partition is planned again"
                    goal.move.reasons.insert(MoveReasonCode.notNeeded.reason(text), at: 0)
                    return .cancelled
                }
            }
            transfer.state = state
            goal.wait = goal.ending != nil && state == .removing ? .unsafe : rules.obstacle
            withdrawStep(of: &transfer)
        }
        return nil
    }

    /// Whether a group that no member reports may just have reached its goal. If all members change and the copy is
    /// quick, the former ones can drop it before the new ones have looked. A plan made then would miss its load.
    private func isBetweenReports(_ goal: Goal, _ transfer: Transfer) -> Bool {
        transfer.added != nil && situation.now - transfer.progressAt < configuration.reportPatience
            && goal.change.target.allSatisfy { !transfer.formerVoters.contains($0) && situation.roster.isPresent($0) }
    }

    /// The group does not exist yet, or not any more.
    private mutating func create(_ goal: inout Goal, _ former: Transfer, in table: ReplicaTable, _ brakes: Brakes) {
        guard table.row(of: goal.partition)?.isDeclared == true else {
            goal.ending = .needless("it was deleted")
            return end(&goal, as: .cancelled)
        }
        let members = goal.change.target
        guard goal.change.isCreation, members.allSatisfy(situation.roster.isPresent) else {
            return end(&goal, as: .failed)
        }
        guard situation.now - former.progressAt < configuration.stallAfter else {
            noteFailedCopy(by: members[0], of: goal.partition)
            return end(&goal, as: .stalled)
        }
        guard brakes.permitPlans, former.step == nil else { return }
        let step = makeStep(.create(voters: members), of: goal.partition, group: nil, leader: members[0])
        goal.transfer?.step = step
    }

    // MARK: - Steps

    /// The step for an action: the present one if it is still the same.
    mutating func step(
        _ action: ReplicaStep.Action, keeping present: ReplicaStep?, of partition: Diagnosis, to change: GroupChange
    ) -> ReplicaStep {
        let group = partition.group
        var leader = group.leader
        // Without a leader, the new one commits the step.
        if case .transferLeader(let heir) = action, partition.hasLearners, !partition.isLed { leader = heir }
        // If the leader's agent is away and its broker runs on, another voter's agent can pass the step on.
        if let id = leader, !situation.roster.isPresent(id) {
            leader = group.voters.first(where: situation.roster.isPresent) ?? id
        }
        // Any running broker can cancel the reassignment of a group that has no leader.
        if leader.map({ situation.diagnoses[node: $0].isBrokerDown }) ?? true, !partition.upcomingVoters.isEmpty {
            leader = group.voters.first { situation.diagnoses[node: $0].standing.state == .serving } ?? leader
        }
        if let present, present.action == action, present.expectedIndex == group.index,
            present.expectedVoters == group.voters, present.leader == leader,
            present.goal == change.goal(of: group.voters)
        {
            return present
        }
        return makeStep(action, of: partition.id, group: group, leader: leader ?? group.voters[0], to: change)
    }

    /// Withdraws a step that must not be done now, because something else has to happen first. A step that lets a
    /// replica copy stays.
    private mutating func withdrawStep(of transfer: inout Transfer) {
        switch transfer.step?.action {
        case nil, .create, .addLearner: return
        case .promote, .demote, .removeLearner, .transferLeader:
            transfer.step = nil
            publisher.noteSteps()
        }
    }

    // MARK: - The end

    /// Gives up a goal without progress. The next plan looks for another target, and a member that had a leader to copy
    /// from and has not connected to it gets no new replicas for a while.
    private mutating func stall(_ goal: inout Goal, _ transfer: Transfer, _ partition: Diagnosis) {
        guard goal.ending == nil else { return end(&goal, as: .stalled) }
        // Its copy is not at fault, and stays. A later plan takes it up again.
        if !partition.hasQuorum, partition.nonVoters?.isEmpty == false {
            let text = "postponed: too few replicas are reachable to commit a change"
            goal.move.reasons.insert(WaitCode.quorumFirst.reason(text), at: 0)
            return end(&goal, as: .cancelled)
        }
        let begun = goal.receivers.filter { partition[$0] != nil && !partition.isInSync($0) }
        let hasSource = partition.group.leader.map(partition.isInSync) ?? false
        for id in hasSource ? begun : [] where partition.progress(of: id)?.state != .throttled {
            noteFailedCopy(by: id, of: goal.partition)
        }
        // A broker that makes the change by itself would go on with it for ever.
        guard !begun.isEmpty, !partition.upcomingVoters.isEmpty else { return end(&goal, as: .stalled) }
        goal.ending = .stalled("its copy has made no progress")
        goal.transfer?.progressAt = situation.now
    }

    /// Ends a goal. If it was given up or is not enough, the planner is asked for another one.
    mutating func end(_ goal: inout Goal, as outcome: PlanView.MoveState) {
        settle(goal, as: outcome)
        if outcome == .done { rivalWatch.note(done: goal.move, voting: situation.voting) }
        (goal.transfer, goal.wait, goal.outcome) = (nil, nil, outcome)
        tell(&goal)
        guard outcome != .done || goal.isOutdated else { return }
        reviews.request(by: situation.now)
        // The next tick is soon: a replica may be missing now.
        ticks.note(.progress)
    }

    /// If the goal's group was on its way: returns the bytes that are not copied yet to the budget, and records how the
    /// move ended.
    mutating func settle(_ goal: Goal, as outcome: PlanView.MoveState) {
        guard let transfer = goal.transfer else { return }
        let duration = transfer.startedAt.map { situation.now - $0 }
        outbox.add(EndedMove(move: goal.move, state: outcome, duration: duration))
        bandwidth.end(transfer)
        if transfer.step != nil { publisher.noteSteps() }
    }
}

extension PlacementTarget.Goal {
    /// Lets the voters stay that an operator has added during the move. Only a proposal removes them.
    fileprivate mutating func keepVotersAdded(to partition: Diagnosis, since transfer: inout Transfer) {
        let isSwapping = !partition.upcomingVoters.isEmpty && !partition.reportedLeavers.isEmpty
        guard partition.voting == .atOnce, !isSwapping, !isGoingBack else { return }
        let own = change.target + receivers + lateJoiners + transfer.dropped
        // NATS may choose the replacement itself, so there a member that takes another one's place is not an operator's.
        let leavers = partition.nonVoters == nil ? [] : transfer.seen.voters.filter { !change.target.contains($0) }
        let added = transfer.newVoters(in: partition.group, leavers: leavers)
            .filter { !own.contains($0) && $0 != transfer.added }
        change.target += added
        transfer.formerVoters += added.filter { !transfer.formerVoters.contains($0) }
    }

    /// Whether the group is on its way back to what it had.
    fileprivate var isGoingBack: Bool { ending != nil || isRollback }
}

extension Brakes {
    /// Cancelled moves and rollbacks go on while plans are paused.
    fileprivate func permitSteps(of goal: PlacementTarget.Goal) -> Bool {
        goal.isGoingBack ? permitRepairs : permitPlans
    }
}
