/// Why a node's member list may not be that of its cluster.
package enum Staleness: Hashable, Sendable {
    /// No seed has answered since the node's start.
    case unjoined
    /// No member has answered since the node's restart.
    case forgotten
    /// No member has answered for several protocol periods. They may be down, or the node may be cut off.
    case isolated
    /// Some members answer, but most of the cluster does not. They may be down, or the node's group may be cut off.
    case outnumbered
    /// The node has just reached other members, and does not know all of them or their tags yet.
    case syncing
    /// Some brokers have not reported their partitions since their agents started.
    case unreported

    /// A clause for people.
    package var text: String {
        switch self {
        case .unjoined: "no other members found yet"
        case .forgotten: "no answers are arriving from the members that it knew before restarting"
        case .isolated: "no answers are arriving from the other members"
        case .outnumbered: "no answers are arriving from most of the cluster"
        case .syncing: "still syncing the cluster state"
        case .unreported: "some brokers have not reported yet"
        }
    }
}
