import SWIM

/// The seeded bugs in what becomes of a running copy.
enum CopyMutant: String, Mutant {
    /// A leader transfer between two swaps starts the second copy, which then has no throttle.
    case copiesWithTransfers = "copies-with-transfers"
    /// A repair's copy counts as a rebalance's if its move also rebalances another member.
    case judgesByTheWholeMove = "judges-by-the-whole-move"
    /// A replica that stalls during another change of its group is rebuilt on the same node.
    case rebuildsStalledInPlace = "rebuilds-stalled-in-place"
    /// A drain lets the copy of an operator's reassignment replace another member.
    case redirectsOperators = "redirects-operators"
    /// A copy to a broker that is gone is waited for.
    case waitsForDeadTargets = "waits-for-dead-targets"
    /// A copy goes on although its target has run out of room.
    case copiesToFullDisks = "copies-to-full-disks"
    /// A copy goes on although its target is being drained.
    case copiesToDrainedNodes = "copies-to-drained-nodes"
    /// A copy goes on although no member needs replacing any more.
    case finishesNeedlessCopies = "finishes-needless-copies"
    /// A copy begins although the member that it replaces is catching up.
    case replacesTheReturned = "replaces-the-returned"
    /// A complete copy is dropped like a partial one.
    case abandonsTheComplete = "abandons-the-complete"
    /// A lost member waits for a copy of its own, although another one is running.
    case neverTakesOver = "never-takes-over"
    /// A repair waits for a copy that only improves the balance.
    case copiesHoldUpRecovery = "copies-hold-up-recovery"
    /// The broker's reassignment is replaced while its copy is running.
    case restartsRunningCopies = "restarts-running-copies"
    /// A new coordinator takes the repair of a failed replica for one more replica.
    case inheritsFailedReplicas = "inherits-failed-replicas"
    /// A needless copy goes on while its replacement waits for bandwidth.
    case queuesBehindDroppedCopies = "queues-behind-dropped-copies"
    /// A dead member keeps its vote until the move that replaces it has ended.
    case keepsDeadSources = "keeps-dead-sources"
    /// Kafka gets all new members of a move in one list, and then cannot cancel one copy alone.
    case listsAllCopies = "lists-all-copies"
    /// A Kafka move stops after its first swap while a member that stays is out of sync.
    case waitsBetweenSwaps = "waits-between-swaps"
    /// A copy begins although another tool has changed the partition since the plan.
    case startsOutdatedMoves = "starts-outdated-moves"
    /// A rebalance removes a member that is catching up before it adds the new one.
    case rebalancesLaggards = "rebalances-laggards"
    /// A copy takes the place of any member that leaves, even in a rack that is taken.
    case takesOverInAnyRack = "takes-over-in-any-rack"
    /// The last replica of a rack is removed as surplus, because a copy that is being dropped is in that rack too.
    case droppedCopiesCoverRacks = "dropped-copies-cover-racks"
}
