/// A partition and its replicas, as the brokers report them.
public struct PartitionRecord: Hashable, Codable, Sendable {
    /// The role of a replica.
    public enum Role: String, Hashable, Codable, Sendable, CaseIterable {
        /// Accepts the writes.
        case leader
        /// Votes, and copies from the leader.
        case follower
        /// Copies from the leader without a vote.
        case learner
    }

    /// The state of a replica.
    public enum ReplicaState: String, Hashable, Codable, Sendable, CaseIterable {
        /// Has all committed data.
        case inSync
        /// Is still copying.
        case catchingUp
        /// Is a member of the group, but its node is away or does not report the replica.
        case missing
    }

    /// The state of the partition: the worst one that applies.
    public enum Condition: String, Hashable, Codable, Sendable, CaseIterable {
        /// The partition has a leader, and all of its replicas in sync.
        case ok
        /// Some replicas are missing or not in sync. ``PartitionRecord/takesWrites`` tells whether too many are.
        case underReplicated
        /// No present member leads the partition.
        case leaderless
        /// The partition does not exist yet, as far as is known.
        case absent
        /// No majority of the voters is present: the partition accepts no writes, and its replicas cannot be moved.
        case withoutMajority
        /// No voter is present.
        case withoutReplica
    }

    /// Data of a replica that was removed from the group.
    public struct Leftover: Hashable, Codable, Sendable {
        /// The member's name.
        public var member: String
        /// The bytes that it has.
        public var bytes: UInt64

        /// Creates a leftover.
        public init(member: String, bytes: UInt64) {
            self.member = member
            self.bytes = bytes
        }
    }

    /// One replica.
    public struct Replica: Hashable, Codable, Sendable {
        /// The name of the member that holds the replica; the member's identity if its name is not known.
        public var member: String
        /// The replica's role.
        public var role: Role
        /// The replica's state.
        public var state: ReplicaState
        /// The bytes that it has.
        public var bytes: UInt64
        /// The bytes that the replica should have.
        public var totalBytes: UInt64

        /// Creates a replica.
        public init(member: String, role: Role, state: ReplicaState, bytes: UInt64, totalBytes: UInt64) {
            self.member = member
            self.role = role
            self.state = state
            self.bytes = bytes
            self.totalBytes = totalBytes
        }
    }

    /// The topic's name.
    public var topic: String
    /// The partition's index within the topic, from 0.
    public var index: Int
    /// How many replicas it should have; 0 if no topic declares it.
    public var replicationFactor: Int
    /// The name of the leader, if one is reported and present.
    public var leader: String?
    /// The replicas: the leader first, then followers, then learners.
    public var replicas: [Replica]
    /// How many voters are present and have all data.
    public var inSync: Int
    /// Whether fewer replicas are in sync than there should be.
    public var underReplicated: Bool
    /// The state of the partition.
    public var condition: Condition
    /// Data of replicas that were removed from the group. The brokers may be about to delete it.
    public var leftovers: [Leftover]
    /// The members with a replica whose agents are not responding: the state of their brokers is not known. Nil if
    /// there are none.
    public var away: [String]?
    /// The largest coordinator's epoch from which the group has accepted a step.
    public var epoch: UInt64
    /// A number that rises with every change of the group's members or leader.
    public var configIndex: UInt64
    /// The bytes that are written to it per second, averaged over some hours. Nil if no broker has reported it.
    public var traffic: UInt64?
    /// Whether it accepts writes.
    public var takesWrites: Bool?
    /// How many replicas must be in sync for a write: their majority, or the broker's minimum.
    public var neededForWrites: Int?

    /// Creates a record.
    public init(
        topic: String, index: Int, replicationFactor: Int, leader: String?, replicas: [Replica], inSync: Int,
        underReplicated: Bool, epoch: UInt64, configIndex: UInt64, leftovers: [Leftover] = []
    ) {
        self.topic = topic
        self.index = index
        self.replicationFactor = replicationFactor
        self.leader = leader
        self.replicas = replicas
        self.inSync = inSync
        self.underReplicated = underReplicated
        self.leftovers = leftovers
        let voters = replicas.filter { $0.role != .learner }
        let present = voters.count { $0.state != .missing }
        condition =
            if voters.isEmpty {
                .absent
            } else if present == 0 {
                .withoutReplica
            } else if present * 2 <= voters.count {
                .withoutMajority
            } else if leader == nil {
                .leaderless
            } else {
                underReplicated ? .underReplicated : .ok
            }
        self.epoch = epoch
        self.configIndex = configIndex
    }

    /// `topic/index`.
    public var name: String { "\(topic)/\(index)" }

    /// Whether the last known leader's agent is away: that broker may still lead.
    package var isLeaderUnknown: Bool {
        guard leader == nil, let away else { return false }
        return replicas.contains { $0.role == .leader && away.contains($0.member) }
    }
}
