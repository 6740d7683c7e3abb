/// What the checks of slow replication remember from one second to the next.
struct ProgressWatch {
    /// A change that Muster has asked for, from its first copy until no copy of the partition is left.
    struct Reassignment {
        let beganAt: UInt64
        /// Whether a member was missing when it began, or when the one began that it continues.
        let isRepair: Bool
        var receivers: [Int]
        /// The members that it was to replace.
        let leavers: [Int]
        /// Those of them that were in sync.
        let healthyLeavers: [Int]
        /// The members that have been out of sync and without progress ever since it began.
        var missing: [Int]
        /// The members that have been so at any time.
        var lapsed: [Int]
        /// The receivers whose complete copies it has deleted.
        var deleted: [Int] = []
        /// Since when it has copied to a node that is being drained.
        var pointlessSince: UInt64?
        /// When its last copy was found to have ended.
        var endedAt: UInt64?
        /// Since when all former replicas have been in sync again.
        var wholeSince: UInt64?
        /// The members that had returned so long before the copy ended that they have to stay.
        var returned: [Int] = []
    }

    /// By group. Never iterated.
    var reassignments: [Int: Reassignment] = [:]
    /// Their groups, in order.
    var reassigned: [Int] = []
    /// By node: the group that last gave up a stalled replica on it. Never iterated.
    var stalledGroups: [Int: Int] = [:]
    /// By node: since when it has plainly served no follower. Never iterated.
    var starvingSince: [Int: UInt64] = [:]
    /// When a group was last short of a replica in sync, or changed.
    var unsettledAt: UInt64 = 0
}
