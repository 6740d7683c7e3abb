import Placement
import SWIM

/// The members, the groups that name them, and the operators' directives as they are now. The first of the
/// coordinator's four steps.
///
/// It is computed again whenever any of that changes. Only the times since when something has been so are carried over.
struct Situation: Codable {
    var configuration: ClusterConfiguration {
        didSet { leaderExclusions = LeaderExclusions(of: configuration.topics) }
    }
    private(set) var leaderExclusions: LeaderExclusions
    /// When this node began to coordinate.
    let beganAt: Instant
    /// The time that it describes.
    var now: Instant
    /// When ``advance(to:)`` was last called.
    private var lookedAt: Instant
    /// What operators ask for, as this node knows it.
    var directives = DirectiveRegister()
    var roster = Roster()
    /// How many voters must see a member as dead before it is given up.
    private(set) var witnessesNeeded = 1
    /// Identities that groups name, sorted.
    var named: [MemberID] = []
    /// Missing members whose replicas could be placed elsewhere.
    var replaceable: Set<MemberID> = []
    /// Whether a present voter has not published yet all partitions that it remembers.
    private var isExistenceOpen = false
    /// Replicas that nodes should have and do not report.
    var absent: AbsentReplicas
    /// Leaders that groups have replaced by their own elections.
    var elections = Elections()
    /// Targets that brokers refuse.
    var refusedTargets = RefusedTargets()
    /// The members that any voter remembers as creators of partitions.
    var creators: [MemberID] = []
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
        lookedAt = now
        absent = AbsentReplicas(patience: AbsentReplicas.Patience(configuration), at: now)
        leaderExclusions = LeaderExclusions(of: configuration.topics)
    }

    /// Moves the time forward. Returns whether that alone changes the situation.
    mutating func advance(to now: Instant) -> Bool {
        // A member that left and should have restarted by now is still away.
        let isMissed = roster.entries.contains { entry in
            guard entry.state == .left, !Mutant.waitsForStopped.isActive else { return false }
            let end = entry.since + startPatience
            return end > lookedAt && end <= now
        }
        self.now = now
        lookedAt = now
        let haveRefusalsEnded = refusedTargets.advance(to: now)
        let hasChanged = absent.advance(to: now) || isMissed || haveRefusalsEnded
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
        guard roster.entries.allSatisfy({ $0.isPresent || $0.isRemoved }), !Mutant.expectsRemoved.isActive else {
            return configuration.expectedMembers
        }
        return configuration.expectedMembers - roster.entries.count(where: \.isRemoved)
    }

    /// How many nodes may hold replicas. An absent member counts as long as groups name it and no operator has given it
    /// up.
    var nodeCount: Int {
        roster.entries.count { entry in
            entry.isPresent || isNamed(entry.id) && !entry.isRemoved && !directives.isConfirmed(entry.id)
        }
    }

    /// Whether members are dead, and this node has not made sure yet that no more of them are.
    var mayMissDeaths: Bool {
        search.isOpen && !Mutant.plansWhileProbesFail.isActive
            && roster.entries.contains { $0.state == .dead && replaceable.contains($0.id) }
    }

    /// Whether plans still wait for members that have not said what they hold.
    var mayWaitForReports: Bool { now - beganAt < configuration.reportPatience }

    /// Present members that have not said yet where they are and what they hold.
    var silent: [Roster.Entry] { roster.entries.filter(\.owesReport) }

    // MARK: - Looking

    /// The entries of the members in the list.
    ///
    /// - Parameter flapHistory: the failed copies that this node knows of.
    /// - Complexity: O(members)
    mutating func members(
        in membership: borrowing Membership, _ state: ReplicatedState, _ voterObservations: VoterObservations,
        _ flapHistory: FlapHistory
    ) -> [Roster.Entry] {
        witnessesNeeded = voterObservations.quorum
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
            entry.probation = voterObservations.probation(of: member.id)
            entry.failure = flapHistory.failure(of: member.id)
            if entry.isPresent, !state.hasFullExistence(of: member.id) { isExistenceOpen = true }
            if member.state == .dead {
                entry.witnesses = voterObservations.witnesses(of: member.id)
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

    /// Builds the roster from the members in the list and those that groups name.
    ///
    /// - Complexity: O(replicas)
    mutating func update(
        members listed: [Roster.Entry], from state: ReplicatedState, _ voterObservations: VoterObservations
    ) {
        var entries = listed
        let members = Roster(entries)
        let named = members.namedMembers(in: state.partitions)
        let unknown = named.filter { members[$0] == nil }
        let isWitnessed = witnesses(of: unknown, in: state.partitions, members: members)
        for (number, id) in unknown.enumerated() {
            // An identity that was unknown before keeps its time. Voters may have missed it for longer than this node
            // has coordinated.
            let since = roster[id].flatMap { $0.state == nil ? $0.since : nil } ?? now
            var entry = Roster.Entry(
                id: id, name: voterObservations.name(of: id) ?? Roster.nameOfUnknown(id), state: nil,
                since: min(since, voterObservations.deadSince(id) ?? since),
                attributes: attributes(of: id, state, voterObservations), hasReported: false,
                isWitnessed: isWitnessed[number])
            entry.isSelfDescribed = false
            entry.noteBroker(voterObservations)
            entries.append(entry)
        }
        update(to: unknown.isEmpty ? members : Roster(entries), named: named, in: state.partitions)
    }

    /// Takes a roster, and works out what follows from it and the reports.
    ///
    /// - Parameter named: the members that the groups name, if that is known already.
    mutating func update(to roster: Roster, named: [MemberID]? = nil, in table: ReplicaTable) {
        (self.roster, self.named) = (roster, named ?? roster.namedMembers(in: table))
        self.roster.noteContacts(in: table)
        voting = table.voting
        replaceable = replaceableMembers(in: table)
        absent.update(from: table, roster: self.roster, at: now)
        updateAct()
    }

    /// A voter that restarts still counts, or the others would act meanwhile.
    private mutating func updateAct() {
        let voters = roster.entries.filter { entry in
            entry.attributes?.shared.act != nil && configuration.voters.contains(entry.name)
                && (entry.isPresent || !entry.isRemoved && now - entry.since < configuration.recoverAfter)
        }
        let others = Mutant.actsByItsOwnSetting.isActive ? [] : voters.compactMap { $0.attributes?.shared.act }
        act = others.reduce(isContested ? min(configuration.act, .onEvents) : configuration.act, min)
    }

    /// A member's own attributes, else those known before, else those that the voters remember. The voters' first
    /// answer stays, so that plans do not change when their answers do.
    private func attributes(
        of id: MemberID, _ state: ReplicatedState, _ voterObservations: VoterObservations
    ) -> NodeAttributes? {
        state.attributes(of: id) ?? roster[id]?.attributes ?? voterObservations.attributes(of: id)
    }

    /// For each unknown identity: whether more than one present member names it.
    private func witnesses(of unknown: [MemberID], in table: ReplicaTable, members: Roster) -> [Bool] {
        var isWitnessed = [Bool](repeating: false, count: unknown.count)
        guard !unknown.isEmpty else { return [] }
        var numbers: [MemberID: Int] = [:]
        for (number, id) in unknown.enumerated() { numbers[id] = number }
        var first = [MemberID?](repeating: nil, count: unknown.count)
        for row in table.rows {
            for holder in row.holders where members.isPresent(holder.owner) {
                for id in holder.report.group.voters + holder.report.group.learners {
                    guard let number = numbers[id] else { continue }
                    if let witness = first[number], witness != holder.owner { isWitnessed[number] = true }
                    first[number] = first[number] ?? holder.owner
                }
            }
        }
        return isWitnessed
    }

    /// The members that are gone and whose replicas could be placed elsewhere: a group that names them still has its
    /// majority.
    ///
    /// - Complexity: O(replicas); O(members) if no member is missing.
    private func replaceableMembers(in table: ReplicaTable) -> Set<MemberID> {
        let isGone = Set(roster.entries.lazy.filter { !$0.isPresent && !$0.isBrokerSeen }.map(\.id))
        guard !isGone.isEmpty else { return [] }
        var members: Set<MemberID> = []
        for row in table.rows {
            guard let group = group(of: row) else { continue }
            let missing = group.voters.filter(isGone.contains)
            if group.voters.count - missing.count >= row.voting.quorum(of: group.voters.count) {
                members.formUnion(missing)
            }
        }
        return members
    }

    /// Whether any group names a member.
    func isNamed(_ id: MemberID) -> Bool {
        let place = named.partitioningIndex { $0 >= id }
        return place < named.count && named[place] == id
    }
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
