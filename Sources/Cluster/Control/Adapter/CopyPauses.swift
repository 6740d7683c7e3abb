import SWIM

/// When the copies that a broker sends rest for one look.
///
/// While a copy fills a slow link, each write waits for a fetch of that copy, and a producer's requests pile up. A short
/// pause lets the broker answer them all. So slow copies pause for every third look. Copies that keep up with their
/// rate do not fill the link, and go on. So do copies that would gain too little on the writes.
struct CopyPauses: Codable {
    private enum State: Codable {
        case flowing
        /// Each look since then has found slow copies.
        case slow(since: Instant)
        case paused
    }

    /// Above so many bytes per millisecond, a fetch of a megabyte holds no write up for long.
    private static let fast: UInt64 = 25_000
    /// How long slow copies go on after the look that has found them.
    private static let longestFlow: Nanoseconds = .milliseconds(500)

    private var state = State.flowing
    private var last: BrokerRules.Flow
    private var lastAt: Instant

    init(_ flow: BrokerRules.Flow, at now: Instant) { (last, lastAt) = (flow, now) }

    var isPaused: Bool { if case .paused = state { true } else { false } }

    /// Handles the counters of a look. One that has fallen has begun again.
    mutating func note(_ flow: BrokerRules.Flow, rate: UInt64, at now: Instant) {
        let (copied, written) = (
            flow.copied - min(flow.copied, last.copied), flow.written - min(flow.written, last.written)
        )
        let isSlow = copied / max(1, (now - lastAt) / 1_000_000) < min(Self.fast, rate / 1_000 / 4 * 3)
        let mayPause = isSlow && copied / 2 > written
        (last, lastAt) = (flow, now)
        switch state {
        case .paused: state = .flowing
        case .flowing: if mayPause { state = .slow(since: now) }
        case .slow where !mayPause: state = .flowing
        case .slow(let since): if now - since >= Self.longestFlow { state = .paused }
        }
    }
}
