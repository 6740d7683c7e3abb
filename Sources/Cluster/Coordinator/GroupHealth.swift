import SWIM

/// The state of a group's members, as the coordinator sees it.
struct GroupHealth {
    /// The state of one replica.
    enum Replica: Equatable {
        /// Its node is dead, has left or is unknown.
        case gone
        /// Its node is present and has reported all that it holds, but not this replica, for so long that it counts as
        /// lost.
        case unreported
        /// Its broker is gone or not reached, or has not reported the replica for a while. It keeps its vote, but cannot
        /// lead.
        case silent
        /// It is being copied. Or its node is suspect, is restarting, or has not reported what it holds. Or its broker
        /// has not reported the replica for a moment.
        case copying
        /// It holds everything.
        case caughtUp
    }

    private var replicas: [(id: MemberID, replica: Replica)]
    /// The failure domains, in the same order; empty if they are not known.
    private var domains: [[String]]
    /// Members that lead only if no other can.
    var lastToLead: [MemberID] = []
    /// Members whose agents are missing.
    private var agentless: [MemberID] = []
    /// How the group decides.
    var voting = ReplicaReport.Voting.promoted
    /// The member that the broker gives the lead back to by itself.
    var preferredLeader: MemberID?
    /// The voters after the change that the broker is making by itself; empty if it makes none.
    var upcomingVoters: [MemberID] = []
    /// If the broker's change waits for a copy to a broker that is gone: as many voters that hold everything as the group
    /// needs. Empty if it does not wait, or if there are too few.
    var fallbackVoters: [MemberID] = []
    /// Whether one of the upcoming voters was given up, so that the broker would wait for ever.
    var isUpcomingLost = false
    /// Whether a change that Muster has begun is being taken back.
    var isTakenBack = false
    /// Whether the broker was not written for Muster: its groups have no learners, and elect by themselves.
    var isForeign: Bool { voting != .promoted }

    init(_ replicas: [(id: MemberID, replica: Replica)], domains: [[String]] = []) {
        self.replicas = replicas
        self.domains = domains
    }

    /// The health of the members of a group, and of others that matter.
    ///
    /// - Parameters:
    ///   - group: the group's configuration; a learner that has not received it yet has not caught up.
    ///   - hasLivingBroker: whether the broker of a member whose agent is missing runs on.
    init(
        of members: [MemberID], in group: GroupConfiguration, row: ReplicaTable.Row, roster: Roster,
        absent: AbsentReplicas, hasLivingBroker: (Roster.Entry) -> Bool = { _ in false }
    ) {
        voting = row.voting
        if voting != .promoted, let report = row.report(on: group) {
            preferredLeader = report.preferredLeader
            upcomingVoters = Mutant.fightsBrokers.isActive ? [] : report.upcomingVoters
        }
        domains = members.map { roster.rack(of: $0) ?? [] }
        agentless = members.filter { !roster.isPresent($0) }
        replicas = members.map { id in
            guard let entry = roster[id], entry.isPresent || hasLivingBroker(entry) else { return (id, .gone) }
            guard !absent.hasLostBroker(id) else { return (id, .silent) }
            let condition = roster.condition(of: id, in: group, row)
            // Muster names the leaders of other groups, so there a broker may be silent for a moment.
            if condition == .unreached, row.voting != .promoted {
                return (id, absent.isLost(row.id, at: id) ? .unreported : .silent)
            }
            guard entry.isPresent else { return (id, condition == .inSync ? .caughtUp : .copying) }
            guard let holder = row.holder(id) else {
                guard condition != .inSync else { return (id, .caughtUp) }
                guard entry.hasReported else { return (id, .copying) }
                if absent.isLost(row.id, at: id) { return (id, .unreported) }
                return (id, absent.isSilent(row.id, at: id) ? .silent : .copying)
            }
            // A learner's report may be about an earlier replica, which it gave up before it was added again.
            let isCurrent = holder.report.group.index >= group.index || !group.learners.contains(id)
            return (id, condition == .inSync && isCurrent ? .caughtUp : .copying)
        }
    }

    subscript(id: MemberID) -> Replica {
        replicas.first { $0.id == id }?.replica ?? .gone
    }

    /// Whether a member's broker is gone or not reached, so that it can neither copy nor lead.
    func isAway(_ id: MemberID) -> Bool {
        self[id] == .gone || self[id] == .silent && !Mutant.takesAgentsForBrokers.isActive
    }

    /// How much is left of a replica: lost ones sort first.
    func presence(of id: MemberID) -> Int {
        switch self[id] {
        case .gone: 0
        case .unreported: 1
        case .silent: 2
        case .copying, .caughtUp: 3
        }
    }

    /// The member that takes over the lead: the first of some members that holds everything. A member that should not
    /// lead takes over only if no other can. Members with an agent come first, because without one no order reaches the
    /// broker.
    func heir(among members: [MemberID]) -> MemberID? {
        let whole = members.filter { self[$0] == .caughtUp }
        let spoken = whole.filter { !agentless.contains($0) }
        let heirs = spoken.isEmpty ? whole : spoken
        return heirs.first { !lastToLead.contains($0) } ?? heirs.first
    }

    /// Whether some voter is in sync, and is not among the last to lead.
    func hasHeir(in group: GroupConfiguration) -> Bool {
        group.voters.contains { self[$0] == .caughtUp && !lastToLead.contains($0) }
    }

    /// How many failure domains, from the outermost inwards, a member shares with the nearest of some others.
    func closeness(of id: MemberID, to others: [MemberID]) -> Int {
        guard !Mutant.crowdsAmidChanges.isActive else { return 0 }
        let own = domain(of: id)
        return others.reduce(0) { closest, other in
            other == id ? closest : max(closest, own.sharedDomains(with: domain(of: other)))
        }
    }

    private func domain(of id: MemberID) -> [String] {
        guard let place = replicas.firstIndex(where: { $0.id == id }), place < domains.count else { return [] }
        return domains[place]
    }

    /// Whether these voters can decide anything: enough of them are alive and hold everything.
    func isOperable(_ voters: [MemberID]) -> Bool {
        voters.count { self[$0] == .caughtUp } >= quorum(of: voters)
    }

    /// Whether enough of these voters are present, caught up or not.
    func isMajorityReporting(_ voters: [MemberID]) -> Bool {
        guard voting != .none else { return isOperable(voters) }
        return voters.count { self[$0] == .caughtUp || self[$0] == .copying } >= quorum(of: voters)
    }

    private func quorum(of voters: [MemberID]) -> Int {
        Mutant.wantsMajorities.isActive ? voters.count.majority : voting.quorum(of: voters.count)
    }

    /// Whether a member leads a group and keeps the lead.
    func leads(_ id: MemberID, _ group: GroupConfiguration) -> Bool {
        group.leader == id && preferredLeader ?? id == id
    }
}
