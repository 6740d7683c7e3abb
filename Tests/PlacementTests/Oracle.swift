import Placement

/// Finds the best result for a tiny cluster by trying everything. It is written from the definitions, without the
/// planner's code.
///
/// It does not judge nodes of weight 0 and leaders on cordoned nodes.
struct Oracle {
    struct Best: Equatable {
        var missing: Int
        var excess: Int
        /// Σ count² · (product of all weights / weight): the unevenness.
        var unevenness: Int
        /// The fewest replicas to copy among the assignments that are as good in all of the above.
        var additions: Int
    }

    let cluster: Cluster
    let receivers: [Int]
    private let scales: [Int]

    init(_ cluster: Cluster) {
        self.cluster = cluster
        let nodes = cluster.nodes
        receivers = nodes.indices.filter { nodes[$0].state == .up }
        let product = receivers.reduce(1) { $0 * Int(nodes[$1].weight / 500) }
        scales = receivers.map { product / Int(nodes[$0].weight / 500) }
    }

    private func isLive(_ node: Node) -> Bool { [.up, .cordoned, .maintenance].contains(node.state) }

    /// The fair numbers of replicas per domain, by the path's prefix. They begin at 0 if every complete partition within
    /// the maxima has the minima anyway.
    func limits(factor: Int) -> [[String]: ClosedRange<Int>] {
        var limits: [[String]: ClosedRange<Int>] = [:]
        var areMinimaImplied = true
        let live = cluster.nodes.filter(isLive)
        func share(_ prefix: [String], _ totals: ClosedRange<Int>) {
            limits[prefix] = totals
            let below = live.filter { $0.domain.starts(with: prefix) }
            let direct = below.count { $0.domain == prefix }
            let children = Array(Set(below.filter { $0.domain != prefix }.map { Array($0.domain[...prefix.count]) }))
            let members = children.map { child in below.filter { $0.domain.starts(with: child) } }
            // Every way to divide the replicas among the children, and last the nodes without a further domain.
            var ways: [[Int]] = [[]]
            for size in members.map(\.count) + repeatElement(1, count: direct) {
                ways = ways.flatMap { way in (0...size).map { way + [$0] } }
                    .filter { $0.reduce(0, +) <= totals.upperBound }
            }
            // The most even ones, and among them those with the fewest replicas that have to share a rack.
            func cost(_ way: [Int]) -> [Int] {
                [
                    way.reduce(0) { $0 + $1 * $1 },
                    zip(way, members).reduce(0) { $0 + max(0, $1.0 - Set($1.1.map(\.domain)).count) },
                ]
            }
            let best = totals.flatMap { total in
                let possible = ways.filter { $0.reduce(0, +) == total }
                let least = possible.map(cost).min { $0.lexicographicallyPrecedes($1) }
                return possible.filter { cost($0) == least }
            }
            let ranges = children.indices.map { child in best.map { $0[child] }.min()!...best.map { $0[child] }.max()! }
            let most = ranges.reduce(direct) { $0 + $1.upperBound }
            for (child, range) in zip(children, ranges) {
                if range.lowerBound > max(0, totals.lowerBound - most + range.upperBound) { areMinimaImplied = false }
                share(child, range)
            }
        }
        share([], min(factor, live.count)...min(factor, live.count))
        limits[[]] = nil
        return areMinimaImplied ? limits.mapValues { 0...$0.upperBound } : limits
    }

    /// How far some replicas are from the fair numbers.
    func excess(_ holders: [Int], _ limits: [[String]: ClosedRange<Int>]) -> Int {
        limits.reduce(0) { sum, limit in
            let count = holders.count { cluster.nodes[$0].domain.starts(with: limit.key) }
            return sum + max(0, count - limit.value.upperBound) + max(0, limit.value.lowerBound - count)
        }
    }

