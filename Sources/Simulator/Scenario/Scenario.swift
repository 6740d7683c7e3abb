package import Cluster
import Placement

/// An experiment: a cluster, what happens to it, and what must hold.
///
/// Scenarios are read from files (see <doc:Scenarios> for the format) or, within this package, built in code. All
/// randomness comes from the seed of a run, not from the scenario.
public struct Scenario: Sendable {
    /// A short name, for reports.
    public package(set) var name: String
    /// What it shows, in a sentence.
    public package(set) var about: String
    /// The seeds that the file names, in order. Never empty.
    public package(set) var seeds: [UInt64] = [1]

    /// When the run ends, in nanoseconds of virtual time.
    package var until: UInt64
    /// Whether the run ends earlier once nothing more happens in it.
    package var endsSettled = false
    /// When the cluster is expected to have formed. Expectations start here unless they say otherwise.
    package var warmup: UInt64 = 0
    /// When all faults end, in nanoseconds, if the file says so.
    package var quietAt: UInt64?
    /// Whether datagrams are sealed as between real nodes.
    package var isSealed = false
    /// Whether the file asks for sealing; nil if it does not say.
    var sealsByFile: Bool?
    /// Whether nodes have identity keys. Matters in sealed runs only.
    var hasIdentities = false
    /// The highest number of a key in the file: `k1`, `k2` and so on.
    var keyCount = 1
    /// All nodes, including those that join later, in the order of their numbers.
    package var nodes: [NodeDeclaration]
    /// How the nodes are configured, apart from their racks.
    package var configuration: ClusterConfiguration = Scenario.defaultConfiguration
    /// The nodes, by index, through which the others join.
    package var joinThrough: [Int] = [0]
    /// The nodes start at random times within this many nanoseconds.
    package var joinOver: UInt64 = 1_000_000_000
    /// Whether the run begins with a formed, idle cluster instead of letting the nodes join.
    package var startsFormed = false
    /// Whether the data of a list of topics is in place when the run begins; nil: if it is too much to copy in time.
    var startsInPlace: Bool?
    /// How the brokers beside the nodes behave.
    package var brokers = BrokerModel()

    /// Says what is wrong in the view of an agent, for a run that does not recover.
    package var explain: @Sendable (ClusterView) -> [String] = { view in
        ClusterHealth(view).faults.map(\.reason.text) + view.coordination.holds.filter { !$0.isTrouble }.map(\.text)
    }
    /// Whether the file lists the nodes by name.
    var hasListedNodes = false

    var link = LinkModel()
    /// How much each node can send per second, over all links; nil: unlimited.
    var uplink: Bandwidth?
    /// How long nodes need to process what they receive; nil: no time.
    var service: ServiceModel?
    /// How many datagrams can wait for a paused or busy node. Further ones are dropped.
    var inboxLimit = 512
    /// How late timers fire; nil: on time.
    var timerLateness: LatencyModel?
    var generators: [FaultGenerator] = []
    var linkOverrides: [SimulatedNetwork.Override] = []
    var timeline: [Fault] = []
    var expectations: [Expectation] = []
    /// In the twin of another run: the faults of that run.
    var script: FaultScript?

    /// Roughly how many bytes a run needs once all nodes know each other, and the partitions of a table.
    package var expectedMemory: Int { nodes.count * (400 * nodes.count + 3_000 * brokers.placed.count) }

    /// The topics that are in no node's configuration file, because operators declare them while the cluster runs.
    var agreedTopics: [String] {
        timeline.compactMap { if case .declare(let topic, _) = $0.action { topic } else { nil } }
    }

    /// The topics whose groups applications create while the cluster runs.
    var laterTopics: [String] {
        timeline.compactMap { if case .createGroups(let topic) = $0.action { topic } else { nil } }
    }

    /// The partitions of all topics.
    package var partitionTotal: Int { configuration.topics.reduce(0) { $0 + $1.partitions } }

    /// The least memory that a run needs, in bytes: one word for what each node knows of each other one, and each agent's row
    /// for each partition.
    package var leastMemory: UInt64 {
        let (members, rows) = (nodes.count * nodes.count, nodes.count(where: \.isInitial) * partitionTotal)
        return UInt64(members) * 4 + UInt64(rows) * 256
    }

