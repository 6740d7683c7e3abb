import Cluster

/// The lines of a scenario without agents.
extension ScenarioParser {
    private static let verbsWithoutAgents: [String] = [
        "command", "broker-crash", "broker-restart", "broker-slow", "broker-fault", "broker-drain", "adapter-slow",
        "append", "consume", "create", "delete", "reassign", "grow", "undo", "cut", "split", "heal",
    ]

    /// Rejects a verb that would have no effect.
    func requireAgents(for verb: String, at node: ScenarioNode) throws(ScenarioError) {
        guard scenario.hasNoAgents, !Self.verbsWithoutAgents.contains(verb) else { return }
        throw error(
            at: node, "\(verb) needs agents; without them, use \(Self.verbsWithoutAgents.joined(separator: ", "))")
    }

    /// Reads `rebalance`, `interrupt`, `kill`, `{drain: n3}`, `{remove: n3}`, `{replace: n3, by: n5}`, or
    /// `{topic: orders, replicas: 3}`.
    func command(_ value: ScenarioNode) throws(ScenarioError) -> SimulatedCommand.Action {
        guard scenario.hasNoAgents else {
            throw error(
                at: value, "command needs a Kafka without agents, as in 'brokers: {like: kafka, agentless: all}'")
        }
        let usage: String =
            "command must be rebalance, interrupt, kill, or a mapping with drain, remove, replace or topic"
        if case .scalar(let text) = value.content {
            let words: [String: SimulatedCommand.Action] = [
                "rebalance": .run(.rebalance), "interrupt": .interrupt, "kill": .kill,
            ]
            guard let action = words[text] else { throw error(at: value, usage) }
            return action
        }
        let reader = try MappingReader(
            value, name: "command", allowed: ["drain", "remove", "replace", "by", "topic", "replicas"], file: file)
        func names(_ key: String) throws(ScenarioError) -> [String] {
            let nodes: [Int]? = try selector(try reader.required(key), name: key, allowing: .fixed).fixedNodes
            return (nodes ?? []).map { scenario.nodes[$0].name }
        }
        func name(_ key: String) throws(ScenarioError) -> String {
            scenario.nodes[try single(try reader.required(key), name: key)].name
        }
        switch reader.keys.sorted() {
        case ["drain"]: return .run(.drain(try names("drain")))
        case ["remove"]: return .run(.remove(try names("remove")))
        case ["by", "replace"], ["replace"]: return .run(.replace(try name("replace"), by: try name("by")))
        case ["replicas", "topic"]:
            let replicas: Int = try reader.integer("replicas", in: 1...99) ?? 1
            return .run(
                .resize(Resize(pattern: try topic(try reader.required("topic")), replicas: replicas, mayLower: true)))
        default: throw error(at: value, usage)
        }
    }
}

extension Scenario {
    /// Whether it is a Kafka cluster that only commands change.
    var hasNoAgents: Bool { brokers.agentless.count == nodes.count && brokers.likeness == .kafka }
}
