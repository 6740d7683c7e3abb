public import SWIM

/// The settings of one node of a cluster.
public struct ClusterConfiguration: Hashable, Codable, Sendable {
    /// The membership protocol's parameters.
    public var membership = MembershipConfiguration()
    /// What this node publishes about itself.
    public var attributes = NodeAttributes()
    /// Whether this node publishes its attributes. If not, a node that hosts nothing and coordinates nothing replicates
    /// no state at all. This is for measurements of the membership protocol by itself.
    package var publishesAttributes = true
    /// Whether the driver sends datagrams before ``ClusterEffects/persisted`` is on disk, and says when it is.
    package var confirmsSaves = false
    /// The names of the nodes that elect the coordinator by majority: 1, 3 or 5 of them. They must be equal on every
    /// node.
    ///
    /// Empty: this node never plans and never votes.
    public var voters: [String] = []
    /// The topics that should exist. The coordinator uses its own list, so give every voter the same.
    ///
    /// A topic's name has 1 to 255 bytes, and a replication factor is 1 to 64. Topics beyond these limits are not
    /// placed.
    public var topics: [TopicDeclaration] = []
    /// Patterns for the names of topics that are managed although ``topics`` does not declare them; `*` stands for any
    /// text. Their partitions should have as many replicas as their broker says. Give every voter the same patterns.
    ///
    /// Empty: only declared topics are managed. `["*"]`: everything that brokers report. `["*", "!tmp.*"]`: everything
    /// but the topics that fit `tmp.*`.
    public var managedPatterns: [String] = []
    /// What only the broker does with topics; nil if it follows Muster's declarations, or if that is not known.
    package var brokerTopics: BrokerTopics?
    /// The first plan waits until this many members are alive.
    public var expectedMembers = 1
    /// How long a member must be dead before its replicas are placed elsewhere.
    public var recoverAfter: Nanoseconds = .seconds(15 * 60)
    /// How many voters, the coordinator included, must see a member as dead before its replicas are placed elsewhere. A
    /// majority of the voters is always enough.
    public var recoverConfirmations = 2
    /// If more than this percentage of the members is missing at once, nothing moves: the fault is probably in the
    /// network. Of this limit and ``massFailureRacks`` the larger one applies.
    public var massFailurePercent = 10
    /// The same limit in racks: as many members as this number of the largest racks have together. A rack is an
    /// innermost failure domain.
    public var massFailureRacks = 1
    /// Nothing moves unless more than this percentage of the known members is present.
    public var minimumPresentPercent = 50
    /// A member that departs more often than this within ``flapWindow`` is flapping, like one that fails a second time.
    /// It keeps its replicas, and gets no leaders, and no new replicas while another node is free. 0: no member is ever
    /// flapping.
    public var flapDepartures = 3
    /// The time within which a member's departures are counted.
    public var flapWindow: Nanoseconds = .seconds(10 * 60)
    /// How long such a member must neither go nor return before it gets new replicas again.
    public var flapQuiet: Nanoseconds = .seconds(10 * 60)
    /// How long the first plan waits for a member that has not reported what it holds. Plans also treat a dead member
    /// as present for this long, which is about the time of a restart.
    public var reportPatience: Nanoseconds = .seconds(60)
    /// How long the member list and the reports must be unchanged before a plan is made.
    public var stabilize: Nanoseconds = .seconds(3)
    /// How many partitions may change at once in the whole cluster.
    public var maximumMoves = 50
    /// How many replicas one node may receive at once.
    public var maximumMovesIn = 2
    /// How many replicas may be copied from one node at once. A replica is copied from its group's leader.
    public var maximumMovesOut = 4
    /// How many replicas the nodes of one rack, which is the innermost failure domain, may receive at once.
    public var maximumRackMovesIn = 20
    /// How many replicas may be copied from the nodes of one rack at once.
    public var maximumRackMovesOut = 20
    /// How many bytes per second all moves together may copy; 0: as many as the nodes have to spare.
    ///
    /// A move starts once enough time has passed to pay for the bytes of the moves before it, and no single copy may be
    /// faster than this. A recovery does not wait for the bytes of other moves.
    public var maximumBytesPerSecond: UInt64 = 0
    /// How much of each limit on moves and replicas is kept for recoveries, in percent.
    ///
    /// Other moves never use this part, so that no recovery waits for their copies to end. While other moves wait,
    /// recoveries use no more than this part.
    public var recoveryShare = 50
    /// A move without progress for this long is given up, and planned again with another target.
    public var stallAfter: Nanoseconds = .seconds(600)
    /// How often the coordinator renews its majority. It plans only while its last renewal is younger than three of
    /// these intervals.
    public var renewInterval: Nanoseconds = .seconds(2)
    /// How often updates of the replicated state are sent while there are any.
    public var gossipInterval: Nanoseconds = .milliseconds(200)

    /// How much the coordinator may do by itself. While voters differ, the most careful one counts. The default
    /// is ``Act/onEvents``.
    public var act: Act = .onEvents
    /// What balancing evens out. The coordinator's own setting counts, so give every voter the same.
    public var balance: Balance = .counts
    /// How long the load must be uneven before it is balanced, with ``Balance/load``.
    public var balanceAfter: Nanoseconds = ClusterConfiguration.usualBalanceAfter
    /// Patterns for the names of topics that balancing leaves alone, as in ``managedPatterns``. They are still repaired
    /// and drained.
    public var unbalancedPatterns: [String] = []
    /// Only simulations change this.
    package var scale = Scale()

    package static let usualBalanceAfter: Nanoseconds = .seconds(30 * 60)

    /// Creates the default configuration.
    public init() {}

}
