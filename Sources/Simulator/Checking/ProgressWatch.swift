/// What the checks of slow replication remember from one second to the next.
struct ProgressWatch {
    /// The copies that groups have dropped while they made progress.
    var discarded: [(group: Int, node: Int, at: UInt64)] = []
    /// By group with a running copy: since when all its former replicas have been in sync. Never iterated.
    var wholeSince: [Int: UInt64] = [:]
    /// By group: the replicas that a repair still replaces long after that. Never iterated.
    var doomed: [Int: [String]] = [:]
    /// By node: since when it has plainly served no follower. Never iterated.
    var starvingSince: [Int: UInt64] = [:]
    /// When a group was last short of a replica in sync, or changed.
    var unsettledAt: UInt64 = 0
}
