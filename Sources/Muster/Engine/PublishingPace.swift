import SWIM

/// When the node's view and its counters are published again. A plain value.
struct PublishingPace {
    /// The shortest time between two views. With very many replicas the time is longer, so that making views takes a
    /// hundredth of the processor's time. If that would delay views by more than ``longestViewInterval``, it takes up
    /// to a tenth.
    static let shortestViewInterval: Nanoseconds = .milliseconds(20)
    static let longestViewInterval: Nanoseconds = .seconds(1)
    /// The shortest time between two publications of the counters.
    static let statisticsInterval: Nanoseconds = .seconds(1)
    /// How often all counters are published while only ordinary packets are counted. That costs as much as several
    /// packets, so the counters of packets are also published alone.
    static let quietInterval: Nanoseconds = .seconds(5)

    /// Whether the state has changed since the last view.
    var isViewStale = false
    /// When the last view becomes outdated even if the state stays the same.
    var viewExpiry: Instant?
    /// Whether another thread is making a part of the next view.
    var isSurveying = false
    /// Whether anything but the counters of ordinary packets has changed since they were published.
    var areStatisticsStale = false
    /// Whether ordinary packets were counted since then.
    var isTrafficStale = false
    private var viewTime = Instant(nanoseconds: 0)
    private var viewInterval = shortestViewInterval
    private var statisticsTime = Instant(nanoseconds: 0)
    private var trafficTime = Instant(nanoseconds: 0)

    /// When to publish if nothing else is due before.
    var deadline: Instant? {
        // Counters are published together with other work. Only an idle node wakes up for them.
        let areStale = areStatisticsStale || isTrafficStale
        let statistics = areStale ? trafficTime + 2 * PublishingPace.statisticsInterval : nil
        guard let view = viewDeadline else { return statistics }
        return statistics.map { min($0, view) } ?? view
    }

    private var viewDeadline: Instant? {
        guard !isSurveying else { return nil }
        let earliest = viewTime + viewInterval
        return isViewStale ? earliest : viewExpiry.map { max($0, earliest) }
    }

    func isViewDue(at now: Instant) -> Bool { viewDeadline.map { $0 <= now } ?? false }

    func areStatisticsDue(at now: Instant) -> Bool {
        let age = now - statisticsTime
        return areStatisticsStale && age >= PublishingPace.statisticsInterval
            || isTrafficStale && age >= PublishingPace.quietInterval
    }

    func isTrafficDue(at now: Instant) -> Bool {
        isTrafficStale && now - trafficTime >= PublishingPace.statisticsInterval
    }

    /// Records that a view was published.
    ///
    /// - Parameter start: when its making began.
    mutating func noteView(from start: Instant, to end: Instant) {
        isViewStale = false
        viewTime = end
        let time = end - start
        viewInterval = max(
            PublishingPace.shortestViewInterval,
            min(time &* 100, max(PublishingPace.longestViewInterval, time &* 10)))
    }

    /// Records that all counters were published.
    mutating func noteStatistics(at now: Instant) {
        areStatisticsStale = false
        statisticsTime = now
        noteTraffic(at: now)
    }

    /// Records that the counters of packets were published.
    mutating func noteTraffic(at now: Instant) {
        isTrafficStale = false
        trafficTime = now
    }
}
