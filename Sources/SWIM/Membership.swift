/// One member's view of the cluster, and its failure detector.
///
/// The protocol is SWIM (Das, Gupta, Motivala, DSN 2002) with suspicion, round-robin probing and piggybacked
/// dissemination. This value makes every decision but does no I/O and reads no clock. Each call is given the time, and
/// a packet if one arrived. What is to be sent and published is written into ``Effects``.
///
/// ```swift
/// var membership = Membership(local: local, configuration: MembershipConfiguration(), seed: 7)
/// var effects = Effects()
/// membership.join(through: seeds, at: now, into: &effects)
/// // send effects.datagrams; then, for ever:
/// membership.receive(packet, from: sender, at: now, into: &effects)   // everything that arrived, first
/// membership.advance(to: now, into: &effects)                         // then the timers that are due
/// ```
///
/// What is *not* promised: members may hold different views at the same time, and a view may be wrong about a member
/// that is slow or cut off. Programs that must not act on a mistake need an authority of their own, such as a group
/// with a leader.
public struct Membership: ~Copyable {
    private let inPlace = InPlace()

    // The fields that every call reads come first, side by side. Where thousands of members are simulated, little of
    // each one is in the cache.

    /// The latest time that was passed in. Time never runs backwards in here.
    var clock = Instant(nanoseconds: 0)
    /// When ``advance(to:into:)`` must be called next; nil if no timer is set.
    ///
    /// Computed at the end of every call, since it is read far more often than it changes.
    public private(set) var nextDeadline: Instant?
    /// Whether another process has taken over this member's identity: two processes of one identity cannot both be
    /// members. This one then ignores packets and sends none, and should be ended.
    public internal(set) var isSuperseded = false
    /// The ``nextDeadline`` at the end of the last call. It shows how late the next call is.
    var awaited: Instant?
    var contact: Contact = Contact()
    /// This member's present incarnation.
    package private(set) var localIncarnation: Incarnation
    /// The digest of the state that is replicated beside the member list; carried in every packet.
    package var stateDigest: UInt64 = 0
    /// The sender of the last packet and the digest of replicated state in it; nil if the packet was malformed or the
    /// sender is not a present member.
    package internal(set) var lastPeerDigest: (slot: Int, digest: UInt64)?
    /// When the next gossip packet is sent; nil while no update is hot (see `hasHotUpdates()`).
    var nextGossip: Instant?
    /// The sender of the packet that is being handled; nil between packets.
    var informant: Informant?
    /// The slot of a member about which the present packet makes an outdated claim: the list has a higher incarnation.
    /// An outdated suspicion is noted here only if it is about a former process of the member.
    var outdatedClaim: Int?
    var lastSequence: UInt32
    var health: LocalHealth
    var random: RandomGenerator
    var probing = Probing()
    var relays: [Relay] = []
    var timers = TimerQueue()
    /// When dead members are dropped from the list.
    var retentions = TimerQueue()
    var pendingRefutation: PendingRefutation?
    var leaving: Leaving?
    let configuration: MembershipConfiguration
    var healing = Healing()
    var doubts: Doubts = Doubts()
    var rollCall: RollCall = RollCall()
    var joining = Joining()
    var table: MemberSlots
    var reconciliation = Reconciliation()
    var identity = Identity()

    // The rest. ``fetch()`` ends where this begins.

    var queue = BroadcastQueue()
    /// Counts of what was sent, received and rejected.
    public internal(set) var statistics = MembershipStatistics()
    /// The list's change count at the last consistency check. Debug builds check after every call that changed the
    /// list.
    private var soundChangeCount = UInt64.max
    /// The helpers of the last probe. The array is reused.
    var asked: [Int] = []
    /// No suspicion expires before this time, because this member was paused.
    var patienceUntil = Instant(nanoseconds: 0)
    /// When this member last noticed that it had been away: it was declared dead, or paused for long enough.
    package internal(set) var wasAwayAt: Instant?
    var limits = Limits()

    /// Creates the view of a member that knows only itself.
    ///
    /// - Parameters:
    ///   - local: this member. Its name must be valid and its endpoint routable.
    ///   - configuration: the protocol's parameters; the same on all members.
    ///   - seed: the seed of all random choices. Equal seeds and equal inputs give equal effects.
    public init(local: LocalMember, configuration: MembershipConfiguration, seed: UInt64) {
        precondition(Member.isValidName(Array(local.name.utf8)), "the local member's name is not valid")
        precondition(
            configuration.probeTimeout < configuration.probeInterval, "probeTimeout must be shorter than probeInterval")
        self.configuration = configuration
        health = LocalHealth(limit: configuration.localHealthLimit)
        random = RandomGenerator(seed: seed)
        lastSequence = UInt32(truncatingIfNeeded: random.next())
        let member = Member(
            id: local.id, name: local.name, endpoint: local.endpoint,
            incarnation: Incarnation(bootEpoch: local.bootEpoch))
        localIncarnation = member.incarnation
        // Secret as long as the seed is: peers cannot choose identities that collide in the index.
        table = MemberSlots(local: member, at: clock, secret: RandomGenerator.mix(seed ^ 0x6D65_6D62_6572_7321))
    }

