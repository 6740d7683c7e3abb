import Placement
import SWIM

/// The members, the groups that name them, and the operators' directives as they are now. The first of the
/// coordinator's four steps.
///
/// The members are read again whenever any of that changes, and the partitions only as far as they are affected.
struct Situation: Codable {
    var configuration: ClusterConfiguration {
        didSet {
            leaderExclusions = LeaderExclusions(of: configuration.topics)
            diagnoses.invalidate()
        }
    }
    private(set) var leaderExclusions: LeaderExclusions
    /// When this node began to coordinate.
    let beganAt: Instant
    /// The time that it describes.
    var now: Instant
    /// What operators ask for, as this node knows it.
    var directives = DirectiveRegister()
    var roster = Roster()
    /// How many voters must see a member as dead before it is given up.
    private(set) var deathVotesNeeded = 1
    var diagnoses = Diagnoses()
    /// Whether the brokers were not written for Muster.
    var usesAdapter = false
    /// Whether a present voter has not published yet all partitions that it remembers.
    private var isExistenceOpen = false
    /// Targets that brokers refuse.
    var refusedTargets = RefusedTargets()
    /// The members that any voter remembers as creators of partitions.
    var creators: [MemberID] = []
    /// Those that a majority of the voters remembers, sorted; nil if some members cannot tell that yet.
    var rememberedCreators: [MemberID]?
    /// The members that ran out of room during a copy, although they had failed to copy shortly before.
    var overfilled: [MemberID] = []
    /// The groups that require tags, in order.
    var requirements: [TagRequirement] = []
    /// The broker's limits, with the broker's names for the nodes.
    var quotas: Quotas?
    /// How much may be done, by the most careful voter.
    private(set) var act: ClusterConfiguration.Act
    /// How far this node's own search for dead members is.
    var search = DeathSearch()
    /// How the brokers' groups decide.
    private(set) var voting = ReplicaReport.Voting.promoted
    /// Whether enough members have been seen to conclude that a partition without reports does not exist.
    private(set) var isComplete = false

    init(_ configuration: ClusterConfiguration, at now: Instant) {
        self.configuration = configuration
        self.now = now
        act = configuration.act
        beganAt = now
        leaderExclusions = LeaderExclusions(of: configuration.topics)
    }

    /// Moves the time forward. Returns whether that alone changes the planner's input.
    mutating func advance(to now: Instant) -> Bool {
        self.now = now
        let hasChanged = refusedTargets.advance(to: now)
        if act < configuration.act || isContested { updateAct() }
        guard !isComplete else { return hasChanged }
        // A dead member counts, too, if it has reported what it holds.
        let heard = roster.entries.count { $0.isPresent || $0.hasReported }
        isComplete =
            heard >= expectedMembers && (!isExistenceOpen && silent.isEmpty || !mayWaitForReports)
        return hasChanged || isComplete
    }

    /// How many members must have been seen before partitions are created. Members that an operator has removed are
    /// subtracted, but only while no other one is missing: otherwise new members may have joined in their place.
    var expectedMembers: Int {
        guard roster.entries.allSatisfy({ $0.isPresent || $0.isRemoved }) else { return configuration.expectedMembers }
        return configuration.expectedMembers - roster.entries.count(where: \.isRemoved)
    }

    /// How many nodes may hold replicas. A member that is dead, or absent and named by groups, counts until an operator
    /// gives it up. So it does in `status`, which would otherwise miss a replica for which no plan has a reason.
    var nodeCount: Int {
        roster.entries.count { entry in
            let isExpected = entry.state == .dead || isNamed(entry.id)
            return entry.isPresent || isExpected && !entry.isRemoved && !directives.isConfirmed(entry.id)
        }
    }

    /// Whether members are dead, and this node has not made sure yet that no more of them are.
    var mayMissDeaths: Bool {
        search.isOpen && roster.entries.contains { $0.state == .dead && isReplaceable($0) }
    }

