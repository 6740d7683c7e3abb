/// The true record of each broker's failures.
struct FailureWatch {
    struct Node {
        /// Whether its broker is down, frozen, or cut off from most of the others.
        var isOut: Bool = false
        /// When it last returned from a failure; nil if it has had none that still counts.
        var returnedAt: UInt64?
        /// Whether its current outage is a failure, rather than a planned stop.
        var hasFailed: Bool = false
        /// If its current outage ends before this time, no poll is sure to show it, and ``costlyRelapses`` goes back to
        /// ``earlierRelapses``.
        var unseenUntil: UInt64 = 0
        var earlierRelapses: Int = 0
        /// How many of its recent relapses have hit partitions that Muster had made it lead.
        var costlyRelapses: Int = 0
        /// When its agent, its broker or its links last had any fault.
        var faultAt: UInt64?
        /// Since when its storage or one of its replicas has been stuck.
        var stuckSince: UInt64?
        /// When a partition last gave up a stalled replica on it.
        var stalledAt: UInt64?
    }

    /// How many relapses of one node may catch Muster out.
    static let toleratedRelapses: Int = 2

    var nodes: [Node]

    init(nodes count: Int) { nodes = Array(repeating: Node(), count: count) }
}
