import SWIM

/// The next step that brings one partition's group to where it should be.
///
/// The step depends only on the group's present and planned state. So it does not matter which coordinator began a
/// change, or how far it got. The order is: add a learner, let it copy, promote it while demoting the member that it
/// replaces, remove the replaced member, and make the planned leader lead. A replica is demoted before it is removed,
/// and a leader hands over before it is demoted.
struct GroupChange: Hashable, Codable {
    /// The members that should have the replicas.
    var target: [MemberID]
    /// The member that should lead; nil: any.
    var leader: MemberID?
    /// The group is being created: the change is done only when all members have caught up.
    var isCreation = false

    /// What comes next.
    enum Next: Equatable {
        /// The group has its planned state.
        case done
        /// This step, and the state to show for the move.
        case step(ReplicaStep.Action, PlanView.MoveState)
        /// No new step: something else has to happen first.
        case wait(PlanView.MoveState)
        /// A node that should receive a replica is gone.
        case impossible
    }

    /// What the group needs now.
    ///
    /// - Parameters:
    ///   - added: a learner that was added for this change. Its broker may take a while to report it.
    ///   - receivers: all members that get a replica by it.
    func next(_ group: GroupConfiguration, _ health: GroupHealth, added: MemberID? = nil, receivers: [MemberID] = [])
        -> Next
    {
        if let next = GroupChange.takeover(group, health) ?? relief(group, health) { return next }
        if health.isForeign { return nextVotingAtOnce(group, health, joiners: receivers + (added.map { [$0] } ?? [])) }
        let isSafe = health.isOperable(group.voters)
        if let dropped = group.learners.first(where: { !target.contains($0) && (isSafe || health[$0] != .caughtUp) }) {
            return .step(.removeLearner(dropped), .removing)
        }
        for learner in target where group.learners.contains(learner) {
            switch health[learner] {
            case .caughtUp: return promote(learner, group, health)
            case .gone: return Mutant.insistsOnTarget.isActive ? .wait(.catchingUp) : .impossible
            case .copying where Mutant.promotesTooEarly.isActive: return promote(learner, group, health)
            // Its broker does not know of the learner and will never copy: add it again.
            case .unreported where learner != added && !Mutant.waitsForUnknowingLearners.isActive:
                return .step(.removeLearner(learner), .removing)
            case .copying, .unreported, .silent: return .wait(.catchingUp)
            }
        }
        // A voter that lost its data has to become a learner again before it can copy.
        if let lost = group.voters.first(where: { target.contains($0) && health[$0] == .unreported && !isCreation }) {
            return demote(lost, group, health)
        }
        if let added = joiner(to: group, health) {
            return health.isAway(added) ? .impossible : .step(.addLearner(added), .adding)
        }
        if let extra = demotable(group, health) {
            return extra == group.leader
                ? handOver(group, health) ?? .wait(.transferring) : demote(extra, group, health)
        }
        if isCreation {
            if target.contains(where: { health[$0] == .gone }) { return .impossible }
            if target.contains(where: { health[$0] != .caughtUp }) { return .wait(.creating) }
        }
        if let leader = wantedLeader(group, health) {
            if health[leader] == .caughtUp { return .step(.transferLeader(to: leader), .transferring) }
            // The group waits for a wanted leader that is suspect or behind for a moment, but not for a member that is
            // gone.
            if health[leader] == .copying { return .wait(.transferring) }
        }
        // A complete copy is kept as long as too few voters hold everything.
        return group.learners.allSatisfy(target.contains) ? .done : .wait(.removing)
    }

    /// The change that follows if this one is given up: the present voters stay, and learners are removed. But a voter
    /// that lost its data and was copying it again gets its vote back.
    ///
    /// - Parameter former: the voters when the change began.
    func kept(in group: GroupConfiguration, former: [MemberID]) -> GroupChange {
        let returning = group.learners.filter { former.contains($0) && target.contains($0) }
        return GroupChange(target: group.voters + returning)
    }

    /// The members and the leader that the change leads to, for the brokers.
    ///
    /// - Parameter voters: the present voters.
    func goal(of voters: [MemberID]) -> ReplicaStep.Goal {
        let staying = voters.filter(target.contains)
        return ReplicaStep.Goal(
            voters: staying + target.filter { !staying.contains($0) },
            leader: leader.flatMap { target.contains($0) ? $0 : nil })
    }

    /// The step that gives a group without a leader a new one; nil if the group has a leader, or elects one by itself.
    /// A leader whose broker is gone or has lost its data does not count.
    ///
    /// The first voter in the group's own order that holds everything and may lead takes over. A majority of the voters
    /// has to be present: otherwise the group could not agree.
    static func takeover(_ group: GroupConfiguration, _ health: GroupHealth) -> Next? {
        // Brokers that were not written for Muster elect leaders by themselves.
        if health.isForeign { return nil }
        if let leader = group.leader, health[leader] == .caughtUp || health[leader] == .copying { return nil }
        guard health.isMajorityReporting(group.voters), let heir = health.heir(among: group.voters) else {
            return .wait(.transferring)
        }
        return .step(.transferLeader(to: heir), .transferring)
    }

