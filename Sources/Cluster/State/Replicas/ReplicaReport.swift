public import Placement
public import SWIM

/// A broker's report of one replica that it holds: the actual state.
public struct ReplicaReport: Hashable, Codable, Sendable {
    // Every agent keeps a report on every replica of the cluster, so this type's size sets its memory usage. Small
    // fields fill the padding after larger ones, and what most reports lack is in `Details`.

    /// Which partition.
    public var partition: PartitionID
    /// The group's membership as this replica knows it.
    public var group: GroupConfiguration
    /// Whether the replica holds everything that is committed, verified by checksum.
    public var isCaughtUp: Bool
    /// How the members decide.
    public var voting = Voting.promoted
    private var hasPeers: Bool = false
    private var wanted: Int16?
    /// The bytes that are here.
    public var bytes: UInt64
    /// The bytes that the leader has, as far as this replica knows. Equal to `bytes` when caught up.
    public var totalBytes: UInt64
    /// The member that the broker gives the lead back to by itself; nil if it prefers none.
    public var preferredLeader: MemberID?
    private var votesAfterCopy: Bool = false
    private var needed: Int16?
    /// True if ``inSync`` is empty although the broker can tell, as when a message has an empty list.
    package var hasNoneInSync: Bool?
    /// True if the group takes no writes while a further replica catches up.
    package var copyStopsWrites: Bool?
    private var diskNumber: UInt8 = 0
    /// The voters once the broker has finished the change that it is making by itself; empty if it makes none.
    public var upcomingVoters: [MemberID] = []
    /// Members that hold everything and that the broker hears now, as far as it can tell. A leader names its
    /// followers, a follower its leader. While a member's agent is missing, this shows that its broker is healthy.
    /// Empty: the broker cannot tell. So a leader with no follower in sync names itself.
    public var inSync: [MemberID] = []
    /// Nil instead of empty, so that equal reports compare as equal.
    @Indirect private var storedDetails: Details?
    /// The average of ``written`` per second. The node publishes this in the place of the counter.
    package var traffic: UInt64?

    private struct Details: Hashable, Codable, Sendable {
        var refusal: String?
        var written: UInt64?
        var peers: Peers = Peers()
        var surplusVoters: [MemberID]?
        var position: Position?
        var soleCopies: SoleCopies?
        var nonVoters: [MemberID] = []
    }

    private var details: Details {
        get { storedDetails ?? Details() }
        set { storedDetails = newValue == Details() ? nil : newValue }
    }

    /// How many replicas the partition should have, by its broker, up to 32,767; nil: the topics decide.
    public var wantedReplicas: Int? {
        get { wanted.map { Int($0) } }
        set { wanted = newValue.map { Int16(clamping: $0) } }
    }

    /// How many replicas must be in sync for writes; nil if ``voting`` alone decides.
    package var minInSync: Int? {
        get { needed.map { Int($0) } }
        set { needed = newValue.map { Int16(clamping: $0) } }
    }

    /// The disk that has the replica, as an index of ``DiskFacts/list``; nil if the broker has only one, or does not tell.
    var disk: UInt8? {
        get { diskNumber == 0 ? nil : diskNumber - 1 }
        set { diskNumber = newValue.map { $0 &+ 1 } ?? 0 }
    }

    /// Why the broker refuses what is desired of the partition, for people; nil if it does not refuse.
    public var refusal: String? {
        get { storedDetails?.refusal }
        set { details.refusal = newValue }
    }

    /// How many bytes have been written to the partition, counted from any start; nil if the broker does not tell, or
    /// while the replica is being copied. A counter that falls has begun again.
    public var written: UInt64? {
        get { storedDetails?.written }
        set { details.written = newValue }
    }

    /// What the group's leader says of the other voters; nil if this report does not tell.
    package var peers: Peers? {
        get { hasPeers ? storedDetails?.peers ?? Peers() : nil }
        set { (hasPeers, details.peers) = (newValue != nil, newValue ?? Peers()) }
    }

    /// The voters that a move of Muster still has to remove; nil if there are none. See ``OpenMoves``.
    var surplusVoters: [MemberID]? {
        get { storedDetails?.surplusVoters }
        set { details.surplusVoters = newValue }
    }

    /// How much the replica has stored, by its own adapter; nil if it is in sync, or if the adapter cannot tell.
    var position: Position? {
        get { storedDetails?.position }
        set { details.position = newValue }
    }

    /// What only unreachable voters hold; nil if the broker knows of nothing.
    var soleCopies: SoleCopies? {
        get { storedDetails?.soleCopies }
        set { details.soleCopies = newValue }
    }

    /// Those of the group's voters that the broker lets vote only once they have caught up; nil if it lets every new member
    /// vote immediately. Unlike learners, they need no step for that.
    var nonVoters: [MemberID]? {
        get { votesAfterCopy ? storedDetails?.nonVoters ?? [] : nil }
        set { (votesAfterCopy, details.nonVoters) = (newValue != nil, newValue ?? []) }
    }

    /// A number that rises whenever a replica stores something. It compares only with the same replica's.
    struct Position: Hashable, Codable, Sendable {
        var value: UInt64
        /// Whether the previous poll had the same value. Polls may be far apart, so an old value alone proves nothing.
        var isStill: Bool
        /// Whether it has risen lately. Then data reaches the replica, whatever its leader says.
        var isRising: Bool = false
    }

    /// The other voters that are not in sync. Usually there are none, so this is cheaper to publish than ``inSync``.
    package struct Peers: Hashable, Codable, Sendable {
        /// The leader reaches them, and they lack data.
        package var behind: [MemberID] = []
        /// The leader does not reach them.
        package var unreached: [MemberID] = []
        /// They are not in sync, and the broker does not say why.
        package var omitted: [MemberID] = []

        package init() {}

        var isEmpty: Bool { behind.isEmpty && unreached.isEmpty && omitted.isEmpty }
    }

    /// How a group decides on its members.
    public enum Voting: UInt8, Hashable, Codable, Sendable {
        /// By a majority. A new member is a learner, and gets its vote by a step of its own.
        case promoted
        /// By a majority, to which a new member belongs as soon as it is added.
        case atOnce
        /// No votes are needed: one member that holds everything is enough.
        case none
    }

    /// Whether a new member votes at once instead of being a learner first: the broker was not written for Muster.
    public var votesAtOnce: Bool {
        get { voting != .promoted }
        set { voting = newValue ? .atOnce : .promoted }
    }

    /// Whether the broker has said which members are in sync.
    var tellsInSync: Bool {
        !inSync.isEmpty || hasNoneInSync == true
    }

    /// Creates a report.
    public init(partition: PartitionID, group: GroupConfiguration, bytes: UInt64, totalBytes: UInt64, isCaughtUp: Bool)
    {
        self.partition = partition
        self.group = group
        self.bytes = bytes
        self.totalBytes = totalBytes
        self.isCaughtUp = isCaughtUp
    }
}
