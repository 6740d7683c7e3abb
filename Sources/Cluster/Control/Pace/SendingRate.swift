import SWIM

/// The bytes per second that one node may send for copies.
///
/// A ``CapacitySearch`` finds what its link carries, and a ``Backoff`` lowers that while followers fall behind. Followers
/// alone would not do, because Kafka's stay in sync while writes wait for half a minute.
struct SendingRate: Codable {
    /// What the node's copies do now.
    struct Sample: Codable {
        /// The bytes that they lack; and those that the recoveries among them lack.
        var lacking: UInt64 = 0
        var lackingForRecovery: UInt64 = 0
        /// The part of ``lacking`` that the broker does not throttle.
        var unthrottled: UInt64 = 0
        /// Their bytes per second together; nil unless each one that is under way was measured.
        var achieved: UInt64?
        /// When any of them last came closer to its end; nil if none could.
        var gainedAt: Instant?
        /// Whether one of them repairs a partition that cannot tolerate another failure.
        var isUrgent = false

        mutating func add(_ bytes: UInt64, lane: MoveLane, from source: Coordinator.Source) {
            lacking = min(lacking + min(bytes, 1 << 60), 1 << 62)
            if !source.isThrottled { unthrottled = min(unthrottled + min(bytes, 1 << 60), 1 << 62) }
            if lane == .recovery { lackingForRecovery = min(lackingForRecovery + min(bytes, 1 << 60), 1 << 62) }
            if source.isUrgent, bytes > 0 { isUrgent = true }
        }
    }

    /// The rate before anything is known.
    static let first: UInt64 = 32_000_000
    static let most: UInt64 = 1 << 36
    private static let least: UInt64 = 1_000_000
    /// Another copy starts once those under way would end within this many seconds.
    private static let horizon: UInt64 = 2
    /// What a link of 100 Mbit/s carries between the end of one copy and the start of the next. With less under way, it
    /// idles between copies, and the search takes that for its capacity.
    static let pipeline: UInt64 = 32 << 20
    /// How long copies may come no closer to their ends before the rate is doubled.
    private static let starvation: Nanoseconds = .seconds(20)

    private var search: CapacitySearch
    private var backoff = Backoff()
    /// The lowest rate, and when starving copies last raised it.
    private var floor = SendingRate.least
    private var flooredAt = Instant(nanoseconds: 0)
    /// When there was a copy last.
    private(set) var busyAt: Instant
    private var sample = Sample()
    /// Staggers the copies that the broker cannot throttle.
    private var budget: ByteBudget

    init(at now: Instant) {
        search = CapacitySearch(at: now)
        busyAt = now
        budget = ByteBudget(rate: 0, at: now)
    }

    var isReduced: Bool { backoff.isReduced }

    /// The rate for a copy that is not urgent.
    var usual: UInt64 { max(floor, search.rate / 1_000 * backoff.share) }

    /// The limit for a broker that can throttle its copies. A slow link is measured too coarsely to stay just below its
    /// capacity, so there the adapter's pauses leave bandwidth for the applications.
    var throttle: UInt64 {
        let rate = isReduced ? usual : max(usual, Self.first)
        guard sample.isUrgent else { return rate }
        // An urgent copy does not wait for the next search: it may always take more than it has achieved.
        return max(rate, max(search.trial ?? 0, 2 * search.capacity))
    }

    // MARK: - Starts

    /// Whether another copy may start. Few at a time keep the rounds short in which followers fetch.
    ///
    /// - Parameters:
    ///   - isThrottled: whether the broker keeps to the rate by itself.
    ///   - fillsPipeline: whether the broker can pause its copies, and the receivers await less than ``pipeline``.
    func permitsStart(in lane: MoveLane, isUrgent: Bool, isThrottled: Bool, fillsPipeline: Bool = false) -> Bool {
        let lacking = lane == .recovery ? sample.lackingForRecovery : sample.lacking
        if isUrgent { return lacking < 4 * Self.horizon * max(usual, search.trial ?? search.capacity) }
        guard isThrottled || budget.hasRoom(in: lane) else { return false }
        guard lacking >= window else { return true }
        return fillsPipeline && !isReduced && lacking < Self.pipeline && (isThrottled || sample.unthrottled < window)
    }

    /// The bytes that may always be under way. A rate that is only being tried may be far too high, and the first one most of all.
    private var window: UInt64 {
        switch search.trial {
        case nil: Self.horizon * usual
        case Self.first: usual / 4
        default: usual
        }
    }

    mutating func noteStart(of bytes: UInt64, in lane: MoveLane, from source: Coordinator.Source) {
        sample.add(bytes, lane: lane, from: source)
        if !source.isUrgent, !source.isThrottled { budget.take(bytes, lane: lane) }
    }

    /// A copy is complete. If it was too quick to be measured, the link can carry more.
    ///
    /// - Parameter duration: for how long reports have found it under way.
    mutating func noteEnd(of bytes: UInt64, after duration: Nanoseconds) {
        floor = Self.least
        let wasQuick = duration < .seconds(Self.horizon)
        if wasQuick, !isReduced { search.noteQuickCopy(of: bytes) }
    }

    /// A copy was given up.
    mutating func refund(_ bytes: UInt64) { budget.refund(bytes) }

    // MARK: - Measurements

    mutating func note(_ sample: Sample, at now: Instant) {
        self.sample = sample
        if sample.isUrgent || sample.achieved ?? 0 > 2 * usual { backoff.noteExcess(at: now) }
        budget.advance(to: now)
        if sample.lacking > 0 { noteCopies(at: now) } else { noteIdleness(at: now) }
        budget.rate = search.trial == nil || isReduced ? usual : 0
    }

    private mutating func noteCopies(at now: Instant) {
        busyAt = now
        if let gainedAt = sample.gainedAt, now - max(gainedAt, flooredAt) >= Self.starvation {
            floor = min(2 * usual, Self.most)
            flooredAt = now
        }
        if !isReduced { search.restart(above: usual, at: now) }
        let reduced: UInt64? = isReduced ? usual : nil
        guard let achieved = sample.achieved, search.note(achieved, reduced: reduced, at: now) == .ended else { return }
        // What has been charged before is part of this.
        budget = ByteBudget(rate: usual, at: now)
        budget.take(sample.unthrottled, lane: .other)
    }

    private mutating func noteIdleness(at now: Instant) {
        if now - busyAt >= Backoff.interval { floor = Self.least }
        // A rate that was measured during a stall would hold the next copy up for minutes.
        if !budget.hasRoom(in: .other), !isReduced { search.restart(above: usual, at: now) }
    }

    mutating func note(laggards: Int, at now: Instant) {
        backoff.note(laggards: laggards, isCopying: now - busyAt < Backoff.interval, at: now)
    }
}
