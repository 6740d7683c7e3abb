import Placement

/// What a plan was made from. Another plan is made only when something of this changes.
struct PlanBasis: Equatable, Codable {
    /// One of ``partitions`` that is planned with more replicas than its broker wants, and that lower number.
    struct Grown: Equatable, Codable {
        var place: Int
        var replicationFactor: Int
    }

    var nodes: [Node] = []
    var partitions: [Partition] = []
    var grown: [Grown] = []
    /// What the topics demand.
    var constraints: [PlacementRule] = []
    /// The topics that balancing leaves alone.
    var unbalancedTopics: [String] = []
    /// If there are any, balancing by load copies only to these nodes.
    var takers: [String] = []
    var rooms = Rooms()
    /// Whether the settings of a node contradict its broker's rack.
    var areRacksInDoubt = false
    /// Partitions with an unfinished change.
    var unfinished: [PartitionID] = []
    /// Nodes that are cordoned only because they are on probation. They get what no other node can take.
    var avoided: [String] = []
    /// What brokers have refused, or what exceeds their limits. It is heeded unless a partition has no other place.
    var refusedTargets: [PlacementRule] = []
    /// Nodes that are away for a moment. They keep what they have, but no lost replica waits for them.
    var away: [String] = []
    /// Nodes that can take nothing only for a moment, while replicas have to leave others. Those wait for them rather
    /// than share a rack. They need not be among ``nodes``.
    var expected: [Node] = []
    /// Partitions whose group cannot decide anything, or that exist and no member reports. In order.
    var refused: [Refusal] = []
    /// Partitions whose moves operators have cancelled; nil: all.
    var cancelled: [PartitionID?] = []
    /// Partitions whose goals were given up, or were reached but not enough.
    var open: [PartitionID] = []
    /// What may be done besides repairs and orders.
    var permissions = MovePermissions()
    /// Whether the load is evened out, not the counts.
    var isByLoad = false
    /// The target leaves out a planned move that may become possible although no other input changes. This flag makes
    /// the next input differ, so that there is another plan.
    var leavesOut = false

    /// - Complexity: O(log partitions)
    func partition(_ id: PartitionID) -> Partition? { partitions.element(id, sortedBy: \.id) }

    /// The exclusions that hold unless a partition has no other place.
    ///
    /// - Complexity: O(rules + nodes), and O(replicas) while one node is dead and another is away.
    var softRules: [PlacementRule] {
        func soft(_ rule: PlacementRule, _ reluctance: Reluctance) -> PlacementRule {
            var rule = rule
            rule.reluctance = reluctance
            return rule
        }
        let refused = refusedTargets.map { soft($0, .refused) }
        let dead = Set(nodes.lazy.filter { $0.state == .dead }.map(\.id))
        guard !away.isEmpty, !dead.isEmpty else { return refused }
        let demand = PlacementRule.Demand.exclude(away.map { .node($0) })
        // A drain may wait for these nodes. Otherwise the plan would only fill them to make up for the repairs.
        guard nodes.contains(where: { $0.state == .draining }) else {
            return refused + [soft(PlacementRule(demand), .delayed)]
        }
        let repaired = partitions.filter { $0.replicas.contains(where: dead.contains) }
        return refused + repaired.map { soft(PlacementRule($0.id, demand), .delayed) }
    }
}
