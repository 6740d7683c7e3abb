/// The kinds of `MoveWait` that operators tell apart.
package enum WaitCode: String, RuleCode {
    case budget
    case bytesBudget = "bytes-budget"
    case pace
    case brokerLimit = "broker-limit"
    case recoveryFirst = "recovery-first"
    case targetAway = "target-away"
    case brokerRefuses = "broker-refuses"
    case leaderFirst = "leader-first"
    case quorumFirst = "quorum-first"
    case replicaFirst = "replica-first"
    case brokerSlow = "broker-slow"
    case leaderStalled = "leader-stalled"
    case votersFirst = "voters-first"
    case paused
    case held
    case superseded
    case cancelUnsafe = "cancel-unsafe"
    case behind

    /// Whether the move waits for something else than its turn.
    package var isBlocking: Bool {
        switch self {
        case .brokerRefuses, .quorumFirst, .replicaFirst, .targetAway, .paused, .held, .leaderStalled: true
        case .budget, .bytesBudget, .pace, .brokerLimit, .recoveryFirst, .leaderFirst, .votersFirst, .superseded,
            .cancelUnsafe, .behind, .brokerSlow:
            false
        }
    }
}
