import SWIM

extension ClusterNode {
    /// Whether this node hears only the answers to its own packets.
    package var isDeaf: Bool { reach.isUnreached }

    /// Tells the other members whether this node is deaf. They cannot tell: it refutes every suspicion.
    mutating func watchReach(at now: Instant) {
        reach.note(membership.statistics, isAlone: membership.presentCount <= 1)
        let isDeaf = reach.isUnreached
        guard replication.state.attributes(of: local)?.troubles.isDeaf != isDeaf else { return }
        describeItself(at: now) { $0.troubles.isDeaf = isDeaf }
    }
}
