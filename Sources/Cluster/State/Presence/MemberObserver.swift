import SWIM

/// What this voter sees of the other members, and what all voters together have published.
///
/// The coordinator's plans depend on it: how long a member has been dead, which members come and go too often, and
/// which members groups name that no node has heard of. A node that is no voter only reads it.
struct MemberObserver: ~Copyable {
    /// Which version of a voter's observations has arrived, and when.
    private struct HeardStatement: Codable {
        var voter: MemberID
        var version: UInt64
        var heardAt: Instant
    }

    /// The shortest time between two lists of missing members that a voter publishes.
    private static let observationPause: Nanoseconds = .milliseconds(500)
    /// The shortest and the longest time between two publications of how long members have been missing.
    private static let observationIntervals: ClosedRange<Nanoseconds> = .seconds(5) ... .seconds(60)
    /// How much this time grows with the size of the observations, because they add to the gossip.
    private static let observationSpacing: (bytes: Int, time: Nanoseconds) = (40, .milliseconds(50))
    /// The most members that a voter publishes observations of.
    static let mostObservations = 1_024

    private let inPlace = InPlace()
    private let local: MemberID
    private(set) var isVoter: Bool
    private var recoverAfter: Nanoseconds
    /// How long dead members stay in the member list.
    private let retention: Nanoseconds
    /// For how long a broker still counts as seen if reports do not name it any more.
    private(set) var sightingPatience: Nanoseconds
    /// For how long a report of the local broker is valid, and how long an agent may take to start.
    private(set) var startPatience: Nanoseconds

    /// What has lately gone wrong with each member, as seen by this voter.
    var records: NodeRecords
    /// What this voter remembers over restarts.
    private(set) var memory = VoterMemory()
    /// The observations of all voters, taken together.
    var voterObservations: VoterObservations
    /// Which other brokers the local one sees.
    var sightings = BrokerSightings()
    private var heardStatements: [HeardStatement] = []
    private var pages = IndexedPages(.observationPages)
    /// When this voter last published which members it misses.
    private var observedAt: Instant?
    /// When it last published how long they have been missing.
    private var refreshedAt: Instant?
    /// When it publishes next; nil if nothing is new.
    private var observeAt: Instant?

    /// - Parameter majority: how many voters are a majority. No more than these have to agree.
    init(local: MemberID, isVoter: Bool, majority: Int, _ configuration: ClusterConfiguration) {
        self.local = local
        self.isVoter = isVoter
        retention = configuration.membership.retention
        recoverAfter = configuration.recoverAfter
        sightingPatience = configuration.stabilize
        startPatience = configuration.startPatience
        records = NodeRecords(NodeRecord.Limits(configuration))
        voterObservations = VoterObservations(quorum: min(configuration.recoverConfirmations, majority))
    }

    /// When there is something to check or to publish; nil if there is nothing.
    var deadline: Instant? { Instant.earlier(Instant.earlier(observeAt, memory.lookAt), sightings.deadline) }

    /// Applies other limits and times.
    mutating func reconfigure(_ configuration: ClusterConfiguration, majority: Int) {
        recoverAfter = configuration.recoverAfter
        sightingPatience = configuration.stabilize
        startPatience = configuration.startPatience
        records.limits = NodeRecord.Limits(configuration)
        voterObservations.quorum = max(1, min(configuration.recoverConfirmations, majority))
    }

    /// Reads or writes all parts of a checkpoint.
    mutating func exchange(with parts: inout CheckpointParts) throws {
        try parts.exchange(&memory)
        try parts.exchange(&records)
        try parts.exchange(&pages)
        try parts.exchange(&observedAt)
        try parts.exchange(&refreshedAt)
        try parts.exchange(&observeAt)
        try parts.exchange(&voterObservations)
        try parts.exchange(&sightings)
        try parts.exchange(&heardStatements)
        try parts.exchange(&isVoter)
    }

    // MARK: - Events

    /// This node becomes a voter, or ceases to be one.
    mutating func become(voter: Bool, at now: Instant) {
        defer { isVoter = voter }
        guard voter, !isVoter else { return }
        memory.lookNow(at: now)
        observeSoon(at: now)
    }

