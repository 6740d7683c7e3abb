import MusterText
import Placement
import SWIM

/// The ledger of a broker that does not know Muster: it turns the broker's looks into reports, and the coordinator's
/// steps into changes.
///
/// Such a broker has neither learners nor epochs. It does not number its groups' configurations, and cannot compare a
/// configuration before it changes one. This type does all that, as far as it is possible from outside.
struct PolledBroker: Codable {
    /// What is noted of one group of the last look.
    struct Entry: Codable {
        /// The report on this broker's replica; nil if it has none, or if the group cannot be reported.
        @Indirect var report: ReplicaReport?
        /// Whether the report or the refusal has changed since ``takeReports(at:)``.
        var isUntold = false
        /// The numbered configuration, if this broker leads.
        @Indirect var configuration: SavedBrokerState.Configuration?
        /// Whether the group has a member that no agent reports as its broker.
        var hasStranger = false
        /// When the position of this broker's replica last rose.
        var roseAt: Instant?
        /// Since when ``report`` has been kept from an earlier look.
        var keptSince: Instant?
        /// True if the group has appeared since the first look, and has not been reported yet.
        var isNew: Bool?
        /// Since when the looks have shown the group without a leader.
        var leaderlessSince: Instant?
        /// Whether the report has to be made again, even if the next look shows the same.
        var isStale = true
        /// The largest lag of the replica since it was last complete.
        var farthest: UInt64 = 0
        @Indirect var underWay: UnderWay?
        @Indirect var refusal: Refused?

        /// Whether nothing has to be done or shown until its group changes.
        var isSettled: Bool { !(isStale || isUntold || hasStranger || $underWay || $refusal) && leaderlessSince == nil }
    }

    /// A change that was begun and whose effect is not visible yet.
    struct UnderWay: Codable {
        /// The list of the broker's reassignment, if the change replaces it.
        var replaced: [String]?
        var next: RequestedChange.Next
        /// After this time the change counts as lost.
        var until: Instant
    }

    /// Why a step was refused.
    struct Refused: Equatable, Codable {
        var step: ReplicaStep
        var text: String
    }

    /// How long a group keeps its last report while a member's name is unknown. An agent's update about its broker
    /// arrives within about a second.
    static let namePatience: Nanoseconds = .seconds(5)
    /// How long a group keeps its last report while its leader changes, which takes a moment.
    static let electionPatience: Nanoseconds = .milliseconds(1_500)
    /// For how long a position counts as rising. Data may arrive in batches.
    private static let risePatience: Nanoseconds = .seconds(15)

