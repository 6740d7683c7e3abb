import SWIM

/// A node's own request to stop.
struct StopRequest: Codable {
    /// How long the node counts as about to stop after it last asked.
    static let lifetime: Nanoseconds = .seconds(15 * 60)

    /// How long a stopped node may take to come back before the whole cluster counts as stopped.
    static let shutdownPatience: Nanoseconds = .seconds(5 * 60)
    /// How often the broker is asked to give up the lead of watched groups. If it keeps the lead, they elect after the stop.
    static let mostHandOvers = 3

    let askedAt: Instant
    /// When the request expires, unless the node asks again.
    var until: Instant
    var stage = StopStage.asked
    /// Whether the broker has stopped since.
    var hasBrokerStopped = false
    /// How many looks have shown watched groups led by this node, and when the last of them began.
    var handOvers = 0
    var handedOverAt: Instant?

    init(at now: Instant) {
        askedAt = now
        until = now + StopRequest.lifetime
    }
}
