public import Placement
public import SWIM

/// Everything a node knows, as plain values, for queries.
public struct ClusterView: Sendable {
    /// The member list, this node first, then by name. A member that groups name, but that has not been heard since
    /// this node started, is listed as dead, at an unspecified address.
    public var members: [MemberView] = []
    /// Every declared or reported partition, in order.
    public var partitions: [PartitionView] = []
    /// Which nodes may hold or lead which partitions, by the topics that this node knows.
    public var constraints: [PlacementRule] = []
    /// The topics in force, in no particular order.
    package var topics: [TopicView] = []
    /// The partitions of new topics that are still being created. Never iterated.
    package var creating: Set<PartitionID> = []
    /// The newest plan known, if a coordinator made one.
    public var plan: PlanView?
    /// The coordinator, and why it waits or why there is none.
    public var coordination = CoordinationView()
    /// The operators' directives: first those in force, in the order in which they were given, then those that have
    /// ended lately.
    public var directives: [DirectiveView] = []
    /// Settings that should be equal on all members and differ from this node's: `voters-differ`, `topics-differ`,
    /// `placement-differs`, `older-release`. And what follows from the brokers' own rules: `racks-differ`, `disk-full`,
    /// `node-still-counted`.
    public var warnings: [Reason] = []
    /// The digest of the replicated state. Equal on nodes that hold the same.
    public var stateDigest: UInt64 = 0
    /// Whether this node was started so recently that it may not know yet what others hold.
    package var isCatchingUp: Bool { catchingUpFor > 0 }
    /// For how much longer that lasts, at most.
    package var catchingUpFor: Nanoseconds = 0
    /// How long it may still take until this node has heard what a member missed or published while it was out of reach.
    package var comparingFor: Nanoseconds = 0
    /// The names of brokers that groups count on and whose agents are missing.
    package var agentlessBrokers: [AgentlessBroker] = []
    /// The members without agents whose brokers this node knows to be running.
    var runningBrokers: [MemberID] = []
    /// The members with unreached replicas whose brokers are connected to the others nevertheless.
    var connectedBrokers: [MemberID] = []
    /// Brokers that never had an agent, as far as the local broker shows them, with the identities that stand for them
    /// in ``partitions``.
    package var strangers: [BrokerIdentity] = []
    /// How much the coordinator may do.
    package var act = ClusterConfiguration.Act.always
    /// ``BrokerFacts/unsafeMoves``, if that is why ``act`` is `never`.
    package var unsafeMoves: String?
    /// Whether anything is paused, cancelled or rolled back that `plan resume` would end.
    var isResumable = false
    /// What the coordinator proposes.
    package var proposal: ProposalView?
    package var approval: ApprovalView?
    /// The names of the voters.
    package var voters: [String] = []
    /// Whether a command has chosen them, instead of the configuration.
    var areVotersChanged = false
    /// The voters that the cluster is changing to; nil if it is not.
    package var nextVoters: [String]?
    /// The last rolling restart; nil if there was none.
    package var roll: RollView?
    /// The orders for other numbers of replicas that apply, or have just ended.
    package var resizes: [ResizeView] = []
    /// The broker's limits apart from its disks; nil if it tells none.
    package var quotas: Quotas?
    /// What an operator can do with the broker's own tools, in order.
    var recovery: [RecoveryStep] = []
    /// The groups whose messages a restart can lose. Each stands for all that are like it.
    var volatileGroups: [VolatileGroup] = []
    /// What a confirmation would erase. It is only worked out while something is blocked.
    var unacceptedLoss: DataLoss = DataLoss()
    /// Where each partition stands in ``partitions``.
    var places = PartitionPlaces()

    /// Creates an empty view.
    public init() {}
}