    let local: MemberID
    /// How long to wait for the effect of a change before it may be tried again.
    let changeTimeout: Nanoseconds
    /// The last look that succeeded; nil before the first one.
    private(set) var look: Look?
    /// One for each group of ``look``.
    var entries: [Entry] = []
    /// The places of the entries that may not be settled, and of the groups that are being reassigned, in order.
    var unsettled: [Int] = []
    /// In how many reports the broker sees each other one. Never iterated.
    private(set) var sightings: [MemberID: Int] = [:]
    private(set) var names = BrokerNames()
    /// For the members in ``names`` that are not in the member list.
    private var unlisted = RetentionTimers()
    /// When the last look at all groups began, whether it succeeded or not.
    private(set) var lookedAt: Instant?
    /// When the running or the last poll began, if it was overdue.
    var overduePollAt: Instant?
    /// When the adapter last saw the broker stop. A poll that began earlier shows a broker that is gone.
    var stoppedAt: Instant?
    /// When the broker was last asked to lift the cordon of all its disks.
    var uncordonedAt: Instant?
    /// Whether the last look succeeded, and has not expired.
    var isAnswering = false
    /// The highest epoch from which any step was carried out.
    var epoch: UInt64
    /// Whether ``memory`` may differ from what was last handed out for saving.
    var isUnsaved = false
    /// The partition whose step was considered last in this pass over all steps. A pass may take several looks, so that
    /// a step that is refused again and again does not delay the others.
    var cursor: PartitionID?
    var isPassOver = true
    /// The broker's rack, as the name of a failure domain. Its replicas are there even while it does not answer.
    private(set) var rack: String?
    /// The groups of the last look that require tags, in order.
    private(set) var requirements: [TagRequirement] = []
    /// The groups of the last look that have limits, in order.
    private(set) var quotaUsages: [Quotas.Usage]?
    /// The watched groups on this node; nil before the first look.
    private(set) var unmoved: UnmovedGroups?
    /// The brokers that could take another replica at the last poll, in order.
    private(set) var spares: [String]?
    /// What an operator can do, by the last poll of all groups.
    private(set) var recovery: [RecoveryStep]?
    private(set) var recoveryOnsets: RecoveryAdvisor.Onsets?
    /// The groups whose messages a restart can lose, by the same poll; nil if there are none.
    private(set) var volatileGroups: [VolatileGroup]?
    /// When the leftovers were last listed for deletion.
    var sweptAt: Instant?
    /// True if this run has asked for a throttle.
    var hasThrottled: Bool?
    var pauses: CopyPauses?
    /// Nil if no watched group has to come back.
    var failback: WatchedFailback?
    /// Nil unless the adapter can take watched groups over.
    var ownLeads: OwnLeads?
    /// The watched groups that applications are still creating, or that elect a leader, in order.
    private(set) var newcomers: [Newcomer]?
    private(set) var leaderlessParts: LeaderlessParts?

    /// What was saved by an earlier run, until the first look.
    private var restored: SavedBrokerState
    /// The members whose agents could ask their brokers at the last look.
    private var speaking: [MemberID] = []
    private(set) var hasReported = false
    /// What the node has not taken yet.
    var untold = Untold()
    /// When a poll next reports all groups, to notice what no change of a group shows: its traffic, for example.
    private var surveyAt = Instant(nanoseconds: 0)
    /// The revision of the cluster's reports at the last poll of all groups.
    private var heardRevision: UInt64 = 0
    let scale: Scale

    init(local: MemberID, memory: SavedBrokerState, changeTimeout: Nanoseconds, scale: Scale = Scale()) {
        self.local = local
        self.scale = scale
        self.changeTimeout = changeTimeout
        restored = memory
        failback = memory.failbackMarks.map(WatchedFailback.init(marks:))
        epoch = memory.epoch
        rack = memory.rack?.printable(atMost: BrokerFacts.longestText)
    }

    /// Whether a poll infers another rack than the last one, which may be of an earlier run.
    func infersNewRack(_ rules: BrokerRules) -> Bool {
        rules.isRackInferred && rules.rack != nil && rules.rack != rack && (look != nil || !restored.identities.isEmpty)
    }

    /// What has to survive a restart.
    var memory: SavedBrokerState {
        var memory = restored
        memory.epoch = epoch
        memory.failbackMarks = failback?.marks
        guard look != nil else { return memory }
        memory.configurations = entries.compactMap(\.configuration)
        memory.identities = names.known
        memory.rack = rack
        return memory
    }

    /// The groups with a member that no agent reports as its broker, in order.
    var groupsWithStrangers: [Look.Group] { unsettled.compactMap { entries[$0].hasStranger ? look?.groups[$0] : nil } }

    /// The first member of a group that no agent reports as its broker.
    func stranger(in group: Look.Group) -> String? {
        group.members.first { names[$0.name] == nil }?.name ?? group.becomes?.first { names[$0] == nil }
    }

    /// Whether a look has begun at or after a time, and has ended.
    func hasLooked(since time: Instant) -> Bool { lookedAt.map { $0 >= time } ?? false }

    /// Whether the agent of a broker could ask it at the last look.
    func hasSpeakingAgent(_ name: String) -> Bool { names[name].map(speaking.contains) ?? false }

