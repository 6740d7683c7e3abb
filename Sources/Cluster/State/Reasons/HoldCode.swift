/// The kinds of ``Hold`` that operators tell apart.
package enum HoldCode: String, RuleCode {
    case noQuorum = "no-quorum"
    case noCoordinator = "no-coordinator"
    case waitingForMembers = "waiting-for-members"
    case invalidInput = "invalid-input"
    case paused
    case rolledBack = "rolled-back"
    case rollingBack = "rolling-back"
    case stabilizing
    case recoverDelay = "recover-delay"
    case massFailure = "mass-failure"
    case unconfirmedDeath = "unconfirmed-death"
    case maintenance
    case flapping
    case drainLate = "drain-late"
    case successorMissing = "successor-missing"
    case cancelled
    case brokerSilent = "broker-silent"
    case replicasUnreported = "replicas-unreported"
    case targetAvoided = "target-avoided"
    case agentMissing = "agent-missing"
    case targetRefused = "target-refused"
    case replicaStalled = "replica-stalled"
    case replicationStalled = "replication-stalled"
    case replicasArriving = "replicas-arriving"
    case leaderStalled = "leader-stalled"
    case progressUnknown = "progress-unknown"

    /// Whether an operator has asked for it, or it follows every change.
    fileprivate var isExpected: Bool {
        switch self {
        case .paused, .rolledBack, .rollingBack, .cancelled, .stabilizing, .replicasArriving: true
        case .noQuorum, .noCoordinator, .waitingForMembers, .invalidInput, .recoverDelay, .massFailure,
            .unconfirmedDeath, .maintenance, .flapping, .drainLate, .successorMissing, .brokerSilent,
            .replicasUnreported, .targetAvoided, .agentMissing, .targetRefused, .replicaStalled, .leaderStalled,
            .replicationStalled, .progressUnknown:
            false
        }
    }
}

extension HoldView {
    /// Nil if this release does not know the word.
    package var code: HoldCode? { HoldCode(rawValue: rule) }

    /// Whether it shows that something is wrong or not known yet.
    package var isTrouble: Bool { subject == .cluster && code?.isExpected != true }
}
