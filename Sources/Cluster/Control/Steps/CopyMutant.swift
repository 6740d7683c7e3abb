import SWIM

/// The seeded bugs in what becomes of a running copy.
enum CopyMutant: String, Mutant {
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
}
