import Foundation
import Placement

/// A cluster with even counts, whose partitions differ a thousandfold in size and traffic.
struct SkewedCluster {
    /// How sizes and traffic are distributed.
    enum Shape: String, CaseIterable {
        /// 12 brokers in 3 racks with about 1,400 partitions. A partition's size is its traffic times the retention of
        /// its topic.
        case logs
        /// The same with an empty broker added to each rack.
        case grown
        /// 7 nodes with 300 queues, whose sizes say nothing about their traffic.
        case queues
        /// 40 brokers in 10 racks with about 16,500 partitions, distributed as in the tests of Cruise Control.
        case cruise
    }

    /// The standard deviations of the logarithms of traffic and size among the 53 caches of twitter/cache-trace.
    private static let trafficSkew: Double = 1.64
    private static let sizeSkew: Double = 2.03
    private static let factor: Int = 3

    var nodes: [Node]
    var partitions: [Partition] = []

    /// Draws a cluster.
    ///
    /// - Parameter scale: multiplies the nodes of each rack, and the topics.
    init(_ shape: Shape, seed: UInt64, scale: (nodes: Int, topics: Int) = (1, 1)) throws {
        let (topics, racks, perRack): (Int, Int, Int) =
            switch shape {
            case .logs, .grown: (200, 3, 4)
            case .queues: (300, 7, 1)
            case .cruise: (3_000, 10, 4)
            }
        let filled = racks * perRack * scale.nodes
        nodes = (0..<filled + (shape == .grown ? racks * scale.nodes : 0)).map {
            Node(id: "node-\($0)", domain: ["rack-\($0 % racks)"])
        }
        var draws = Draws(seed: seed)
        // The planner's first layout by counts is even in replicas, leaders and topics, and knows nothing of the load.
        var figures: [PartitionID: Figures] = [:]
        for topic in 0..<topics * scale.topics {
            for (index, drawn) in Self.topic(shape, &draws).enumerated() {
                let id = PartitionID(topic: "topic-\(topic)", index: index)
                figures[id] = drawn
                partitions.append(Partition(id: id, replicationFactor: Self.factor, replicas: []))
            }
        }
        let layout = try Planner().plan(nodes: Array(nodes.prefix(filled)), partitions: partitions)
        partitions = layout.assignment.map { partition in
            var partition = partition
            partition.bytes = UInt64(figures[partition.id]?.bytes ?? 0) + 1
            partition.load = UInt64(figures[partition.id]?.traffic ?? 0) + 1
            return partition
        }
    }

    /// The bytes of all replicas.
    var bytes: UInt64 { partitions.reduce(0) { $0 + $1.bytes * UInt64($1.replicas.count) } }

    private typealias Figures = (bytes: Double, traffic: Double)

    /// The partitions of one topic.
    private static func topic(_ shape: Shape, _ draws: inout Draws) -> [Figures] {
        switch shape {
        case .logs, .grown:
            let rate = draws.logNormal(median: 10_000, skew: trafficSkew)
            let seconds = draws.logNormal(
                median: 100_000, skew: (sizeSkew * sizeSkew - trafficSkew * trafficSkew).squareRoot())
            let widths: [Int] = [1, 1, 3, 3, 6, 6, 12, 24]
            return (0..<widths[Int.random(in: widths.indices, using: &draws)]).map { _ in
                let traffic = draws.logNormal(median: rate, skew: 0.3)
                return (traffic * seconds, traffic)
            }
        case .queues:
            return [(draws.logNormal(median: 1e8, skew: sizeSkew), draws.logNormal(median: 10_000, skew: trafficSkew))]
        case .cruise:
            let demand = draws.exponential(mean: 1)
            return (0..<Int.random(in: 2...9, using: &draws)).map { _ in
                (draws.exponential(mean: demand * 1e9), draws.exponential(mean: demand * 100_000))
            }
        }
    }
}

/// Seeded random numbers: Knuth's linear congruential generator for 64 bits, with its weak lower half mixed.
struct Draws: RandomNumberGenerator {
    private var state: UInt64

    init(seed: UInt64) { state = seed &* 0x9E37_79B9_7F4A_7C15 }

    mutating func next() -> UInt64 {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return (state ^ state >> 32) &* 0xD6E8_FEB8_6659_FD93
    }

    mutating func exponential(mean: Double) -> Double { -mean * log(1 - Double.random(in: 0..<1, using: &self)) }

    /// By the Box-Muller transform.
    mutating func logNormal(median: Double, skew: Double) -> Double {
        let normal = exponential(mean: 2).squareRoot() * cos(Double.random(in: 0..<2 * .pi, using: &self))
        return median * exp(skew * normal)
    }
}
