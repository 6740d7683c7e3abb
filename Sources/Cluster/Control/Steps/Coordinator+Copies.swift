import Placement
import SWIM

/// Goals follow the verdicts of ``CopyRules``.
extension Coordinator {
    /// Judges all copies, so that the planner does not count on one that is about to be dropped.
    mutating func judgeCopies(in table: ReplicaTable) {
        for index in target.goals.indices {
            guard var transfer = target.goals[index].transfer,
                let partition = situation.diagnosis(of: target.goals[index].partition, in: table)
            else { continue }
            var goal: Goal = target.goals[index]
            transfer.noteCopied(by: goal, partition, table.row(of: partition.id))
            judgeCopies(of: &goal, &transfer, partition)
            target.goals[index] = goal
        }
    }

    /// Gives up a goal whose copies are all dropped, and revises one whose copies replace other members than planned.
    mutating func judgeCopies(of goal: inout Goal, _ transfer: inout Transfer, _ partition: Diagnosis) {
        goal.transfer = transfer
        guard goal.ending == nil, !goal.change.isCreation else { return }
        let rules: CopyRules = copyRules(of: goal, transfer, partition)
        let verdicts: [(joiner: MemberID, verdict: CopyRules.Verdict)] = rules.verdicts
        var endings: [Goal.Ending] = []
        for case (let joiner, .drop(let cause)) in verdicts {
            if cause == .receiverFull { situation.noteOverfilled(joiner) }
            if cause == .receiverFull || cause == .stalled { noteFailedCopy(by: joiner, of: goal.partition) }
            endings.append(ending(of: joiner, for: cause, rules, in: goal.lane))
        }
        let members: [MemberID] = rules.members(after: verdicts)
        if verdicts.areAllDropped {
            goal.ending = endings[0]
        } else if !verdicts.isEmpty, members.sorted() != rules.target.sorted() {
            revise(&goal, to: members, by: rules, because: endings.compactMap(\.reason))
            transfer.balanced.removeAll(where: members.contains)
            // A broker that takes whole lists must not get the former one again.
            if partition.voting == .none { transfer.step = nil }
            publisher.noteSteps()
        } else {
            return
        }
        transfer.dropped += verdicts.dropped
        goal.transfer = transfer
        tell(&goal)
    }

    /// The new members that have to go again. One that the goal never had belongs to the broker's own reassignment, and
    /// counts only while it cannot be completed.
    func droppedCopies(of goal: Goal, _ transfer: Transfer, _ partition: Diagnosis) -> [MemberID] {
        goal.newMembers(of: partition).filter { id in
            if goal.isRollback || transfer.dropped.contains(id) || goal.receivers.contains(id) { return true }
            return copyRules(of: goal, transfer, partition).verdict(on: id, replacing: nil) != .keep(replacing: nil)
        }
    }

    private func copyRules(of goal: Goal, _ transfer: Transfer, _ partition: Diagnosis) -> CopyRules {
        let (target, new) = (goal.change.target, goal.newMembers(of: partition))
        var rules: CopyRules = situation.copyRules(of: partition, size: target.count)
        (rules.target, rules.receivers, rules.isRollback) = (target, goal.receivers, goal.isRollback)
        rules.admits = { [basis] in basis.admits($0, partition.id, bytes: partition.bytes) }
        rules.complete = new.filter { partition.isInSync($0) || !partition.hasLearners && transfer.copied.contains($0) }
        // A complete copy has taken its place once the group has no voter too many.
        let voting: [MemberID] = new.filter { partition[$0]?.role == .voter }
        let whole: [MemberID] = voting.filter { partition.hasLearners || rules.complete.contains($0) }
        let excess: Int = partition.voters.count - target.count - (voting.count - whole.count)
        let settled: ArraySlice<MemberID> = whole.dropLast(max(0, excess))
        rules.copies = new.filter { !settled.contains($0) }
        rules.complete += whole
        let leaving: [MemberID] = rules.settled.filter { !target.contains($0) }
        (rules.balanced, rules.irreplaceable) = (transfer.balanced, transfer.irreplaceable)
        let spreads: Bool = rules.copies.contains { copy in
            leaving.contains {
                rules.pairing.crowding(by: copy, replacing: $0) < rules.pairing.crowding(by: $0, replacing: $0)
            }
        }
        if goal.isRollback || goal.move.class == .drain && (transfer.copiedBytes > goal.bytes / 2 || spreads) {
            // To drop the copy of a drain that was taken back would waste more than it saves, or leave a rack shared.
            rules.balanced = leaving
        } else if goal.isForced, transfer.copied.isEmpty, !partition.lacksReplica,
            leaving.allSatisfy({ rules.need(of: $0) ?? .balanced == .balanced })
        {
            // The other members were to go only to make up for the drain or the loss.
            rules.balanced = []
        }
        return rules
    }

