import Placement
import SWIM

/// Which target the groups follow: the planner's, the previous coordinator's, or, in a rollback, the one before the
/// present one.
extension Coordinator {
    /// Checks whether the target is still right, and makes another one if it is not.
    ///
    /// - Parameter hasLooked: whether members or groups may have changed.
    mutating func chooseTarget(in table: ReplicaTable, _ brakes: Brakes, hasLooked: Bool) {
        if target.isRollback {
            if hasLooked { dropCopies(in: table) }
            return
        }
        takeOver(in: table)
        if !target.backlog.isEmpty, !isSuperseded, target.refill(limit: configuration.scale.largestPlan) {
            publishTarget()
        }
        // A single replica can be lost while no node changes. Its repair must not wait for the end of a long plan.
        let hasLosses = situation.diagnoses.losses != reviews.losses
        guard target.isReached || target.open != basis.open || isSuperseded || hasLosses else { return }
        let obstacles = obstacles()
        holds += obstacles
        if brakes.permitPlans, obstacles.isEmpty, reviews.isDue(at: situation.now) {
            if isSuperseded { reconsiderRefusedGoals(in: table) }
            review(in: table)
        }
        if unplaced.uncertain > 0, !situation.isComplete {
            holds.append(.uncertain(partitions: unplaced.uncertain, expected: situation.expectedMembers))
        }
        if let error = unplaced.inputError { holds.append(.invalidInput(error)) }
    }

    /// Whether the members or the settings of balancing have changed since the target was made. Then another one is
    /// made at once, so that no long copy holds up what has become urgent. Groups that are on their way go on.
    ///
    /// - Complexity: O(members + declared topics) while the target is not reached
    var isSuperseded: Bool {
        !target.isReached && !target.isRollback
            && (haveNodesChanged || situation.areRacksInDoubt != basis.areRacksInDoubt
                || (situation.act, configuration.balancing) != (basis.permissions.act, basis.permissions.balancing))
    }

    /// A command keeps to the plan that it has shown, also once a node has become empty and no longer matters.
    private var haveNodesChanged: Bool {
        let present = nodes.compactMap(\.self)
        guard scope != nil else { return present != basis.nodes }
        return present
            != basis.nodes.filter { former in former.state == .up || present.contains { $0.id == former.id } }
    }

    /// Whether this coordinator has made a plan.
    var hasPlanned: Bool { !basis.nodes.isEmpty }

    /// What forbids a new plan now, but not the steps of the present one.
    mutating func obstacles() -> [Hold] {
        var obstacles: [Hold] = []
        if !hasPlanned {
            let present = situation.roster.entries.count { $0.isPresent }
            // If groups exist, the cluster has been complete before. Then the plan only takes care of them, and needs
            // no minimum of members.
            let expected = situation.diagnoses.named.isEmpty ? situation.expectedMembers : 0
            let silent = situation.silent
            if present < expected || !silent.isEmpty && situation.mayWaitForReports {
                let until = situation.beganAt + configuration.reportPatience
                obstacles.append(
                    .waitingForMembers(
                        present: present, expected: expected, silent: NameList(silent.map(\.name)),
                        until: present < expected ? nil : until))
            }
        }
        if let until = settling.waitUntil(situation) { obstacles.append(.stabilizing(until: until)) }
        return obstacles
    }

    // MARK: - The previous coordinator's target

    /// Continues what the previous coordinator has left unfinished, even if nothing new may be planned.
    private mutating func takeOver(in table: ReplicaTable) {
        guard !hasPlanned, target.generation == 0, !inherited.moves.isEmpty, isInformed else { return }
        let goals = inherited.goals(in: table, situation)
        // Members show the previous coordinator's moves until this one publishes that they have ended.
        guard inherited.moves.contains(where: { !$0.state.isOver }) else { return }
        target.goals = goals
        publishTarget()
    }

    /// Whether this node has had time to hear of the previous coordinator's target and of the groups that it is about.
    var isInformed: Bool {
        !situation.mayWaitForReports || settling.settledAt <= situation.now && situation.silent.isEmpty
    }

    /// Notes that there is a new target.
    mutating func publishTarget() {
        target.generation += 1
        inherited = InheritedPlan()
        publisher.notePlan(.all)
    }

    // MARK: - Differences

    /// The goal that makes a group what it should be; nil if it already is.
    func difference(
        of partition: Diagnosis, to change: GroupChange, _ kind: Move.Class, for cause: Move.Cause,
        because reasons: [Reason]
    ) -> Goal? {
        let (roster, members, group) = (situation.roster, change.target, partition.group)
        let added = members.filter {
            !partition.hasVote($0) && (!group.voters.contains($0) || partition.copies.contains($0))
        }
        let removed = (group.voters + group.learners).filter { !members.contains($0) }
        let leader = situation.leader(of: partition)
        let leads = change.leader != nil && change.leader != leader
        guard !added.isEmpty || !removed.isEmpty || leads else { return nil }
        var move = Move(
            partition: partition.id, class: added.isEmpty && removed.isEmpty ? .leader : kind,
            add: added.map(roster.name), remove: removed.map(roster.name),
            leaderBefore: leader.map(roster.name), leaderAfter: (change.leader ?? leader).map(roster.name),
            bytes: partition.bytes, reasons: reasons)
        move.cause = cause
        return Goal(move: move, change: change, receivers: added)
    }
}
