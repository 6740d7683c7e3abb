import Placement
import SWIM

/// The last of the coordinator's four steps: each group that differs from the target gets its next step.
extension Coordinator {
    typealias Goal = PlacementTarget.Goal

    /// Gives every group that is on its way its next step, and starts as many others as may start.
    mutating func takeSteps(in table: ReplicaTable, _ brakes: Brakes, hasLooked: Bool) {
        // A group without a leader does not wait for a plan.
        if isOnlyWatching {
            if !leaderSteps.isEmpty { (leaderSteps, haveStepsChanged) = ([], true) }
        } else if brakes.permitRepairs, hasLooked || !leaderSteps.isEmpty, !Mutant.leavesLeaderless.isActive {
            replaceLeaders(in: table)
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
        let now = situation.now
        guard let row = table.row(of: goal.partition), let group = situation.group(of: row), !group.voters.isEmpty
        else {
            if !isBetweenReports(goal, former) { create(&goal, former, brakes) }
            return
        }
        // The partition has turned up on other members. It exists, and the next plan begins with what it has.
        if goal.change.isCreation, group.voters.sorted() != goal.change.target.sorted(),
            !Mutant.movesWhatTurnsUp.isActive
        {
            return end(&goal, as: .cancelled)
        }
        var transfer = former
        let members = group.voters + group.learners + goal.change.target
        var health = situation.health(of: members, in: group, row: row)
        transfer.copied += goal.receivers.filter { health[$0] == .caughtUp && !transfer.copied.contains($0) }
        transfer.notice(Transfer.Seen(group, health, row, receivers: goal.receivers), at: now)
        if !goal.receivers.isEmpty {
            let copied = goal.copiedBytes(in: row)
            transfer.pace.measure(copied, at: now)
            transfer.owed = min(transfer.owed, goal.bytes - min(goal.bytes, copied))
        }
        goal.transfer = transfer
        if goal.ending == nil {
            goal.ending =
                needlessness(of: goal, group: group, health: health) ?? futility(of: goal, group: group, health: health)
        }
        if goal.ending == nil, let full = fullReceiver(of: goal) {
            goal.ending = .abandoned
            situation.noteOverfilled(full)
            noteFailedCopy(by: full, of: goal.partition)
        }
        let change = goal.destination(of: group, health)
        // Cancelled moves and rollbacks go on while plans are paused.
        let isBack = goal.ending != nil || goal.isRollback
        health.isTakenBack = isBack && !Mutant.cancelsOnPaper.isActive
        let mayStep = isBack ? brakes.permitRepairs : brakes.permitPlans
        goal.wait = nil
        switch change.next(group, health, added: transfer.added) {
        case .done:
            // The intended leader is gone. When it is back the planner's input may be the same as now, and yet the lead
            // still has to change.
            if let leader = change.leader, leader != group.leader { basis.leavesOut = true }
            return end(&goal, as: goal.ending?.outcome ?? .done)
        case .impossible:
            guard let away = awaitedReceiver(of: change, group: group) else { return end(&goal, as: .failed) }
            goal.wait = .away(away)
            withdrawStep(of: &transfer)
        case .step(let action, let state):
            // A group without a leader gets one even during a pause.
            let isLed = GroupChange.takeover(group, health) == nil
            if mayStep || brakes.permitRepairs && !isLed {
                transfer.step = step(
                    action, keeping: transfer.step, of: goal.partition, group: group, isLed: isLed, to: change)
                if case .addLearner(let learner) = action { transfer.added = learner }
                transfer.state = state
            }
            guard let step = transfer.step else { break }
            let refusal = row.holder(step.leader)?.report.refusal
            if let refusal { goal.wait = .refused(by: step.leader, refusal) }
            if !isBack, situation.refusedTargets.note(step, refusal: refusal, configuration, at: now) {
                return end(&goal, as: .failed)
            }
        case .wait(let state):
            transfer.state = state
            if goal.ending != nil, state == .removing { goal.wait = .unsafe }
            withdrawStep(of: &transfer)
        }
        // A group does not stall because steps are forbidden.
        if !mayStep { transfer.progressAt = now }
        let isNew = transfer.state != former.state
        goal.transfer = transfer
        if isNew { tell(&goal) }
        if now - transfer.progressAt >= configuration.stallAfter, !Mutant.neverStalls.isActive {
            stall(&goal, transfer, group: group, health: health)
        }
    }

    /// Whether a group that no member reports may just have reached its goal. If all members change and the copy is
    /// quick, the former ones can drop it before the new ones have looked. A plan made then would miss its load.
    private func isBetweenReports(_ goal: Goal, _ transfer: Transfer) -> Bool {
        transfer.added != nil && situation.now - transfer.progressAt < configuration.reportPatience
            && goal.change.target.allSatisfy { !transfer.formerVoters.contains($0) && situation.roster.isPresent($0) }
            && !Mutant.failsQuickMoves.isActive
    }

    /// The group does not exist yet.
    private mutating func create(_ goal: inout Goal, _ former: Transfer, _ brakes: Brakes) {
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
    ///
    /// - Parameter isLed: whether the group has a leader that can commit the step; else the new leader does.
    mutating func step(
        _ action: ReplicaStep.Action, keeping present: ReplicaStep?, of partition: PartitionID,
        group: GroupConfiguration, isLed: Bool, to change: GroupChange
    ) -> ReplicaStep {
        var leader = group.leader
        if case .transferLeader(let heir) = action, !isLed { leader = heir }
        // If the leader's agent is away and its broker runs on, another voter's agent can pass the step on.
        if let id = leader, !situation.roster.isPresent(id) {
            leader = group.voters.first(where: situation.roster.isPresent) ?? id
        }
        if let present, present.action == action, present.expectedIndex == group.index,
            present.expectedVoters == group.voters, present.leader == leader,
            present.goal == change.goal(of: group.voters)
        {
            return present
        }
        return makeStep(action, of: partition, group: group, leader: leader ?? group.voters[0], to: change)
    }

    /// Withdraws a step that must not be done now, because something else has to happen first. A step that lets a
    /// replica copy stays.
    private mutating func withdrawStep(of transfer: inout Transfer) {
        switch transfer.step?.action {
        case nil, .create, .addLearner: return
        case .promote, .demote, .removeLearner, .transferLeader:
            transfer.step = nil
            haveStepsChanged = true
        }
    }

    /// The member that is to copy, is gone, and may be back in a moment; nil if there is none, or if one of several is
    /// gone for longer.
    private func awaitedReceiver(of change: GroupChange, group: GroupConfiguration) -> MemberID? {
        let gone = change.target.filter { !group.voters.contains($0) && !situation.roster.isPresent($0) }
        return gone.allSatisfy(situation.isAwaited) ? gone.first : nil
    }

    // MARK: - The end

    /// Gives up a goal without progress. The next plan looks for another target, and a member that failed to copy gets
    /// no new replicas for a while.
    private mutating func stall(
        _ goal: inout Goal, _ transfer: Transfer, group: GroupConfiguration, health: GroupHealth
    ) {
        let joiners = goal.receivers.filter {
            !group.voters.contains($0) || health.isForeign && health[$0] == .copying
        }
        // Of several new members only one has been tried.
        let tried = joiners.first(where: group.learners.contains) ?? transfer.added ?? joiners.first
        // A member has not failed if the group never took it in, if it has no leader to copy from, or if it holds
        // everything and only waits for its vote.
        let hasBegun = tried.map { group.voters.contains($0) || group.learners.contains($0) } ?? false
        let hasSource = group.leader.map { health[$0] == .caughtUp } ?? false
        if let tried, joiners.contains(tried), health[tried] != .caughtUp,
            hasBegun && hasSource || Mutant.blamesBystanders.isActive
        {
            noteFailedCopy(by: tried, of: goal.partition)
        }
        // A broker that makes the change by itself would go on with it for ever.
        guard hasBegun, !health.upcomingVoters.isEmpty, goal.ending == nil else { return end(&goal, as: .stalled) }
        goal.ending = .stalled
        goal.transfer?.progressAt = situation.now
    }

    /// Notes a failed copy, so that other members get the next ones for a while.
    private mutating func noteFailedCopy(by member: MemberID, of partition: PartitionID) {
        let until = situation.now + configuration.stallAfter.multipliedSaturating(by: 3)
        failures.append(
            CopyFailure(member: member, failure: FlapHistory.Failure(partition: partition, until: until)))
    }

    /// Ends a goal. If it was given up or is not enough, the planner is asked for another one.
    mutating func end(_ goal: inout Goal, as outcome: PlanView.MoveState) {
        settle(goal, as: outcome)
        (goal.transfer, goal.wait, goal.outcome) = (nil, nil, outcome)
        tell(&goal)
        guard outcome != .done || goal.isOutdated else { return }
        reviewAt = min(reviewAt, situation.now)
        // The next tick is soon: a replica may be missing now.
        pending.insert(.progress)
    }

    /// If the goal's group was on its way: returns the bytes that are not copied yet to the budget, and records how the
    /// move ended.
    mutating func settle(_ goal: Goal, as outcome: PlanView.MoveState) {
        guard let transfer = goal.transfer else { return }
        endedMoves.append(EndedMove(goal, transfer, as: outcome, at: situation.now))
        byteBudget.refund(transfer.owed)
        if let sender = transfer.sender { rates[sender]?.refund(transfer.owed) }
        if transfer.step != nil { haveStepsChanged = true }
    }

    /// Returns the failed copies, each once.
    mutating func takeFailures() -> [CopyFailure] {
        defer { failures = [] }
        return failures
    }

    /// Returns the moves that were started and are over, each once.
    mutating func takeEndedMoves() -> [EndedMove] {
        guard !endedMoves.isEmpty else { return [] }
        defer { endedMoves = [] }
        return endedMoves
    }
}
