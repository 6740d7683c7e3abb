import Cluster
import Placement

extension ScenarioParser {
    private static let words: [(name: String, directive: Directive)] = [
        ("pause", .pause), ("resume", .resume), ("cancel", .cancel(partition: nil)), ("rollback", .rollback),
        ("confirm", .confirm),
    ]
    private static let keys = ["drain", "cordon", "uncordon", "maintenance", "replace", "cancel", "accept-loss"]

    /// Rejects a line of the timeline that has a directive in the place of a verb, as a command line has.
    func rejectBareDirective(in lines: [ScenarioNode.Entry]) throws(ScenarioError) {
        guard let line = lines.first(where: { ScenarioParser.keys.contains($0.key) }) else { return }
        let directive = "\(line.key): \(ScenarioParser.text(of: line.value))"
        throw error(at: line.value, "'\(line.key)' is an operation: write 'direct: {\(directive)}'")
    }

    /// Reads a directive of an operator: `pause`, or `{drain: n3, within: 5m}`.
    func directive(_ value: ScenarioNode) throws(ScenarioError) -> Fault.Action {
        if case .scalar(let text) = value.content {
            let names = ScenarioParser.words.map(\.name)
            guard let word = ScenarioParser.words.first(where: { $0.name == text }) else {
                throw error(
                    at: value,
                    "direct must be one of \(names.joined(separator: ", ")) or a mapping, not '\(text)'"
                        + ScenarioError.suggestion(for: text, among: names + ScenarioParser.keys))
            }
            return .direct(word.directive, through: nil)
        }
        let words = ScenarioParser.words.map(\.name).filter { $0 != "cancel" }
        let reader = try MappingReader(
            value, name: "direct",
            allowed: ScenarioParser.keys + words + ["within", "lasts", "by", "through", "careful", "disk", "force"],
            file: file)
        let named = reader.keys.filter { (ScenarioParser.keys + words).contains($0) }
        guard named.count == 1 else {
            throw error(at: value, "direct needs one of \((ScenarioParser.keys + words).joined(separator: ", "))")
        }
        let through = try self.through(reader)
        if let node = reader["accept-loss"] {
            return .order(
                .acceptLoss(nodes: [scenario.nodes[try single(node, name: "accept-loss")].name]), through: through)
        }
        if let disk = reader["disk"] {
            guard let node = reader["drain"] ?? reader["uncordon"] else {
                throw error(at: disk, "'disk' belongs to 'drain' or 'uncordon'")
            }
            let name = DiskName(
                node: scenario.nodes[try single(node, name: named[0])].name,
                path: try diskPath(disk, allowsAll: named[0] == "uncordon"))
            return .order(
                .disk(DiskOrder(name, isDrain: named[0] == "drain")), through: through,
                isForced: try reader.flag("force") ?? false)
        }
        if let force = reader["force"] { throw error(at: force, "'force' belongs to 'disk'") }
        if let node = reader["drain"], namesSeveral(node) {
            let names = try selector(node, name: "drain", allowing: .fixed).fixedNodes?.map { scenario.nodes[$0].name }
            let within = try reader.duration("within")
            return .order(.directives((names ?? []).map { .drain(node: $0, within: within) }), through: through)
        }
        let isCareful = try reader.value("careful", "true or false") { Bool($0) } ?? false
        let directive = try directive(named[0], reader)
        return isCareful ? .directCarefully(directive, through: through) : .direct(directive, through: through)
    }

    /// Whether a value is a list, or a word for several nodes, such as a rack.
    private func namesSeveral(_ node: ScenarioNode) -> Bool {
        if case .list = node.content { return true }
        return (try? selector(node, name: "drain", allowing: .fixed))?.fixedNodes?.count ?? 0 > 1
    }

    /// Reads a topic that is declared while the cluster runs: `orders`, or `{topic: orders, through: n5}`.
    func declaration(_ value: ScenarioNode) throws(ScenarioError) -> Fault.Action {
        var (word, through): (ScenarioNode, Int?) = (value, nil)
        if case .mapping = value.content {
            let reader = try MappingReader(value, name: "declare", allowed: ["topic", "through"], file: file)
            word = try reader.required("topic")
            through = try self.through(reader)
        }
        let names = scenario.configuration.topics.map(\.name)
        guard case .scalar(let name) = word.content, names.contains(name) else {
            throw error(at: word, "declare must name a topic of this file")
        }
        return .declare(topic: name, through: through)
    }

    /// Reads `n3`, or `{nodes: n3, careful: true, through: n2}`.
    func removal(_ value: ScenarioNode) throws(ScenarioError) -> Fault.Action {
        guard case .mapping = value.content else {
            return .remove(try selector(value, name: "remove", allowing: [.picked]), through: nil, isCareful: false)
        }
        let reader = try MappingReader(value, name: "remove", allowed: ["nodes", "careful", "through"], file: file)
        return .remove(
            try selector(try reader.required("nodes"), name: "remove", allowing: [.picked]),
            through: try through(reader), isCareful: try reader.flag("careful") ?? false)
    }