    /// How much the soft rules object to a new replica on a node.
    private func reluctance(_ id: PartitionID, _ node: Int) -> Int {
        cluster.policy.rules.filter { ($0.topic ?? id.topic) == id.topic && ($0.index ?? id.index) == id.index }
            .filter { !$0.demand.permits(cluster.nodes[node]) }.map { Int($0.reluctance?.rawValue ?? 0) }.max() ?? 0
    }

    /// The result that no plan can beat.
    func best() -> Best {
        var missing = 0
        var excess = 0
        // For each combination of replica counts on the receiving nodes, the fewest copies that reach it.
        var reached: [[Int]: Int] = [[Int](repeating: 0, count: receivers.count): 0]
        for partition in cluster.partitions {
            let current = partition.replicas.map { id in cluster.nodes.firstIndex { $0.id == id }! }
            let readable = current.filter { cluster.nodes[$0].state != .dead }
            if !current.isEmpty, readable.isEmpty {
                missing += partition.replicationFactor
                continue
            }
            let fixed = readable.filter { [.cordoned, .maintenance].contains(cluster.nodes[$0].state) }.prefix(
                partition.replicationFactor)
            let draining = readable.count { cluster.nodes[$0].state == .draining }
            let size = min(partition.replicationFactor - fixed.count, receivers.count)
            let reluctance = receivers.map { current.contains($0) ? 0 : self.reluctance(partition.id, $0) }
            let unavoidable = reluctance.sorted().prefix(size).reduce(0, +)
            missing += max(0, partition.replicationFactor - fixed.count - size - draining)
            let limits = limits(factor: partition.replicationFactor)
            var choices = subsets(size).filter { set in set.reduce(0) { $0 + reluctance[$1] } == unavoidable }
                .map { set in (set, self.excess(set.map { receivers[$0] } + fixed, limits)) }
            let least = choices.map(\.1).min() ?? 0
            choices.removeAll { $0.1 > least }
            excess += least
            var next: [[Int]: Int] = [:]
            for (counts, additions) in reached {
                for (set, _) in choices {
                    var counts = counts
                    for position in set { counts[position] += 1 }
                    let cost = additions + set.count { !current.contains(receivers[$0]) }
                    next[counts] = min(next[counts] ?? .max, cost)
                }
            }
            reached = next
        }
        let least = reached.map { (unevenness($0.key), $0.value) }.min { $0 < $1 }!
        return Best(missing: missing, excess: excess, unevenness: least.0, additions: least.1)
    }

    /// The fewest replicas to copy so that each node holds as many as after a plan. Nothing more may be missing, the
    /// spread must be as good, and no node may exceed its capacity, or what it held before. Nil if this is impossible.
    func fewestAdditions(reaching plan: Plan) -> Int? {
        let ids = receivers.map { cluster.nodes[$0].id }
        func bytes(_ partitions: [Partition], _ id: String) -> Int {
            partitions.reduce(0) { $0 + ($1.replicas.contains(id) ? Int($1.bytes) : 0) }
        }
        let room = receivers.map { receiver in
            let node = cluster.nodes[receiver]
            return node.capacity.map { max(Int($0), bytes(cluster.partitions, node.id)) } ?? Int.max
        }
        let goal = ids.map { id in plan.assignment.count { $0.replicas.contains(id) } }
        var reached: [[Int]: Int] = [[Int](repeating: 0, count: 2 * ids.count): 0]
        for partition in plan.assignment {
            let current = cluster.partitions.first { $0.id == partition.id }!.replicas
            let size = partition.replicas.count { ids.contains($0) }
            let fixed = partition.replicas.compactMap { id in
                ids.contains(id) ? nil : cluster.nodes.firstIndex { $0.id == id && isLive($0) }
            }
            let limits = limits(factor: partition.replicationFactor)
            let chosen = partition.replicas.compactMap { id in receivers.first { cluster.nodes[$0].id == id } }
            let most = excess(chosen + fixed, limits)
            var next: [[Int]: Int] = [:]
            for set in subsets(size) where excess(set.map { receivers[$0] } + fixed, limits) <= most {
                for (state, additions) in reached {
                    var state = state
                    for position in set {
                        state[position] += 1
                        state[ids.count + position] += Int(partition.bytes)
                    }
                    guard set.allSatisfy({ state[$0] <= goal[$0] && state[ids.count + $0] <= room[$0] }) else {
                        continue
                    }
                    let cost = additions + set.count { !current.contains(ids[$0]) }
                    next[state] = min(next[state] ?? .max, cost)
                }
            }
            reached = next
        }
        return reached.filter { Array($0.key.prefix(ids.count)) == goal }.map(\.value).min()
    }