    // MARK: - The member list

    /// All members in the list, dead ones included. This member comes first; the others are in no particular order.
    ///
    /// - Complexity: O(members).
    public var members: [Member] {
        (0..<slotCount).compactMap { member(at: $0) }
    }

    /// The number of slots. This member has slot 0; free slots are reused.
    public var slotCount: Int { table.records.count }

    /// The member in a slot, even if it is dead; nil if the slot is free.
    public func member(at slot: Int) -> Member? {
        table.records[slot].isOccupied ? table.member(at: slot) : nil
    }

    /// The slot of an identity, dead members included.
    ///
    /// - Complexity: O(1).
    public func slot(of id: MemberID) -> Int? { table.slot(of: id) }

    /// The member with an identity, dead members included.
    public func member(_ id: MemberID) -> Member? {
        table.slot(of: id).map { table.member(at: $0) }
    }

    /// The present member that has a name.
    ///
    /// - Complexity: O(1)
    package func presentMember(named name: String) -> MemberID? {
        table.holder(of: name).map { table.records[$0].id }
    }

    /// The state and incarnation that the list has for an identity, dead members included; cheaper than the whole
    /// member.
    ///
    /// - Complexity: O(1).
    package func standing(of id: MemberID) -> (state: MemberState, incarnation: Incarnation)? {
        table.slot(of: id).map { (table.records[$0].state, table.records[$0].incarnation) }
    }

    /// The number of members in the list, dead ones included, and a count of its changes. A result that was computed
    /// from the list stays valid while that count stays the same.
    package var listSize: (count: Int, changeCount: UInt64) { (table.count, table.changeCount) }

    /// The ``digest(of:)`` of the present members. Another set of members has the same one with a chance of 2⁻⁶⁴.
    package var viewDigest: UInt64 { table.digest }

    /// The ``viewDigest`` of a list in which exactly these members are present.
    package static func digest(of members: [(id: MemberID, incarnation: Incarnation)]) -> UInt64 {
        var digest = ViewDigest()
        for member in members { digest.add(member.id, member.incarnation) }
        return digest.total
    }

    /// When the member in a slot took on its present state in this list. The slot must be occupied.
    public func stateSince(at slot: Int) -> Instant { table.records[slot].stateSince }

    /// For how long others had listed a member as dead or left when this member heard of it, in whole seconds.
    package func priorAge(at slot: Int) -> Nanoseconds {
        isRemoved(at: slot) ? 0 : .seconds(UInt64(table.records[slot].priorAge))
    }

    /// Whether an operator has removed the member in a slot for good.
    package func isRemoved(at slot: Int) -> Bool { table.records[slot].isRemoved }

    /// This member.
    public var localMember: Member { table.member(at: 0) }

    /// The number of members that are alive or suspect, this one included.
    public var presentCount: Int { table.peers.count + 1 }

    /// This member's own health, from 0 (good) to the configured limit: the score that stretches its probes.
    public var localHealth: Int { health.score }

    /// For checks: how many updates are queued, the largest number of entries that one level of the queue keeps, and
    /// whether all updates are about members in the list.
    ///
    /// - Complexity: O(updates); O(1) while the queue is empty.
    package var queueAudit: (waiting: Int, room: Int, isBacked: Bool) {
        (queue.count, queue.room, queue.isBacked(by: table))
    }

    /// How many updates are queued.
    package var waitingUpdates: Int { queue.count }

    /// Whether a whole member list was received from a seed, or there was no seed to ask.
    public var hasJoined: Bool { joining.isComplete }

    /// Whether this member has left, and has told others so for ``MembershipConfiguration/leaveDuration``.
    public var hasLeft: Bool { leaving?.isComplete ?? false }

    /// The slots of distinct present members other than this one, drawn at random; fewer than `count` if there are
    /// fewer.
    ///
    /// - Complexity: O(`count`²), so `count` should be small beside the cluster.
    package mutating func randomPeers(_ count: Int) -> [Int] {
        var chosen: [Int] = []
        drawPeers(count, excluding: nil, into: &chosen)
        return chosen
    }

    /// ``randomPeers(_:)`` into an array that is reused.
    mutating func drawPeers(_ count: Int, excluding excluded: Int?, into chosen: inout [Int]) {
        chosen.removeAll(keepingCapacity: true)
        let available = table.peers.count - (excluded.map { table.records[$0].state.isPresent } ?? false ? 1 : 0)
        guard available > count else {
            for slot in table.peers where Int(slot) != excluded { chosen.append(Int(slot)) }
            return
        }
        while chosen.count < count {
            let slot = Int(table.peers[random.index(below: table.peers.count)])
            if slot != excluded, !chosen.contains(slot) { chosen.append(slot) }
        }
    }

    // MARK: - Time

