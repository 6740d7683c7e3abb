import SWIM

/// How long a request to the adapter may take.
///
/// A request that times out kills the adapter, so the next one has to start it, too. On a busy host that alone can take
/// longer than the configured time. So each timeout doubles the next one.
struct RequestTimeout: Sendable {
    private let configured: Nanoseconds
    private(set) var value: Nanoseconds

    init(_ configured: Nanoseconds) {
        self.configured = configured
        value = configured
    }

    private var longest: Nanoseconds { max(configured.multipliedSaturating(by: 4), PollScheduler.longestStart) }

    /// The timeout for a request that usually needs up to this long.
    func value(atLeast usual: Nanoseconds) -> Nanoseconds { min(max(value, usual), longest) }

    /// A request has not ended within this time.
    mutating func double(_ exceeded: Nanoseconds) { value = min(exceeded.multipliedSaturating(by: 2), longest) }

    mutating func reset() { value = configured }
}
