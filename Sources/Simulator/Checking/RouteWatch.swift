/// Checks the leaders that a subscriber gets for one partition against the brokers' own. Leaders are given as nodes.
struct RouteWatch {
    /// A group as it really is.
    struct Truth: Equatable {
        /// The leader, if its broker runs.
        var leader: Int?
        var index: UInt64 = 0
        /// The voters whose brokers run and have all data.
        var serving: [Int] = []
        /// How often the voters' brokers have started.
        var starts: UInt64 = 0
        /// Whether the brokers have to report just this leader, or that there is none.
        var isClear = false
    }

    private enum Phase {
        /// The subscriber may still get news.
        case learning
        /// The subscriber has the leader, and all news has arrived.
        case settled(Int)
        /// That node does not lead any more.
        case deposed(Int)
        /// The subscriber has been told so.
        case replaced(Int)
    }

    private(set) var truth = Truth()
    private var changedAt: UInt64 = 0
    private var phase = Phase.learning

    var isSettled: Bool { if case .settled = phase { true } else { false } }

    /// Starts over, because the subscriber's node may lack evidence.
    mutating func excuse(at now: UInt64) {
        phase = .learning
        changedAt = now
    }

    mutating func note(_ next: Truth, at now: UInt64) {
        guard next != truth else { return }
        // Any node may have led in a configuration that was skipped.
        let hasSkipped = next.index > truth.index + 1
        // A broker that returns reports the leader that it knew.
        let hasReturned = next.starts > truth.starts || !next.serving.allSatisfy(truth.serving.contains)
        if hasSkipped || hasReturned { phase = .learning }
        truth = next
        changedAt = now
        switch phase {
        case .learning: break
        case .settled(let leader): phase = next.leader == leader ? .learning : .deposed(leader)
        case .deposed(let leader), .replaced(let leader): if next.leader == leader { phase = .learning }
        }
    }

    /// What is wrong with the leader that the subscriber has now.
    enum Fault: String {
        case late = "has not followed the brokers"
        case dropped = "has changed although the brokers' leader has not"
        case outdated = "has gone back to a deposed leader"
    }

    /// - Parameter horizon: the subscriber has to know what has happened before this time; nil if it need not know anything.
    mutating func check(_ announced: Int?, knowing horizon: UInt64?) -> Fault? {
        switch phase {
        case .learning: break
        case .settled(let leader): return announced == leader ? nil : .dropped
        case .deposed(let leader): if announced != leader { phase = .replaced(leader) }
        case .replaced(let leader): if announced == leader { return .outdated }
        }
        guard truth.isClear, let horizon, changedAt < horizon else { return nil }
        guard announced == truth.leader else { return .late }
        if let announced { phase = .settled(announced) }
        return nil
    }
}