    /// Whether the last look shows a group that has been without a leader for longer than a change of leaders takes.
    var missesLeaders: Bool {
        guard isAnswering, look?.heading.relays == true, let lookedAt else { return false }
        return unsettled.contains { place in
            entries[place].leaderlessSince.map { $0 + Self.electionPatience <= lookedAt } ?? false
        }
    }

    /// Whether the last look allows that a member's broker is gone: each of its groups has a leader that does not reach it.
    ///
    /// - Complexity: O(groups)
    func allowsAbsence(of id: MemberID) -> Bool {
        guard isAnswering, let look, let name = names.name(of: id) else { return true }
        let isInWatched = look.watched.contains { group in
            group.members.contains { $0.name == name && $0.condition(isTold: true).isReached }
        }
        return !isInWatched
            && look.groups.allSatisfy { group in
                guard look.knowsMembers(of: group), let member = group.member(name) else { return true }
                return group.leader != nil && !member.condition(isTold: true).isReached
            }
    }

    /// How many groups the last look shows on a member's broker that have a member without an agent, or that the cluster
    /// does not know on that broker yet.
    ///
    /// - Parameter isFresh: false if the look may be older than the reports, and still show a replica that has moved.
    /// - Complexity: O(groups)
    func unjudged(on id: MemberID, isFresh: Bool = true, isKnown: (PartitionID) -> Bool) -> Int {
        guard isAnswering, let look, let name = names.name(of: id) else { return 0 }
        let count = zip(look.groups, entries).count { group, entry in
            group.member(name) != nil && (entry.hasStranger || isFresh && !isKnown(group.partition))
        }
        return count + (id == local ? look.heading.hidden : 0)
    }

    // MARK: - Looks

    /// A look has failed. Nothing that the broker said before counts any more.
    mutating func fail(lookBeganAt: Instant) {
        lookedAt = lookBeganAt
        isAnswering = false
    }

    /// Handles a whole look, as ``take(_:beganAt:clock:in:at:)-(LookChanges,_,_,_,_)`` does its changes.
    mutating func take(
        _ look: Look, beganAt: Instant, clock: UInt64, in cluster: Surroundings, at now: Instant
    ) -> Member? {
        take(LookChanges(from: self.look, to: look), beganAt: beganAt, clock: clock, in: cluster, at: now)
    }

