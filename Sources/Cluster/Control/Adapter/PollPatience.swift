import SWIM

/// How long a poll may take before the results of the last one stop counting as good news. A plain value.
///
/// A poll times out much later, because that starts a failover. How long polls usually take depends on the number of
/// partitions, so the limit follows the slowest recent one.
struct PollPatience: Codable {
    private static let least: Nanoseconds = .seconds(3)
    /// Adapters list everything only in some polls, so the slowest one fades over about this many.
    private static let memory: UInt64 = 64

    private var slowest: Nanoseconds = 0

    var limit: Nanoseconds { max(Self.least, 2 * slowest) }

    /// Notes how long a successful poll has taken. The many narrow polls of a drain say nothing about a full one.
    mutating func note(_ duration: Nanoseconds, isNarrow: Bool) {
        slowest = max(min(duration, .seconds(3_600)), isNarrow ? slowest : slowest - slowest / Self.memory)
    }
}
