import SWIM

/// Halves a node's copies whenever its followers fall behind. Only a lower rate shows whether the copies are the cause.
struct Backoff: Codable {
    private enum State: Codable {
        case full
        /// The copies get so many thousandths of their rate.
        case reduced(UInt64)
        /// They have kept to the least share since then.
        case least(since: Instant)
    }

    /// The time between two changes.
    static let interval: Nanoseconds = .seconds(10)
    private static let leastShare: UInt64 = 32
    /// For how long followers may stay behind at the least share before the copies no longer count as the cause.
    private static let patience: Nanoseconds = .seconds(120)

    private var state = State.full
    private var changedAt = Instant(nanoseconds: 0)
    /// How many followers are behind for another reason than the copies.
    private var otherLaggards = 0

    var isReduced: Bool { share < 1_000 }

    /// In thousandths.
    var share: UInt64 {
        switch state {
        case .full: 1_000
        case .reduced(let share): share
        case .least: Self.leastShare
        }
    }

    /// The copies take more than their share, so the followers tell nothing about it.
    mutating func noteExcess(at now: Instant) {
        if case .least = state { state = .least(since: now) }
    }

    mutating func note(laggards: Int, isCopying: Bool, at now: Instant) {
        otherLaggards = min(otherLaggards, laggards)
        if case .least(let since) = state, now - since >= Self.patience { otherLaggards = laggards }
        let backsOff = laggards > otherLaggards && isCopying
        let next = backsOff ? max(Self.leastShare, share / 2) : min(1_000, share + share / 2)
        guard next != share, now - changedAt >= Self.interval else { return }
        state = next == 1_000 ? .full : next == Self.leastShare ? .least(since: now) : .reduced(next)
        changedAt = now
    }
}
