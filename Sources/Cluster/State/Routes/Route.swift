package import SWIM

/// A partition's leader and replicas as subscribers get them: the best present knowledge.
///
/// A ``GroupStanding`` serves safety, so there unknown is no. A route stays until there is evidence against it.
package struct Route: Hashable, Sendable {
    /// Whether clients should go to the last known leader.
    enum Leadership: Sendable {
        case unknown
        case announced
        /// There was evidence against it. Silence does not bring it back.
        case withdrawn
    }

    var voters: [MemberID] = []
    var learners: [MemberID] = []
    /// The voters that are not in sync. Usually there are none, so this needs no memory.
    var lagging: [MemberID] = []
    /// The index of the newest configuration that the route has followed.
    package var index: UInt64 = 0
    package var lastLeader: MemberID?
    var leadership = Leadership.unknown
    /// The leader before ``lastLeader``. Reports that are late still name it.
    package var deposed: MemberID?

    package var leader: MemberID? { leadership == .announced ? lastLeader : nil }

    /// The last known leader first, then followers, then learners.
    package var replicas: [MemberID] {
        voters.filter { $0 == lastLeader } + voters.filter { $0 != lastLeader } + learners
    }

    package var inSync: [MemberID] { replicas.filter { voters.contains($0) && !lagging.contains($0) } }

    /// Whether a subscriber would see no difference.
    package func isEquivalent(to other: Route) -> Bool {
        self == other || (leader == other.leader && replicas == other.replicas && inSync == other.inSync)
    }
}

extension Route {
    /// The route by one report alone.
    init(_ group: GroupConfiguration) {
        self.init(
            voters: group.voters, learners: group.learners, index: group.index, lastLeader: group.leader,
            leadership: group.leader == nil ? .unknown : .announced)
    }
}
