/// The probe of the present protocol period.
struct Probe: Codable {
    /// A direct ping.
    struct Attempt: Codable {
        /// The number that the ack must carry.
        var sequence: UInt32
        var sentAt: Instant
    }

    /// The direct pings of one probe, in order. They are stored inline, since a probe begins in every period.
    struct Attempts {
        private var pings = InlineArray<4, Attempt>(
            repeating: Attempt(sequence: 0, sentAt: Instant(nanoseconds: 0)))
        private(set) var count = 0

        /// Adds a ping, of which there are at most ``Probe/attemptLimit``.
        mutating func append(_ attempt: Attempt) {
            pings[count] = attempt
            count += 1
        }

        /// When the ping with a number was sent; nil if none has it.
        func sentAt(_ sequence: UInt32) -> Instant? {
            for index in 0..<count where pings[index].sequence == sequence { return pings[index].sentAt }
            return nil
        }
    }

    /// The most direct pings of one probe.
    static let attemptLimit = 4

    /// The slot of the target.
    var target: Int
    /// The target's identity and incarnation when the probe began. If they have changed by the end, the probe says
    /// nothing: the slot was reused, or the target has proved itself alive.
    var id: MemberID
    var incarnation: Incarnation
    /// The number that the acks and nacks of helpers must carry.
    var indirectSequence: UInt32
    /// How long to wait for the first ack. Doubled with each attempt.
    var timeout: Nanoseconds
    /// When to ping again or to ask helpers; nil once nothing is left to try.
    var nextAttempt: Instant?
    /// Whether the target is probed out of turn because it is probably dead: other members suspect it, or their lists lack it.
    var isProbablyDead = false
    /// How many helpers were asked.
    var helpersAsked = 0
    /// How many of them have answered, by an ack or a nack.
    var helpersHeard = 0
    /// Whether an ack came, directly or through a helper.
    var isAcknowledged = false
    /// Whether this member was out of contact during the probe, so that its failure is no reason for an accusation.
    var isInconclusive: Bool = false
}

extension Probe.Attempts: Codable {
    init(from decoder: any Decoder) throws {
        for attempt in try [Probe.Attempt](from: decoder).prefix(Probe.attemptLimit) { append(attempt) }
    }

    func encode(to encoder: any Encoder) throws { try (0..<count).map { pings[$0] }.encode(to: encoder) }
}
