import Placement

/// Why a partition cannot be placed. The planner has further words, all about a lack of nodes or of capacity.
package enum RefusalCode: String, RuleCode {
    /// The planner: every replica is on a dead node.
    case noLiveReplica = "no-live-replica"
    /// The planner: no node meets the constraints.
    case exclusionBlocked = "exclusion-blocked"
    /// The planner: a pinned node cannot take the replica.
    case pinUnmet = "pin-unmet"
    case notEnoughCapacity = "not-enough-capacity"
    /// The partition has existed, and no live member reports it.
    case replicasLost = "replicas-lost"
    /// It is declared, but only the broker's own tools can create it.
    case notCreated = "not-created"
    /// Absent members may have created it.
    case maybeCreated = "maybe-created"
    case createdTwice = "created-twice"
    case groupWithoutMajority = "group-without-majority"
    case noCompleteReplica = "no-complete-replica"
    /// To replace an absent member would erase what only that one holds.
    case dataLoss = "data-loss"
    /// Its topic is neither declared nor in `placement.manage`.
    case unmanaged
    case drainBlocked = "drain-blocked"
    case rollbackImpossible = "rollback-impossible"
    case actNever = "act-never"
}

extension Refusal {
    init(_ partition: PartitionID, _ code: RefusalCode, _ text: String) {
        self.init(partition: partition, reason: code.reason(text))
    }

    var code: RefusalCode? { RefusalCode(of: reason) }
}
