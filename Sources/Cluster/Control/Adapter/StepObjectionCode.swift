/// Why an agent does not pass a step on to its adapter.
enum StepObjectionCode: String, RuleCode {
    case goalUnknown = "goal-unknown"
    case wrongRole = "wrong-role"
    case unknownBroker = "unknown-broker"
    case otherConfiguration = "other-configuration"
    case notLeader = "not-leader"
    case orderUnknown = "order-unknown"
    case changeInFlight = "change-in-flight"
    case cannotCancel = "cannot-cancel"
    case targetUnfit = "target-unfit"
    case noQuorum = "no-quorum"
    case brokerVersion = "broker-version"
    case brokerSlow = "broker-slow"
    case leaderKeepsItsVote = "leader-keeps-its-vote"
    case notCaughtUp = "not-caught-up"
    case leaderPresent = "leader-present"
    case dataLoss = "data-loss"
    case exists
    case noGroup = "no-group"
    case lowerEpoch = "lower-epoch"
}
