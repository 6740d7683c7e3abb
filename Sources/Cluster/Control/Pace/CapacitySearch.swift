import SWIM

/// Finds what a node's link carries: the rate doubles until the copies stay behind it. From then on they leave a part of
/// the link to the applications, and the search is repeated from time to time.
struct CapacitySearch: Codable {
    private enum State: Codable {
        /// This rate is tried until the next step.
        case probing(UInt64, until: Instant)
        /// The copies have not reached the rate `missed`. The next search begins later.
        case settled(missed: UInt64, until: Instant)
    }

    enum Outcome { case continues, ended }

    /// About this much of a link is left to the applications: 30 % of 100 Mbit/s, and 4 % of 1 Gbit/s.
    private static let margin: UInt64 = 5_000_000
    private static let stepInterval: Nanoseconds = .seconds(3)

    private var state: State
    /// The most that the copies have achieved. Each search forgets an eighth of it.
    private(set) var capacity: UInt64 = 0
    private var pause: Nanoseconds = .seconds(30)

    init(at now: Instant) { state = .probing(SendingRate.first, until: now) }

    /// The rate that is being tried; nil while the capacity is taken as known.
    var trial: UInt64? { if case .probing(let rate, _) = state { rate } else { nil } }

    var rate: UInt64 {
        trial ?? (capacity + Self.margin).dividingFullWidth(capacity.multipliedFullWidth(by: capacity)).quotient
    }

    mutating func noteQuickCopy(of bytes: UInt64) {
        guard case .probing(let rate, let until) = state else { return }
        state = .probing(min(rate + 2 * min(bytes, SendingRate.most), SendingRate.most), until: until)
    }

    /// Begins the next search, if that is due. The link may have become slower meanwhile.
    mutating func restart(above usual: UInt64, at now: Instant) {
        guard case .settled(_, let until) = state, until <= now else { return }
        probe(above: max(usual, capacity), at: now)
        capacity -= capacity / 8
    }

    /// Handles a measurement of all copies together.
    ///
    /// - Parameter reduced: the rate to which a ``Backoff`` holds them; nil if it does not.
    mutating func note(_ achieved: UInt64, reduced: UInt64?, at now: Instant) -> Outcome {
        capacity = max(capacity, min(achieved, SendingRate.most))
        switch state {
        case .settled(let missed, _) where capacity >= missed / 4 * 3:
            // The broker had not got that rate yet when the search ended.
            guard reduced == nil else { break }
            probe(above: max(missed, capacity), at: now)
        case .probing(let rate, let until) where until <= now && capacity >= rate / 4 * 3:
            probe(above: max(rate, capacity), at: now)
        case .probing(let rate, _) where capacity >= (reduced ?? .max) / 4 * 3:
            // The copies reach all that they may, so the link has not been tried.
            state = .probing(rate, until: now + Self.stepInterval)
        case .probing(let rate, let until) where until <= now:
            pause = min(2 * pause, .seconds(600))
            // Links as slow as the margin are rarer than a broker that has stalled for a moment.
            state = .settled(missed: rate, until: now + (capacity < Self.margin ? pause / 8 : pause))
            return .ended
        case .settled, .probing:
            break
        }
        return .continues
    }

    private mutating func probe(above rate: UInt64, at now: Instant) {
        state = .probing(min(2 * rate, SendingRate.most), until: now + Self.stepInterval)
    }
}
