import CPrefetch
import Placement
import SWIM

/// This node's copy of the replicated state, and everything that keeps it equal to the other members' copies: updates
/// are sent at once, and copies that differ are compared.
struct Replication: ~Copyable {
    /// The result of entries that a member has sent.
    struct Reception {
        /// The entries that were new, and are stored now.
        var accepted: [StateEntry] = []
        /// The versions that the packet claims of this node's own entries, if these have to be published again.
        var ownVersion: ReplicatedState.OwnVersion?
    }

    private let inPlace = InPlace()
    private let local: MemberID
    /// Whether this node publishes its attributes.
    private let publishesAttributes: Bool
    /// Whether this node's own entries have been sent to any other member.
    private var isIntroduced = false
    /// The version of this node's newest entry when its state was last equal to another member's.
    private var agreedVersion: UInt64 = 0
    /// The protocol period.
    private let period: Nanoseconds
    private var gossipInterval: Nanoseconds
    private var hosted: HostedReplicas
    private var updates = UpdateQueue()
    private var broadcast = Broadcast()
    private(set) var joiners = Joiners()
    private(set) var absentMembers: AbsentMembers = AbsentMembers()
    private var republication = Republication()
    private(set) var state: ReplicatedState
    private(set) var comparison = Comparison()

    init(_ configuration: ClusterConfiguration, state: ReplicatedState) {
        local = state.local
        publishesAttributes = configuration.publishesAttributes
        period = configuration.membership.probeInterval
        gossipInterval = configuration.gossipInterval
        hosted = HostedReplicas(scale: configuration.scale)
        self.state = state
    }

    /// When something has to be published, sent, requested or compared; nil if nothing has.
    var deadline: Instant? {
        var earliest = Instant.earlier(hosted.deadline, updates.deadline)
        earliest = Instant.earlier(earliest, comparison.deadline)
        earliest = Instant.earlier(earliest, broadcast.deadline)
        earliest = Instant.earlier(earliest, joiners.deadline)
        earliest = Instant.earlier(earliest, absentMembers.deadline)
        return Instant.earlier(earliest, republication.deadline)
    }

    mutating func reconfigure(_ configuration: ClusterConfiguration) { gossipInterval = configuration.gossipInterval }

    /// Reads or writes the first parts of a checkpoint.
    mutating func exchangeState(with parts: inout CheckpointParts) throws {
        try parts.exchange(&state)
        if parts.isRestoring { try state.reindex() }
    }

    /// Reads or writes the rest.
    mutating func exchange(with parts: inout CheckpointParts) throws {
        try parts.exchange(&isIntroduced)
        try parts.exchange(&agreedVersion)
        try parts.exchange(&comparison)
        try parts.exchange(&hosted)
        try parts.exchange(&updates)
        try parts.exchange(&broadcast)
        try parts.exchange(&joiners)
        try parts.exchange(&absentMembers)
        try parts.exchange(&republication)
    }

    // MARK: - The state

    /// What has changed since the last call of this function.
    mutating func takeChanges() -> StateChanges { state.takeChanges() }

    /// Notes a change of something else that views show.
    mutating func noteChange(_ change: StateChanges) { state.note(change) }

    /// Sets which partitions should exist.
    ///
    /// - Parameter removed: members that will not return.
    mutating func declare(_ topics: [TopicDeclaration], without removed: Set<MemberID>) {
        state.declare(topics, without: removed)
    }

    /// Raises the highest epoch that is accepted in reports of groups.
    mutating func raiseGroupEpochLimit(to limit: UInt64) { state.raiseGroupEpochLimit(to: limit) }

    /// A member came, went, or was dropped from the list.
    mutating func note(_ event: MembershipEvent, _ membership: borrowing Membership, at now: Instant) {
        broadcast.listeners = max(0, membership.presentCount - 1)
        if let standing = membership.standing(of: event.member.id) {
            state.setPresence(of: event.member.id, standing.state.isPresent)
        } else if event.kind == .forgotten {
            state.forget(event.member.id)
        }
        noteDeparture(event, membership, at: now)
    }

    /// An absent member that was never present here was added to the list, or dropped from it.
    mutating func note(ofStranger event: MembershipEvent, _ membership: borrowing Membership, at now: Instant) {
        guard membership.slot(of: event.member.id) != nil else { return state.forget(event.member.id) }
        noteDeparture(event, membership, at: now)
    }

