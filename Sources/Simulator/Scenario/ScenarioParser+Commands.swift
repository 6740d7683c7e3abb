import Cluster

/// The lines of a scenario without agents.
extension ScenarioParser {
    private static let verbsWithoutAgents: [String] = [
        "command", "roll", "broker-crash", "broker-restart", "broker-slow", "broker-fault", "broker-drain",
        "adapter-slow",
        "append", "consume", "create", "delete", "reassign", "grow", "undo", "cut", "split", "heal",
    ]

    /// Rejects a verb that would have no effect.
    func requireAgents(for verb: String, at node: ScenarioNode) throws(ScenarioError) {
        guard scenario.hasNoAgents, !Self.verbsWithoutAgents.contains(verb) else { return }
        throw error(
            at: node, "\(verb) needs agents; without them, use \(Self.verbsWithoutAgents.joined(separator: ", "))")
    }

    /// Reads `rebalance`, `interrupt`, `kill`, `apply`, `rollback`, `{drain: n3}`, `{remove: n3}`,
    /// `{replace: n3, by: n5}`, `{topic: orders, replicas: 3}`, or `{save: {drain: n3}}`.
    func command(_ value: ScenarioNode) throws(ScenarioError) -> SimulatedCommand.Action {
        guard scenario.hasNoAgents else {
            throw error(
                at: value, "command needs a Kafka without agents, as in 'brokers: {like: kafka, agentless: all}'")
        }
        let usage: String =
            "command must be rebalance, interrupt, kill, apply, rollback, or a mapping with drain, remove, replace, "
            + "topic or save"
        if case .scalar(let text) = value.content {
            let words: [String: SimulatedCommand.Action] = [
                "rebalance": .run(.rebalance), "interrupt": .interrupt, "kill": .kill,
                "apply": .apply(isRollback: false), "rollback": .apply(isRollback: true),
            ]
            guard let action = words[text] else { throw error(at: value, usage) }
            return action
        }
        let reader = try MappingReader(
            value, name: "command", allowed: ["drain", "remove", "replace", "by", "topic", "replicas", "save", "disk"],
            file: file)
        func names(_ key: String) throws(ScenarioError) -> [String] {
            let nodes: [Int]? = try selector(try reader.required(key), name: key, allowing: .fixed).fixedNodes
            return (nodes ?? []).map { scenario.nodes[$0].name }
        }
        func name(_ key: String) throws(ScenarioError) -> String {
            scenario.nodes[try single(try reader.required(key), name: key)].name
        }
        switch reader.keys.sorted() {
        case ["drain"]: return .run(.drain(try names("drain")))
        case ["disk", "drain"]:
            return .run(.drainDisks(try name("drain"), paths: [try diskPath(try reader.required("disk"))]))
        case ["save"]:
            guard case .run(let operation) = try command(try reader.required("save")) else {
                throw error(at: value, "save needs an operation, as in '{save: {drain: n3}}'")
            }
            return .save(operation)
        case ["remove"]: return .run(.remove(try names("remove")))
        case ["by", "replace"], ["replace"]: return .run(.replace(try name("replace"), by: try name("by")))
        case ["replicas", "topic"]:
            let replicas: Int = try reader.integer("replicas", in: 1...99) ?? 1
            let resize = Resize(pattern: try topic(try reader.required("topic")), replicas: replicas, mayLower: true)
            return .run(.order(.resize(resize)))
        default: throw error(at: value, usage)
        }
    }
}

extension Scenario {
    /// Whether it is a Kafka cluster that only commands change.
    var hasNoAgents: Bool { brokers.agentless.count == nodes.count && brokers.likeness == .kafka }
}
