/// The state of an agent and its cluster, in numbers.
public struct Status: Hashable, Codable, Sendable {
    /// Members by state.
    public struct Members: Hashable, Codable, Sendable {
        /// Members that answer.
        public var alive: Int
        /// Members that did not answer, and can still refute the suspicion.
        public var suspect: Int
        /// Members that did not refute the suspicion in time.
        public var dead: Int
        /// Members that have left, and are still listed.
        public var left: Int

        /// Creates counts.
        public init(alive: Int, suspect: Int, dead: Int, left: Int) {
            self.alive = alive
            self.suspect = suspect
            self.dead = dead
            self.left = left
        }
    }

    /// Partitions by condition.
    public struct Partitions: Hashable, Codable, Sendable {
        /// All partitions that are declared or reported.
        public var total: Int
        /// Partitions with too few replicas in sync.
        public var underReplicated: Int
        /// Partitions without a present leader.
        public var leaderless: Int
        /// Partitions that have live replicas but no quorum. They are unavailable for writes, and Muster cannot repair
        /// them.
        public var withoutMajority: Int
        /// Partitions without any present voter.
        public var withoutReplica: Int
        /// Leaderless partitions with no recent report from their last leader, which may still lead. Nil if there are
        /// none.
        public var leaderUnknown: Int?
        /// Partitions that are unavailable for writes.
        public var unavailable: Int?
        /// Partitions that the broker is reassigning, for Muster, an operator or another tool. Nil if there are none.
        public var reassigning: Int?
        /// Partitions of new topics that are being created. They count as no fault. Nil if there are none.
        public var creating: Int?

        /// Creates counts.
        public init(
            total: Int, underReplicated: Int, leaderless: Int, withoutMajority: Int = 0, withoutReplica: Int = 0
        ) {
            self.total = total
            self.underReplicated = underReplicated
            self.leaderless = leaderless
            self.withoutMajority = withoutMajority
            self.withoutReplica = withoutReplica
        }
    }

    /// The coordinator and the holds.
    public struct Coordination: Hashable, Codable, Sendable {
        /// The name of the coordinator; nil if none is known, if it is gone, or if it has no majority.
        public var coordinator: String?
        /// The name of the last coordinator, if there is none now.
        public var lastCoordinator: String?
        /// The epoch of the coordinator, or of the last one.
        public var epoch: UInt64
        /// Whether this agent is the coordinator.
        public var isLocal: Bool
        /// The names of the current voters.
        public var voters: [String]?
        /// How many more voters may fail; negative if the majority is lost. Nil without voters.
        public var spareVoters: Int?
        /// For how many seconds there has been no majority of the voters, as the agent sees it; nil if there is one.
        public var quorumLostSeconds: Double?
        /// The coordinator's holds; if no coordinator is known, those that the agent finds by itself.
        public var holds: [HoldRecord]

        /// Creates a record.
        public init(
            coordinator: String?, lastCoordinator: String? = nil, epoch: UInt64, isLocal: Bool,
            quorumLostSeconds: Double? = nil, holds: [HoldRecord]
        ) {
            self.coordinator = coordinator
            self.lastCoordinator = lastCoordinator
            self.epoch = epoch
            self.isLocal = isLocal
            self.quorumLostSeconds = quorumLostSeconds
            self.holds = holds
        }
    }

    /// The progress of the newest plan.
    public struct Moves: Hashable, Codable, Sendable {
        /// Moves that have not begun, or whose next step is refused.
        public var waiting: Int
        /// Moves that are running.
        public var running: Int
        /// Moves that are done.
        public var done: Int
        /// Moves that were abandoned.
        public var failed: Int
        /// The bytes copied so far.
        public var bytesDone: UInt64
        /// The bytes to copy.
        public var bytesTotal: UInt64
        /// The rate of copying of all moves together; 0 if not known.
        public var bytesPerSecond: UInt64
        /// Steps that brokers refuse, once for each reason; nil if there are none.
        public var refused: [RefusalRecord]?
        /// Why other moves that have begun copy nothing, once for each reason; nil if there are none.
        public var blocked: [RefusalRecord]?
        /// The moves that are copying a missing replica, or are about to.
        public var repairs: Int?
        /// How long the open moves are likely to take; nil if there are none, if one is blocked, or if that is not known.
        public var remainingSeconds: Double?

        /// Creates counts.
        public init(
            waiting: Int, running: Int, done: Int, failed: Int, bytesDone: UInt64, bytesTotal: UInt64,
            bytesPerSecond: UInt64
        ) {
            self.waiting = waiting
            self.running = running
            self.done = done
            self.failed = failed
            self.bytesDone = bytesDone
            self.bytesTotal = bytesTotal
            self.bytesPerSecond = bytesPerSecond
        }
    }

