import Foundation
import Placement

/// How even plans by load make skewed clusters, what they move, and how long they take.
enum LoadBenchmark {
    private static let seeds: ClosedRange<UInt64> = 101...105
    private static let policy: Policy = Policy(loadTolerance: 50)
    /// The median percentage of all bytes that Cruise Control moved in five other clusters of each shape.
    private static let movedByCruiseControl: [SkewedCluster.Shape: Double] = [
        .logs: 7.2, .grown: 22.6, .queues: 12.8, .cruise: 0.48,
    ]

    static func run(against reference: ReferencePlanner?) throws -> BenchTable {
        var table = BenchTable(title: "Planner by load: replication factor 3, aimed at 1.05, medians of five clusters")
        for shape in SkewedCluster.Shape.allCases {
            try quality(of: shape, into: &table)
            if let reference { try compare(shape, with: reference, into: &table) }
        }
        try DriftBenchmark.run(into: &table)
        // For each shape: 50,000 replicas on about 40 nodes, and a million on about 1,000.
        let sizes: [(shape: SkewedCluster.Shape, small: (Int, Int), large: (Int, Int))] = [
            (.logs, (3, 12), (83, 239)), (.grown, (3, 12), (67, 239)), (.queues, (6, 56), (143, 1_111)),
            (.cruise, (1, 1), (25, 20)),
        ]
        for (shape, small, large) in sizes {
            try time(shape, scale: small, rounds: 7, budget: 100, into: &table)
            try time(shape, scale: large, rounds: 3, budget: 2_000, into: &table)
        }
        return table
    }

    private static func quality(of shape: SkewedCluster.Shape, into table: inout BenchTable) throws {
        let clusters = try seeds.map { try SkewedCluster(shape, seed: $0) }
        let planned = try clusters.map { try $0.applying(policy).cluster }
        let loads: [(name: String, amount: (Partition, _ position: Int) -> UInt64)] = [
            ("bytes", { partition, _ in partition.bytes }), ("traffic", { partition, _ in partition.load ?? 0 }),
            ("leader traffic", { partition, position in position == 0 ? partition.load ?? 0 : 0 }),
        ]
        for (name, amount) in loads {
            let (before, after) = (clusters.map { Spread($0, amount) }, planned.map { Spread($0, amount) })
            let worst = after.max { $0.peak - max(1.05, $0.floor) < $1.peak - max(1.05, $1.floor) } ?? after[0]
            table.add(
                "\(shape), \(name), largest node ÷ mean", median(after.map(\.peak)), "",
                "budget 1.06; before \(decimals(median(before.map(\.peak)))); "
                    + "worst \(decimals(worst.peak)), where one partition has \(decimals(worst.floor))",
                details: ["budget": 1.06, "worst": worst.peak, "floorOfWorst": worst.floor])
        }
        let counts = planned.flatMap { [Spread($0) { _, _ in 1 }.peak, Spread($0) { $1 == 0 ? 1 : 0 }.peak] }
        table.add("\(shape), replicas and leaders, worst node ÷ mean", counts.max() ?? 0, "", "budget 1.10")
        evenness(of: planned, named: "\(shape)", into: &table)

        let stages: [(name: String, refinements: Policy.Refinements)] = [
            ("for the three loads", []), ("and for the emptiest nodes", .lifting),
            ("and for topics", [.lifting, .spreadingTopics]),
        ]
        for (name, refinements) in stages {
            var policy = policy
            policy.refinements = refinements
            let moved = try clusters.map { Double(try $0.applying(policy).plan.bytesMoved) / Double($0.bytes) * 100 }
            let limit = movedByCruiseControl[shape] ?? 0
            table.add(
                "\(shape), bytes moved \(name)", median(moved), "%", "budget \(limit), as Cruise Control",
                details: ["budget": limit])
        }
        let again = try planned.reduce(0) { try $0 + $1.applying(policy).plan.moves.count }
        table.add("\(shape), moves of all second plans", Double(again), "", "budget 0")
        let restarts = try planned.reduce(0) { try $0 + copiesInRollingRestart(of: $1) }
        table.add("\(shape), copies in all rolling restarts", Double(restarts), "", "budget 0")
    }

    /// Scores the emptiest node and the spread of topics.
    private static func evenness(of planned: [SkewedCluster], named name: String, into table: inout BenchTable) {
        let least = planned.map { Spread($0) { partition, _ in partition.bytes }.least }
        table.add(
            "\(name), bytes, emptiest node ÷ mean", median(least), "",
            "at least 0.95, as Cruise Control; worst \(decimals(least.min() ?? 0))")
        for (items, first) in [("replicas", Int.max), ("leaders", 1)] {
            let gaps = planned.map { Double(topicGap(in: $0, amongFirst: first)) }
            table.add(
                "\(name), \(items) of a topic on a node, largest gap to the mean", median(gaps), items,
                "budget 2, Cruise Control's minimum gap for replicas; worst \(Int(gaps.max() ?? 0))",
                details: ["budget": 2, "worst": gaps.max() ?? 0])
        }
    }