    private mutating func noteDeparture(_ event: MembershipEvent, _ membership: borrowing Membership, at now: Instant) {
        guard publishesAttributes else { return }
        absentMembers.note(event, membership, state, period: period, at: now)
    }

    /// Notes whether this node has just returned from an absence, and returns that.
    mutating func noteReturn(_ membership: borrowing Membership, at now: Instant) -> Bool {
        guard publishesAttributes, membership.lastAbsence != absentMembers.absence else { return false }
        absentMembers.noteReturn(membership, state, at: now)
        // Comparisons alone can take half a minute to bring a single entry to every member.
        tellOwnEntries(after: agreedVersion, at: now)
        return true
    }

    /// Fetches the data that every call needs into the processor's cache.
    mutating func fetch() {
        state.fetch()
        withUnsafeMutablePointer(to: &comparison) { muster_prefetch($0) }
    }

    /// Prefetches the data that a lookup of these entries needs.
    mutating func fetch(_ references: [StateEntry.Reference]) { state.fetch(references) }

    // MARK: - This node's entries

    /// Publishes new versions of this node's entries and sends them to the others.
    mutating func publish(_ publications: [Publication], at now: Instant) {
        guard !publications.isEmpty else { return }
        tell(own: state.publish(publications), at: now)
    }

    /// Sends new versions of this node's entries: as rumours, unless they are many.
    private mutating func tell(own entries: [StateEntry], at now: Instant) {
        let areMany = !entries.isEmpty && broadcast.takesOver(backlog: updates.count + entries.count, at: now)
        for entry in entries {
            let isBroadcast = areMany && broadcast.add(entry.key, at: now)
            // These must not get lost, and the broker's absence must not wait for the pages.
            let isVital = entry.key.kind == .tenure || (entry.key.kind == .inventory && hosted.isBrokerAbsent)
            if !isBroadcast || isVital { tell(entry, at: now) }
        }
    }

    private mutating func tell(_ entry: StateEntry, at now: Instant) {
        updates.add(entry, interval: gossipInterval, at: now)
    }

    /// Sends this node's own entries to the first other members. They were published before there were any.
    mutating func introduce(at now: Instant) {
        guard !isIntroduced else { return }
        isIntroduced = true
        tellOwnEntries(after: 0, at: now)
    }

    /// Sends what this node has published while no other member could hear it.
    private mutating func tellOwnEntries(after version: UInt64, at now: Instant) {
        let kinds: [StateKey.Kind] = [.attributes, .inventory, .replicas]
        let entries = state.owner(local)?.entries.filter { kinds.contains($0.key.kind) && $0.version > version } ?? []
        // A little later, because members ignore this node until they have heard of it.
        tell(own: entries, at: now + gossipInterval)
    }

    /// Handles a complete report of the local broker.
    mutating func report(_ reports: [ReplicaReport], at now: Instant) {
        hosted.update(reports, at: now)
        publishHosted(at: now)
    }

    /// Handles what has changed since the last report.
    mutating func report(changed: [ReplicaReport], removed: [PartitionID], at now: Instant) {
        hosted.update(changed: changed, removed: removed, at: now)
        publishHosted(at: now)
    }

    /// The local broker is gone.
    mutating func noteBrokerAbsent(at now: Instant) {
        hosted.noteBrokerAbsent(at: now)
        publishHosted(at: now)
    }

    /// ``HostedReplicas/bytes``
    var hostedBytes: UInt64 { hosted.bytes }

    /// How many replicas of the local broker were left out.
    var rejectedReports: UInt64 { hosted.rejected }

    private mutating func publishHosted(at now: Instant, force: Bool = false) {
        var news: [StateEntry] = []
        for page in hosted.publish(into: &state, among: broadcast.listeners + 1, at: now, force: force) {
            // The next counters make up for a lost page.
            let isBroadcast = !page.isNews && broadcast.isPossible
            if !isBroadcast || !broadcast.add(page.entry.key, at: now) { news.append(page.entry) }
        }
        tell(own: news, at: now)
    }

    /// Other members hold entries of this node that are newer than its own, or that it does not have. They are usually
    /// of an earlier run of the process. Everything has to be published again with higher versions.
    mutating func outrank(_ ownVersion: ReplicatedState.OwnVersion, at now: Instant) {
        state.outrank(ownVersion.version)
        republication.request(includingTenure: ownVersion.isOfTenure, at: now)
    }