    /// Handles a look. Returns the member that has this broker's name already, if one does: then the look has failed.
    ///
    /// - Parameter clock: milliseconds since 1970. They number the configurations, so that the next leader has a higher
    ///   number.
    /// - Complexity: O(changes + unsettled groups), a glance at each partition unless the look is narrow, and
    ///   O(groups) for a survey.
    mutating func take(
        _ changes: LookChanges, beganAt: Instant, clock: UInt64, in cluster: Surroundings, at now: Instant
    ) -> Member? {
        let heading = changes.heading
        var members = cluster.members
        for index in members.indices where members[index].member.id == local { members[index].broker = heading.node }
        // A member that joined later never heard of a lost member, but the voters remember it.
        let names = BrokerNames(members, remembered: cluster.agentless + keptNames(in: cluster, at: now))
        if let owner = names[heading.node], owner != local {
            fail(lookBeganAt: beganAt)
            return members.first { $0.member.id == owner }?.member
        }
        let speaking = members.map(\.member.id).filter { cluster.evidence.standing(of: $0).isSpeaking }
        let isAllStale = names != self.names || speaking != self.speaking || heading != look?.heading
        if isAllStale { surveyAt = now }
        let isSurvey = !isAnswering || !hasReported || (!changes.isNarrow && surveyAt <= now)
        let look = apply(changes, known: cluster.table, at: now)
        // A broker that is shutting down may not tell its rack any more.
        let rack = cluster.defersRack ? self.rack : look.rules.rack ?? (heading.isDrained ? self.rack : nil)
        if names != self.names || rack != self.rack { saveAtOnce() }
        (self.rack, self.names, self.speaking, isAnswering, restored) = (
            rack, names, speaking, true, SavedBrokerState()
        )
        if !changes.isNarrow { lookedAt = beganAt }
        if isPassOver { (cursor, isPassOver) = (nil, false) }
        if isSurvey {
            untold.isAll = true
            surveyAt = now + scale.pause(after: entries.count, each: .milliseconds(10), atMost: .seconds(30))
        }

        if !changes.isNarrow { noteReports(in: cluster.table) }
        let places = isAllStale || isSurvey ? Array(entries.indices) : unsettled.sorted().withoutRepetitions
        var isWaiting = false
        for place in places {
            if entries[place].$underWay { followChange(at: place, in: look, at: now) }
            let isStale = isAllStale || entries[place].isStale
            guard isStale || (!changes.isNarrow && entries[place].$configuration) else { continue }
            let (partition, leader) = (look.groups[place].partition, look.groups[place].leader)
            // Another broker may have led meanwhile. Then its configuration has the higher number.
            let heard = leader == heading.node ? cluster.group(of: partition)?.0.index ?? 0 : 0
            guard isStale || heard > entries[place].configuration?.index ?? 0 else { continue }
            let leaderlessSince = leader == nil ? entries[place].leaderlessSince ?? beganAt : nil
            read(place, of: look, heard: heard, clock: clock, at: now)
            entries[place].leaderlessSince = leaderlessSince
            if entries[place].hasStranger, entries[place].isStale { isWaiting = true }
        }
        unsettled = places.filter { !entries[$0].isSettled || look.groups[$0].becomes != nil }
        // The first report must be complete, because other members would treat missing replicas as lost.
        if !isWaiting { hasReported = true }
        // A node without replicas may be about to leave.
        if unmoved?.isDue(at: now) ?? true || !entries.indices.contains(where: { entries[$0].$report }) {
            unmoved = UnmovedGroups(of: look, at: now)
        }
        spares = names.known.filter { cluster.acceptsReplicas($0.member) }.map(\.name)
        if !changes.isNarrow {
            let advice = RecoveryAdvisor.advice(for: self, in: cluster, at: now)
            recovery = advice.steps
            recoveryOnsets = advice.onsets
            let volatile = look.volatileGroups { name in members.first { $0.member.id == names[name] }?.member.name }
            volatileGroups = volatile.isEmpty ? nil : volatile
        }
        return nil
    }

    /// Unsettles the groups that this broker leads, and on which other agents may have reported since the last call.
    private mutating func noteReports(in table: ReplicaTable) {
        for row in table.rowsChanged(since: heardRevision).lazy.map({ table.rows[$0] }) {
            guard let own = row.place(of: local), row.holders[own].report.group.leader == local else { continue }
            if let place = look?.place(of: row.id) { unsettled.append(place) }
        }
        heardRevision = table.revision
    }

    private mutating func countSightings(in report: ReplicaReport?, _ change: Int) {
        for id in report?.seenBrokers ?? [] {
            let count = sightings[id, default: 0] + change
            sightings[id] = count > 0 ? count : nil
        }
    }

    /// The names that were known before this poll. A name expires if its member has not been listed for the retention
    /// time, and the broker does not report it any more.
    private mutating func keptNames(in cluster: Surroundings, at now: Instant) -> [BrokerIdentity] {
        guard let look else { return restored.identities }
        let listed = Set(cluster.members.map(\.member.id))
        let expired = unlisted.expired(
            among: names.known.map(\.member).filter { !listed.contains($0) }, after: cluster.retention, at: now)
        guard !expired.isEmpty else { return names.known }
        let reported = Set(look.rules.nodes)
            .union(look.groups.lazy.flatMap(\.members).map(\.name))
            .union(look.watched.lazy.flatMap(\.members).map(\.name))
        return names.known.filter { !expired.contains($0.member) || reported.contains($0.name) }
    }

