package import SWIM

extension ClusterNode {
    /// Adopts a member list, as ``Membership/seat(_:at:)`` does.
    package mutating func seat(_ list: borrowing SeatedList, at now: Instant) {
        membership.seat(list, at: now)
        updateDeadline()
    }
}
