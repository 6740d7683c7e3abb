import SWIM

/// The rules that change a partition's leader.
extension StepRules {
    /// A group without a leader gets one, unless it elects by itself.
    var election: Next? {
        guard partition.hasLearners, !partition.isLed else { return nil }
        guard partition.hasQuorum, let heir = heir(among: group.voters) else { return .wait(.transferring) }
        return .step(.transferLeader(to: heir), .transferring)
    }

    /// A leader that should not lead is replaced at once by any voter that stays and is in sync, even if the change
    /// names another one. A broker that is reassigning the partition would refuse that.
    var relief: Next? {
        guard let leader = group.leader, lastToLead.contains(leader), partition.hasQuorum,
            partition.upcomingVoters.isEmpty
        else { return nil }
        if partition.leaderChange == .withMove, !target.contains(leader), !joining.isEmpty { return nil }
        let heirs = group.voters.filter { target.contains($0) && partition.isInSync($0) && !lastToLead.contains($0) }
        return (heirs.first { $0 == change.leader } ?? heirs.first).map {
            .step(.transferLeader(to: $0), .transferring)
        }
    }

    /// A leader that leaves transfers the leadership first, if possible to the member that should lead.
    var transferBeforeRemoval: Next? {
        let others = group.voters.filter { target.contains($0) && $0 != group.leader }
        let wanted = others.first { $0 == change.leader && partition.isInSync($0) }
        return (wanted ?? heir(among: others)).map { .step(.transferLeader(to: $0), .transferring) }
    }

    /// The planned leader takes over. The change waits if that one is behind for a moment, but not if it is gone.
    var finalLeader: Next? {
        guard let wanted = change.leader, group.voters.contains(wanted), partition.isAnswering(wanted) else {
            return nil
        }
        if group.leader == wanted, partition.preferredLeader ?? wanted == wanted { return nil }
        // A member that should not lead may still take over from a leader that should not lead either.
        if lastToLead.contains(wanted), let leader = group.leader, !lastToLead.contains(leader) { return nil }
        if partition.isInSync(wanted) { return .step(.transferLeader(to: wanted), .transferring) }
        return .wait(.transferring)
    }

    /// The first of some members that is in sync. One that should not lead takes over only if no other can. Members
    /// with an agent come first, because without one no step reaches the broker.
    func heir(among members: [MemberID]) -> MemberID? {
        let inSync = members.filter(partition.isInSync)
        let withAgents = inSync.filter { partition[$0]?.presence == .present }
        let heirs = withAgents.isEmpty ? inSync : withAgents
        return heirs.first { !lastToLead.contains($0) } ?? heirs.first
    }
}
