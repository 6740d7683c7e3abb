/// A random scenario in which copies outlast `stall_after`, adapters respond late, and replication stops although all
/// brokers run. Nothing is lost, so every partition must end fully replicated.
struct SlowDay {
    private typealias Line = (at: Int, text: String)

    /// One seed in so many is such a scenario.
    private static let rarity: UInt64 = 4
    /// The speed of each link, in megabytes per second.
    private static let bandwidth: Int = 10
    /// Every fault has ended by this second.
    private static let quietAt: Int = 420

    private var stream: RandomStream
    private let seed: UInt64
    private let kind: Scenario.BrokerModel.Kind
    private let nodeCount: Int
    /// The size of each partition of `orders`, in megabytes.
    private let size: Int

    /// Nil if the seed has another kind of scenario.
    init?(seed: UInt64) {
        self.seed = seed
        stream = RandomStream(seed: seed, .scenario, .max - 20)
        guard stream.below(Self.rarity) == 0 else { return nil }
        kind = stream.pick(Scenario.BrokerModel.Kind.allCases)
        nodeCount = stream.pick(4...6)
        size = stream.pick([100, 600, 1_200, 2_000])
    }

    /// The keys of `brokers` that hide or delay the progress of a copy.
    static func brokerKeys(of kind: Scenario.BrokerModel.Kind, _ stream: inout RandomStream) -> [String] {
        var keys: [String] = []
        if kind != .kafka, stream.below(2) == 0 { keys.append("snapshots: true") }
        if stream.below(2) == 0 { keys.append("queueing: \(stream.pick([1, 4, 8, 20]))s") }
        return keys
    }

    /// A line that delays polls, changes or starts by 0.1 to 60 s.
    static func slowAdapter(on nodes: String, _ stream: inout RandomStream) -> String {
        let keys: [String] = stream.pick([
            ["polls"], ["polls"], ["changes"], ["starts"], ["polls", "changes", "starts"],
        ])
        let delays = keys.map { "\($0): \(stream.pick([100, 1_000, 2_500, 5_000, 9_000, 15_000, 35_000, 60_000]))ms" }
        return "adapter-slow: {nodes: \(nodes), \(delays.joined(separator: ", "))}"
    }

    mutating func lines() -> [String] {
        let partitions = stream.pick(1...3)
        let settings =
            "recover_after: \(stream.pick([20, 40]))s, stall_after: \(stream.pick([20, 40]))s, "
            + "act: \(stream.pick(["always", "on-events"])), scale: \(ScenarioDraw.scale(seed: seed))"
        var keys = ["like: \(kind.rawValue)", "bandwidth: \(Self.bandwidth)MB/s"] + Self.brokerKeys(of: kind, &stream)
        if stream.below(2) == 0 { keys.append("idle: logs") }
        // Without a position, nothing tells a blocked link from a broken one.
        if stream.below(10) == 0 {
            keys.append("tell_progress: false")
        } else if kind != .kafka, stream.below(3) == 0 {
            keys.append("head_of_line: true")
        }
        let (timeline, expectations) = stream.below(8) == 0 ? reload() : (faults(), [])
        // One link may have to carry every replica twice.
        let patience = 240 + 2 * 3 * partitions * size / Self.bandwidth
        return [
            "format: 1", "name: drawn", "seeds: [\(seed)]",
            "run: {warmup: 30s, until: \(Self.quietAt + patience)s, quiet: \(patience)s, ends: settled}",
            "nodes: {count: \(nodeCount), \(stream.pick(["", "racks: 3, "]))config: {\(settings)}}",
            "voters: [n1, n2, n3]", "topics: |",
        ] + ScenarioDraw.table(partitions: partitions, megabytes: size, nodes: nodeCount) + [
            "brokers: {\(keys.joined(separator: ", "))}", "links:",
            "  default: {latency: {uniform: {min: 1ms, max: 10ms}}}", "timeline:",
        ] + timeline.enumerated().sorted { ($0.1.at, $0.0) < ($1.1.at, $1.0) }.map { "  - {at: \($1.at)s, \($1.text)}" }
            + ["expect:", "  eventually:", "    - {partitions: replicated, within: \(patience)s, after: quiet}"]
            + expectations
    }

    /// A reload on a busy host, which is no reason for an alarm.
    private mutating func reload() -> ([Line], [String]) {
        let (node, at) = ("n\(stream.pick(1...nodeCount))", stream.pick(40...60))
        let lines: [Line] = [
            (5, "direct: pause"),
            (at, "for: 200s, adapter-slow: {nodes: \(node), starts: \(stream.pick([1, 7, 25, 60]))s}"),
            (at + 1, "reload: \(node)"),
        ]
        return (lines, ["  measure: {false_alarms: \"== 0\"}"])
    }

    private mutating func faults() -> [Line] {
        var lines = episode(at: stream.pick(35...60))
        if stream.below(2) == 0 { lines += episode(at: stream.pick(35...180)) }
        if stream.below(2) == 0 {
            let rate = stream.pick([200, 1_000, 4_000])
            lines.append((stream.pick(35...90), "for: 300s, consume: {topic: orders, rate: \(rate)KB/s}"))
        }
        if stream.below(2) == 0 {
            let (at, nodes) = (stream.pick(35...180), stream.below(5) == 0 ? "all" : "n\(stream.pick(1...nodeCount))")
            lines.append((at, "for: \(stream.pick(20...220))s, " + Self.slowAdapter(on: nodes, &stream)))
            if stream.below(3) == 0 { lines.append((at + stream.pick(1...15), "reload: \(nodes)")) }
        }
        return lines
    }

    /// Something that causes a long copy or catch-up, or stops replication.
    private mutating func episode(at: Int) -> [Line] {
        let (node, length) = ("n\(stream.pick(1...nodeCount))", stream.pick(30...220))
        switch stream.pick(0...(kind == .kafka ? 7 : 4)) {
        case 0: return [(at, "direct: {drain: \(node)}"), (Self.quietAt - 10, "direct: {uncordon: \(node)}")]
        case 1:
            // It returns before it is given up, and has much to catch up on.
            return [(at, "for: 12s, crash: \(node)"), (at + 10, "append: {topic: orders, bytes: \(size)MB}")]
        case 2: return [(at, "for: \(stream.pick(45...120))s, \(stream.pick(["crash", "broker-crash"])): \(node)")]
        case 3: return [(at, "for: \(length)s, broker-fault: {nodes: \(node), how: replica-stalls}")]
        case 4: return [(at, "direct: {drain: \(node)}"), (at + length, "direct: {uncordon: \(node)}")]
        case 5: return [(at, "for: \(length)s, broker-fault: {nodes: \(node), how: fetcher-dies}")]
        default: return [(at, "for: \(length)s, broker-fault: {nodes: \(node), how: serves-no-follower}")]
        }
    }
}
