import SWIM

/// What the checks of the member lists remember.
struct ListWatch {
    /// A member that a node has known, and that it does not list, or has declared dead while it heard nobody.
    struct Lack {
        var subject: Int
        var incarnation: Incarnation
        /// When the two could last not exchange datagrams.
        var unreachableAt: UInt64
    }

    struct Node {
        /// Tells the node's subscribers whether its list is current; nil until its first start.
        var staleness: StalenessWatch?
        /// When the last datagram of the membership protocol arrived, and the one before it.
        var heardAt: UInt64 = 0
        var heardBefore: UInt64 = 0
        /// When the first one arrived since the node's start, or since its last verdict without any.
        var regainedAt: UInt64?
        var lacks: [Lack] = []
        /// The members that it has declared dead while it heard nobody. Never iterated.
        var lonelyVerdicts: Set<Int> = []
        /// The absent members that its subscribers were told of, and that it never saw present. Never iterated.
        var tombstones: [Int: MemberState] = [:]
    }

    /// What may excuse that a member is not listed.
    struct Fate {
        /// The highest incarnation in which any node has seen it leave.
        var leftIn: Incarnation?
        /// When any node first declared it dead.
        var diedAt: UInt64?
        var hasLostName: Bool = false
    }

    var nodes: [Node]
    var fates: [Fate]

    init(count: Int) {
        nodes = [Node](repeating: Node(), count: count)
        fates = [Fate](repeating: Fate(), count: count)
    }

    mutating func noteHeard(by node: Int, at time: UInt64) {
        (nodes[node].heardBefore, nodes[node].heardAt) = (nodes[node].heardAt, time)
        if nodes[node].regainedAt == nil { nodes[node].regainedAt = time }
    }
}