    /// The result of a plan, measured in the same way.
    func measure(_ plan: Plan) -> Best {
        var result = Best(missing: 0, excess: 0, unevenness: 0, additions: plan.replicaMoves)
        var counts = [Int](repeating: 0, count: receivers.count)
        for partition in plan.assignment {
            let holders = partition.replicas.map { id in cluster.nodes.firstIndex { $0.id == id }! }
            let readable = holders.filter { cluster.nodes[$0].state != .dead }
            result.missing += max(0, partition.replicationFactor - readable.count)
            result.excess += excess(
                readable.filter { isLive(cluster.nodes[$0]) }, limits(factor: partition.replicationFactor))
            for (position, node) in receivers.enumerated() where holders.contains(node) { counts[position] += 1 }
        }
        result.unevenness = unevenness(counts)
        return result
    }

    /// The least possible unevenness of the leaders with the replicas of a plan.
    func leastLeaderUnevenness(_ plan: Plan) -> Int {
        var reached: Set<[Int]> = [[Int](repeating: 0, count: receivers.count)]
        for partition in plan.assignment {
            let choices = receivers.indices.filter { partition.replicas.contains(cluster.nodes[receivers[$0]].id) }
            if choices.isEmpty { continue }
            var next: Set<[Int]> = []
            for counts in reached {
                for choice in choices {
                    var counts = counts
                    counts[choice] += 1
                    next.insert(counts)
                }
            }
            reached = next
        }
        return reached.map(unevenness).min()!
    }

    /// The fewest changes of leader among the most even choices with the replicas of a plan.
    func fewestLeaderChanges(_ plan: Plan) -> Int {
        var reached: [[Int]: Int] = [[Int](repeating: 0, count: receivers.count): 0]
        for partition in plan.assignment {
            let before = cluster.partitions.first { $0.id == partition.id }!.replicas.first
            let choices = receivers.indices.filter { partition.replicas.contains(cluster.nodes[receivers[$0]].id) }
            if choices.isEmpty {
                let change = partition.replicas.first == before ? 0 : 1
                for key in Array(reached.keys) { reached[key]! += change }
                continue
            }
            var next: [[Int]: Int] = [:]
            for (counts, changes) in reached {
                for choice in choices {
                    var counts = counts
                    counts[choice] += 1
                    let cost = changes + (cluster.nodes[receivers[choice]].id == before ? 0 : 1)
                    next[counts] = min(next[counts] ?? .max, cost)
                }
            }
            reached = next
        }
        return reached.map { (unevenness($0.key), $0.value) }.min { $0 < $1 }!.1
    }

    /// The unevenness of the leaders of a plan.
    func leaderUnevenness(_ plan: Plan) -> Int {
        unevenness(
            receivers.map { receiver in plan.assignment.count { $0.replicas.first == cluster.nodes[receiver].id } })
    }

    func unevenness(_ counts: [Int]) -> Int { zip(counts, scales).reduce(0) { $0 + $1.0 * $1.0 * $1.1 } }

    func subsets(_ size: Int) -> [[Int]] {
        (0..<(1 << receivers.count)).filter { $0.nonzeroBitCount == size }.map { bits in
            receivers.indices.filter { bits & (1 << $0) != 0 }
        }
    }
}
