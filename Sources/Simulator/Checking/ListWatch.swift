import SWIM

/// What the checks of the member lists remember.
struct ListWatch {
    /// A member that a node has known, and that it does not list, or has declared dead without a witness.
    struct Lack {
        var subject: Int
        var incarnation: Incarnation
        /// When the two could last not exchange datagrams.
        var unreachableAt: UInt64
    }

    struct Node {
        /// Tells the node's subscribers whether its list is current; nil until its first start.
        var staleness: StalenessWatch?
        /// When the last ack, nack or page arrived, and the one before it.
        var answeredAt: UInt64 = 0
        var answeredBefore: UInt64 = 0
        /// When the first one arrived since the node's start, or since its last verdict without a witness.
        var regainedAt: UInt64?
        /// Whether answers have resumed after a long time, and the list has not been checked since.
        var hasReturned: Bool = false
        var lacks: [Lack] = []
        /// The members that it has declared dead while nobody answered it, or as their only accuser. Never iterated.
        var lonelyVerdicts: Set<Int> = []
        /// Since when most running members have been out of its reach, also through others.
        var outnumberedSince: UInt64?
        /// The running members that it has just declared dead in that way, or has listed as dead meanwhile.
        var wronged: [Int] = []
        /// The members that all other nodes had long listed as dead when it returned.
        var longDead: [Int] = []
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
        /// For how many seconds one node has listed it as absent without the labels that all others have.
        var unlabelled: (node: Int, seconds: UInt64)?
    }

    var nodes: [Node]
    var fates: [Fate]
    /// When the network or a host last lost datagrams, or most nodes were down.
    var troubledAt: UInt64 = 0

    init(count: Int) {
        nodes = [Node](repeating: Node(), count: count)
        fates = [Fate](repeating: Fate(), count: count)
    }

    /// - Parameter absence: after how long without an answer a node has been away.
    mutating func noteAnswer(to node: Int, absence: UInt64, at time: UInt64) {
        let last: UInt64 = nodes[node].answeredAt
        (nodes[node].answeredBefore, nodes[node].answeredAt) = (last, time)
        if nodes[node].regainedAt == nil { nodes[node].regainedAt = time }
        if last > 0, time >= last + absence { nodes[node].hasReturned = true }
    }
}
