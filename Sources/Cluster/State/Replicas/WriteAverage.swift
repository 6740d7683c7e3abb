package import SWIM

/// How many bytes per second are written to a partition, averaged over about six hours.
///
/// A younger average is the plain mean of what has been seen. Brokers may renew their counters only once a minute,
/// so time is measured from one change of the counter to the next.
package struct WriteAverage: Hashable, Codable, Sendable {
    /// How far the average looks back, in milliseconds.
    private static let memory: UInt64 = 6 * 3_600_000
    /// How long the counter must be watched for a first figure, in milliseconds.
    private static let youngest: UInt64 = 100_000
    /// A counter that has not changed for this long counts as idle.
    private static let longestPause: Nanoseconds = .seconds(90)
    /// The highest rate, so that no sum overflows: 64 GiB/s.
    package static let largestRate: UInt64 = 1 << 36

    private var bytes: UInt64 = 0
    /// The time in which ``bytes`` were written, in milliseconds.
    package private(set) var span: UInt64 = 0
    private var counter: UInt64?
    private var countedAt = Instant(nanoseconds: 0)
    /// Whether `countedAt` is the time of a change. The first value that is seen may be older.
    private var isTimed = false
    /// The figure to publish, in bytes per second; nil while the average is too young. It follows only changes of more
    /// than 3 %.
    package private(set) var rate: UInt64?

    package init() {}

    /// Continues an average that was taken elsewhere or earlier, over `span` milliseconds.
    package init(rate: UInt64, span: UInt64) {
        self.span = min(max(span, Self.youngest), Self.memory)
        self.rate = min(rate, Self.largestRate)
        bytes = min(rate, Self.largestRate) * self.span / 1_000
    }

    /// Handles the counter of a report. A counter that falls has begun again.
    package mutating func note(_ written: UInt64?, at now: Instant) {
        let time = now - countedAt
        guard let written, let former = counter, written >= former, time < 2 * Self.longestPause else {
            return (counter, countedAt, isTimed) = (written, now, false)
        }
        guard written > former && time >= .seconds(1) || time >= Self.longestPause else { return }
        let milliseconds = time / .milliseconds(1)
        defer { (counter, countedAt, isTimed) = (written, now, true) }
        guard isTimed || time >= Self.longestPause else { return }
        bytes += min(written - former, Self.largestRate / 1_000 * milliseconds)
        span += milliseconds
        if span > Self.memory {
            bytes = span.dividingFullWidth(bytes.multipliedFullWidth(by: Self.memory)).quotient
            span = Self.memory
        }
        guard span >= Self.youngest else { return }
        let exact = min(bytes * 1_000 / span, Self.largestRate)
        if let rate, max(rate, exact) - min(rate, exact) <= rate / 32 { return }
        rate = exact.rounded(toBits: 7)
    }
}

extension UInt64 {
    /// The number with only its highest bits, so that small changes need not be published.
    func rounded(toBits count: Int) -> UInt64 {
        let insignificant = Swift.max(0, 64 - leadingZeroBitCount - count)
        return (self >> insignificant) << insignificant
    }
}