    /// Ends the wait for a change that the look shows, or whose time is over.
    private mutating func followChange(at place: Int, in look: Look, at now: Instant) {
        guard let change = entries[place].underWay else { return }
        let group: Look.Group = look.groups[place]
        let isShown: Bool =
            change.next.isDone(in: group) && (change.replaced == nil || change.replaced != group.becomes)
        if change.until <= now || isShown { entries[place].underWay = nil }
    }

    /// Brings ``look`` up to date in place, and marks the entries of the groups that have changed. Returns the look.
    private mutating func apply(_ changes: LookChanges, known table: ReplicaTable, at now: Instant) -> Look {
        let formerWatched = look?.watched
        var look = self.look.take() ?? Look(changes.heading, groups: [])
        (look.heading, look.rules) = (changes.heading, changes.rules ?? look.rules)
        look.watched = changes.watched.applied(to: look.watched, id: \.id)
        newcomers = formerWatched.map { newcomers(in: look.watched, after: $0, at: now) }
        var hasOtherGroups = changes.groups.removed.contains { look.place(of: $0) != nil }
        for group in changes.groups.changed {
            guard let place = look.place(of: group.partition) else {
                hasOtherGroups = true
                continue
            }
            guard look.groups[place] != group else { continue }
            // Only a leader changes the members, so an earlier election has ended.
            if entries[place].leaderlessSince != nil,
                group.members.map(\.name).sorted() != look.groups[place].members.map(\.name).sorted()
            {
                entries[place].leaderlessSince = nil
            }
            look.groups[place] = group
            entries[place].isStale = true
            unsettled.append(place)
        }
        if hasOtherGroups {
            let groups = changes.groups.applied(to: look.groups, id: \.partition)
            renumber(from: look.groups, to: groups, known: formerWatched == nil ? nil : table)
            look.groups = groups
        }
        let mayRequire = !requirements.isEmpty || changes.groups.changed.contains { !$0.requires.isEmpty }
        if mayRequire, !changes.groups.isEmpty { requirements = look.groups.compactMap(TagRequirement.init) }
        if quotaUsages != nil || changes.groups.changed.contains(where: { $0.limits != nil }), !changes.groups.isEmpty {
            quotaUsages = look.groups.compactMap(Quotas.Usage.init)
        }
        noteParts(of: look)
        self.look = look
        return look
    }

    /// Has the groups with an unreachable member reported again, if their sole copies may have changed.
    private mutating func noteParts(of look: Look) {
        let parts = LeaderlessParts(among: look.watched)
        guard parts != leaderlessParts else { return }
        leaderlessParts = parts
        for place in look.groups.indices where look.groups[place].members.contains(where: { $0.lag == nil }) {
            entries[place].isStale = true
            unsettled.append(place)
        }
    }

    /// Gives each of other groups its entry.
    ///
    /// - Parameter table: nil at the first look, for which no group is new.
    /// - Complexity: O(groups)
    private mutating func renumber(from former: [Look.Group], to groups: [Look.Group], known table: ReplicaTable?) {
        var (place, saved) = (0, restored.configurations[...])
        var renumbered: [Entry] = []
        renumbered.reserveCapacity(groups.count)
        func drop(while isGone: (PartitionID) -> Bool) {
            while place < former.count, isGone(former[place].partition) {
                if entries[place].$report || entries[place].isUntold { untold.removed.append(former[place].partition) }
                countSightings(in: entries[place].report, -1)
                place += 1
            }
        }
        for index in groups.indices {
            let partition = groups[index].partition
            drop { $0 < partition }
            while let first = saved.first, first.partition < partition { saved.removeFirst() }
            if place < former.count, former[place].partition == partition {
                renumbered.append(entries[place])
                place += 1
            } else {
                var entry = Entry(configuration: saved.first?.partition == partition ? saved.first : nil)
                // The report from a later poll of another agent may have arrived already.
                let isEmpty = groups[index].bytes == 0
                if let table, table.numbers[partition] == nil || isEmpty { entry.isNew = true }
                renumbered.append(entry)
            }
        }
        drop { _ in true }
        entries = renumbered
        unsettled = groups.indices.filter { !entries[$0].isSettled || groups[$0].becomes != nil }
    }