    /// This process has taken a higher boot epoch. Its entries follow, or they would count as those of an earlier run.
    mutating func renew(bootEpoch: UInt64, at now: Instant) {
        state.outrank(ReplicatedState.firstVersion(bootEpoch: bootEpoch))
        republication.request(includingTenure: false, at: now)
    }

    /// Publishes this node's attributes and replicas again, if that is due. Then the other parts have to do the same.
    ///
    /// - Returns: nil if it is not due, otherwise whether the entries of a tenure are included.
    mutating func republish(at now: Instant) -> Bool? {
        guard let isOfTenure = republication.take(at: now) else { return nil }
        if let attributes = state.entry(StateEntry.Reference(owner: local, key: StateKey(.attributes))) {
            publish([(attributes.key, attributes.payload, attributes.value)], at: now)
        }
        publishHosted(at: now, force: true)
        return isOfTenure
    }

    // MARK: - Time

    /// Publishes, sends, requests and compares whatever is due.
    ///
    /// - Parameter membership: chooses the members that receive updates.
    mutating func advance(
        to now: Instant, _ membership: inout Membership, into effects: inout Effects,
        counting statistics: inout ClusterStatistics
    ) {
        if let deadline = hosted.deadline, deadline <= now { publishHosted(at: now) }
        if let deadline = updates.deadline, deadline <= now {
            tellUpdates(&membership, at: now, into: &effects, counting: &statistics)
        }
        if let deadline = broadcast.deadline, deadline <= now {
            for packet in broadcast.takeRound(from: state, at: now) {
                // Members do not pass such a packet on.
                tellEveryMember(.entries, packet, membership, into: &effects, counting: &statistics)
            }
        }
        if let deadline = joiners.deadline, deadline <= now {
            askForJoiners(membership, at: now, into: &effects, counting: &statistics)
        }
        if let deadline = absentMembers.deadline, deadline <= now {
            for (asked, members) in absentMembers.takeRound(membership, state, interval: gossipInterval, at: now) {
                let references = members.map { StateEntry.Reference(owner: $0, key: StateKey(.attributes)) }
                Replication.ask(asked, for: references, into: &effects, counting: &statistics)
            }
        }
        if let deadline = comparison.deadline, deadline <= now {
            continueComparison(membership, at: now, into: &effects, counting: &statistics)
        }
    }

    /// Whether there are updates that have not been sent often enough.
    var hasUpdates: Bool { updates.deadline != nil }

    /// Sends updates to a few members.
    mutating func tellUpdates(
        _ membership: inout Membership, at now: Instant, into effects: inout Effects,
        counting statistics: inout ClusterStatistics
    ) {
        let slots = membership.randomPeers(UpdateQueue.fanOut)
        let listeners = slots.compactMap { membership.member(at: $0) }
        guard !listeners.isEmpty else {
            // A member that joins later finds out by the digest.
            updates.removeAll()
            return
        }
        let packets = updates.takeRound(
            from: state, listeners: listeners.count, limit: UpdateQueue.limit(memberCount: membership.presentCount),
            room: EntriesMessage.room, interval: gossipInterval, at: now)
        for listener in listeners {
            for packet in packets {
                effects.send(.news, to: listener, counting: &statistics) {
                    EntriesMessage.write(.news, packet, to: &$0)
                }
            }
        }
    }

    /// Sends one of this node's entries to all present members.
    func tellEveryMember(
        _ key: StateKey, _ membership: borrowing Membership, into effects: inout Effects,
        counting statistics: inout ClusterStatistics
    ) {
        guard let entry = state.entry(StateEntry.Reference(owner: local, key: key)) else { return }
        tellEveryMember(.news, [entry], membership, into: &effects, counting: &statistics)
    }