/// A member with its own attributes.
public struct MemberView: Hashable, Sendable {
    /// The membership record.
    public var member: Member
    /// How long it has had its state, in nanoseconds, as this observer sees it.
    public var stateAge: Nanoseconds
    /// Its attributes; nil if they have not arrived yet.
    public var attributes: NodeAttributes?
    /// The version of the cluster's protocol that it speaks; nil if its attributes have not arrived yet.
    public var protocolVersion: Int?
    /// How many replicas it reports. For a member that is gone: those that have not been replaced.
    public var replicas: Int
    /// How many partitions it leads.
    public var leaders: Int
    /// What an operator has ordered for its replicas.
    public var scheduling = Scheduling.up
    /// The time that is left of its maintenance, or until its drain's deadline.
    public var schedulingRemaining: Nanoseconds?
    /// How many replicas still have to leave it, if it is drained or replaced.
    public var replicasToMove = 0
    /// Whether its broker serves.
    public var brokerState: BrokerState { brokerFinding.state }
    var brokerFinding: BrokerFinding = BrokerFinding()
    /// Whether it has no broker, and has been dead for longer than the cluster waits for any node.
    var isWrittenOff: Bool = false
    /// Whether it has ever reported what its broker holds.
    package var hasReported = true
    /// Whether its agent has restarted, and its broker has not reported since.
    package var isReportFormer = false
    /// Whether it is present, and reports that its broker does not answer.
    package var isBrokerAbsent = false
    /// Whether its broker has cordoned all its disks.
    package var isBrokerCordoned: Bool = false
    /// Whether its attributes are those of its last process, and not those of one before a restart.
    package var areAttributesCurrent = false
    /// Whether it seems to be gone, and other members are just being asked for its last attributes.
    package var areAttributesAwaited: Bool = false
    /// Whether it has left for good, or an operator has removed it.
    package var isGoneForGood = false

    /// Creates a member's view, with nothing said about its replicas.
    public init(member: Member, stateAge: Nanoseconds, attributes: NodeAttributes?, replicas: Int, leaders: Int) {
        self.member = member
        self.stateAge = stateAge
        self.attributes = attributes
        self.replicas = replicas
        self.leaders = leaders
    }
}

/// A partition's replicas, as the brokers report them.
public struct PartitionView: Hashable, Sendable {
    /// How a replica is doing.
    public enum ReplicaState: String, Hashable, Sendable {
        /// Votes and is caught up.
        case inSync
        /// Is being copied.
        case catchingUp
        /// The group counts on it, but its broker is not reached, or no fresh report says how it is.
        case missing
    }

    /// One replica.
    public struct Replica: Hashable, Sendable {
        /// The member that has it.
        public var member: MemberID
        /// Whether it votes.
        public var isVoter: Bool
        /// How it is doing.
        public var state: ReplicaState
        /// The bytes it holds.
        public var bytes: UInt64
        /// The bytes it should hold.
        public var totalBytes: UInt64
        /// Whether it is missing because its broker does not answer its agent or its leader.
        package var isUnreached = false
    }

    /// Which partition.
    public var id: PartitionID
    /// How many replicas it should have; 0 if no topic declares it.
    public var replicationFactor: Int
    /// The group's membership, from the report with the highest index; nil if no member reports it.
    public var group: GroupConfiguration?
    /// The replicas: the leader first, then voters, then learners.
    public var replicas: [Replica]
    /// Replicas on present nodes that are not in the group any more: their brokers do not know yet that they were
    /// removed, or have not deleted the data.
    public var leftovers: [Replica] = []
    /// How many replicas its broker wants; nil if the broker does not say.
    package var brokerDemand: Int?
    /// Whether its broker is reassigning it, at the request of Muster or of anyone else.
    package var isReassigning = false
    /// How its group decides.
    package var voting = ReplicaReport.Voting.promoted
    /// ``GroupStanding/minInSync``
    package var minInSync: Int?
    package var phase = GroupPhase.established
    /// Whether it is declared, and has never existed.
    var isUncreated: Bool = false
    /// The bytes that are written to it per second, averaged over some hours; nil if no broker has told that yet.
    public var traffic: UInt64?
    /// What subscribers are told. It also depends on the node's earlier views.
    package var route = Route()

    /// The leader, unless its replica is missing.
    package var presentLeader: MemberID? {
        replicas.first { $0.member == group?.leader && $0.state != .missing }?.member
    }
    /// Voters that are present and caught up.
    public var inSync: Int { replicas.count { $0.isVoter && $0.state == .inSync } }
    /// Whether fewer replicas are in sync than there should be. If no topic declares the partition, that is the number
    /// that its broker wants, or else its number of voters.
    public var isUnderReplicated: Bool { standing.isUnderReplicated }
}

/// The newest plan and how far it is.
public struct PlanView: Hashable, Sendable {
    /// How far a move is.
    public enum MoveState: String, Hashable, Codable, Sendable, CaseIterable {
        /// Not started yet; ``MoveView/wait`` says why.
        case waiting
        /// The group is being created.
        case creating
        /// The group is taking in a learner.
        case adding
        /// The learner is copying.
        case catchingUp
        /// The new replica is getting its vote.
        case promoting
        /// The old replica is being dropped.
        case removing
        /// The leader is changing.
        case transferring
        /// Done.
        case done
        /// Given up; the next plan starts from the present state.
        case failed
        /// Given up because there was no progress for too long; the next plan looks for another target.
        case stalled
        /// Given up because an operator cancelled it, or because it is not needed any more.
        case cancelled

