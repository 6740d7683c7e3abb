import SWIM

/// The seeded bugs in commands that run without agents.
enum StandaloneMutant: String, Mutant {
    /// The command also changes partitions that its operation is not about.
    case changesBystanders = "changes-bystanders"
    /// After a kill, the next run leaves the preferred leaders of finished moves unelected.
    case forgetsElections = "forgets-elections"
    /// New copies start after an interrupt.
    case startsAfterInterrupt = "starts-after-interrupt"
    /// A command that can make no progress never exits.
    case neverGivesUp = "never-gives-up"
    /// A broker that dies during its drain keeps its replicas.
    case waitsForDrainedDead = "waits-for-drained-dead"
    /// Repairs that the command does not make take up its budgets.
    case plansForBystanders = "plans-for-bystanders"
    /// A dry run passes although its moves would wait for a failed disk.
    case promisesWaitingMoves = "promises-waiting-moves"
    /// A dry run passes although some partitions have no move.
    case promisesMissingMoves = "promises-missing-moves"
    /// A dry run passes although its moves keep a broker that Kafka has cordoned.
    case keepsCordonedMembers = "keeps-cordoned-members"
    /// A rate is accepted although writes would take all of it.
    case acceptsAnyRate = "accepts-any-rate"
    /// A refusal names a command that would be refused, too.
    case advisesUntried = "advises-untried"
    /// The copies of an earlier run keep its throttle.
    case inheritsOldRates = "inherits-old-rates"
    /// A throttle may become so low that a copy cannot finish once the command is gone.
    case leavesLowThrottles = "leaves-low-throttles"
    /// A saved plan is applied to partitions that another tool has moved since.
    case overwritesOtherMoves = "overwrites-other-moves"
    /// The followers of a saved plan get another order.
    case ignoresSavedOrder = "ignores-saved-order"
    /// A command exits with 0 although its broker or disk is not empty, or its rollback is incomplete.
    case forgetsItsPurpose = "forgets-its-purpose"
    /// A broker that has become empty makes the command plan its waiting moves again.
    case plansAgainWhenEmptied = "plans-again-when-emptied"
    /// A rollback waits for the copies of the plan that it undoes.
    case finishesCopiesToUndo = "finishes-copies-to-undo"
}
