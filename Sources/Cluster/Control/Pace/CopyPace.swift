import SWIM

/// The speed of a copy, measured over a few seconds, in integers.
struct CopyPace: Hashable, Codable {
    /// Bytes per second; 0 before the first measurement.
    private(set) var bytesPerSecond: UInt64 = 0
    private var bytes: UInt64 = 0
    private var measuredAt: Instant?

    /// The shortest time between two measurements.
    static let interval: Nanoseconds = .seconds(2)

    /// Measures the speed from the bytes that are there now. If there are fewer than before, the copy has started
    /// again.
    mutating func measure(_ total: UInt64, at now: Instant) {
        guard let measuredAt, total >= bytes else {
            bytes = total
            self.measuredAt = now
            return
        }
        let time = now - measuredAt
        guard time >= CopyPace.interval else { return }
        let (high, low) = (total - bytes).multipliedFullWidth(by: 1_000_000_000)
        let current = high >= time ? .max : time.dividingFullWidth((high, low)).quotient
        // A moving average with a quarter of the newest value, because reports come only about once a second.
        let kept = bytesPerSecond - bytesPerSecond / 4
        bytesPerSecond = bytesPerSecond == 0 ? current : kept.addingSaturating(current / 4)
        bytes = total
        self.measuredAt = now
    }

    /// The speed with only its highest bits, so that small changes need not be published.
    var rounded: UInt64 { bytesPerSecond.rounded(toBits: 5) }
}
