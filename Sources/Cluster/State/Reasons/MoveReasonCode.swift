/// Why the coordinator makes or gives up a move, apart from the planner's reasons.
enum MoveReasonCode: String, RuleCode {
    /// A failback.
    case leaderReturns = "leader-returns"
    /// A newer goal has replaced one whose copy had not finished.
    case copyDropped = "copy-dropped"
    /// An earlier change was left unfinished.
    case unfinished
    case rollback
    /// An operator has changed the replication factor.
    case resized
    /// The move was given up, although nothing has failed.
    case notNeeded = "not-needed"
    /// One node takes over the replicas of another.
    case replacement
}
