extension Preflight {
    /// What an operation would make unavailable or weaker.
    enum Risk {
        // Replicas.
        case stopsWrites(unless: Override?)
        case nowhereToGo(unless: Override?)
        case onlyCopy, notSeen, replicasNeeded, underReplicated, fewerReplicas, noSpareReplica, internalTopic
        case rackLossStopsWrites, fewerRacks
        // Quorums.
        case brokerQuorum, voterNeeded, voterRetired, votersDrained, fewerVoters, votersShareARack, startsActing
        /// The effect cannot be predicted.
        case notChecked
        /// A limit leaves out some moves of a rebalance.
        case partial

        var code: String {
            switch self {
            case .nowhereToGo: DirectiveObjection.Rule.nowhereToGo.rawValue
            case .rackLossStopsWrites: ClusterWarning.Code.rackLossStopsWrites.rawValue
            case .votersShareARack: ClusterWarning.Code.votersShareARack.rawValue
            case .stopsWrites: "stops-writes"
            case .onlyCopy: "only-copy"
            case .notSeen: "not-seen"
            case .replicasNeeded: "replicas-needed"
            case .underReplicated: "under-replicated"
            case .fewerReplicas: "fewer-replicas"
            case .noSpareReplica: "no-spare-replica"
            case .internalTopic: "internal-topic"
            case .fewerRacks: "fewer-racks"
            case .brokerQuorum: "broker-quorum"
            case .voterNeeded: "voter-needed"
            case .voterRetired: "voter-retired"
            case .votersDrained: "voters-drained"
            case .fewerVoters: "fewer-voters"
            case .startsActing: "starts-acting"
            case .notChecked: "not-checked"
            case .partial: "partial-plan"
            }
        }

        var severity: Severity {
            switch self {
            case .stopsWrites(let flag), .nowhereToGo(let flag): .refusal(unless: flag)
            case .onlyCopy, .notSeen: .refusal(unless: .now)
            case .voterNeeded: .refusal(unless: .force)
            case .replicasNeeded, .underReplicated, .fewerReplicas, .noSpareReplica, .internalTopic: .warning
            case .rackLossStopsWrites, .fewerRacks, .notChecked, .partial: .warning
            case .brokerQuorum, .voterRetired, .votersDrained, .fewerVoters, .votersShareARack, .startsActing: .warning
            }
        }
    }
}
