package import Placement
package import SWIM

/// Decides when an uneven load is balanced. Balancing begins well above the point where it stops, and only after a
/// while, so that it does not follow noise.
package struct LoadTrigger: Codable {
    /// What the load calls for. Each includes those before it.
    package enum Need: Comparable, Codable, Sendable {
        case none
        /// Other leaders.
        case leaders
        /// Copies of replicas.
        case copies
        /// Copies that relieve a full disk.
        case relief

        /// What a plan for it may do.
        package var purposes: Set<Move.Class> {
            switch self {
            case .none: [.recover, .spread, .drain]
            case .leaders: [.recover, .spread, .drain, .leader]
            case .copies, .relief: Set(Move.Class.allCases)
            }
        }
    }

    private struct Round: Codable {
        var moves: [Move]
        var at: Instant
    }

    /// How far above its share a node may be after a plan, in thousandths.
    package static let tolerance: UInt32 = 50
    /// Below these means per node the bytes, and the bytes per second, are not worth a move.
    package static let (triflingBytes, triflingTraffic): (UInt64, UInt64) = (64 << 20, 64 << 10)
    /// A peak above this calls for balancing, in thousandths.
    static let threshold = 1_100
    /// How long a relieved disk has to show its new room. Brokers delete the files of a replica some time after it.
    private static let reliefPause: Nanoseconds = .seconds(300)
    /// How long the averages of the traffic need to say something new.
    private static let averagingTime: Nanoseconds = .seconds(6 * 3_600)

    /// Since when leaders, and copies, have been called for without a break.
    private var leadersSince: Instant?
    private var copiesSince: Instant?
    private var relievedAt: Instant?
    /// When other leaders were due last; nil if more than the load has changed since.
    private var ledAt: Instant?
    private var rounds: [Round] = []

    package init() {}

    /// The nodes have changed, so that the leaders may be uneven for another reason than noise.
    mutating func noteEvent() { ledAt = nil }

    /// Remembers the moves with which a plan rebalances or spreads replicas, so that the next plans do not undo them.
    mutating func noteCopies(_ moves: [Move], at now: Instant) {
        rounds.removeAll { now - $0.at >= Self.averagingTime }
        rounds.append(Round(moves: moves, at: now))
    }

    /// The copies of the last plan, and of those in the six hours before it.
    var recentCopies: [Move] { rounds.flatMap(\.moves) }

    /// A plan rebalances the load. Unless it settles the leaders, too, they may be rebalanced again soon.
    package mutating func notePlan(settlesLeaders: Bool, at now: Instant) { ledAt = settlesLeaders ? now : nil }

    /// Whether the leaders were rebalanced so lately that only noise would call for others.
    package func isPausing(at now: Instant) -> Bool {
        ledAt.map { now - $0 < Self.averagingTime } ?? false
    }

    /// What a balance calls for. A peak that one large partition forces calls for nothing.
    package static func need(of balance: LoadBalance) -> Need {
        func isUneven(_ kind: LoadBalance.Kind) -> Bool {
            balance[kind] > max(threshold, balance.floor(of: kind) + Int(tolerance))
        }
        // Among many nodes an empty one hardly raises the others.
        if isUneven(.bytes) || isUneven(.traffic) || balance.leastBytes < 500 { return .copies }
        return isUneven(.leaderTraffic) ? .leaders : .none
    }

    /// Notes what the load calls for now. Returns what is due; the time for that begins again.
    package mutating func note(_ need: Need, patience: Nanoseconds, at now: Instant) -> Need {
        leadersSince = need >= .leaders ? leadersSince ?? now : nil
        copiesSince = need >= .copies ? copiesSince ?? now : nil
        var due = Need.none
        if let leadersSince, now - leadersSince >= patience, !isPausing(at: now) { due = .leaders }
        if let copiesSince, now - copiesSince >= patience { due = .copies }
        if need == .relief, relievedAt.map({ now - $0 >= Self.reliefPause }) ?? true {
            (due, relievedAt) = (.relief, now)
        }
        if due == .leaders { ledAt = now }
        if due >= .leaders { leadersSince = nil }
        if due >= .copies { copiesSince = nil }
        return due
    }
}