    /// Makes the report on one group.
    ///
    /// - Parameter heard: the highest number of the group that the cluster knows.
    private mutating func read(_ place: Int, of look: Look, heard: UInt64, clock: UInt64, at now: Instant) {
        let (group, former) = (look.groups[place], entries[place])
        var entry = former
        defer {
            entry.isUntold = former.isUntold
            if entry.report != former.report {
                entry.isUntold = true
                countSightings(in: entry.report, 1)
                countSightings(in: former.report, -1)
            }
            entries[place] = entry
            if entry.configuration != former.configuration { isUnsaved = true }
        }
        (entry.hasStranger, entry.isStale) = (stranger(in: group) != nil, false)
        let own = group.member(look.heading.node)
        // A leader that has left its group speaks for it until the agent of the next leader has looked, too.
        // A new member may get the lead before its agent has first seen it in the group.
        let hadLeader = former.report.map { $0.group.leader != nil } ?? hasReported
        let isChangingLeader = own == nil ? former.configuration != nil : group.leader == nil && hadLeader
        // A leader that has just been elected does not know yet how far its followers are.
        let isLeaderNew =
            former.report.map { $0.isCaughtUp && $0.group.leader != group.leader.flatMap { names[$0] } } ?? false
            && hadLeader && own != nil && group.members.allSatisfy { $0.lag != nil } && !look.showsWhole(group)
        let isChanging = isChangingLeader || isLeaderNew
        // A group that an application has just created first elects a leader, and takes in its members.
        let isForming = entry.isNew == true && own != nil && !look.showsWhole(group)
        if (entry.hasStranger && own != nil) || isChanging || isForming {
            // The lead of a group that has just formed may be handed over at once.
            let hasLostLeader = isChanging && group.leader == nil && former.leaderlessSince == nil
            let since = hasLostLeader ? now : former.keptSince ?? now
            entry.keptSince = since
            entry.isStale = now - since < (entry.hasStranger ? Self.namePatience : Self.electionPatience)
            if entry.isStale { return }
            if entry.hasStranger { return (entry.report, entry.configuration) = (nil, nil) }
        }
        // A replica on a failed disk is not reported, so it counts as lost after the usual time. But a group that has no
        // other leader stays known.
        let isLost =
            group.failed.contains(look.heading.node) && group.leader.map { !group.failed.contains($0) } ?? false
        guard let own, !isLost else {
            entry = Entry(hasStranger: entry.hasStranger, isStale: false, underWay: former.underWay)
            return
        }
        (entry.keptSince, entry.isNew) = (nil, nil)
        // A change that waited for a member can end now, so steps that were made to replace it are void.
        let isResumed = group.becomes?.contains { name in
            group.member(name)?.lag != nil && names[name].map { former.report?.peers?.unreached.contains($0) } == true
        }
        let isVoid = isResumed ?? false
        entry.configuration =
            group.leader == own.name
            ? Self.configuration(of: group, after: former.configuration, isVoid: isVoid, heard: heard, clock: clock)
            : nil
        // Usually only the lag tells how much of a copy is complete.
        entry.farthest = own.lag == 0 ? 0 : max(entry.farthest, own.lag ?? 0)
        entry.report = report(on: group, own, entry, of: look)
        guard own.lag != 0, let position = group.position ?? group.stored else { return }
        let earlier = former.report?.position?.value
        entry.roseAt = earlier.flatMap { position > $0 ? now : former.roseAt }
        // Muster itself pauses copies for one poll, however long that takes.
        let wasStill = former.report?.position?.isStill == true
        let isRising = entry.roseAt.map { now - $0 < Self.risePatience || !wasStill } ?? false
        entry.report?.position = ReplicaReport.Position(
            value: position, isStill: position == earlier, isRising: isRising)
        // Only later polls can show that it has stopped moving.
        entry.isStale = position != earlier || isRising
    }

