/// Why the coordinator makes or gives up a move, apart from the planner's reasons.
enum MoveReasonCode: String, RuleCode {
    /// A failback.
    case leaderReturns = "leader-returns"
    /// A copy cannot be completed.
    case copyDropped = "copy-dropped"
    /// A copy replaces another member than the one for which it began.
    case copyTakenOver = "copy-taken-over"
    /// An earlier change was left unfinished.
    case unfinished
    case rollback
    /// An operator has changed the replication factor.
    case resized
    /// The move was given up, although nothing has failed.
    case notNeeded = "not-needed"
    /// The move was given up, because a member that it removes has gone down with a sole copy.
    case dataLoss = "data-loss"
    /// One node takes over the replicas of another.
    case replacement
    /// The partition tolerates fewer failures during the move, so that needs approval.
    case weakerMeanwhile = "weaker-meanwhile"
}