    private func tellEveryMember(
        _ kind: ClusterMessageKind, _ entries: [StateEntry], _ membership: borrowing Membership,
        into effects: inout Effects, counting statistics: inout ClusterStatistics
    ) {
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot), member.state.isPresent, member.id != local else { continue }
            effects.send(kind, to: member, counting: &statistics) { EntriesMessage.write(kind, entries, to: &$0) }
        }
    }

    // MARK: - Joiners

    /// Notes the members that a packet of the membership protocol has named for the first time.
    ///
    /// - Parameter isJoin: whether they join through this node.
    mutating func noteJoiners(
        _ events: ArraySlice<MembershipEvent>, toldBy informant: MemberID, isJoin: Bool, at now: Instant
    ) {
        guard publishesAttributes else { return }
        for event in events where event.kind == .joined && !state.hasAttributes(of: event.member.id) {
            joiners.add(event.member.id, toldBy: informant, isGuest: isJoin, interval: gossipInterval, at: now)
        }
    }

    /// Requests the attributes of joiners.
    private mutating func askForJoiners(
        _ membership: borrowing Membership, at now: Instant, into effects: inout Effects,
        counting statistics: inout ClusterStatistics
    ) {
        for (asked, members) in joiners.takeRound(interval: gossipInterval, at: now) {
            guard let member = membership.member(asked), member.state.isPresent else { continue }
            var missing: [StateEntry.Reference] = []
            missing.reserveCapacity(members.count)
            for id in members where !state.hasAttributes(of: id) {
                missing.append(StateEntry.Reference(owner: id, key: StateKey(.attributes)))
            }
            Replication.ask(member, for: missing, into: &effects, counting: &statistics)
        }
    }

    private static func ask(
        _ member: Member, for references: [StateEntry.Reference], into effects: inout Effects,
        counting statistics: inout ClusterStatistics
    ) {
        for first in stride(from: 0, to: references.count, by: RequestMessage.largestCount) {
            let request = RequestMessage(references: Array(references[first...].prefix(RequestMessage.largestCount)))
            effects.send(.request, to: member, counting: &statistics) { request.write(to: &$0) }
        }
    }

    // MARK: - Entries

    /// Handles entries that a member has sent.
    ///
    /// - Parameter areUpdates: whether they are passed on. If not, this node has requested them, or all members get them.
    mutating func receive(
        _ content: EntriesMessage.Content, from sender: Member, areUpdates: Bool, _ membership: borrowing Membership,
        at now: Instant, counting statistics: inout ClusterStatistics
    ) -> Reception {
        statistics.unreadableEntries &+= UInt64(content.skipped)
        var reception = Reception()
        for entry in content.entries {
            guard let owner = membership.standing(of: entry.owner) else {
                statistics.ownerlessEntries &+= 1
                continue
            }
            let isRelayable = entry.version <= Replication.largestRelayedVersion(of: owner.incarnation)
            guard
                isRelayable
                    || entry.owner == sender.id && entry.version <= Replication.largestVersion(of: owner.incarnation)
            else {
                statistics.implausibleVersions &+= 1
                continue
            }
            let isToldOn = areUpdates && isRelayable && !isAskedFor(entry, at: now)
            switch state.merge(entry, isPresent: owner.state.isPresent) {
            case .accepted:
                statistics.acceptedEntries &+= 1
                reception.accepted.append(entry)
                if !areUpdates, comparison.peer == sender.id { comparison.recordAcceptance(of: entry.key, at: now) }
                if isToldOn { tell(entry, at: now) }
            case .known:
                break
            case .own:
                // However many versions of this node's entries a packet claims, they are answered once.
                if state.mustOutrank(entry.key, version: entry.version) {
                    include(
                        ReplicatedState.OwnVersion(entry.key, version: entry.version), in: &reception.ownVersion,
                        membership,
                        counting: &statistics)
                }
            case .refused:
                statistics.excessEntries &+= 1
            }
        }
        return reception
    }

    /// Whether an update is the first that this node hears of a joiner, while there are very many joiners. Then it is
    /// not passed on, because each member requests these attributes once. Otherwise each member would receive them many
    /// times, and have to check each time whether they are new.
    private func isAskedFor(_ entry: StateEntry, at now: Instant) -> Bool {
        joiners.isFlooded(at: now) && entry.key.kind == .attributes && state.version(of: entry.reference) == nil
    }

    /// Only plausible versions are outranked. Otherwise a single claim could use up the versions that others accept
    /// from this node.
    private func include(
        _ ownVersion: ReplicatedState.OwnVersion, in own: inout ReplicatedState.OwnVersion?,
        _ membership: borrowing Membership, counting statistics: inout ClusterStatistics
    ) {
        guard ownVersion.version <= Replication.largestRelayedVersion(of: membership.localIncarnation) else {
            statistics.implausibleVersions &+= 1
            return
        }
        own = own?.union(ownVersion) ?? ownVersion
    }

    private static func largestVersion(of incarnation: Incarnation) -> UInt64 {
        StateEntry.largestVersion(of: incarnation, lead: StateEntry.largestLead)
    }

    private static func largestRelayedVersion(of incarnation: Incarnation) -> UInt64 {
        StateEntry.largestVersion(of: incarnation, lead: StateEntry.largestRelayedLead)
    }

    // MARK: - Comparison

    /// Checks the digest of another member's state, which a packet of the membership protocol has carried. Returns
    /// whether a comparison has begun.
    ///
    /// - Parameter slot: the member's slot.
    mutating func observe(
        _ digest: UInt64, of slot: Int, _ membership: borrowing Membership, at now: Instant,
        into effects: inout Effects, counting statistics: inout ClusterStatistics
    ) -> Bool {
        let isEqual = digest == state.digest
        if isEqual { agreedVersion = state.lastVersion }
        if !isEqual, joiners.isFlooded(at: now) { return false }
        // Packets that show a difference and follow each other closely count once.
        let begins = comparison.observe(isEqual: isEqual, spacing: isEqual ? 0 : period / 4, at: now)
        guard begins, let member = membership.member(at: slot) else { return false }
        beginComparison(with: member, at: now, into: &effects, counting: &statistics)
        return true
    }

    private mutating func beginComparison(
        with member: Member, at now: Instant, into effects: inout Effects,
        counting statistics: inout ClusterStatistics
    ) {
        comparison.begin(with: member.id, at: now)
        let message = state.digestMessage(start: comparison.round.start)
        effects.send(.digest, to: member, counting: &statistics) { message.write(to: &$0) }
    }

    private mutating func continueComparison(
        _ membership: borrowing Membership, at now: Instant, into effects: inout Effects,
        counting statistics: inout ClusterStatistics
    ) {
        guard let peer = comparison.peer, let member = membership.member(peer), member.state.isPresent else {
            comparison.end()
            return
        }
        // Packets of the answer may be lost.
        exchangeDifferences(with: member, isLast: true, into: &effects, counting: &statistics)
        beginComparison(with: member, at: now, into: &effects, counting: &statistics)
    }

    /// Answers the digests of another member's state.
    func receive(
        _ digest: DigestMessage, from member: Member, into effects: inout Effects,
        counting statistics: inout ClusterStatistics
    ) {
        for message in state.answer(to: digest) {
            effects.send(.versions, to: member, counting: &statistics) { message.write(to: &$0) }
        }
    }

    /// Handles a list of the versions that another member holds. Returns what the list claims of this node's own
    /// entries.
    mutating func receive(
        _ versions: VersionsMessage, from member: Member, _ membership: borrowing Membership, at now: Instant,
        into effects: inout Effects, counting statistics: inout ClusterStatistics
    ) -> ReplicatedState.OwnVersion? {
        // Only from the member that was asked.
        guard comparison.peer == member.id else { return nil }
        comparison.record(versions, at: now)
        guard versions.buckets != 0 else { return nil }
        state.fetch(versions.items.map(\.reference))
        let difference = state.compare(with: versions)
        var own: ReplicatedState.OwnVersion?
        for ownVersion in difference.own { include(ownVersion, in: &own, membership, counting: &statistics) }
        comparison.record(missing: difference.request, surplus: difference.send)
        exchangeDifferences(with: member, isLast: comparison.round.isAnswered, into: &effects, counting: &statistics)
        return own
    }

    /// Sends the entries that a member asks for.
    func receive(
        _ request: RequestMessage, from member: Member, into effects: inout Effects,
        counting statistics: inout ClusterStatistics
    ) {
        // The answer is limited by `packetsPerAnswer`. Entries that do not fit are requested again.
        var entries: [StateEntry] = []
        entries.reserveCapacity(request.references.count)
        for reference in request.references {
            if let entry = state.entry(reference) { entries.append(entry) }
        }
        Replication.send(entries, to: member, into: &effects, counting: &statistics)
    }

    /// Requests missing entries from the peer of the comparison, and sends those that it lacks.
    private mutating func exchangeDifferences(
        with member: Member, isLast: Bool, into effects: inout Effects,
        counting statistics: inout ClusterStatistics
    ) {
        let (missing, surplus) = comparison.round.takeDifferences(isLast: isLast)
        Replication.ask(member, for: missing, into: &effects, counting: &statistics)
        Replication.send(surplus, to: member, into: &effects, counting: &statistics)
    }

    private static func send(
        _ entries: [StateEntry], to member: Member, into effects: inout Effects,
        counting statistics: inout ClusterStatistics
    ) {
        for packet in ReplicatedState.packets(of: entries) {
            effects.send(.entries, to: member, counting: &statistics) {
                EntriesMessage.write(.entries, packet, to: &$0)
            }
        }
    }
}