    @inline(__always)
    private var earliestDeadline: Instant? {
        if let leaving { return leaving.isComplete ? nil : leaving.nextRound }
        guard !isSuperseded else { return nil }
        var earliest = timers.first ?? Instant(nanoseconds: .max)
        if let nextPeriod = probing.nextPeriod { earliest = min(earliest, nextPeriod) }
        if let nextAttempt = probing.current?.nextAttempt { earliest = min(earliest, nextAttempt) }
        if let nextGossip { earliest = min(earliest, nextGossip) }
        if let round = joining.nextRound { earliest = min(earliest, round) }
        if let round = healing.nextRound { earliest = min(earliest, round) }
        if let check = contact.nextCheck { earliest = min(earliest, check) }
        if let round = doubts.nextRound { earliest = min(earliest, round) }
        if let round = rollCall.nextRound { earliest = min(earliest, round) }
        if let reconciliation = reconciliation.deadline { earliest = min(earliest, max(clock, reconciliation)) }
        let isCrowded = table.tombstoneCount > configuration.maximumTombstones
        if let retention = isCrowded ? clock : retentions.first { earliest = min(earliest, retention) }
        if let pendingRefutation { earliest = min(earliest, pendingRefutation.at) }
        if let round = identity.deadline { earliest = min(earliest, round) }
        if !relays.isEmpty {
            for relay in relays { earliest = min(earliest, relay.nackAt ?? relay.expiresAt) }
        }
        return earliest.nanoseconds == .max ? nil : earliest
    }

    /// Fires every timer that is due.
    ///
    /// First pass every packet that has arrived to ``receive(_:from:at:into:)``. Otherwise a process that was paused
    /// accuses members whose acks it has not read yet.
    public mutating func advance(to now: Instant, into effects: inout Effects) {
        wake(at: now)
        guard !isSuperseded else { return updateDeadline() }
        if leaving != nil {
            advanceLeaving(into: &effects)
            return updateDeadline()
        }
        advanceContact(into: &effects)
        while let timer = timers.popFirst(dueBy: clock) { fire(timer, into: &effects) }
        if let pendingRefutation, pendingRefutation.at <= clock {
            raiseIncarnation(above: pendingRefutation.incarnation, into: &effects)
        }
        advanceRelays(into: &effects)
        advanceProbing(into: &effects)
        advanceRetention(into: &effects)
        advanceJoining(into: &effects)
        advanceReconciliation(into: &effects)
        advanceHealing(into: &effects)
        advanceDoubts(into: &effects)
        advanceRollCall(into: &effects)
        advanceIdentity(into: &effects)
        advanceGossip(into: &effects)
        finishCall()
    }

    /// Records the time at the beginning of a call, and whether the call is late.
    ///
    /// If a call comes much later than ``nextDeadline``, the process was paused, or its machine is overloaded. Then
    /// local health gets worse. If it is late by a whole period, acks may also have been lost in full buffers. So the
    /// probe under way is dropped, and no suspicion ends for two periods, until the missed updates had a chance to
    /// arrive.
    mutating func wake(at now: Instant) {
        let before = clock
        clock = max(clock, now)
        guard let awaited, clock - awaited >= configuration.probeTimeout, before - awaited < configuration.probeTimeout
        else { return }
        let isPause = clock - awaited >= configuration.probeInterval
        health.worsen(by: isPause ? 2 : 1)
        if isPause, clock - awaited >= suspicionTimeout(confirmations: .max) { wasAwayAt = clock }
        guard isPause, configuration.features.contains(.stormControl) else { return }
        patienceUntil = clock + 2 * configuration.probeInterval
        probing.current = nil
        reconcileAfterPause()
    }

    /// Schedules gossip and healing. Ends every call that may have changed anything.
    mutating func finishCall() {
        if !doubts.former.isEmpty { settleFormerMembers() }
        if !doubts.reportedDead.isEmpty { settleReportedDeaths() }
        armGossip()
        armHealing()
        updateDeadline()
        awaited = nextDeadline
        assert(isListSound(), "the member list is inconsistent")
    }

    /// Checks the member list if it has changed since the last check.
    private mutating func isListSound() -> Bool {
        guard table.changeCount != soundChangeCount else { return true }
        soundChangeCount = table.changeCount
        return table.checkInvariants()
    }

    /// Recomputes ``nextDeadline``. Ends every call that may change it.
    mutating func updateDeadline() {
        localIncarnation = table.records[0].incarnation
        nextDeadline = earliestDeadline
    }

    private mutating func fire(_ timer: Timer, into effects: inout Effects) {
        let slot = Int(timer.slot)
        guard table.records[slot].isOccupied, table.records[slot].revision == timer.revision else { return }
        switch timer.kind {
        case .suspicion:
            let isUnconfirmed = isOnlyAccuser(of: slot)
            expireSuspicion(of: slot, into: &effects)
            if table.records[slot].state == .dead { reviewVerdict(on: slot, isUnconfirmed: isUnconfirmed) }
        case .inquiry:
            inquireAgain(of: slot, into: &effects)
        case .lastCall:
            sendLastCall(to: slot, into: &effects)
        case .retention:
            // These timers have a queue of their own, see advanceRetention(into:).
            break
        }
    }
}
