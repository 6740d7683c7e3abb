import SWIM

/// What one copy tells about the link of its sender.
struct CopyFlow: Codable {
    private struct Mark: Codable {
        var bytes: UInt64
        var at: Instant
    }

    /// The shortest time between two measurements. Reports come about once a second.
    private static let interval: Nanoseconds = .milliseconds(900)
    /// How much less a copy must lack for that to count as a gain.
    private static let leastGain: UInt64 = 8 << 20

    /// The bytes that it lacks; nil before the first report.
    private(set) var lacking: UInt64?
    /// The bytes per second over the last few reports that found it under way; nil if there were no such reports.
    private(set) var bytesPerSecond: UInt64?
    /// When it last came closer to its end. A partition that is written to grows meanwhile.
    private(set) var gainedAt: Instant?
    /// When a report first found it under way.
    private(set) var underWaySince: Instant?
    private var leastLacking = UInt64.max
    private var receivers = 0
    private var copied: UInt64 = 0
    /// The last three measurements. Reports are not on time, so two in a row would overrate the link.
    private var marks: [Mark] = []

    /// Whether it has some bytes, and lacks others.
    var isUnderWay: Bool { copied > 0 && lacking ?? 0 > 0 }

    /// The copy has a much higher rate, so its earlier speed says nothing.
    mutating func noteNewRate() { (marks, bytesPerSecond) = ([], nil) }

    /// - Parameter receivers: how many members copy now. When that changes, gains count from the present `lacking`.
    mutating func note(copied: UInt64, lacking: UInt64, receivers: Int, at now: Instant) {
        if receivers != self.receivers { leastLacking = .max }
        self.receivers = receivers
        let isNews = copied != self.copied
        (self.copied, self.lacking) = (copied, lacking)
        if leastLacking - min(leastLacking, lacking) >= Self.leastGain { (leastLacking, gainedAt) = (lacking, now) }
        guard isUnderWay else { return (marks, bytesPerSecond) = ([], nil) }
        underWaySince = underWaySince ?? now
        guard isNews else { return }
        guard let first = marks.first, let last = marks.last, copied > last.bytes else {
            return marks = [Mark(bytes: copied, at: now)]
        }
        guard now - last.at >= Self.interval else { return }
        bytesPerSecond = min(copied - first.bytes, 1 << 50) * 1_000 / ((now - first.at) / .milliseconds(1))
        marks = marks.suffix(2) + [Mark(bytes: copied, at: now)]
    }
}