        /// Whether nothing more happens.
        package var isOver: Bool {
            switch self {
            case .done, .failed, .stalled, .cancelled: true
            case .waiting, .creating, .adding, .catchingUp, .promoting, .removing, .transferring: false
            }
        }
    }

    /// One move of the plan.
    public struct MoveView: Hashable, Sendable {
        /// The move, with its reasons. Node ids are member names.
        public var move: Move
        /// How far it is.
        public var state: MoveState
        /// The bytes copied so far, as the receiving node reports them.
        public var bytesDone: UInt64
        /// The bytes to copy.
        public var bytesTotal: UInt64
        /// How fast it copies, as the coordinator measured it some seconds ago; 0 if that is not known.
        public var bytesPerSecond: UInt64 = 0
        /// How long there has been no progress, as the coordinator saw it some seconds ago. Short times are shown as 0.
        public var timeWithoutProgress: Nanoseconds = 0
        /// Why it does not start, while it waits: for example `budget`, `bytes-budget`, `pace`, `recovery-first`,
        /// `target-away`, `paused`, `held`.
        public var wait: Reason?
        /// What the brokers are asked to do now, if anything.
        public var step: ReplicaStep?

        /// How long the rest of the copy takes at its present speed; nil if it copies nothing or the speed is not
        /// known.
        public var remaining: Nanoseconds? {
            guard bytesPerSecond > 0, bytesTotal > bytesDone else { return nil }
            let (high, low) = (bytesTotal - bytesDone).multipliedFullWidth(by: 1_000_000_000)
            return high >= bytesPerSecond ? .max : bytesPerSecond.dividingFullWidth((high, low)).quotient
        }
    }

    /// The epoch of the coordinator that made it.
    public var epoch: UInt64
    /// Counts the plans of that coordinator.
    public var generation: UInt64
    /// The moves, in the order in which they start.
    public var moves: [MoveView]
    /// What could not be placed, and why.
    public var refused: [Refusal]
    /// The fewest replicas that any plan would have had to copy.
    public var lowerBound: Int
    /// How many moves will follow that ``moves`` does not list yet.
    package var unlisted = 0
    /// How long all open moves take apart from their bytes.
    package var overhead: Nanoseconds = 0
}

extension PlanView {
    /// What stands for the plan of a coordinator that has made none.
    package init(emptyIn epoch: UInt64) {
        self.init(epoch: epoch, generation: 0, moves: [], refused: [], lowerBound: 0)
    }
}

extension PlanView.MoveView {
    /// A move that has not begun.
    package init(waiting move: Move, bytes: UInt64) {
        self.init(move: move, state: .waiting, bytesDone: 0, bytesTotal: bytes)
    }
}

/// The coordinator, and why it waits or why there is none.
public struct CoordinationView: Hashable, Sendable {
    /// The coordinator with the highest known epoch; nil if there is none, as far as this node can tell: it has not
    /// been heard of lately, or its majority has not answered.
    public var coordinator: MemberID?
    /// The last known coordinator, if ``coordinator`` is nil.
    public var lastCoordinator: MemberID?
    /// How long there has been no majority, or how long the coordinator has not been heard of; nil if neither is the
    /// case, or if it is not known.
    public var silence: Nanoseconds?
    /// Its epoch.
    public var epoch: UInt64 = 0
    /// Whether this node is the coordinator.
    public var isLocal = false
    /// Why no plan is being made, or what it leaves out: for example `no-quorum`, `no-coordinator`, `mass-failure`,
    /// `paused`, `rolling-back`, `rolled-back`, `waiting-for-members`, `stabilizing`, `recover-delay`,
    /// `unconfirmed-death`, `agent-missing`, `maintenance`, `flapping`. These are the coordinator's holds. If none is
    /// known, they are what this node sees itself.
    public var holds: [HoldView] = []
    /// How long there has been no majority of the voters, as far as this node can tell; nil while there is one, or if
    /// no voters are configured. Without a majority there is no coordinator.
    public var quorumLost: Nanoseconds?
    /// The highest epoch this node promised as a voter.
    public var promisedEpoch: UInt64 = 0
    /// Whether the voters have changed a moment ago, so that the new ones may still be electing.
    var isHandingOver = false

    /// Creates an empty view.
    public init() {}
}

extension MemberView {
    /// What it says is wrong with it.
    var troubles: NodeAttributes.Troubles { attributes?.troubles ?? NodeAttributes.Troubles() }
}
