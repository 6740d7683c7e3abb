/// A random scenario in which an operator runs one operation on a Kafka without agents, while brokers fail, topics
/// come and go, and the command is interrupted or killed. Once all faults have ended, the same command must finish.
struct StandaloneDay {
    private typealias Line = (at: Int, text: String)

    /// One seed in so many is such a scenario.
    private static let rarity: UInt64 = 8
    /// Every fault has ended by this second. Then a run has so many seconds to finish.
    private static let seconds: (quiet: Int, patience: Int) = (200, 1_500)

    private var stream: RandomStream
    private let seed: UInt64
    private let nodeCount: Int
    private let hasDisks: Bool

    /// Nil if the seed has another kind of scenario.
    init?(seed: UInt64) {
        var choice: RandomStream = RandomStream(seed: seed, .scenario, .max - 40)
        guard choice.below(Self.rarity) == 0 else { return nil }
        self.seed = seed
        stream = choice
        nodeCount = stream.pick(5...7)
        hasDisks = stream.below(2) == 0
    }

    mutating func lines() -> [String] {
        let (quiet, patience): (Int, Int) = Self.seconds
        let settings: String =
            "stall_after: 40s, scale: \(ScenarioDraw.scale(seed: seed)), balance: \(stream.pick(["counts", "load"]))"
        var keys: [String] = [
            "like: kafka", "agentless: all", "bandwidth: \(stream.pick([20, 100]))MB/s", "spread: true",
        ]
        if stream.below(2) == 0 { keys.append("needs: 2") }
        if hasDisks { keys.append("disk: 100GB") }
        if stream.below(4) == 0 { keys.append("spare: 15MB/s") }
        let (operation, result, start): (String, [String], [Line]) = operation()
        var timeline: [Line] = start + [(30, "command: \(operation)")] + disturbances(of: operation)
        // A run that is still going on refuses the first of these. A kill leaves the second one to finish.
        timeline += [(quiet + 20, "command: \(operation)"), (quiet + 700, "command: kill")]
        timeline.append((quiet + 710, "command: \(operation)"))
        return [
            "format: 1", "name: drawn", "seeds: [\(seed)]",
            "run: {warmup: 5s, until: \(quiet + patience)s, ends: settled}",
            "nodes: {count: \(nodeCount), \(stream.pick(["", "racks: 2, ", "racks: 3, "]))config: {\(settings)}}",
            "topics: |",
        ] + table() + ["brokers: {\(keys.joined(separator: ", "))}", "timeline:"]
            + timeline.enumerated().sorted { ($0.1.at, $0.0) < ($1.1.at, $1.0) }.map {
                "  - {at: \($1.at)s, \($1.text)}"
            }
            + ["expect:", "  eventually:"]
            + (["partitions: replicated"] + result).map {
                "    - {\($0), within: \(patience - 720)s, after: \(quiet + 710)s}"
            }
    }

    /// Neighbouring nodes are in different racks. The last node holds nothing.
    private mutating func table() -> [String] {
        [("orders", stream.pick(2...8), stream.pick([1, 100, 400])), ("logs", nodeCount, 1), ("carts", 2, 20)]
            .flatMap { [nodeCount] (topic: String, partitions: Int, size: Int) in
                (0..<partitions).map { index in
                    let replicas: [String] = (0..<3).map { "n\(index % (nodeCount - 3) + $0 + 1)" }
                    return "  \(topic)/\(index) \(size)MB \(replicas.joined(separator: " "))"
                }
            }
    }

    /// The command, what must hold in the end, and what has to happen before it.
    private mutating func operation() -> (String, [String], [Line]) {
        let empty: [String] = ["replicas: 0, at: n2"]
        switch stream.pick(0...5) {
        case 0, 1: return ("{drain: n2}", empty, [])
        case 2: return ("{replace: n2, by: n\(nodeCount)}", empty, [])
        case 3: return ("{remove: n2}", empty, [(10, "broker-crash: n2")])
        case 4: return ("{topic: orders, replicas: \(stream.pick([2, 4]))}", [], [])
        default: return ("rebalance", [], [])
        }
    }

    private mutating func disturbances(of operation: String) -> [Line] {
        var lines: [Line] = []
        for _ in 0..<stream.pick(0...3) {
            let at: Int = 30 + stream.pick([stream.pick(0...5), stream.pick(0...60)])
            // A broker that is removed stays down.
            let node: String = "n\(stream.pick((operation.contains("remove") ? 3 : 1)...nodeCount))"
            let lasting: String = "for: \(stream.pick([2, 10, 30, 100]))s"
            let fault: String = stream.pick(
                ["hung", "cut-off", "serves-no-follower", "refused"] + (hasDisks ? ["disk-fills"] : []))
            switch stream.pick(0...9) {
            case 0, 1: lines.append((at, "\(lasting), broker-crash: \(node)"))
            case 2, 3: lines.append((at, "\(lasting), broker-fault: {nodes: \(node), how: \(fault)}"))
            case 4: lines.append((at, "\(lasting), " + SlowDay.slowAdapter(on: node, &stream)))
            case 5: lines += [(at, "command: kill"), (at + stream.pick(1...30), "command: \(operation)")]
            case 6: lines += (0..<stream.pick(1...2)).map { (at + $0, "command: interrupt") }
            case 7: lines += [(at, "delete: carts"), (at + stream.pick(1...20), "create: carts")]
            case 8: lines.append((at, "reassign: \(stream.pick(["logs", "orders"]))"))
            default: lines.append((at, "append: {topic: orders, bytes: 200MB}"))
            }
        }
        return lines
    }
}