    /// A member came or went.
    mutating func note(_ event: MembershipEvent, at now: Instant) {
        guard isVoter, event.member.id != local else { return }
        switch event.kind {
        // An update means that it has restarted before any member missed it, or has moved.
        case .died, .left, .updated:
            updateRecord(of: event.member.id, at: now) { $0.noteDeparture(isPlanned: event.kind == .left, $1, at: now) }
        case .joined:
            updateRecord(of: event.member.id, at: now) { $0.noteReturn($1, at: now) }
            memory.noteReturn(of: event.member.id)
        case .suspected, .refuted, .forgotten, .nameConflict:
            return
        }
        observeSoon(at: now)
    }

    /// Something has changed that a voter may have to remember.
    ///
    /// - Parameter count: how many partitions there are.
    mutating func note(_ changes: StateChanges, partitions count: Int, at now: Instant) {
        guard isVoter else { return }
        if !changes.isDisjoint(with: [.surveyed, .progress, .directives]) { records.sampleSoon(at: now) }
        let mayDescribe = changes.contains(.observations) && memory.lacksDescriptions
        let isOfMembers = mayDescribe || !changes.isDisjoint(with: [.presence, .attributes])
        guard isOfMembers || changes.contains(.groups) else { return }
        memory.noteChange(isOfMembers: isOfMembers, partitions: count, at: now)
    }

    /// Changes a member's record, and publishes that if it matters.
    mutating func updateRecord(
        of member: MemberID, at now: Instant, _ change: (inout NodeRecord, NodeRecord.Limits) -> Void
    ) {
        if records.update(member, at: now, change) { publishProbations(at: now) }
    }

    /// Notes how all members are now.
    mutating func note(_ samples: [(member: MemberID, sample: NodeRecord.Sample)], at now: Instant) {
        if records.note(samples, at: now) { publishProbations(at: now) }
    }

    /// Other times alone are no reason to publish a page, but those of a changed probation are.
    private mutating func publishProbations(at now: Instant) {
        refreshedAt = nil
        observeSoon(at: now)
    }

    /// The voters have published something new.
    ///
    /// - Parameter voters: the voters that are present.
    /// - Complexity: O(voters × observations)
    mutating func listen(to voters: [MemberID], in state: ReplicatedState, at now: Instant) {
        var statements: [VoterObservations.Statement] = []
        var heard: [HeardStatement] = []
        for id in voters {
            let pages = state.owner(id)?.pages(.observationPages) ?? []
            guard let version = pages.map(\.version).max() else { continue }
            let heardAt = heardStatements.first { $0.voter == id && $0.version == version }?.heardAt ?? now
            var observations: [Observation] = []
            for entry in pages {
                guard case .observationPages(let page) = entry.payload else { continue }
                observations += page
            }
            statements.append(VoterObservations.Statement(voter: id, heardAt: heardAt, observations: observations))
            heard.append(HeardStatement(voter: id, version: version, heardAt: heardAt))
        }
        heardStatements = heard
        voterObservations.update(statements, among: voters)
        guard isVoter else { return }
        // This voter may have missed or forgotten earlier failures. It adopts the probations that enough others know. If it
        // has seen the last failure itself, one other voter is enough.
        for (member, longest) in voterObservations.onProbation {
            let agreed = voterObservations.probation(of: member)
            updateRecord(of: member, at: now) { record, limits in
                let isWitness = record.hasJustFailed(limits, at: now)
                guard let end = isWitness ? longest : agreed else { return }
                record.adopt(Probation(until: end, isFlapping: true), limits, at: now)
            }
        }
        // This voter may now know better how long a member has been dead.
        observeSoon(at: now)
    }

    // MARK: - Remembering

    /// Restores what this voter remembered in an earlier run.
    ///
    /// - Parameters:
    ///   - observations: what it saw of other members then.
    ///   - state: learns which partitions exist or once existed.
    mutating func restore(_ remembered: [UInt8], observations: [Observation], into state: inout ReplicatedState) {
        guard isVoter else { return }
        memory = VoterMemory(restored: remembered, into: &state)
        memory.former = observations
        voterObservations.remember(memory.members)
    }

    /// Called once the time is known after a restart. This voter continues with what it saw before.
    mutating func resume(at now: Instant) {
        for (member, left) in memory.resume(at: now) {
            records.update(member, at: now) { $0.adopt(Probation(until: now + left, isFlapping: true), $1, at: now) }
        }
    }

    /// The observations of other members that this node remembers over a restart.
    func rememberedObservations(_ membership: borrowing Membership, at now: Instant) -> [Observation] {
        isVoter ? observations(membership, at: now) : []
    }