    /// Datagrams since the start.
    public struct Traffic: Hashable, Codable, Sendable {
        /// Datagrams sent.
        public var packetsSent: UInt64
        /// Datagrams received, bad ones included.
        public var packetsReceived: UInt64
        /// Bytes sent, UDP headers not counted.
        public var bytesSent: UInt64
        /// Bytes received, UDP headers not counted.
        public var bytesReceived: UInt64
        /// Datagrams dropped, by reason; reasons that never occurred may be missing.
        public var dropped: [String: UInt64]

        /// Creates counts.
        public init(
            packetsSent: UInt64, packetsReceived: UInt64, bytesSent: UInt64, bytesReceived: UInt64,
            dropped: [String: UInt64]
        ) {
            self.packetsSent = packetsSent
            self.packetsReceived = packetsReceived
            self.bytesSent = bytesSent
            self.bytesReceived = bytesReceived
            self.dropped = dropped
        }
    }

    /// The version of the agent.
    public var version: String
    /// The cluster's name.
    public var cluster: String
    /// The agent's name.
    public var name: String
    /// The agent's identity.
    public var id: String
    /// The address at which the agent receives datagrams.
    public var address: String
    /// The agent's process identifier.
    public var processID: Int
    /// For how many seconds the agent has run.
    public var uptimeSeconds: Double
    /// Whether the agent has joined its cluster.
    public var ready: Bool
    /// Why the agent is not ready; nil if it is ready, or if it has only found no other member yet.
    public var unreadyReason: String?
    /// Whether the cluster is healthy, as in `muster health`; nil if the agent does not report it.
    public var healthy: Bool?
    /// The first line of `muster status`: that the cluster is healthy, or the worst problem and what to do about it. Nil if the agent
    /// does not report it.
    public var headline: String?
    /// All problems that the agent sees, the worst first, with what to do about them. Nil if the agent does not report them.
    public var problems: [String]?
    /// Problems of the agent itself that an operator should look at.
    public var warnings: [ReasonRecord]
    /// The names of up to ten absent members: they are suspect or dead, or have left and may return. Nil if there are none.
    public var absent: [String]?
    /// Absent members whose names new members have, because their hosts were reinstalled. Nil if there are none.
    public var replaced: [String]?
    /// Everything that keeps the cluster from being healthy.
    public var faults: [FaultRecord]?
    /// What an operator can do about the faults and holds.
    public var remedies: [RemedyRecord]?
    /// What the broker calls a partition: `partition`, `queue` or `stream`.
    public var noun: String?
    /// Members by state, including this one.
    public var members: Members
    /// Partitions by condition.
    public var partitions: Partitions
    /// The coordinator and the holds.
    public var coordination: Coordination
    /// The progress of the newest plan; nil if there is none yet.
    public var moves: Moves?
    /// The disks of each present member whose broker responds and has several, by the member's name. Nil if there is none.
    public var disks: [String: DisksRecord]?
    /// The automation mode of the most conservative voter: `never`, `on-events` or `always`.
    public var act: String?
    /// What waits for an operator's approval; nil if nothing does.
    public var proposal: ProposalRecord?
    /// The approval that applies, or has just ended.
    public var approval: ApprovalRecord?
    /// Replicas that the newest plan could not place, once for each reason.
    public var refused: [RefusalRecord]
    /// The operations that are active or have just ended.
    public var directives: [DirectiveRecord]
    /// A digest of the replicated state in hexadecimal; equal on agents with the same state.
    public var stateDigest: String
    /// Datagrams since the start.
    public var traffic: Traffic
    /// Counters of the membership protocol.
    public var membership: ProtocolRecord
    /// Counters of the replicated state.
    public var replication: ReplicationRecord
    /// The state of the agent's broker; nil if the agent's driver has none.
    public var broker: BrokerRecord?

    /// Creates a record.
    public init(
        version: String, cluster: String, name: String, id: String, address: String, processID: Int,
        uptimeSeconds: Double, ready: Bool, warnings: [ReasonRecord] = [], members: Members, partitions: Partitions,
        coordination: Coordination,
        moves: Moves? = nil, refused: [RefusalRecord] = [], directives: [DirectiveRecord] = [], stateDigest: String,
        traffic: Traffic,
        membership: ProtocolRecord, replication: ReplicationRecord
    ) {
        self.version = version
        self.cluster = cluster
        self.name = name
        self.id = id
        self.address = address
        self.processID = processID
        self.uptimeSeconds = uptimeSeconds
        self.ready = ready
        self.warnings = warnings
        self.members = members
        self.partitions = partitions
        self.coordination = coordination
        self.moves = moves
        self.refused = refused
        self.directives = directives
        self.stateDigest = stateDigest
        self.traffic = traffic
        self.membership = membership
        self.replication = replication
    }
}
