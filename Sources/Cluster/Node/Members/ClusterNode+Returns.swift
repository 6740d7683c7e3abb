import SWIM

/// A member that was cut off or paused is alive again at once. But what it has published meanwhile, and what it has missed,
/// arrives only a moment later, or when members compare their states. Until then good news may be old.
extension ClusterNode {
    /// How many protocol periods these comparisons take.
    private static let comparingPeriods: UInt64 = 8

    /// Notes whether a member is back without a restart. After a restart it sends everything again by itself.
    mutating func noteReturn(_ event: MembershipEvent, at now: Instant) {
        let firstVersion = ReplicatedState.firstVersion(bootEpoch: event.member.incarnation.bootEpoch)
        guard event.kind == .joined,
            event.member.incarnation > Incarnation(bootEpoch: event.member.incarnation.bootEpoch)
        else { return }
        // A node that has started during the member's absence has none of its entries, and may get old ones first.
        let held: UInt64? = replication.state.inventoryVersion(of: event.member.id)
        if held.map({ $0 >= firstVersion }) ?? replication.comparison.hasAgreed { returnedAt = now }
    }

    /// For how much longer this node may not know what others know, because it or another member has just returned.
    func comparingFor(at now: Instant) -> Nanoseconds {
        let last = [returnedAt, membership.wasAwayAt].compactMap(\.self).max()
        guard let last else { return 0 }
        let end = last + configuration.membership.probeInterval.multipliedSaturating(by: Self.comparingPeriods)
        guard end > now else { return 0 }
        // A node that was declared dead may have forgotten all partitions.
        let isEmpty = replication.state.partitions.order.isEmpty && !lacksReports
        return isEmpty ? 0 : end - now
    }
}