    /// Reads `{nodes: all, down: 5s}`.
    func roll(_ value: ScenarioNode) throws(ScenarioError) -> Fault.Action {
        let reader = try MappingReader(
            value, name: "roll",
            allowed: [
                "nodes", "by", "down", "accept_stalls", "restarts", "ends", "after", "timeout", "resume", "fails",
            ]
                + (scenario.hasNoAgents ? [] : ["through", "first", "scheduled", "reboot"]), file: file)
        var roll = RollOptions()
        roll.isByRack = try reader.value("by", "rack") { $0 == "rack" ? true : nil } ?? false
        let targets = scenario.hasNoAgents ? RollOptions.Target.withoutAgents : RollOptions.Target.withAgents
        let choices = scenario.hasNoAgents ? "broker, nothing or logging" : "broker, agent, host or nothing"
        roll.target =
            try reader.value("restarts", choices) { word in targets.first { $0.rawValue == word } } ?? roll.target
        roll.ending =
            try reader.value("ends", "at-once, when-up, disconnected or never", RollOptions.Ending.init) ?? roll.ending
        roll.delay = try reader.duration("after") ?? roll.delay
        roll.down = try reader.duration("down") ?? roll.down
        roll.timeout = try reader.duration("timeout") ?? roll.timeout
        roll.acceptsStalls = try reader.flag("accept_stalls") ?? false
        roll.resumes = try reader.flag("resume") ?? false
        roll.first = try reader.value("first", "broker or agent", RollOptions.Target.process) ?? roll.first
        roll.isScheduled = try reader.flag("scheduled") ?? false
        roll.needsReboot = try reader.flag("reboot") ?? false
        roll.failing = try reader["fails"].map { node throws(ScenarioError) in try single(node, name: "fails") }
        roll.through = try through(reader)
        return .roll(try selector(try reader.required("nodes"), name: "roll", allowing: [.picked]), roll)
    }

    /// Reads `[n4, n5, n6]`, or `{to: [n4, n5, n6], through: n2}`.
    func voterChange(_ value: ScenarioNode) throws(ScenarioError) -> Fault.Action {
        guard case .mapping = value.content else { return .order(.voters(try voters(value)), through: nil) }
        let reader = try MappingReader(value, name: "change-voters", allowed: ["to", "force", "through"], file: file)
        let names = try voters(try reader.required("to"))
        return .order(.voters(names, isForced: try reader.flag("force") ?? false), through: try through(reader))
    }

    /// Reads `{topic: orders, replicas: 3}`.
    func resize(_ value: ScenarioNode) throws(ScenarioError) -> Fault.Action {
        let reader = try MappingReader(
            value, name: "resize", allowed: ["topic", "replicas", "lower", "through"], file: file)
        _ = try reader.required("replicas")
        let name = try reader.required("topic")
        let pattern = if case .scalar("*") = name.content { "*" } else { try topic(name) }
        let resize = Resize(
            pattern: pattern, replicas: try reader.integer("replicas", in: 1...99) ?? 1,
            mayLower: try reader.flag("lower") ?? false)
        return .order(.resize(resize), through: try through(reader))
    }

    /// The node whose agent gets an order; nil: the first one that is up.
    private func through(_ reader: MappingReader) throws(ScenarioError) -> Int? {
        try reader["through"].map { node throws(ScenarioError) in try single(node, name: "through") }
    }

    private func directive(_ key: String, _ reader: MappingReader) throws(ScenarioError) -> Directive {
        for (option, owner) in [("within", "drain"), ("lasts", "maintenance"), ("by", "replace")] where owner != key {
            if let node = reader[option] { throw error(at: node, "'\(option)' belongs to '\(owner)'") }
        }
        if let word = ScenarioParser.words.first(where: { $0.name == key }), key != "cancel" {
            guard case .scalar("true") = reader[key]!.content else {
                throw error(at: reader[key]!, "\(key) must be true")
            }
            return word.directive
        }
        if key == "cancel" {
            return .cancel(partition: try reader.value("cancel", "a partition, for example orders/3", partition))
        }
        let node = scenario.nodes[try single(reader[key]!, name: key)].name
        switch key {
        case "drain": return .drain(node: node, within: try reader.duration("within"))
        case "cordon": return .cordon(node: node)
        case "uncordon": return .uncordon(node: node)
        case "maintenance":
            _ = try reader.required("lasts")
            return .maintenance(node: node, duration: try reader.duration("lasts") ?? 0)
        default:
            let successor = scenario.nodes[try single(try reader.required("by"), name: "by")].name
            return .replace(node: node, successor: successor)
        }
    }

    /// A partition of a topic that the file declares.
    private func partition(_ text: String) -> PartitionID? {
        guard let id = PartitionID(text) else { return nil }
        let placed = scenario.brokers.placed
        let isKnown =
            placed.isEmpty
            ? scenario.configuration.topics.contains { $0.name == id.topic && id.index < $0.partitions }
            : placed.contains { $0.id == id }
        return isKnown ? id : nil
    }
}
