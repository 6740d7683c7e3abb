/// What the checks of slow replication remember from one second to the next.
struct ProgressWatch {
    /// A copy that Muster has begun, until its partition has its number of replicas again.
    struct Copy {
        enum Purpose {
            case repair
            case drain
            case balance
        }

        let receiver: Int
        let purpose: Purpose
        /// The members that it was to replace, and that were neither in sync nor catching up.
        let lost: [Int]
        /// Since when all former replicas have been in sync again.
        var wholeSince: UInt64?
        /// Whether they had been so for long when it ended.
        var wasNeedless: Bool = false
        /// When its receiver was last a sensible place for it.
        var usefulAt: UInt64
        /// The bytes that it had received until Muster could know otherwise.
        var usefulBytes: UInt64 = 0
    }

    /// A copy that was deleted although nothing had happened to its receiver or its leader.
    struct Discard {
        let replica: ReplicaGroup.Replica
        let at: UInt64
    }

    /// By group. Never iterated.
    var copies: [Int: [Copy]] = [:]
    /// Their groups, in order.
    var copied: [Int] = []
    /// By group: the last one. Never iterated.
    var discards: [Int: Discard] = [:]
    /// By node: the group that last gave up a stalled replica on it. Never iterated.
    var stalledGroups: [Int: Int] = [:]
    /// By node: since when it has plainly served no follower. Never iterated.
    var starvingSince: [Int: UInt64] = [:]
    /// When a group was last short of a replica in sync, or changed.
    var unsettledAt: UInt64 = 0
}