    /// Topics came or went. The check follows at once, so that a topic that an operator deletes and soon declares again
    /// can begin empty.
    mutating func noteTopics(at now: Instant) {
        if isVoter { memory.lookNow(at: now) }
    }

    /// The coordinator waits until the voters remember these members as creators of partitions.
    mutating func expect(creators: [MemberID], at now: Instant) {
        if isVoter, !creators.allSatisfy(memory.isCreator) { memory.lookNow(at: now) }
    }

    /// What this voter remembers is on disk.
    mutating func noteSaved() { memory.noteSaved() }

    /// Checks what there is to remember, if that is due. Returns whether it has to be saved.
    ///
    /// - Parameters:
    ///   - creators: the members on which the coordinator creates partitions.
    ///   - described: what other voters remember. It counts only where this one knows nothing.
    /// - Complexity: O(replicas)
    mutating func remember(
        _ state: ReplicatedState, _ membership: borrowing Membership, creators: [MemberID] = [],
        described: [RememberedMember] = [], at now: Instant
    ) -> Bool {
        guard let lookAt = memory.lookAt, lookAt <= now else { return false }
        let (strangers, voterObservations) = (memory.strangers.map(\.id), voterObservations)
        let ids = NodeStandings(membership, state, voterObservations.agentless).namedMembers(in: state.partitions)
        let counted = ids.map { id in
            var attributes = state.attributes(of: id) ?? voterObservations.attributes(of: id)
            if attributes == nil, let member = described.first(where: { $0.id == id }) { return member }
            attributes?.tags = []
            return RememberedMember(
                id, name: membership.member(id)?.name ?? voterObservations.name(of: id) ?? "", attributes: attributes)
        }
        memory.noteMissing(counted.filter { !(membership.standing(of: $0.id)?.state.isPresent ?? false) })
        // Once every partition is known to exist, it does not matter any more which members have created them.
        let former = memory.creators.isEmpty || state.partitions.hasUncreated ? memory.creators : []
        var kept: [MemberID] = []
        for id in former {
            if let slot = membership.slot(of: id), membership.isRemoved(at: slot) { continue }
            kept.append(id)
        }
        memory.note(creators: kept + creators)
        let hasChanged = memory.update(
            counted, isListed: { membership.member($0) != nil }, partitions: state.partitions, retention: retention,
            at: now)
        self.voterObservations.remember(memory.members)
        if memory.strangers.map(\.id) != strangers { observeSoon(at: now) }
        return hasChanged
    }

    /// The pages with the partitions that exist or once existed, if anything in them is new.
    ///
    /// - Parameters:
    ///   - lastVersion: the highest version that this node has made.
    ///   - force: all pages, because other members hold versions that this process has not made.
    mutating func takeMemoryPages(lastVersion: UInt64, force: Bool = false) -> [Publication] {
        memory.takePages(lastVersion: lastVersion, force: force)
    }

    /// Other members hold pages of an earlier run of this node.
    mutating func expectIndices() {
        pages.expectIndex()
        memory.expectIndex()
        sightings.expectIndex()
    }

    // MARK: - Publishing

    /// Publishes this voter's observations soon, or after a pause if they were just published.
    mutating func observeSoon(at now: Instant) {
        let due = max(now, observedAt.map { $0 + MemberObserver.observationPause } ?? now)
        observeAt = Instant.earlier(observeAt, due)
    }

    /// The pages with the members that this voter misses, if they are due and anything in them is new.
    ///
    /// - Parameters:
    ///   - absentees: the members whose names and attributes are published, too.
    ///   - force: all pages at once, because other members hold versions that this process has not made.
    /// - Complexity: O(members)
    mutating func takePages(
        from state: ReplicatedState, _ membership: borrowing Membership, describing absentees: [RememberedMember] = [],
        force: Bool = false, at now: Instant
    ) -> [Publication] {
        if !force {
            guard let observeAt, observeAt <= now else { return [] }
            self.observeAt = nil
        }
        guard isVoter else { return [] }
        let observations = observations(membership, at: now).describing(absentees)
        let recoverAfter = recoverAfter
        let elements = observations.map { observation in
            let bytes = observation.bytes
            // The approximate time of death, and whether the member is on probation. Durations are left out, because
            // they change all the time.
            let meaning = Observation(
                observation.member, absence: observation.absence.map { MemberObserver.roughly(now.earlier(by: $0)) },
                probation: observation.probation > 0 ? .milliseconds(1) : 0, name: observation.name,
                attributes: observation.attributes
            ).bytes
            return PackedPages.Element(bytes: bytes, meaning: meaning)
        }
        let interval = observationInterval(for: elements.reduce(0) { $0 + $1.bytes.count })
        let isRefreshed = refreshedAt.map { now - $0 >= interval } ?? true
        observedAt = now
        if isRefreshed { refreshedAt = now }
        // This is repeated as long as time matters for any missing member.
        if observations.contains(where: { $0.isOpen(recoverAfter) }) {
            var pause = interval
            for observation in observations where observation.probation > 0 {
                pause = min(pause, observation.probation)
            }
            observeAt = Instant.earlier(observeAt, now + max(pause, MemberObserver.observationPause))
        }
        return pages.update(elements, lastVersion: state.lastVersion, force: force, all: isRefreshed)
    }

