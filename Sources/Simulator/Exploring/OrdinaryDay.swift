/// A drawn scenario without any fault: applications create and delete groups, and an operator does one usual task.
///
/// Beside the rules of every run, no write may be refused, no alarm may be false, and the task may leave no trace.
struct OrdinaryDay {
    /// One seed in so many draws such a day.
    private static let rarity: UInt64 = 8

    private var stream: RandomStream
    private let seed: UInt64

    /// Nil if the seed draws faults.
    init?(seed: UInt64) {
        (self.seed, stream) = (seed, RandomStream(seed: seed, .scenario, .max - 3))
        guard stream.below(Self.rarity) == 0 else { return nil }
    }

    private mutating func pick<Value>(_ values: some Collection<Value>) -> Value { stream.pick(values) }

    mutating func lines() -> [String] {
        let (kind, count) = (pick(Scenario.BrokerModel.Kind.allCases), pick([6, 6, 9]))
        let (created, task) = (pick(40_000...70_000), task(beside: kind, among: count))
        let timeline =
            [
                (5_000, "create: orders"), (5_000, "create: logs"), (created, "create: scratch"),
                (created + pick(2_000...20_000), "delete: scratch"),
            ] + task.lines
        return [
            "format: 1", "name: drawn", "seeds: [\(seed)]", "run: {warmup: 35s, until: 240s}",
            "nodes: {count: \(count), racks: 3, config: {act: on-events, scale: \(ScenarioDraw.scale(seed: seed))}}",
            "voters: [n1, n2, n3]", "topics:",
            "  - {name: orders, partitions: \(pick(1...12)), replicas: 3, size: \(pick([1, 10, 100]))MB}",
            "  - {name: logs, partitions: \(pick(1...6)), replicas: \(kind == .kafka ? 2 : 3), size: 1MB}",
            "  - {name: scratch, partitions: 1, replicas: 3, size: 0B}",
            "brokers: {like: \(kind.rawValue), spread: true, quorum: [n1, n2, n3], disk: 100GB,",
            "  campaigns: \(kind == .rabbitmq)}", "links:",
            "  default: {latency: {uniform: {min: 1ms, max: 10ms}}}", "timeline:",
        ] + timeline.map { "  - {at: \($0.0)ms, \($0.1)}" } + [
            "expect:", "  eventually:", "    - {partitions: replicated, within: 5s, after: 230s}", "  measure:",
            "    objections: \"== 0\"", "    unwritable: \"== 0\"",
        ] + task.counts.map { "    \($0.key.rawValue): \"== \($0.value)\"" }
    }

    /// The operator's lines, and what has to be counted afterwards.
    private mutating func task(beside kind: Scenario.BrokerModel.Kind, among count: Int)
        -> (lines: [(Int, String)], counts: KeyValuePairs<Metric, Int>)
    {
        let (at, first) = (pick(40_000...60_000), pick(1...count - 2))
        let three = "[n\(first), n\(first + 1), n\(first + 2)]"
        switch pick(0...(kind == .kafka ? 4 : 3)) {
        case 0:
            let command =
                "restarts: \(pick(["broker", "host", "agent"])), ends: \(pick(["at-once", "when-up", "disconnected"])), "
                + "after: \(pick([0, 8]))s, down: \(pick(2...15))s"
            return (
                [(at, "roll: {nodes: \(three), \(command)}")], [.rolled: 3, .displaced: 0, .resized: 0]
            )
        case 1:
            return (
                [(at, "direct: {maintenance: n\(first), lasts: 40s}")], [.falseAlarms: 0, .displaced: 0, .resized: 0]
            )
        case 2:
            return ([(at, "change-voters: \(three)")], [.falseAlarms: 0, .displaced: 0, .resized: 0])
        case 3:
            return ([(at, "direct: {drain: [n\(first), n\(first + 1)]}")], [.falseAlarms: 0, .resized: 0])
        default:
            return ([(at, "resize: {topic: logs, replicas: 3}")], [.falseAlarms: 0, .displaced: 0])
        }
    }
}