    /// Whether plans still wait for members that have not said what they hold.
    var mayWaitForReports: Bool { now - beganAt < configuration.reportPatience }

    /// Present members that have not said yet where they are and what they hold.
    var silent: [Roster.Entry] { roster.entries.filter(\.owesReport) }

    // MARK: - Looking

    /// The entries of the members in the list.
    ///
    /// - Parameter records: those of this node. Only their failed copies count without the other voters.
    /// - Complexity: O(members)
    mutating func members(
        in membership: borrowing Membership, _ state: ReplicatedState, _ voterObservations: VoterObservations,
        _ records: NodeRecords
    ) -> [Roster.Entry] {
        deathVotesNeeded = voterObservations.quorum
        var entries: [Roster.Entry] = []
        isExistenceOpen = false
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot) else { continue }
            var entry = Roster.Entry(
                id: member.id, name: member.name, state: member.state, since: membership.stateSince(at: slot),
                attributes: attributes(of: member.id, state, voterObservations),
                hasReported: state.hasFullReport(of: member.id)
            )
            entry.isRemoved = membership.isRemoved(at: slot)
            entry.isSelfDescribed = state.attributes(of: member.id) != nil
            entry.isBrokerAbsent = state.isBrokerAbsent(member.id)
            entry.firstVersion = ReplicatedState.firstVersion(bootEpoch: member.incarnation.bootEpoch)
            entry.isReportFormer = state.isReportFormer(of: member)
            entry.probation = records.probation(of: member.id, at: now).flatMap {
                $0.failedCopy == nil ? nil : Probation(until: $0.until, failedCopy: $0.failedCopy)
            }
            if let until = voterObservations.probation(of: member.id), until > now {
                entry.probation = Probation(
                    until: max(until, entry.probation?.until ?? until), isFlapping: true,
                    failedCopy: entry.probation?.failedCopy)
            }
            if entry.isPresent, !state.hasFullExistence(of: member.id) { isExistenceOpen = true }
            if member.state == .dead {
                entry.deathVotes = voterObservations.deathVotes(of: member.id)
                // The time that several voters agree on counts, not what this node happens to have seen since its
                // start.
                let since = voterObservations.deadSince(member.id)
                entry.isConfirmed = since != nil
                entry.since = since ?? entry.since
            }
            entry.noteBroker(voterObservations)
            entries.append(entry)
        }
        return entries
    }

    /// Builds the roster from the members in the list and those that groups name, and updates the diagnoses.
    ///
    /// - Parameter changing: the partitions for which Muster has steps.
    mutating func update(
        members listed: [Roster.Entry], from state: ReplicatedState, _ voterObservations: VoterObservations,
        changing: Set<PartitionID> = []
    ) {
        let members = Roster(listed)
        var unknown: [MemberID] { diagnoses.named.filter { members[$0] == nil } }
        // The diagnoses tell which members groups name, and that does not depend on the unknown ones.
        var added: [MemberID]
        repeat {
            added = unknown
            let strangers = entries(of: added, beside: members, state, voterObservations)
            update(to: added.isEmpty ? members : Roster(listed + strangers), in: state.partitions, changing: changing)
        } while added != unknown
    }

    /// The entries of identities that groups name, and that are not in the member list.
    private func entries(
        of unknown: [MemberID], beside members: Roster, _ state: ReplicatedState, _ voterObservations: VoterObservations
    ) -> [Roster.Entry] {
        let corroborated = corroborated(among: unknown, in: state.partitions, members: members)
        return unknown.map { id in
            // An identity that was unknown before keeps its time. Voters may have missed it for longer than this node
            // has coordinated.
            let since = roster[id].flatMap { $0.state == nil ? $0.since : nil } ?? now
            var entry = Roster.Entry(
                id: id, name: voterObservations.name(of: id) ?? Roster.nameOfUnknown(id), state: nil,
                since: min(since, voterObservations.deadSince(id) ?? since),
                attributes: attributes(of: id, state, voterObservations), isSelfDescribed: false, hasReported: false,
                isCorroborated: corroborated.contains(id))
            entry.noteBroker(voterObservations)
            return entry
        }
    }

    /// Takes a roster, and works out what follows from it and the reports.
    mutating func update(to roster: Roster, in table: ReplicaTable, changing: Set<PartitionID> = []) {
        let former = self.roster
        self.roster = roster
        self.roster.noteBrokers(table.contacts, after: former, at: now)
        voting = table.voting
        updateAct()
        diagnose(table, changing: changing)
    }

    /// Makes the diagnoses again that are out of date.
    mutating func diagnose(_ table: ReplicaTable, changing: Set<PartitionID> = []) {
        var diagnoser = diagnoser
        diagnoser.changing = changing
        diagnoses.update(table, by: diagnoser, among: roster.entries.map(\.id))
    }

    var diagnoser: Diagnoser {
        var nodes: [MemberID: NodeDiagnosis] = [:]
        for entry in roster.entries { nodes[entry.id] = diagnosis(of: entry) }
        return Diagnoser(
            nodes: nodes, configuration: configuration, flows: diagnoses.flows, now: now)
    }

    /// A voter that restarts still counts, or the others would act meanwhile.
    private mutating func updateAct() {
        let voters = roster.entries.filter { entry in
            entry.attributes?.shared.act != nil && configuration.voters.contains(entry.name)
                && (entry.isPresent || !entry.isRemoved && now - entry.since < configuration.recoverAfter)
        }
        let others = voters.compactMap { $0.attributes?.shared.act }
        act = others.reduce(isContested ? min(configuration.act, .onEvents) : configuration.act, min)
        if unsafeMoves != nil { act = .never }
    }

    /// ``BrokerFacts/unsafeMoves`` of any present member.
    var unsafeMoves: String? {
        roster.entries.lazy.compactMap { $0.isPresent ? $0.attributes?.facts.unsafeMoves : nil }.first
    }

    /// A member's own attributes, else those known before, else those that the voters remember. The voters' first
    /// answer stays, so that plans do not change when their answers do.
    private func attributes(
        of id: MemberID, _ state: ReplicatedState, _ voterObservations: VoterObservations
    ) -> NodeAttributes? {
        state.attributes(of: id) ?? roster[id]?.attributes ?? voterObservations.attributes(of: id)
    }

    /// The unknown identities that more than one present member names.
    private func corroborated(among unknown: [MemberID], in table: ReplicaTable, members: Roster) -> Set<MemberID> {
        var corroborated: Set<MemberID> = []
        var first: [MemberID: MemberID] = [:]
        let open = Set(unknown)
        for row in table.rows {
            guard corroborated.count < unknown.count else { break }
            for holder in row.holders where members.isPresent(holder.owner) {
                for id in holder.report.group.voters + holder.report.group.learners where open.contains(id) {
                    if first[id, default: holder.owner] == holder.owner {
                        first[id] = holder.owner
                    } else {
                        corroborated.insert(id)
                    }
                }
            }
        }
        return corroborated
    }

    /// Whether a member is gone, and a group that names it still has its quorum.
    func isReplaceable(_ entry: Roster.Entry) -> Bool { diagnoses[share: entry.id].replaceable > 0 }

    /// Whether any group names a member.
    func isNamed(_ id: MemberID) -> Bool { diagnoses[share: id].replicas > 0 }
}

extension Roster.Entry {
    /// Notes what other brokers see of a member's broker while its agent is missing.
    fileprivate mutating func noteBroker(_ voterObservations: VoterObservations) {
        guard !isPresent else { return }
        isBrokerSeen = voterObservations.agentless.isSeen(id)
        brokerLostAt = voterObservations.agentless.lostAt(id)
        // This node may have started after the broker was lost. Of a member that left, voters publish only the time of
        // that loss.
        if state == .left, !isBrokerSeen { brokerLostAt = brokerLostAt ?? voterObservations.deadSince(id) }
    }
}