    /// How often a voter publishes again how long members have been missing. If all voters restart, the time since the
    /// last publication is lost. So the interval is a small part of ``ClusterConfiguration/recoverAfter``. It is longer
    /// if many members are missing, to limit its cost.
    private func observationInterval(for bytes: Int) -> Nanoseconds {
        let bounds = MemberObserver.observationIntervals
        let spacing = MemberObserver.observationSpacing
        let affordable = spacing.time.multipliedSaturating(by: UInt64(max(0, bytes) / spacing.bytes))
        return min(max(recoverAfter / 8, bounds.lowerBound, affordable), bounds.upperBound)
    }

    /// An instant in units of 2^34 nanoseconds, about 17 seconds, because small differences need not be published.
    private static func roughly(_ instant: Instant) -> Nanoseconds {
        let number: UInt64 = instant.nanoseconds >> 34
        return number &* 1_000_000
    }

    /// The members that this voter sees as dead, and those on probation. Sorted.
    private func observations(_ membership: borrowing Membership, at now: Instant) -> [Observation] {
        let (voterObservations, memory) = (voterObservations, memory)
        var observations = records.flapping(at: now).map { Observation($0.member, probation: $0.left) }
        let agentless = voterObservations.agentless
        func noteAbsence(of id: MemberID, since: Instant) {
            // A broker that others see is not missing.
            guard !agentless.isSeen(id) else { return }
            // This voter may have restarted since the death. Then it continues with what it saw before, and with what
            // enough others have seen.
            var goneAt = min(since, memory.missedSince(id) ?? since, voterObservations.deadSince(id) ?? since)
            // A broker that has outlived its agent is missing since it was last seen.
            if let lostAt = agentless.lostAt(id) { goneAt = max(goneAt, lostAt) }
            var observation = Observation(id, absence: now - goneAt)
            if let position = observations.firstIndex(where: { $0.member == id }) {
                observation.probation = observations[position].probation
                observations[position] = observation
            } else {
                observations.append(observation)
            }
        }
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot), member.state == .dead else { continue }
            noteAbsence(of: member.id, since: membership.stateSince(at: slot))
        }
        // A voter that has started after a death may only hear of the dead member from the groups that name it.
        for stranger in memory.strangers where membership.member(stranger.id) == nil {
            noteAbsence(of: stranger.id, since: stranger.since)
        }
        // A member that has left is not missing. But the broker that it left behind is, once it is gone.
        for id in agentless.lost where membership.member(id)?.state == .left {
            if let lostAt = agentless.lostAt(id) { noteAbsence(of: id, since: lostAt) }
        }
        // The latest deaths matter most, because their time is still running.
        if observations.count > MemberObserver.mostObservations {
            observations.sort { $0.isYounger(than: $1) }
            observations.removeLast(observations.count - MemberObserver.mostObservations)
        }
        observations.sort { $0.member < $1.member }
        return observations
    }
}

extension Observation {
    /// Whether time still matters for this observation.
    fileprivate func isOpen(_ recoverAfter: Nanoseconds) -> Bool {
        if probation > 0 { return true }
        guard let absence else { return false }
        return absence < recoverAfter
    }

    /// Whether its member went later than that of another observation.
    fileprivate func isYounger(than other: Observation) -> Bool {
        let own: Nanoseconds = absence ?? 0
        let others: Nanoseconds = other.absence ?? 0
        return own != others ? own < others : member < other.member
    }
}
