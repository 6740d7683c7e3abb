/// How even the load of an assignment is: for each load, the most that a node has in relation to its share.
///
/// All figures are in thousandths, so 1000 is even. They are 1000 too if no partition has any of a load. Only nodes
/// that may receive replicas count.
///
/// The shares are those of a plan by load. They follow the weights, as far as capacities, failure domains and rules
/// allow. So the nodes of a small rack that has to hold a replica of everything have larger shares.
package struct LoadBalance: Hashable, Sendable {
    /// A load that a single partition can make uneven.
    package enum Kind: Hashable, Sendable, CaseIterable {
        case bytes, traffic, leaderTraffic
    }

    /// The sizes of the replicas.
    package private(set) var bytes: Int = 1000
    /// What is written to the replicas.
    package private(set) var traffic: Int = 1000
    /// What is written to the partitions that a node leads.
    package private(set) var leaderTraffic: Int = 1000
    /// The number of replicas.
    package private(set) var replicas: Int = 1000
    /// The number of leaders.
    package private(set) var leaders: Int = 1000
    /// The bytes of the emptiest node.
    package private(set) var leastBytes: Int = 1000
    private var floors: [Kind: Int] = [:]

    /// Measures an assignment. Input that the planner rejects counts as even, because no plan can change it.
    /// O(replicas).
    ///
    /// - Parameter rules: the rules of the plans. Without them, a node that may not lead makes the others look
    ///   overloaded.
    package init(nodes: [Node], partitions: [Partition], rules: [PlacementRule] = []) {
        guard let draft = try? Assignment(nodes: nodes, partitions: partitions, policy: Policy(rules: rules)).draft
        else { return }
        let loads = PartitionLoads(draft.catalog, nodes: draft.topology.count)
        let (held, led) = (NodeLoads(draft, loads, .replica), NodeLoads(draft, loads, .leader))
        func ratios(_ part: Load.Part, _ nodes: NodeLoads) -> [Int] {
            draft.topology.members.map { nodes.ratio(part, on: Int($0)) }
        }
        bytes = ratios(.bytes, held).max() ?? 1000
        traffic = ratios(.traffic, held).max() ?? 1000
        leaderTraffic = ratios(.traffic, led).max() ?? 1000
        replicas = ratios(.count, held).max() ?? 1000
        leaders = ratios(.count, led).max() ?? 1000
        leastBytes = ratios(.bytes, held).min() ?? 1000
        floors = [
            .bytes: held.ratioOfLargest(.bytes, in: loads), .traffic: held.ratioOfLargest(.traffic, in: loads),
            .leaderTraffic: led.ratioOfLargest(.traffic, in: loads),
        ]
    }

    /// The figure for a load.
    package subscript(kind: Kind) -> Int {
        switch kind {
        case .bytes: bytes
        case .traffic: traffic
        case .leaderTraffic: leaderTraffic
        }
    }

    /// The figure below which no plan gets, because of the largest partition. At least 1000.
    package func floor(of kind: Kind) -> Int { max(1000, floors[kind] ?? 0) }
}
