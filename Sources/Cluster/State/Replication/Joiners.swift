import SWIM

/// New members whose attributes this node does not have yet.
///
/// The member that has named a joiner usually has its attributes, and is asked for them. This node first waits for a
/// round, because updates may bring them sooner, and asks once more in the next round if necessary. Attributes that are
/// still missing then are found when states are compared.
struct Joiners: Codable {
    /// How many packets of requests go to ``informant`` in a round, not counting repeated requests.
    private static let requestsPerRound = 8
    /// The most joiners that this node keeps track of.
    private static let largestCount = 16_384
    /// For how long comparisons may be held back.
    private static let patience: Nanoseconds = .seconds(5)

    /// Members that have joined through this node since the last round. They are asked themselves, because no other
    /// member knows more of them yet, and others will ask this node.
    private var guests: [MemberID] = []
    /// The other joiners since the last round, and those of earlier rounds.
    private var told: [MemberID] = []
    private var overdue: [MemberID] = []
    /// The joiners whose attributes were requested in the last round.
    private var asked: [MemberID] = []
    /// The member that has last named other joiners.
    private var informant: MemberID?
    /// When the first of the present joiners came.
    private var since = Instant(nanoseconds: 0)
    /// When the next round is due; nil if there are no joiners.
    private(set) var deadline: Instant?

    private var count: Int { guests.count + told.count + overdue.count }

    /// Whether there are so many joiners that a comparison of states would mostly list what is requested anyway.
    func isFlooded(at now: Instant) -> Bool {
        count >= RequestMessage.largestCount && now - since < Joiners.patience
    }

    /// Adds a member whose attributes are unknown.
    ///
    /// - Parameter isGuest: whether it joins through this node.
    mutating func add(
        _ id: MemberID, toldBy informant: MemberID, isGuest: Bool, interval: Nanoseconds, at now: Instant
    ) {
        guard count < Joiners.largestCount else { return }
        if isGuest {
            guests.append(id)
        } else {
            told.append(id)
            // A member that names only itself may be as new as the other joiners.
            if id != informant || self.informant == nil { self.informant = informant }
        }
        if deadline == nil { (since, deadline) = (now, now + interval) }
    }

    /// Begins a round. Returns which members to ask, and for whose attributes. Some of these may have arrived by now.
    mutating func takeRound(interval: Nanoseconds, at now: Instant) -> [(asked: MemberID, members: [MemberID])] {
        var requests = guests.map { (asked: $0, members: [$0]) }
        let next = overdue.prefix(Joiners.requestsPerRound * RequestMessage.largestCount)
        if let informant, !asked.isEmpty || !next.isEmpty { requests.append((informant, asked + next)) }
        asked = guests + next
        overdue.removeFirst(next.count)
        overdue += told
        (guests, told) = ([], [])
        let isOver = asked.isEmpty && overdue.isEmpty
        if isOver { informant = nil }
        deadline = isOver ? nil : now + interval
        return requests
    }
}
