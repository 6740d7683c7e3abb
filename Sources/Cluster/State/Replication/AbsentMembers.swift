import SWIM

/// Fetches the last attributes of members that have died or left.
///
/// Digests cover only present members, so no comparison finds that a node has missed them. A node that learns of a
/// departure without the attributes, or that was away, asks a few members at once. After that it keeps asking one member
/// after the other at long intervals, so that all lists end up with the newest attributes that any has.
struct AbsentMembers: Codable {
    /// The members whose attributes one member is asked for.
    typealias Request = (asked: Member, members: [MemberID])

    /// In how many rounds of gossip a member's attributes are requested while subscribers wait for them.
    static let attemptLimit: Int = 6
    /// How many members are asked in one such round at most.
    private static let requestsPerRound: Int = 8
    /// The pauses between later requests. They double while attributes are missing.
    static let shortestPause: Nanoseconds = .seconds(1)
    static let longestPause: Nanoseconds = .seconds(60)
    /// For how many members that it has attributes of a later request asks for newer ones.
    private static let refreshCount: Int = 4

    private struct Want: Codable {
        var id: MemberID
        /// The version that was held at first.
        var version: UInt64?
        var attempts: Int = 0
    }

    private var wants: [Want] = []
    /// The slots at which the searches for the next member to ask, and to ask about, begin.
    private var nextPeer: Int = 0
    private var nextSubject: Int = 0
    private var pause: Nanoseconds = AbsentMembers.longestPause
    /// Whether the attributes of an absent member may be missing.
    private var isIncomplete: Bool = false
    /// The last ``Membership/lastAbsence`` that was handled.
    private(set) var absence: ClosedRange<Instant>?
    /// When the next requests are due; nil if no member is absent.
    private(set) var deadline: Instant?

    /// How many members' attributes are being requested in every round.
    var wantedCount: Int { wants.count }

    /// The members whose attributes may arrive at any moment.
    func awaited(in state: ReplicatedState) -> [MemberID] {
        wants.filter { $0.version == Self.version(of: $0.id, in: state) }.map(\.id)
    }

    private static func version(of id: MemberID, in state: ReplicatedState) -> UInt64? {
        state.version(of: StateEntry.Reference(owner: id, key: StateKey(.attributes)))
    }

    // MARK: - Changes of the list

    /// - Parameter period: the protocol period.
    mutating func note(
        _ event: MembershipEvent, _ membership: borrowing Membership, _ state: ReplicatedState, period: Nanoseconds,
        at now: Instant
    ) {
        let isBack = membership.isCatchingUp || (absence.map { now < $0.upperBound + period } ?? false)
        switch event.kind {
        case .died, .left:
            deadline = deadline ?? now + Self.longestPause
            if isBack || !state.hasCurrentAttributes(of: event.member) {
                want(event.member.id, membership, state, at: now)
            }
        case .suspected:
            // This is how a node that is back learns of a death.
            if isBack { want(event.member.id, membership, state, at: now) }
        case .joined:
            guard isIncomplete, wants.isEmpty, let slot = membership.slot(of: event.member.id) else { return }
            (nextPeer, pause) = (slot, Self.shortestPause)
            deadline = Instant.earlier(deadline, now + pause)
        case .refuted, .updated, .forgotten, .nameConflict:
            break
        }
    }

    /// This node is back. The members that it has given up meanwhile may have changed their attributes before they went.
    ///
    /// - Complexity: O(members)
    mutating func noteReturn(_ membership: borrowing Membership, _ state: ReplicatedState, at now: Instant) {
        absence = membership.lastAbsence
        guard let since = absence?.lowerBound else { return }
        for slot in 1..<max(1, membership.slotCount) {
            guard let member = membership.member(at: slot), member.state != .alive,
                membership.stateSince(at: slot) >= since
            else { continue }
            want(member.id, membership, state, at: now)
        }
    }

    private mutating func want(
        _ id: MemberID, _ membership: borrowing Membership, _ state: ReplicatedState, at now: Instant
    ) {
        guard id != state.local, wants.count < membership.slotCount, !wants.contains(where: { $0.id == id }) else {
            return
        }
        // Other members may not list this node yet, and would ignore it.
        if wants.isEmpty { (nextPeer, deadline) = (membership.lastAnswerer, now) }
        wants.append(Want(id: id, version: Self.version(of: id, in: state)))
        (pause, isIncomplete) = (Self.shortestPause, true)
    }

    // MARK: - Requests

    /// Returns the requests that are due.
    ///
    /// - Parameter interval: the time between two rounds of gossip.
    mutating func takeRound(
        _ membership: borrowing Membership, _ state: ReplicatedState, interval: Nanoseconds, at now: Instant
    ) -> [Request] {
        guard !wants.isEmpty else { return sweep(membership, state, at: now).map { [$0] } ?? [] }
        var open: [Want] = []
        for want in wants
        where want.attempts < Self.attemptLimit && want.version == Self.version(of: want.id, in: state) {
            if let standing = membership.standing(of: want.id), standing.state != .alive { open.append(want) }
        }
        var requests: [Request] = []
        var count = 0
        for _ in 0..<max(1, min(Self.requestsPerRound, membership.presentCount - 1)) where count < open.count {
            let part = count..<min(open.count, count + RequestMessage.largestCount)
            for place in part { open[place].attempts += 1 }
            count = part.upperBound
            if let peer = takePeer(membership) { requests.append((peer, open[part].map(\.id))) }
        }
        wants = Array(open[count...] + open[..<count])
        deadline = now + (wants.isEmpty ? pause : interval)
        return requests
    }

    /// Asks for all attributes that are missing, and for a few others in turn.
    ///
    /// - Complexity: O(members)
    private mutating func sweep(_ membership: borrowing Membership, _ state: ReplicatedState, at now: Instant)
        -> Request?
    {
        var (missing, held): ([MemberID], [MemberID]) = ([], [])
        let (first, count) = (nextSubject % membership.slotCount, membership.slotCount)
        for offset in 0..<count {
            let slot = (first + offset) % count
            guard let member = membership.member(at: slot), !member.state.isPresent, !membership.isRemoved(at: slot)
            else { continue }
            if !state.hasCurrentAttributes(of: member) {
                guard missing.count < RequestMessage.largestCount - Self.refreshCount else { break }
                missing.append(member.id)
                if held.count < Self.refreshCount { nextSubject = slot + 1 }
            } else if held.count < Self.refreshCount {
                held.append(member.id)
                nextSubject = slot + 1
            }
        }
        isIncomplete = !missing.isEmpty
        pause = isIncomplete ? min(2 * pause, Self.longestPause) : Self.longestPause
        deadline = isIncomplete || !held.isEmpty ? now + pause : nil
        guard deadline != nil, let peer = takePeer(membership) else { return nil }
        return (peer, missing + held)
    }

    private mutating func takePeer(_ membership: borrowing Membership) -> Member? {
        let (first, count) = (nextPeer % membership.slotCount, membership.slotCount)
        for offset in 0..<count {
            let slot = (first + offset) % count
            guard slot != 0, let member = membership.member(at: slot), member.state == .alive else { continue }
            nextPeer = slot + 1
            return member
        }
        return nil
    }
}
