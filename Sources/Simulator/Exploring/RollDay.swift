/// A random scenario in which an operator restarts a cluster by rack, with agents or without.
///
/// Half of them have second faults, after which the roll is resumed. In the others it may leave no trace.
struct RollDay {
    private typealias Line = (at: Int, text: String)

    /// One seed in so many is such a scenario.
    private static let rarity: UInt64 = 8
    /// The roll begins at this second, every fault has ended by the next one, and the run ends at the last.
    private static let seconds: (start: Int, quiet: Int, end: Int) = (40, 220, 900)

    private var stream: RandomStream
    private let seed: UInt64
    private let nodeCount: Int
    let hasAgents: Bool

    /// Nil if the seed has another kind of scenario.
    init?(seed: UInt64) {
        var choice = RandomStream(seed: seed, .scenario, .max - 70)
        guard choice.below(Self.rarity) == 0 else { return nil }
        self.seed = seed
        stream = choice
        nodeCount = stream.pick([6, 6, 9])
        hasAgents = stream.below(2) == 0
    }

    mutating func lines() -> [String] {
        let (start, quiet, end) = Self.seconds
        let kind = hasAgents ? stream.pick(Scenario.BrokerModel.Kind.allCases) : .kafka
        // n1 and n4 share a rack.
        let quorum = stream.pick(["n1, n2, n3", "n1, n2, n3", "n1, n2, n4", "n1, n2, n3, n4, n5"])
        let keys =
            ["like: \(kind.rawValue)", "spread: true", "quorum: [\(quorum)]"] + (kind == .kafka ? ["needs: 2"] : [])
            + (hasAgents ? [] : ["agentless: all"])
        let hasFaults = stream.below(2) == 0
        let roll = roll(mayFail: hasFaults)
        var timeline: [Line] = [(start, "roll: {\(roll)}")]
        var expectations = [
            "rolled: \"== \(nodeCount)\"", "objections: \"== 0\"", "unwritable: \"== 0\"", "displaced: \"== 0\"",
            "moves: \"== 0\"",
        ]
        if hasFaults {
            timeline = [
                (start, "for: \(stream.pick([stream.pick(5...60), quiet - start]))s, roll: {\(roll), timeout: 45s}")
            ]
            timeline += faults() + [(quiet + 120, "roll: {nodes: all, by: rack, resume: true}")]
            expectations = []
        }
        return [
            "format: 1", "name: drawn", "seeds: [\(seed)]", "run: {warmup: 35s, until: \(end)s, ends: settled}",
            "nodes: {count: \(nodeCount), racks: 3, config: {act: on-events, scale: \(ScenarioDraw.scale(seed: seed))}}",
        ] + (hasAgents ? ["voters: [\(stream.pick(["n1, n2, n3", "n1, n2, n3", "n1, n2, n5"]))]"] : []) + ["topics: |"]
            + table() + ["brokers: {\(keys.joined(separator: ", "))}", "timeline:"]
            + timeline.enumerated().sorted { ($0.1.at, $0.0) < ($1.1.at, $1.0) }.map {
                "  - {at: \($1.at)s, \($1.text)}"
            }
            + ["expect:", "  eventually:", "    - {partitions: replicated, within: 500s, after: \(quiet + 120)s}"]
            + (expectations.isEmpty ? [] : ["  measure: {\(expectations.joined(separator: ", "))}"])
    }

    /// Sometimes a partition has two replicas in one rack.
    private mutating func table() -> [String] {
        ScenarioDraw.table(partitions: stream.pick(1...12), megabytes: stream.pick([1, 100]), nodes: nodeCount)
            + (stream.below(3) == 0 ? ["  carts/0 1MB n2 n5 n3"] : [])
    }

    private mutating func roll(mayFail: Bool) -> String {
        let targets = ["broker", "broker"] + (hasAgents ? ["host"] : []) + (mayFail ? ["nothing"] : [])
        let endings = ["at-once", "when-up", "disconnected"] + (mayFail ? ["never"] : [])
        return "nodes: all, by: rack, restarts: \(stream.pick(targets)), ends: \(stream.pick(endings)), "
            + "after: \(stream.pick([0, 0, 8]))s, down: \(stream.pick([1, 5, 15, 30]))s"
    }

    private mutating func faults() -> [Line] {
        (0..<stream.pick(1...2)).map { _ in
            let (at, node) = (Self.seconds.start + stream.pick(0...70), "n\(stream.pick(1...nodeCount))")
            let lasting = "for: \(stream.pick([2, 10, 30, 100]))s"
            let anywhere = [
                "\(lasting), broker-crash: \(node)", "\(lasting), broker-fault: {nodes: \(node), how: hung}",
                "for: 40s, roll: {nodes: all, by: rack, timeout: 20s}", "append: {topic: orders, bytes: 200MB}",
            ]
            let withAgents = [
                "\(lasting), crash: \(node)", "\(lasting), agent-crash: coordinator",
                "\(lasting), cut: \"\(node) <-> *\"",
                "stop-when-safe: {nodes: \(node), down: 10s}",
            ]
            return (at, stream.pick(anywhere + (hasAgents ? withAgents : [])))
        }
    }
}
