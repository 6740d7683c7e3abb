import SWIM

/// The seeded bugs in the handling of a broker's disks.
enum DiskMutant: String, Mutant {
    /// A replica is planned on a broker whose disks have room for it only together.
    case addsUpDisks = "adds-up-disks"
    /// The broker chooses the disk of a new replica.
    case choosesNoDisk = "chooses-no-disk"
    /// A new replica stays on a disk that it will fill.
    case keepsMisplaced = "keeps-misplaced"
    /// Disks are planned before the broker has deleted the old copies.
    case countsOldCopies = "counts-old-copies"
    /// Directories on one file system count as disks of their own.
    case countsSharedTwice = "counts-shared-twice"
    /// A move starts although its source would fill while retention pauses.
    case ignoresRetention = "ignores-retention"
    /// A move goes on although its target is running out of space.
    case fillsTargets = "fills-targets"
    /// A copy that has failed is never cancelled.
    case keepsStalledMoves = "keeps-stalled-moves"
    /// The throttle stays after the last move.
    case leavesDiskThrottle = "leaves-disk-throttle"
    /// Each broker moves at the whole rate limit.
    case multipliesRate = "multiplies-rate"
    /// Replicas move between the disks of a broker whose version is unsafe for that.
    case movesOnUnsafe = "moves-on-unsafe"
    /// An agent balances its disks without approval.
    case balancesDisksUnasked = "balances-disks-unasked"
    /// An approval is void because a node has begun its moves before the coordinator has taken it up.
    case voidsBegunApprovals = "voids-begun-approvals"
    /// The next move starts as soon as a burst has ended the last one.
    case burstsUnchecked = "bursts-unchecked"
    /// A node gets other replicas in exchange for those that a drained disk sends away.
    case refillsEvictingNodes = "refills-evicting-nodes"
    /// A broker that dies during a move keeps its share of the rate limit.
    case deadBrokersKeepTheirTurn = "dead-brokers-keep-their-turn"
    /// Replicas that fit on no other disk stay on a drained one.
    case evictsNothing = "evicts-nothing"
    /// A drain evicts a replica that no longer fits, although its copy stops writes and nobody has accepted that.
    case evictsDespiteStalls = "evicts-despite-stalls"
}