    /// A node of the scenario.
    package struct NodeDeclaration: Hashable, Sendable {
        /// Its name.
        package var name: String
        /// Its failure domain, if it has one.
        package var rack: String?
        /// Its availability zone, if it has one.
        package var zone: String?
        /// Its failure domains, if the file lists them.
        var path: [String]?
        /// Its failure domains, outermost first.
        var domain: [String] { path ?? [zone, rack].compactMap(\.self) }
        /// Where its identity, address and name come from.
        var origin = Origin.member
        /// Whether it has the identity of another node.
        package var isTwin: Bool {
            switch origin {
            case .twin, .clone: true
            case .stranger(let stranger): stranger.claimed != nil
            default: false
            }
        }

        /// Whether it does not belong to the cluster.
        package var isStranger: Bool { if case .stranger = origin { true } else { false } }

        /// The source of a node's identity, address and name. Indices refer to other nodes.
        enum Origin: Hashable, Sendable {
            /// All three are its own.
            case member
            /// The address and the name of another node, with an identity of its own.
            case newIdentity(of: Int)
            /// The identity and the name of another node, with an address of its own.
            case twin(of: Int)
            /// The identity of another node, with a name and an address of its own.
            case clone(of: Int)
            /// The name of another node, with an identity and an address of its own.
            case namesake(of: Int)
            /// It does not belong to the cluster.
            case stranger(Stranger)
        }

        /// Whether it starts with the run. Other nodes start when the timeline says so.
        package var isInitial: Bool
        /// Settings that differ from those of the other nodes.
        var own = OwnSettings()
    }

    /// Settings of one node; nil: the same as on all nodes.
    struct OwnSettings: Hashable, Sendable {
        /// The nodes through which it joins, by index.
        var seeds: [Int]?
        /// The names of the voters.
        var voters: [String]?
        /// Its weight (share of the load), in thousandths.
        var weight: UInt32?
        /// How many bytes of replicas it can hold.
        var capacity: UInt64?
        /// The size of its broker's disk in bytes, and the free space at which that broker's own limit strikes.
        var disk: UInt64?
        var reserve: UInt64?
        /// The bytes of other data than replicas on that disk.
        var used: UInt64?
        /// The rack in its agent's settings.
        var domain: String?
        /// Whether it has a broker.
        var hasBroker: Bool?
    }

    /// How long a node's processor takes, in nanoseconds. It does one thing at a time.
    struct ServiceModel: Hashable, Sendable {
        /// For a datagram.
        var perMessage: UInt64 = 20_000
        /// For all timers that are due at one time.
        var perTimer: UInt64 = 20_000
    }

