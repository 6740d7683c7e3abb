import SWIM

/// When the other members and their addresses are saved. A plain value.
struct PeerMemory {
    /// How long after a change of the member list it is saved.
    static let changeDelay: Nanoseconds = .seconds(1)
    /// The time between two writes without a change.
    static let interval: Nanoseconds = .seconds(60)
    /// The same, after the start and while no other member is known.
    static let firstInterval: Nanoseconds = .seconds(5)

    /// Whether a write is under way.
    var isWriting = false
    /// Why the last write failed; nil if it succeeded.
    var fault: String?
    /// When to save them next.
    private(set) var deadline = Instant(nanoseconds: .max)
    private var hasForgotten = false

    /// Starts the wait for the first write.
    mutating func start(at now: Instant) {
        deadline = now + PeerMemory.firstInterval
    }

    /// Starts the wait for the next write.
    mutating func note(hasPeers: Bool, at now: Instant) {
        if hasPeers { hasForgotten = false }
        deadline = now + (hasPeers ? PeerMemory.interval : PeerMemory.firstInterval)
    }

    /// A member has come or gone.
    mutating func noteChange(at now: Instant) { deadline = min(deadline, now + PeerMemory.changeDelay) }

    /// Whether to save an empty list: once, when this node has become the last member.
    mutating func forgets(_ isLastMember: Bool) -> Bool {
        guard isLastMember, !hasForgotten else { return false }
        hasForgotten = true
        return true
    }
}