    /// The step that replaces a leader that should not lead. Any other voter that stays and holds everything may take
    /// over at once, even if the change names another leader. A broker that is changing the group would refuse it.
    func relief(_ group: GroupConfiguration, _ health: GroupHealth) -> Next? {
        guard let present = group.leader, health.lastToLead.contains(present), health.isMajorityReporting(group.voters),
            health.upcomingVoters.isEmpty, !Mutant.waitsForWantedLeaders.isActive
        else { return nil }
        let heirs = group.voters.filter {
            target.contains($0) && health[$0] == .caughtUp && !health.lastToLead.contains($0)
        }
        return (heirs.first { $0 == leader } ?? heirs.first).map { .step(.transferLeader(to: $0), .transferring) }
    }

    /// The member that should lead and does not yet, if it may lead.
    func wantedLeader(_ group: GroupConfiguration, _ health: GroupHealth) -> MemberID? {
        guard let leader, !health.leads(leader, group), group.voters.contains(leader) else { return nil }
        // A member that should not lead may still take over from a leader that should not lead either.
        let isWorse = health.lastToLead.contains(leader) && !(group.leader.map(health.lastToLead.contains) ?? true)
        return isWorse ? nil : leader
    }

    /// The member that is added next: it shares the fewest failure domains with the members beside it. Among equals, a
    /// member that replaces an absent voter comes first.
    func joiner(to group: GroupConfiguration, _ health: GroupHealth) -> MemberID? {
        let joiners = target.filter { !group.voters.contains($0) }
        guard joiners.count > 1 else { return joiners.first }
        return joiners.enumerated().map { offset, id in
            // Where members vote at once, a group that is short first gets its number back.
            let isShort = health.isForeign && group.voters.count < target.count
            let replaced = isShort ? nil : demotable(group, health, for: id)
            let closeness = health.closeness(of: id, to: group.voters.filter { $0 != replaced })
            return (rank: (closeness, replaced.map(health.presence(of:)) ?? 0, offset), id: id)
        }.min { $0.rank < $1.rank }?.id
    }

    /// The voter that gives up its vote next: first a voter that is gone, then a voter that shares its failure domain
    /// with another member, and the leader last. So the replicas stay apart at every moment of a change.
    ///
    /// A new member replaces a voter in its own failure domain before a dead one, which the next new member replaces.
    /// But the dead one comes first if the group would lose its majority otherwise.
    ///
    /// - Parameter joiner: the member that gets the vote.
    private func demotable(
        _ group: GroupConfiguration, _ health: GroupHealth, for joiner: MemberID? = nil
    ) -> MemberID? {
        let extra = group.voters.filter { !target.contains($0) }
        guard extra.count > 1 else { return extra.first }
        let others = group.voters + (joiner.map { [$0] } ?? [])
        let canDecide = joiner != nil && health.isMajorityReporting(group.voters)
        func rank(_ id: MemberID, _ offset: Int) -> [Int] {
            let rest = others.filter { $0 != id }
            let isNeeded = canDecide && !health.isOperable(rest)
            let closeness = joiner.map { health.closeness(of: $0, to: rest) } ?? 0
            return [
                isNeeded ? 1 : 0, closeness, health.presence(of: id), -health.closeness(of: id, to: others),
                id == group.leader ? 1 : 0, offset,
            ]
        }
        return extra.enumerated().map { (rank: rank($1, $0), id: $1) }
            .min { $0.rank.lexicographicallyPrecedes($1.rank) }?.id
    }

    private func promote(_ learner: MemberID, _ group: GroupConfiguration, _ health: GroupHealth) -> Next {
        var demoted = demotable(group, health, for: learner)
        if demoted != nil, demoted == group.leader {
            if let handOver = handOver(group, health) { return handOver }
            // No other member can lead: the new member gets its vote first.
            demoted = nil
        }
        let voters = group.voters.filter { $0 != demoted } + [learner]
        guard health.isOperable(voters) else { return .wait(.promoting) }
        return .step(.promote(learner, demoting: demoted), .promoting)
    }

    private func demote(_ voter: MemberID, _ group: GroupConfiguration, _ health: GroupHealth) -> Next {
        let voters = group.voters.filter { $0 != voter }
        guard !voters.isEmpty, health.isOperable(voters) else { return .wait(.removing) }
        return .step(.demote(voter), .removing)
    }

    /// The step with which a leader hands over before it goes: to the member that should lead if that is possible, else
    /// to the first that stays and may lead.
    private func handOver(_ group: GroupConfiguration, _ health: GroupHealth) -> Next? {
        let others = group.voters.filter { target.contains($0) && $0 != group.leader }
        let wanted = others.first { $0 == leader && health[$0] == .caughtUp }
        guard let heir = wanted ?? health.heir(among: others) else { return nil }
        return .step(.transferLeader(to: heir), .transferring)
    }
}