    /// The numbered configuration of a group that this broker leads. Only the leader's agent numbers it; all others
    /// report number 1.
    ///
    /// - Parameter isVoid: whether it gets a new number although its members are the same.
    private static func configuration(
        of group: Look.Group, after former: SavedBrokerState.Configuration?, isVoid: Bool, heard: UInt64, clock: UInt64
    ) -> SavedBrokerState.Configuration {
        let members = group.members.map(\.name)
        if let former, !isVoid, former.members == members, former.index >= heard { return former }
        // The clock of the former leader's agent may be ahead.
        let known = max(former?.index ?? 0, heard)
        return SavedBrokerState.Configuration(
            group.partition, index: max(clock, known < .max ? known + 1 : known), epoch: former?.epoch ?? 0,
            members: members)
    }

    private func report(on group: Look.Group, _ own: Look.Member, _ entry: Entry, of look: Look) -> ReplicaReport {
        let voters = group.members.compactMap { names[$0.name] }
        let leader = group.leader.flatMap { group.member($0) }.flatMap { names[$0.name] }
        let copied = own.lag.map { lag -> UInt64 in
            guard lag > 0 else { return group.bytes }
            if let stored = group.stored { return min(stored, group.bytes) }
            return entry.farthest.dividingFullWidth(group.bytes.multipliedFullWidth(by: entry.farthest - lag)).quotient
        }
        var report = ReplicaReport(
            partition: group.partition,
            group: GroupConfiguration(
                index: entry.configuration?.index ?? 1, epoch: entry.configuration?.epoch ?? 0, voters: voters,
                leader: leader), bytes: copied ?? 0, totalBytes: group.bytes, isCaughtUp: own.lag == 0)
        (report.wantedReplicas, report.written) = (group.wants, group.written)
        let standing = group.standing(isTold: look.heading.relays)
        (report.voting, report.minInSync) = (group.voting, standing.minInSync)
        report.nonVoters = group.nonVoters?.compactMap { names[$0] }
        if group.copyStopsWrites == true { report.copyStopsWrites = true }
        if let found = leaderlessParts?.soleCopies(in: group) {
            report.soleCopies = SoleCopies(holders: found.holders.compactMap { names[$0] }, names: found.names)
        }
        if !group.failed.contains(own.name) { report.disk = own.disk }
        report.preferredLeader = group.prefers.flatMap { names[$0] }
        report.upcomingVoters = group.becomes?.compactMap { names[$0] } ?? []
        var peers = ReplicaReport.Peers()
        for (other, id) in zip(standing.voters, voters) where id != local {
            switch other.condition {
            case .inSync: report.inSync.append(id)
            case .catchingUp: peers.behind.append(id)
            // The adapter may mean that it does not know how far a member is.
            case .unknown: peers.omitted.append(id)
            case .unreached, .failed: peers.unreached.append(id)
            }
        }
        // One report of good news is enough, because each costs gossip.
        guard let leader else { return report }
        // An earlier response of a late leader says nothing about the other members now.
        if let name = group.leader, look.heading.late?.contains(name) == true {
            report.inSync = [leader]
            return report
        }
        let isNews = !speaking.contains(leader) || !peers.unreached.isEmpty
        if leader == local || (look.heading.relays && isNews) { report.peers = peers }
        return report
    }
}

extension Look {
    /// Whether a group has a leader, and all its replicas in sync as far as this look can tell.
    fileprivate func showsWhole(_ group: Group) -> Bool {
        guard group.leader != nil else { return false }
        return !knowsMembers(of: group) || !standing(of: group).isUnderReplicated
    }
}