    /// How the brokers beside the nodes behave.
    package struct BrokerModel: Hashable, Sendable {
        /// How fast one node receives replicas, in bytes per second for all of them together. It sends at the same
        /// rate.
        package var bandwidth: UInt64 = 100_000_000
        /// How often a broker reports even if nothing has changed, in nanoseconds.
        package var reportInterval: UInt64 = 2_000_000_000
        /// How long a voter waits without hearing from its leader before it stands for election, in nanoseconds.
        ///
        /// Nil: there are no elections. Such groups get a leader when the coordinator names one.
        package var election: UInt64? = 2_000_000_000
        /// Which parts of the broker contract they enforce.
        package var contract = Contract.all
        /// Whether they are brokers that were not written for Muster: applications create the groups, all through one
        /// node, and a replica votes as soon as it is added.
        package var areForeign = false
        /// How the groups of foreign brokers decide about their members.
        package var voting = ReplicaReport.Voting.atOnce
        /// The broker that foreign ones behave like, if the file names one.
        var likeness: Kind?
        /// Whether the adapters can stop a change that the broker is making, where the broker can.
        var cancels = true
        /// False: the adapters report a version that cannot move replicas safely.
        var movesSafely: Bool = true
        /// Whether the adapters can make their brokers slow copies down; nil: the brokers cannot.
        var throttles: Bool?
        /// A node's followers fall behind while it sends copies faster than this, in bytes per second; nil: never.
        var spare: UInt64?
        /// For how many nanoseconds an answer waits on a link that a copy fills; nil: not at all.
        var queueing: UInt64?
        /// Whether such a copy also holds up everything else between its two brokers.
        var hasHeadOfLineBlocking: Bool = false
        /// Whether a copy is sent as a snapshot, of whose progress the leader knows nothing.
        var sendsSnapshots: Bool = false
        /// Whether the adapters report how much their own replicas have stored.
        var tellsProgress: Bool = true
        /// The topics to which no application writes.
        var idleTopics: [String] = []
        /// The nodes whose brokers run from the start without an agent.
        var agentless: [Int] = []
        /// The topics that the adapters cannot see.
        var hiddenTopics: [String] = []
        /// The most bytes of all replicas together; nil: no limit.
        var account: UInt64?
        var reservations: Reservations?
        /// The topics that are only in memory.
        var volatileTopics: [String] = []
        /// What the agents' files declare, although applications create the groups.
        var declaredTopics: [TopicDeclaration] = []
        /// How many replicas of a group must be in sync for writes; nil: the brokers do not tell.
        var needs: Int?
        /// Whether writes need no more replicas than a group has, as with Kafka since 3.7.
        var capsNeeds = false
        /// Whether a drained broker like Kafka's is a cordoned one also with agents, and not one that shuts down.
        var drainsAreCordons: Bool = false
        /// Whether brokers like NATS keep a dead member until its replacement has caught up.
        var keepsDeadMembers = false
        /// Whether an agent sees its broker's connection close.
        var tellsStops: Bool = true
        /// The nodes that form the brokers' own quorum.
        var quorum: [Int] = []
        /// Whether the brokers change no group while that quorum lacks a majority.
        var needsQuorum = false
        /// The nodes of a stream that Muster only watches.
        var journal: [Int] = []
        /// The members of all consumers. Each leads one at first.
        var consumers: [Int] = []
        /// Each of these nodes has a durable, unreplicated consumer of each of its groups in these topics.
        var loneConsumerNodes: [Int] = []
        var loneConsumerTopics: [String] = []
        /// Whether each adapter shows all groups, or only those of its own node.
        var showsAll = true
        /// Whether each adapter reports the run of its broker.
        var tellsRuns = true
        /// Whether a restarted broker wins the elections of some groups that have healthy leaders.
        var campaigns = false
        /// Whether each adapter shows a group as its leader sees it.
        var relays = true
        /// Whether applications spread new groups over all brokers. Otherwise the first ones get them.
        var spreads = false
        /// The size of each broker's disk in bytes; nil: the brokers do not tell their room.
        var disk: UInt64?
        /// Nil unless each broker has several. ``disk`` is their sum.
        var disks: Disks?
        /// Whether the brokers tell their racks, and the agents' settings have none.
        var tellsRacks = false
        /// Whether those racks are inferred, and only by agents that have restarted.
        var infersRacks = false
        /// The topics that require a tag, and the nodes that have it.
        var taggedTopics: [String] = []
        var taggedNodes: [Int] = []
        /// Whether each look is followed by the question what the agent would make of random steps.
        var getsStraySteps = false
        /// The size of one replica of each topic, in bytes, in the order of the declarations.
        package var topicBytes: [UInt64] = []
        var topicLoads: [TopicLoad] = []
        /// The partitions of a file that has a table of them. It has no ``topicBytes`` then.
        var placed: [PlacedPartition] = []
        /// The sets of nodes to which some of them are confined.
        var confinements: [[Int]] = []

        /// The broker that foreign ones behave like; nil for brokers that were written for Muster.
        package var foreignName: String? { areForeign ? kind.rawValue : nil }

        /// The word for `like`, if the file has one.
        package var likenessName: String? { likeness?.rawValue }

        /// The broker that foreign ones behave like.
        var kind: Kind { likeness ?? (voting == .none ? .kafka : .rabbitmq) }
        /// Whether a new member votes only once it has caught up.
        var votesAfterCopy: Bool { likeness == .rabbitmq }
        /// How long a foreign broker takes to notice that it does not reach another one, in nanoseconds.
        var notice: UInt64 { election ?? 2_000_000_000 }

        /// The real brokers that simulated ones are modelled on.
        enum Kind: String, CaseIterable, Hashable, Sendable {
            case kafka, rabbitmq, nats
        }

        /// Which parts of the broker contract are enforced.
        package enum Contract: String, CaseIterable, Hashable, Sendable {
            /// All of it.
            case all
            /// Only epoch, index and voters are compared. If they match, every step is carried out.
            case fence
            /// Every step is carried out.
            case none
        }
    }

    /// A cluster of equal nodes on a quiet network, without faults or expectations.
    ///
    /// - Parameters:
    ///   - name: The name in reports.
    ///   - nodeCount: How many nodes there are. They are called `n1`, `n2` and so on.
    ///   - racks: The number of racks, `r1` and so on, to which nodes are assigned in turn. 0: no racks.
    ///   - until: When the run ends, in nanoseconds.
    package init(name: String, nodeCount: Int, racks: Int = 0, until: UInt64) {
        precondition(nodeCount > 0, "a cluster has nodes")
        self.name = name
        about = ""
        self.until = until
        nodes = (0..<nodeCount).map {
            NodeDeclaration(name: "n\($0 + 1)", rack: racks > 0 ? "r\($0 % racks + 1)" : nil, isInitial: true)
        }
        configuration.expectedMembers = nodeCount
    }
}
