extension Preflight {
    /// What ``Diagnosis/isWeakenedByCopies`` means for an operator.
    static let weakerMeanwhile: String = "one broker's failure during the copy can stop writes"

    /// What an operation would make unavailable or weaker.
    enum Risk {
        // What an operator has to accept.
        case stopsWrites, onlyCopy, losesData, notSeen, deletesReplicas, unsafeVersion
        case nowhereToGo(unless: RiskFlag?)
        // Replicas.
        case replicasNeeded, underReplicated, fewerReplicas, noSpareReplica, internalTopic
        case rackLossStopsWrites, fewerRacks, unthrottled, weakerMeanwhile
        /// Moves wait for a broker, which only agents can do.
        case waits
        /// The copies cannot outrun the writes at the operator's rate limit.
        case rateTooLow(unless: RiskFlag?)
        // Quorums.
        case brokerQuorum, voterNeeded, voterRetired, votersDrained, fewerVoters, votersShareARack, startsActing
        /// The effect cannot be predicted.
        case notChecked
        /// Muster cannot see something that the result does not depend on.
        case unconsidered
        /// The operation does not do all that it is meant to.
        case partial

        var code: String {
            switch self {
            case .nowhereToGo: DirectiveObjection.Rule.nowhereToGo.rawValue
            case .rackLossStopsWrites: ClusterWarning.Code.rackLossStopsWrites.rawValue
            case .votersShareARack: ClusterWarning.Code.votersShareARack.rawValue
            case .stopsWrites: "stops-writes"
            case .deletesReplicas: ObjectionCode.lowersReplicas.rawValue
            case .onlyCopy: "only-copy"
            case .losesData: RefusalCode.dataLoss.rawValue
            case .unsafeVersion: "unsafe-version"
            case .unthrottled: "not-throttled"
            case .weakerMeanwhile: MoveReasonCode.weakerMeanwhile.rawValue
            case .waits: "moves-wait"
            case .rateTooLow: "rate-too-low"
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
            case .notChecked, .unconsidered: "not-checked"
            case .partial: "partial-plan"
            }
        }

        var severity: Severity {
            switch self {
            case .stopsWrites, .replicasNeeded: .refusal(unless: .acceptStalls)
            case .onlyCopy, .losesData: .refusal(unless: .acceptDataLoss)
            case .notSeen, .notChecked: .refusal(unless: .acceptUnseen)
            case .deletesReplicas: .refusal(unless: .yes)
            case .nowhereToGo(let flag), .rateTooLow(let flag): .refusal(unless: flag)
            case .voterNeeded, .unsafeVersion: .refusal(unless: .force)
            case .underReplicated, .fewerReplicas, .noSpareReplica, .internalTopic, .unconsidered: .warning
            case .rackLossStopsWrites, .fewerRacks, .unthrottled, .weakerMeanwhile, .waits, .partial: .warning
            case .brokerQuorum, .voterRetired, .votersDrained, .fewerVoters, .votersShareARack, .startsActing: .warning
            }
        }
    }
}
