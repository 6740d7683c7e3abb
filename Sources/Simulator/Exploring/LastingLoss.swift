/// A random scenario in which nodes or single replicas are lost permanently, often with only two racks. No operator helps.
///
/// The losses are spaced and few enough for every partition to keep its quorum, so all of them must be repaired.
struct LastingLoss {
    /// One seed in so many is such a scenario.
    private static let rarity: UInt64 = 7

    private var stream: RandomStream
    private let seed: UInt64

    /// Nil if the seed has another kind of scenario.
    init?(seed: UInt64) {
        self.seed = seed
        stream = RandomStream(seed: seed, .scenario, .max - 11)
        guard stream.below(Self.rarity) == 0 else { return nil }
    }

    mutating func lines() -> [String] {
        let count = stream.pick(5...8)
        let kind = stream.pick([nil] + Scenario.BrokerModel.Kind.allCases)
        let racks = stream.pick(["", "racks: 2, ", "racks: 2, ", "racks: 3, "])
        let settings =
            "recover_after: \(stream.pick([10, 30]))s, stall_after: 40s, act: \(stream.pick(["always", "on-events"])), "
            + "scale: \(ScenarioDraw.scale(seed: seed))"
        var lines = [
            "format: 1", "name: drawn", "seeds: [\(seed)]", "run: {until: 400s}",
            "nodes: {count: \(count), \(racks)config: {\(settings)}}", "voters: [n1, n2, n3]", "topics:",
            "  - {name: orders, partitions: \(stream.pick(2...12)), replicas: 3, size: \(stream.pick([1, 10, 100]))MB}",
        ]
        if let kind {
            let minimum = kind == .kafka ? stream.pick(["", ", needs: 2"]) : ""
            lines.append("brokers: {like: \(kind.rawValue), spread: true, disk: 100GB\(minimum)}")
        }
        lines += ["links:", "  default: {latency: {uniform: {min: 1ms, max: 10ms}}}", "timeline:"]
        if kind != nil { lines.append("  - {at: 5s, create: orders}") }
        return lines + timeline(among: count, beside: kind).map { "  - {at: \($0.at)ms, \($0.text)}" }
            + ["expect: {always: [never-worse], eventually: [{partitions: replicated, within: 60s, after: 340s}]}"]
    }

    /// One or two losses, and a short fault during each repair.
    private mutating func timeline(among count: Int, beside kind: Scenario.BrokerModel.Kind?) -> [(
        at: Int, text: String
    )] {
        // The first voter stays, and so does a majority of the voters.
        var victims = [stream.pick(2...3)] + Array(4...count)
        var lines: [(at: Int, text: String)] = []
        for start in [40_000, 190_000].prefix(stream.pick(1...2)) {
            let node = "n\(victims.remove(at: stream.pick(victims.indices)))"
            lines.append((start, stream.pick(losses(of: node, beside: kind))))
            let other = "n\(stream.pick([1] + victims))"
            let fault = stream.pick([
                "agent-crash: \(other)", "agent-crash: coordinator", "pause: \(other)", "loss: 10%",
            ])
            lines.append((start + stream.pick(0...40_000), "for: \(stream.pick(1...8))s, \(fault)"))
        }
        return lines
    }

    private func losses(of node: String, beside kind: Scenario.BrokerModel.Kind?) -> [String] {
        let replica =
            switch kind {
            case nil: "broker-restart: {\(node): lose}"
            case .kafka?: "broker-fault: {nodes: \(node), how: disk-fails}"
            case .rabbitmq?, .nats?: "broker-fault: {nodes: \(node), how: replica-stops}"
            }
        let stall = kind == nil ? replica : "broker-fault: {nodes: \(node), how: replica-stalls}"
        return ["crash: \(node)", "broker-crash: \(node)", replica, stall]
    }
}
