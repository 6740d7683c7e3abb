/// Why a node rejects an operation. Those for single directives are public, in ``DirectiveObjection/Rule``.
package enum ObjectionCode: String, RuleCode {
    // Any operation.
    case notServing = "not-serving"
    case olderRelease = "older-release"
    case actNever = "act-never"
    case stateNotWritten = "state-not-written"
    case brokerVersion = "broker-version"
    case paused
    case tooManyDirectives = "too-many-directives"
    case rollUnderWay = "roll-under-way"

    // Approvals.
    case noProposal = "no-proposal"
    case otherProposal = "other-proposal"

    // Removals.
    case unknownNode = "unknown-node"
    case nodeAlive = "node-alive"
    case nodeSuspect = "node-suspect"

    // Operations on a disk.
    case unknownDisk = "unknown-disk"

    // Commands without agents.
    case nodeDown = "node-down"
    case cannotPlan = "cannot-plan"
    case tooManyBytes = "too-many-bytes"
    case outdatedPlan = "outdated-plan"

    // Changes of the voters.
    case noVoters = "no-voters"
    case badVoters = "bad-voters"
    case voterJoining = "voter-joining"
    case voterUnfit = "voter-unfit"
    case voterNotAlive = "voter-not-alive"
    case noQuorum = "no-quorum"
    case noCoordinator = "no-coordinator"

    // Topics and their replication factors.
    case badName = "bad-name"
    case tooLong = "too-long"
    case tooManyTopics = "too-many-topics"
    case tooManyPartitions = "too-many-partitions"
    case unknownTopic = "unknown-topic"
    case declaredInFile = "declared-in-file"
    case badTopics = "bad-topics"
    case fewNodes = "few-nodes"
    case belowMinimum = "below-minimum"
    case lowersReplicas = "lowers-replicas"
    case brokerDecides = "broker-decides"
}
