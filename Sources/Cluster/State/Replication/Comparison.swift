import SWIM

/// When this node compares its replicated state with another node's, and how far the comparison is.
///
/// Every packet of the membership protocol carries a digest of the sender's state. A few mismatches in a row are normal
/// while updates spread. If they go on, the two states are compared by bucket hashes, then by versions, and each side
/// sends what the other lacks. All of it is idempotent: the next round makes up for a lost packet.
struct Comparison: Codable {
    /// The shortest pause between two rounds, as long as no pages come.
    static let shortestPause: Nanoseconds = .milliseconds(200)
    /// The longest pause, after rounds that changed nothing.
    static let longestPause: Nanoseconds = .seconds(5)
    /// The pause after a page has arrived. If one page was missing, probably more are, perhaps thousands.
    static let pagePause: Nanoseconds = .milliseconds(50)
    /// How many more mismatches than matches start a comparison.
    static let patience = 3
    /// The most packets that answer a ``DigestMessage``.
    static let versionsPerRound = 4
    /// The most packets that answer a ``VersionsMessage`` or a ``RequestMessage``.
    static let packetsPerAnswer = 8

    // The fields that every packet needs come first.

    private var mismatches = 0
    /// Whether this node's state was once equal to another's, so that it knows what the others know.
    private(set) var hasAgreed = false
    private var pause = Comparison.shortestPause
    /// The node with which the states are compared, as long as rounds follow each other.
    private(set) var peer: MemberID?
    /// When the next round with ``peer`` is due; nil if none is.
    private(set) var deadline: Instant?
    private var countedAt: Instant?
    private var lastRound: Instant?
    /// The current round, or the last one.
    var round = ComparisonRound()
    /// A hash of the peer's answer in this round, and of that in the last one. If they are equal, the comparison makes
    /// no progress.
    private var answer: UInt64 = 0
    private var lastAnswer: UInt64 = 0
    private var isFruitful = false

    /// A member's digest was seen. Returns whether a comparison with that member should begin now.
    ///
    /// - Parameter spacing: mismatches that follow faster than this count once.
    mutating func observe(isEqual: Bool, spacing: Nanoseconds, at now: Instant) -> Bool {
        if isEqual {
            hasAgreed = true
            mismatches = max(0, mismatches - 1)
            if mismatches == 0 { pause = Comparison.shortestPause }
            return false
        }
        if let countedAt, now - countedAt < spacing { return false }
        countedAt = now
        mismatches += 1
        guard mismatches >= Comparison.patience, deadline == nil else { return false }
        if let lastRound, now - lastRound < pause { return false }
        return true
    }

    /// A round with a member begins: its digest message is being sent.
    mutating func begin(with peer: MemberID, at now: Instant) {
        if peer == self.peer {
            let isStuck = !isFruitful && answer == lastAnswer
            pause = isStuck ? min(pause * 2, Comparison.longestPause) : Comparison.shortestPause
        }
        self.peer = peer
        mismatches = 1
        lastRound = now
        deadline = nil
        isFruitful = false
        lastAnswer = answer
        answer = 0
        round = ComparisonRound(start: round.end)
    }

    /// A packet of the peer's answer shows what differs.
    mutating func record(missing: [StateEntry.Reference], surplus: [StateEntry]) {
        round.note(missing: missing, surplus: surplus)
    }

    /// An entry was accepted.
    mutating func recordAcceptance(of key: StateKey, at now: Instant) {
        isFruitful = true
        if key.kind.isPaged, let next = deadline { deadline = min(next, now + Comparison.pagePause) }
    }

    /// The peer answered.
    mutating func record(_ message: VersionsMessage, at now: Instant) {
        guard message.buckets != 0 else {
            hasAgreed = true
            end()
            return
        }
        round.note(from: message.first, to: message.last)
        for item in message.items {
            answer =
                answer
                &+ RandomGenerator.mix(
                    StateEntry.place(owner: item.reference.owner, key: item.reference.key) ^ item.version)
        }
        deadline = now + pause
    }

    /// The states are equal, or the peer is gone.
    mutating func end() {
        peer = nil
        deadline = nil
        mismatches = 0
        pause = Comparison.shortestPause
        round = ComparisonRound()
    }
}
