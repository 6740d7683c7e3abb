import SWIM

/// How long a poll may take before the results of the last one stop counting as good news. A plain value.
///
/// A poll times out much later, because that starts a failover. How long polls usually take depends on the number of
/// partitions, so the limit follows the slowest recent one.
struct PollPatience: Sendable {
    private static let least: Nanoseconds = .seconds(3)
    /// Adapters list everything only in some polls, so the slowest one fades over about this many.
    private static let memory: UInt64 = 64

    private var slowest: Nanoseconds?

    /// Nil until a poll has succeeded.
    var limit: Nanoseconds? { slowest.map { max(Self.least, 2 * $0) } }

    /// Notes how long a successful poll has taken. The many narrow polls of a drain say nothing about a full one.
    mutating func note(_ duration: Nanoseconds, isNarrow: Bool) {
        let former = slowest ?? 0
        slowest = max(min(duration, .seconds(3_600)), isNarrow ? former : former - former / Self.memory)
    }
}