    /// The most by which a node's count of a topic is above the mean rounded up, or below the mean rounded down.
    private static func topicGap(in cluster: SkewedCluster, amongFirst first: Int) -> Int {
        var (gap, nodes) = (0, cluster.nodes.count)
        for partitions in Dictionary(grouping: cluster.partitions, by: \.id.topic).values {
            let holders = partitions.flatMap { $0.replicas.prefix(first) }
            let (low, high) = (holders.count / nodes, (holders.count + nodes - 1) / nodes)
            for node in cluster.nodes {
                let count = holders.count { $0 == node.id }
                gap = max(gap, count - high, low - count)
            }
        }
        return gap
    }

    private static func compare(
        _ shape: SkewedCluster.Shape, with reference: ReferencePlanner, into table: inout BenchTable
    ) throws {
        var plain = policy
        plain.refinements = []
        let clusters = try seeds.map { try SkewedCluster(shape, seed: $0) }
        let plans = try clusters.map(reference.plan)
        evenness(of: plans.map(\.cluster), named: "\(shape), the reference", into: &table)
        let moved = zip(clusters, plans).map { Double($1.bytesMoved) / Double($0.bytes) }
        table.add("\(shape), the reference, bytes moved", median(moved) * 100, "%")
        let ratios = try zip(clusters, plans).map { cluster, plan in
            let (own, other) = (try cluster.applying(plain).plan.bytesMoved, plan.bytesMoved)
            return own == other ? 1 : Double(own) / Double(max(1, other))
        }
        let worst = ratios.max() ?? 0
        table.add(
            "\(shape), bytes moved for the three loads ÷ the reference's", median(ratios), "",
            "budget 1.10; worst \(decimals(worst))", details: ["budget": 1.10, "worst": worst])
    }

    /// Puts each node into maintenance and back, and carries out a plan after each change.
    private static func copiesInRollingRestart(of cluster: SkewedCluster) throws -> Int {
        var (cluster, copies) = (cluster, 0)
        for node in cluster.nodes.indices {
            for state in [Node.State.maintenance, .up] {
                cluster.nodes[node].state = state
                let next = try cluster.applying(policy)
                cluster = next.cluster
                copies += next.plan.replicaMoves
            }
        }
        return copies
    }

    private static func time(
        _ shape: SkewedCluster.Shape, scale: (nodes: Int, topics: Int), rounds: Int, budget: Double,
        into table: inout BenchTable
    ) throws {
        let cluster = try SkewedCluster(shape, seed: seeds.lowerBound, scale: scale)
        var (plan, quickest): (Plan?, Double) = (nil, .infinity)
        let seconds = try Measurement.seconds(rounds: rounds, prepare: { plan = nil }) {
            let start = Measurement.processorSeconds
            plan = try Planner(policy: policy).plan(nodes: cluster.nodes, partitions: cluster.partitions)
            quickest = min(quickest, Measurement.processorSeconds - start)
        }
        let balance = LoadBalance(nodes: cluster.nodes, partitions: plan?.assignment ?? [])
        let peaks = LoadBalance.Kind.allCases.map { kind in
            let floor =
                balance.floor(of: kind) > 1_050 ? " (floor \(decimals(Double(balance.floor(of: kind)) / 1e3)))" : ""
            return decimals(Double(balance[kind]) / 1e3) + floor
        }
        table.add(
            "\(shape), \(cluster.partitions.count * 3) replicas on \(cluster.nodes.count) nodes", seconds * 1e3, "ms",
            "budget \(Int(budget)) with reading; quickest round \(Int(quickest * 1e3)); "
                + "copies \(plan?.replicaMoves ?? 0); peaks \(peaks.joined(separator: ", "))",
            details: ["budget": budget, "quickest": quickest * 1e3])
    }

    private static func median(_ values: [Double]) -> Double { values.sorted()[values.count / 2] }

    private static func decimals(_ value: Double) -> String { String(format: "%.3f", value) }

    /// An amount on the nodes, divided by its mean. This shares no code with the planner.
    private struct Spread {
        /// The most and the least on one node.
        let peak, least: Double
        /// The most of one replica.
        let floor: Double

        init(_ cluster: SkewedCluster, _ amount: (Partition, _ position: Int) -> UInt64) {
            var sums = Dictionary(uniqueKeysWithValues: cluster.nodes.map { ($0.id, UInt64(0)) })
            for partition in cluster.partitions {
                for (position, node) in partition.replicas.enumerated() {
                    sums[node, default: 0] += amount(partition, position)
                }
            }
            let mean = Double(sums.values.reduce(0, +)) / Double(sums.count)
            peak = Double(sums.values.max() ?? 0) / mean
            least = Double(sums.values.min() ?? 0) / mean
            floor = Double(cluster.partitions.map { amount($0, 0) }.max() ?? 0) / mean
        }
    }
}

extension SkewedCluster {
    /// A plan, and the cluster after it.
    fileprivate func applying(_ policy: Policy) throws -> (plan: Plan, cluster: SkewedCluster) {
        let plan = try Planner(policy: policy).plan(nodes: nodes, partitions: partitions)
        var next = self
        next.partitions = plan.assignment
        return (plan, next)
    }
}
