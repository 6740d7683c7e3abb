import SWIM

/// Spaces work whose cost grows with the cluster, so that it takes a fixed share of the time. Small work is not spaced.
struct Rest: Codable {
    /// Work on fewer items takes too little time to matter.
    private static let leastItems = 256

    private(set) var until = Instant(nanoseconds: 0)

    func isOver(at now: Instant) -> Bool { until <= now }

    /// Begins after the work.
    ///
    /// - Parameter each: the rest for one item, some ten to a hundred times its cost.
    mutating func begin(after items: Int, each: Nanoseconds, atMost longest: Nanoseconds, at now: Instant) {
        until = items < Self.leastItems ? now : now + min(longest, each * UInt64(items))
    }
}

extension Nanoseconds {
    static func microseconds(_ count: UInt64) -> Nanoseconds { count * 1_000 }
}
