/// What a plan respects besides the nodes' states, and how hard the planner tries.
public struct Policy: Hashable, Sendable {
    /// How the planner reduces the number of moves. Both solvers reach the same evenness.
    public enum Solver: String, Hashable, Sendable, CaseIterable {
        /// The number of moves is near the lower bound, which the plan states too.
        case fast
        /// Copies the fewest replicas, then changes the fewest leaders that these replicas permit, by two minimum-cost
        /// flows. It also searches for other replicas that permit fewer changes, or more even leaders, and nearly
        /// always finds them. It is proved that there are none if the plan reaches `Plan.fewestLeaderChanges`.
        ///
        /// Among equal plans it prefers small replicas: no exchange of two replicas copies fewer bytes. This is near
        /// the least possible.
        ///
        /// With capacities this is bin packing. If the plan of the flows respects the capacities, it is used. Otherwise
        /// the plan is that of `fast`, and is proved only if it reaches the lower bound. `Plan.isOptimal` says which.
        case exact
    }

    /// What a plan by load does besides lowering the peaks.
    package struct Refinements: OptionSet, Hashable, Sendable {
        package let rawValue: UInt8

        package init(rawValue: UInt8) { self.rawValue = rawValue }

        /// Fills nodes that have less than 95 % of their share of the bytes, or 90 % of the leaders.
        package static let lifting: Refinements = Refinements(rawValue: 1)
        /// Gives each node about its share of the replicas and of the leaders of each topic.
        package static let spreadingTopics: Refinements = Refinements(rawValue: 2)
        /// Balances only if a step lowers a peak, or fills a node that has less than 90 % of its share. The finer
        /// targets then start no rebalance in a cluster whose peak no plan can lower.
        package static let onlyIfUneven: Refinements = Refinements(rawValue: 4)
    }

    /// The rules for the nodes that may hold or lead partitions. Their order does not matter, because all of them
    /// apply.
    public var rules: [PlacementRule]
    /// How the planner reduces the number of moves.
    public var solver: Solver
    /// If set, the planner evens out the load instead of the counts: bytes, traffic and the leaders' traffic. It moves
    /// replicas and leaders until no node exceeds its share by more than this many thousandths, or no step is worth its
    /// price. Counts may be a tenth above their share. Replicas that have to move are placed by load too. `solver` has
    /// no effect.
    public var loadTolerance: UInt32?
    /// Whether data may move only to spread each topic evenly over the nodes. The planner exchanges replicas one for
    /// one until nothing improves, and then leaders. Otherwise an even spread of topics only decides which replicas
    /// move if some have to.
    ///
    /// Has no effect if `loadTolerance` is set: such a plan spreads topics as far as the load allows.
    public var balancesTopics: Bool
    /// The purposes of the plan. Everything else stays as it is: with `leader` alone no replica is copied, and with
    /// `recover` alone only missing replicas are replaced. A partition whose leader is gone gets another one in any
    /// case.
    public var purposes: Set<Move.Class>

    /// How much of its capacity a node keeps free, in thousandths, when it receives replicas only to even something
    /// out.
    ///
    /// Use more than 0 if sizes change and plans are made repeatedly. Otherwise a node above its capacity gives up a
    /// replica, has fewer than the others, and gets one that just fits, until it is above its capacity again.
    public var balanceReserve: UInt32
    /// The topics that are left out of balancing, as names or as patterns in which `*` stands for any text. Their
    /// replicas and leaders move for every other purpose, and for capacities. They count towards their nodes' shares.
    package var unbalancedTopics: [String] = []
    /// If there are any, a plan by load balances only with copies to these nodes.
    package var takers: [String] = []
    /// Cordoned nodes that get a replica all the same if its partition has no other place, as ``Reluctance/doubtful``.
    package var lastResorts: [String] = []
    /// Nodes that are cordoned only for a moment. A replica that has to leave its node waits for one of them, rather
    /// than go to a worse failure domain or to an avoided node.
    package var expected: [String] = []
    /// What a plan by load does besides lowering the peaks.
    package var refinements: Refinements = [.lifting, .spreadingTopics]

    /// Creates a policy.
    public init(
        rules: [PlacementRule] = [], solver: Solver = .fast, loadTolerance: UInt32? = nil, balancesTopics: Bool = false,
        purposes: Set<Move.Class> = Set(Move.Class.allCases), balanceReserve: UInt32 = 0
    ) {
        self.rules = rules
        self.solver = solver
        self.loadTolerance = loadTolerance
        self.balancesTopics = balancesTopics
        self.purposes = purposes
        self.balanceReserve = balanceReserve
    }
}
