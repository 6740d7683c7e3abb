/// Decides whether a node may present its member list as that of the cluster. A plain value.
///
/// After a start, subscribers and queries wait until the list is complete. If that takes too long, or if other members
/// stop answering, they get the list together with the reason why it may be wrong. That lasts until the node has
/// checked all members of which it is in doubt.
package struct StalenessWatch: Sendable {
    /// What the member list says about itself.
    package struct Facts: Equatable, Sendable {
        /// Whether a member is listed that would answer if nothing were wrong.
        var expectsPackets: Bool
        /// Whether the node has received a seed's whole list, or has no seed to ask.
        var hasJoined: Bool
        /// ``Membership/hasDoubts`` or ``Membership/isCatchingUp``
        var hasDoubts: Bool = false
        /// ``Membership/isCutOff``
        var isCutOff: Bool = false
        /// ``Membership/isInMinority``
        var isInMinority: Bool = false
    }

    /// For how many protocol periods a node may get no answer. It usually gets one in each.
    static let silentPeriods: UInt64 = 5
    /// How long the first snapshot waits, and how long a node waits at least for members that it expects. They may be
    /// gone.
    static let leastPatience: Nanoseconds = .seconds(5)
    /// How many times as long it waits for the tags of members that are there.
    static let tagPatienceFactor: UInt64 = 6

    /// Nil while the list is current.
    package private(set) var staleness: Staleness?
    /// Until when the first snapshot waits at most; nil once it may be sent.
    private var withheldUntil: Instant?
    private let silenceLimit: Nanoseconds
    private let patience: Nanoseconds
    private var contactAt: Instant?
    private var expectsPackets = false
    /// The members that fell silent together. The list is right again once they are alive. Never iterated.
    private var silent: Set<MemberID> = []
    /// Since when the node has been syncing, and when it will be more lenient.
    private var syncing: (since: Instant, until: Instant?)?

    /// - Parameter staleness: the state at the start; nil if nothing has to be waited for.
    package init(_ staleness: Staleness?, probeInterval: Nanoseconds, at now: Instant) {
        self.staleness = staleness
        silenceLimit = min(probeInterval, .seconds(3_600)) * Self.silentPeriods
        patience = max(Self.leastPatience, silenceLimit)
        withheldUntil = staleness.map { _ in now + Self.leastPatience }
    }

    /// Whether the first snapshot still waits.
    package var isWithheld: Bool { withheldUntil != nil }

    /// When to call ``update(_:members:hasTags:includes:at:)`` even if the list has not changed.
    package var deadline: Instant? {
        let silenceAt = expectsPackets && staleness != .isolated ? contactAt.map { $0 + silenceLimit } : nil
        guard staleness != nil else { return silenceAt }
        return [withheldUntil, syncing?.until, silenceAt].compactMap(\.self).min()
    }

    /// Takes the present ``Membership/lastContact``. Returns whether that may end the staleness.
    package mutating func noteContact(at time: Instant?) -> Bool {
        guard time != contactAt else { return false }
        contactAt = time
        return staleness != nil && staleness != .syncing && staleness != .outnumbered
    }

    /// - Parameters:
    ///   - members: the other members.
    ///   - hasTags: whether the tags of all present members have arrived.
    ///   - includes: whether subscribers have been given a live member.
    /// - Complexity: O(1) while the list is current or nobody answers, else O(members).
    package mutating func update(
        _ facts: Facts, members: () -> [Member], hasTags: () -> Bool = { true },
        includes: (MemberID) -> Bool = { _ in true }, at now: Instant
    ) {
        expectsPackets = facts.expectsPackets
        let isSilent = contactAt.map { expectsPackets && now >= $0 + silenceLimit } ?? false
        let wasCutOff = staleness == .isolated || staleness == .outnumbered
        if facts.isCutOff || isSilent || facts.isInMinority {
            if !wasCutOff { silent = Set(members().filter(\.state.isPresent).map(\.id)) }
            (staleness, syncing) = (facts.isCutOff || isSilent ? .isolated : .outnumbered, nil)
        } else if contactAt == nil {
            if staleness == .unjoined, facts.hasJoined { staleness = nil }
            if wasCutOff, !expectsPackets { staleness = nil }
        } else if staleness != nil || facts.hasDoubts {
            let since = syncing?.since ?? now
            let (membersDue, tagsDue) = (since + patience, since + patience * Self.tagPatienceFactor)
            let hasMembers = now >= membersDue || facts.hasJoined && isComplete(members(), includes: includes)
            let isOver = hasMembers && !facts.hasDoubts && (now >= tagsDue || hasTags())
            let until = [membersDue, tagsDue].first { $0 > now }
            (staleness, syncing) = isOver ? (nil, nil) : (.syncing, (since, until))
            if isOver { silent = [] }
        }
        if let withheldUntil, staleness == nil || now >= withheldUntil { self.withheldUntil = nil }
    }

    private func isComplete(_ members: [Member], includes: (MemberID) -> Bool) -> Bool {
        let present = members.filter(\.state.isPresent)
        return !present.isEmpty && present.allSatisfy { includes($0.id) }
            && !members.contains { silent.contains($0.id) && [.suspect, .dead].contains($0.state) }
    }
}

extension Membership {
    package var stalenessFacts: StalenessWatch.Facts {
        StalenessWatch.Facts(
            expectsPackets: !table.peers.isEmpty || !table.dead.isEmpty, hasJoined: hasJoined,
            hasDoubts: hasDoubts || isCatchingUp, isCutOff: isCutOff, isInMinority: isInMinority)
    }
}