    private func ending(of joiner: MemberID, for cause: CopyRules.Cause, _ rules: CopyRules, in lane: MoveLane)
        -> Goal.Ending
    {
        let name: String = situation.roster.name(of: joiner)
        switch cause {
        case .receiverLost: return .abandoned("\(name) is down")
        case .receiverFull: return .abandoned("\(name) has run out of disk space")
        case .stopsWrites: return .abandoned("a member is down, and the partition has a quorum only without \(name)")
        case .receiverEmptied: return .needless("\(name) is being drained")
        case .inTheWay: return .needless("a repair comes first, and needs another rack than that of \(name)")
        case .stalled: return .stalled("the copy to \(name) has made no progress")
        case .needless:
            let staying: [MemberID] = rules.settled.filter { !rules.target.contains($0) && rules.need(of: $0) == nil }
            let names: String = staying.map(situation.roster.name).joined(separator: ", ")
            let isOne: Bool = staying.count == 1
            if staying.isEmpty { return .needless("the partition has other replicas now") }
            if lane == .recovery { return .needless("\(names) \(isOne ? "is" : "are") back") }
            return .needless("\(names) \(isOne ? "keeps its" : "keep their") replicas")
        }
    }

    /// Changes the members of a goal that is under way. The planner is asked for the rest when it is reached.
    private func revise(_ goal: inout Goal, to members: [MemberID], by rules: CopyRules, because reasons: [Reason]) {
        let (roster, planned) = (situation.roster, goal.change.target)
        var reasons: [Reason] = reasons
        for id in rules.settled where planned.contains(id) && !members.contains(id) {
            let isLost: Bool = rules.need(of: id) == .lost
            (goal.move.class, goal.move.cause) = isLost ? (.recover, .loss) : (.drain, .drain)
            let text: String = "its copy replaces \(roster.name(of: id)), which is \(isLost ? "lost" : "being drained")"
            reasons.append(MoveReasonCode.copyTakenOver.reason(text))
        }
        goal.move.reasons = reasons + goal.move.reasons.filter { MoveReasonCode(rawValue: $0.rule) != .copyTakenOver }
        goal.receivers.removeAll { !members.contains($0) }
        goal.move.add = goal.receivers.map(roster.name)
        let gone: [String] = goal.move.remove.filter { roster.id(named: $0).flatMap { rules.partition[$0] } == nil }
        goal.move.remove = gone + rules.settled.filter { !members.contains($0) }.map(roster.name)
        if let leader = goal.change.leader, !members.contains(leader) {
            (goal.change.leader, goal.move.leaderAfter) = (nil, goal.move.leaderBefore)
        }
        (goal.change.target, goal.isOutdated) = (members, true)
    }
}

extension Transfer {
    /// Notes what the plan knew when the goal began.
    mutating func noteStart(of goal: PlacementTarget.Goal, by rules: CopyRules) {
        let (partition, target) = (rules.partition, goal.change.target)
        let isForced: (MemberID) -> Bool = { rules.need(of: $0) ?? .balanced < .balanced }
        balanced = partition.group.voters.filter { id in
            !target.contains(id) && (!goal.isForced || partition.isInSync(id) && !isForced(id))
        }
        // An earlier coordinator may not have known.
        if startedAt != nil { irreplaceable = partition.group.voters.filter { target.contains($0) && isForced($0) } }
    }

    /// Notes how much is copied, and the new members that are known to have held everything.
    mutating func noteCopied(by goal: PlacementTarget.Goal, _ partition: Diagnosis, _ row: ReplicaTable.Row?) {
        notice(copied: row?.bytes(on: goal.receivers) ?? 0)
        // Kafka ends a reassignment once the new replicas have joined the ISR, even if they drop out again at once.
        let isReassigned: Bool =
            partition.voting == .none && partition.upcomingVoters.isEmpty
            && partition.voters.count <= goal.change.target.count
        copied += goal.newMembers(of: partition).filter { id in
            // A replica that restarts without a leader does not know how much it lacks, and one that no agent reports on
            // is only presumed to be in sync.
            let isWatched: Bool = partition[id]?.presence == .present || row?.holder(id)?.report.isCaughtUp != false
            let isKnown: Bool = (partition.hasLearners || partition.isLed) && isWatched
            return (isReassigned || isKnown && partition.isInSync(id)) && !copied.contains(id)
        }
    }
}

extension PlacementTarget.Goal {
    /// Whether it was planned because members were lost or drained.
    fileprivate var isForced: Bool {
        [.loss, .drain, .succession].contains(move.cause) || move.cause == .unfinished && move.class != .balance
    }

    /// The members that have joined the group since the goal began, or were copying then.
    func newMembers(of partition: Diagnosis) -> [MemberID] {
        guard let transfer else { return [] }
        let group: GroupConfiguration = partition.group
        return group.voters.filter { !transfer.formerVoters.contains($0) || $0 == transfer.added }
            + group.learners.filter(change.target.contains)
    }
}
