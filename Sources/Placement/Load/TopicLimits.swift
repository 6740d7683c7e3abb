/// How many replicas, or leaders, of each topic a node should have.
///
/// A topic's shares follow the weights, as far as capacities, failure domains and rules allow. Moves between nodes that
/// receive do not change them.
struct TopicLimits {
    /// The limits of one topic on one node.
    struct Band {
        /// The share, rounded down and up.
        let low, high: Int32
        let least, most: Int32

        /// Allows `gap` items around the rounded share, or a tenth if that is more. A small share may be missed by
        /// half, and two items are never too many unless `gap` is 0.
        ///
        /// - Parameter share: in `Shares.fraction`.
        init(share: Int64, gap: Int32) {
            func down(_ tenths: Int64) -> Int32 { Int32(share * tenths / (10 * Shares.fraction)) }
            func up(_ tenths: Int64) -> Int32 {
                Int32((share * tenths + 10 * Shares.fraction - 1) / (10 * Shares.fraction))
            }
            (low, high) = (down(10), up(10))
            least = max(down(5), min(low - gap, up(9)))
            most = max(gap > 0 ? 2 : 1, min(up(15), max(high + gap, down(11))))
        }
    }

    /// All that the shares of a topic depend on. Most topics have the same as many others.
    private struct Shape: Hashable {
        /// The class of each partition.
        var classes: ArraySlice<Int32>
        /// The node of each item that stays on a node without a share.
        var fixed: [Int32] = []
        var items: Int64 = 0
        /// How many items a node may be away from its rounded share.
        var gap: Int32
    }

    /// The partitions of each topic that has limits. A topic with one or two partitions has none, and the limits of
    /// the nodes' counts cover a cluster's only topic.
    private(set) var topics: [Range<Int>] = []
    /// Where the bands of each topic begin; -1 if it has none.
    private var rows: [Int] = []
    private var bands: [Band] = []

    /// Limits no topic.
    init() {}

    /// O(replicas + different topics × nodes).
    init(_ draft: Draft, _ loads: PartitionLoads, _ role: Load.Role) {
        let weights = NodeLoads.weights(in: draft.topology, role)
        var known: [Shape: Int] = [:]
        rows = [Int](repeating: -1, count: draft.catalog.topics)
        for partitions in draft.catalog.partitionsByTopic where partitions.count > 2 && draft.catalog.topics > 1 {
            var shape = Shape(classes: draft.catalog.class[partitions], gap: Self.gap(for: partitions, loads, role))
            for node in role == .replica ? draft.slots[draft.range(of: partitions)] : draft.leader[partitions]
            where node >= 0 && draft.topology.keeps[Int(node)] {
                shape.items += 1
                if weights[Int(node)] == 0 { shape.fixed.append(node) }
            }
            shape.fixed.sort()
            let row = known[shape] ?? bands.count
            if row == bands.count {
                known[shape] = row
                bands += Self.shares(of: shape, weights, draft, loads, role).ideal.map {
                    Band(share: $0, gap: shape.gap)
                }
            }
            rows[Int(draft.catalog.topic[partitions.lowerBound])] = row
            topics.append(partitions)
        }
    }

    @inline(__always)
    subscript(topic: Int32, node: Int32) -> Band? {
        topics.isEmpty || rows[Int(topic)] < 0 ? nil : bands[rows[Int(topic)] + Int(node)]
    }

    /// How many items of a topic a node may be away from its rounded share.
    ///
    /// Leaders move without a copy, so they are kept closer. If no traffic is known, nothing else tells a busy leader
    /// from an idle one. So a topic whose partitions have at least twice the mean size gets no gap.
    private static func gap(for partitions: Range<Int>, _ loads: PartitionLoads, _ role: Load.Role) -> Int32 {
        guard role == .leader else { return 2 }
        guard loads.largest.traffic == 0 else { return 1 }
        let bytes: Int64 = partitions.reduce(0) { $0 + loads[$1, .replica].bytes }
        return bytes >= 2 * loads.mean * Int64(partitions.count) ? 0 : 1
    }

    private static func shares(
        of shape: Shape, _ weights: [Int64], _ draft: Draft, _ loads: PartitionLoads, _ role: Load.Role
    ) -> Shares {
        let topology = draft.topology
        let permits = role == .replica ? draft.rules.permits : draft.rules.permitsLeader
        var nodes = [Int64](repeating: 0, count: topology.count)
        var domains = [Int64](repeating: 0, count: topology.domains)
        var rest = shape.classes
        while let kind = rest.first.map(Int.init) {
            let count = rest.prefix { $0 == kind }.count
            rest.removeFirst(count)
            let row = Int(draft.catalog.classes[kind].rules) * topology.count
            for node in nodes.indices where weights[node] > 0 && (draft.rules.isEmpty || permits[row + node]) {
                nodes[node] += Int64(count)
            }
            for domain in domains.indices { domains[domain] += Int64(count) * Int64(draft.limits.limit(kind, domain)) }
        }
        for node in nodes.indices {
            nodes[node] = min(nodes[node], loads.room(topology.capacity[node]) * shape.items / PartitionLoads.whole)
        }
        for node in shape.fixed { nodes[Int(node)] += 1 }
        return Shares(
            of: shape.items,
            within: Shares.Limits(
                parent: topology.parent, home: topology.home, domainCapacity: domains, weight: weights,
                nodeCapacity: nodes,
                domainFloor: role == .replica
                    ? draft.limits.floors { kind in Int64(shape.classes.count { Int($0) == kind }) } : []))
    }
}
