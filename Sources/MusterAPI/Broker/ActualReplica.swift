/// A broker's report about one replica that it holds.
public struct ActualReplica: Hashable, Codable, Sendable {
    /// The group's committed membership, as this replica knows it.
    public struct Group: Hashable, Codable, Sendable {
        /// The group's term, if it has one. Only shown; Muster makes no decisions from it.
        public var term: UInt64?
        /// The index up to which the log is committed. Only shown; Muster makes no decisions from it.
        public var commit: UInt64?
        /// A number that rises with every committed change of the members or the leader.
        public var configIndex: UInt64
        /// The members that vote, by identity.
        public var voters: [String]
        /// The members that receive the data without a vote.
        public var learners: [String]
        /// The leader; nil if there is none.
        public var leader: String?
        /// Whether a change has begun that is not committed yet. Only shown; Muster makes no decisions from it.
        public var joint: Bool?

        /// Creates a group.
        public init(
            configIndex: UInt64, voters: [String], learners: [String], leader: String?, term: UInt64? = nil,
            commit: UInt64? = nil, joint: Bool? = nil
        ) {
            self.term = term
            self.commit = commit
            self.configIndex = configIndex
            self.voters = voters
            self.learners = learners
            self.leader = leader
            self.joint = joint
        }

        private enum CodingKeys: String, CodingKey, CaseIterable {
            case term, commit, configIndex, voters, learners, leader, joint
        }

        /// Decodes a group. Unknown keys are an error.
        public init(from decoder: any Decoder) throws {
            try decoder.refuseUnknownKeys(besides: CodingKeys.self)
            let container = try decoder.container(keyedBy: CodingKeys.self)
            term = try container.decodeNumberIfPresent(forKey: .term)
            commit = try container.decodeNumberIfPresent(forKey: .commit)
            configIndex = try container.decodeNumber(forKey: .configIndex)
            voters = try container.decode([String].self, forKey: .voters)
            learners = try container.decode([String].self, forKey: .learners)
            leader = try container.decodeIfPresent(String.self, forKey: .leader)
            joint = try container.decodeIfPresent(Bool.self, forKey: .joint)
        }
    }

    /// `topic/index`.
    public var partition: String
    /// The group's membership.
    public var raft: Group
    /// The bytes that the replica has.
    public var bytes: UInt64
    /// The bytes that the leader has, as far as the replica knows.
    public var totalBytes: UInt64
    /// Whether the replica has all committed data, or lags so little that it may vote.
    public var caughtUp: Bool
    /// The bytes that arrive per second. Only shown; Muster makes no decisions from it.
    public var bytesPerSec: UInt64?
    /// The largest epoch from which the group has accepted a step.
    public var maxEpochSeen: UInt64
    /// Other members, by identity, that this replica hears now and that have all data, as far as it knows. Nil if it does not know.
    public var inSync: [String]?
    /// How many bytes have been written to the partition, counted from any start. Nil if the broker does not count
    /// them, or while the replica is being copied.
    public var written: UInt64?

    /// Creates a replica.
    public init(
        partition: String, raft: Group, bytes: UInt64, totalBytes: UInt64, caughtUp: Bool, maxEpochSeen: UInt64,
        bytesPerSec: UInt64? = nil, inSync: [String]? = nil
    ) {
        self.partition = partition
        self.raft = raft
        self.bytes = bytes
        self.totalBytes = totalBytes
        self.caughtUp = caughtUp
        self.bytesPerSec = bytesPerSec
        self.maxEpochSeen = maxEpochSeen
        self.inSync = inSync
    }

    private enum CodingKeys: String, CodingKey, CaseIterable {
        case partition, raft, bytes, totalBytes, caughtUp, bytesPerSec, maxEpochSeen, inSync, written
    }

    /// Decodes a replica. Unknown keys are an error.
    public init(from decoder: any Decoder) throws {
        try decoder.refuseUnknownKeys(besides: CodingKeys.self)
        let container = try decoder.container(keyedBy: CodingKeys.self)
        partition = try container.decode(String.self, forKey: .partition)
        raft = try container.decode(Group.self, forKey: .raft)
        bytes = try container.decodeNumber(forKey: .bytes)
        totalBytes = try container.decodeNumber(forKey: .totalBytes)
        caughtUp = try container.decode(Bool.self, forKey: .caughtUp)
        bytesPerSec = try container.decodeNumberIfPresent(forKey: .bytesPerSec)
        maxEpochSeen = try container.decodeNumber(forKey: .maxEpochSeen)
        inSync = try container.decodeIfPresent([String].self, forKey: .inSync)
        written = try container.decodeNumberIfPresent(forKey: .written)
    }
}
