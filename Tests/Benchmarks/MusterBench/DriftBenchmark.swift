import Cluster
import Foundation
import Placement
import SWIM

/// What a noisy load costs over days, with the agents' averages, the coordinator's trigger and the planner.
///
/// The noise is assumed. Each topic's traffic swings by half over a day, at its own hour, and strays from that by about
/// 35 % each hour. A partition's size follows its traffic over its retention. Moves take no time.
struct DriftBenchmark {
    private static let seeds: ClosedRange<UInt64> = 101...105
    /// The first day balances the cluster, and is not counted.
    private static let days: Int = 4
    private static let policy: Policy = Policy(loadTolerance: LoadTrigger.tolerance)

    private struct Log {
        var topic: Int
        /// The mean of its bytes per second, and the seconds for which they are kept.
        var rate, retention: Double
        var bytes: Double
        var written: Double = 0
        var average: WriteAverage = WriteAverage()
    }

    private var cluster: SkewedCluster
    private var logs: [Log]
    private var draws: Draws
    /// By topic: its place in the day, and its factor in this hour.
    private var phases: [Double]
    private var noise: [Double] = []
    private var trigger: LoadTrigger = LoadTrigger()

    /// The busiest leader's true traffic as a multiple of the mean, for each minute.
    private var peaks: [Double] = []
    private var leaderChanges: Int = 0
    private var bytesMoved: UInt64 = 0

    static func run(into table: inout BenchTable) throws {
        let runs = try seeds.map { seed in
            var run = try DriftBenchmark(seed: seed)
            try run.pass()
            return run
        }
        let figures: [(name: String, unit: String, budget: Double, value: (DriftBenchmark) -> Double)] = [
            ("true leader traffic ÷ mean", "", 1.2, { $0.peaks.reduce(0, +) / Double($0.peaks.count) }),
            ("changes of leader a day", "", 10, { Double($0.leaderChanges) / Double(days) }),
            ("bytes moved a day", "%", 0.1, { Double($0.bytesMoved) / Double($0.cluster.bytes) * 100 / Double(days) }),
        ]
        for (name, unit, budget, value) in figures {
            let values = runs.map(value).sorted()
            table.add(
                "four noisy days of logs, \(name)", values[values.count / 2], unit,
                "budget \(budget); all: " + values.map { String(format: "%.2f", $0) }.joined(separator: ", "),
                details: ["budget": budget])
        }
    }

    private init(seed: UInt64) throws {
        cluster = try SkewedCluster(.logs, seed: seed)
        var (draws, topics): (Draws, [String: Int]) = (Draws(seed: ~seed), [:])
        logs = cluster.partitions.map { partition in
            let (topic, rate) = (topics[partition.id.topic] ?? topics.count, Double(partition.load ?? 1))
            topics[partition.id.topic] = topic
            return Log(
                topic: topic, rate: rate, retention: Double(partition.bytes) / rate, bytes: Double(partition.bytes))
        }
        phases = (0..<topics.count).map { _ in Double.random(in: 0..<1, using: &draws) }
        self.draws = draws
    }

    private mutating func pass() throws {
        for minute in 0..<(Self.days + 1) * 1_440 {
            let now = Instant(nanoseconds: .seconds(UInt64(minute) * 60))
            if minute == 1_440 { (peaks, leaderChanges, bytesMoved) = ([], 0, 0) }
            write(in: minute, at: now)
            let need = LoadTrigger.need(of: LoadBalance(nodes: cluster.nodes, partitions: cluster.partitions))
            let due = trigger.note(need, patience: ClusterConfiguration.usualBalanceAfter, at: now)
            guard due > .none else { continue }
            var policy = Self.policy
            policy.purposes = due.purposes
            policy.refinements.insert(.onlyIfUneven)
            let plan = try Planner(policy: policy).plan(nodes: cluster.nodes, partitions: cluster.partitions)
            guard plan.bytesMoved > 0 || due == .leaders || !trigger.isPausing(at: now) else { continue }
            if !plan.moves.isEmpty { trigger.notePlan(settlesLeaders: true, at: now) }
            leaderChanges += plan.moves.count { $0.leaderAfter != $0.leaderBefore }
            bytesMoved += plan.bytesMoved
            cluster.partitions = plan.assignment
        }
    }

    private mutating func write(in minute: Int, at now: Instant) {
        if minute % 60 == 0 { noise = phases.map { _ in draws.logNormal(median: exp(-0.35 * 0.35 / 2), skew: 0.35) } }
        let factors = zip(phases, noise).map { (1 + sin(2 * .pi * (Double(minute) / 1_440 + $0)) / 2) * $1 }
        var led: [String: Double] = [:]
        for index in logs.indices {
            let rate = logs[index].rate * factors[logs[index].topic]
            logs[index].written += rate * 60
            logs[index].bytes += (rate * logs[index].retention - logs[index].bytes) * min(1, 60 / logs[index].retention)
            logs[index].average.note(UInt64(logs[index].written), at: now)
            cluster.partitions[index].bytes = UInt64(logs[index].bytes) + 1
            cluster.partitions[index].load = logs[index].average.rate
            led[cluster.partitions[index].replicas[0], default: 0] += rate
        }
        peaks.append((led.values.max() ?? 0) / led.values.reduce(0, +) * Double(cluster.nodes.count))
    }
}
