import Cluster
import Placement

extension ScenarioParser {
    /// Reads `topics`.
    mutating func readTopics(_ node: ScenarioNode?) throws(ScenarioError) {
        if let node, let text = node.text, text.utf8.contains(UInt8(ascii: "\n")) {
            return try readTable(text, at: node)
        }
        var names: Set<String> = []
        for element in try entries(node, name: "topics") {
            let reader = try MappingReader(
                element, name: "topics",
                allowed: ["name", "partitions", "replicas", "size", "constraints", "traffic", "skew", "swing", "day"],
                file: file)
            for key in ["name", "partitions", "replicas"] { _ = try reader.required(key) }
            let name = try reader.value("name", "ASCII letters, digits, '-', '_' and '.'", ScenarioParser.name) ?? ""
            guard names.insert(name).inserted else {
                throw error(at: reader["name"]!, "the topic '\(name)' appears twice")
            }
            scenario.configuration.topics.append(
                TopicDeclaration(
                    name: name, partitions: try reader.integer("partitions", in: 1...100_000) ?? 1,
                    replicationFactor: try reader.integer("replicas", in: 1...99) ?? 1,
                    constraints: try reader["constraints"].map(constraints) ?? []))
            scenario.brokers.topicBytes.append(
                try reader.value("size", "a number of bytes with a unit, for example 64MB", Quantity.bytes) ?? 1_000_000
            )
            scenario.brokers.topicLoads.append(try load(of: name, reader))
        }
    }

    private func load(of topic: String, _ reader: MappingReader) throws(ScenarioError) -> TopicLoad {
        var load = TopicLoad(topic: topic)
        load.traffic = try reader.value("traffic", "a rate of at most 10GB/s, for example 2MB/s") { text in
            Quantity.rate(text).flatMap { $0 <= 10_000_000_000 ? $0 : nil }
        }
        let skew = try reader.value("skew", "a factor from 1x to 1000000x, for example 50x") { text in
            Quantity.factor(text).flatMap { (1_000...1_000_000_000).contains($0) ? $0 : nil }
        }
        let day = try reader.value("day", "a time of at least 1m") { text in
            Quantity.duration(text).flatMap { $0 >= 60_000_000_000 ? $0 : nil }
        }
        (load.skew, load.day) = (skew ?? load.skew, day ?? load.day)
        load.swing = UInt64(try reader.probability("swing")?.count(of: 100) ?? 0)
        return load
    }

    /// Reads which nodes can hold and lead a topic: `{within: [r1, r2], exclude: n3}`.
    private func constraints(_ node: ScenarioNode) throws(ScenarioError) -> [PlacementRule.Demand] {
        let reader = try MappingReader(
            node, name: "constraints", allowed: ["pin", "exclude", "within", "exclude_leader"], file: file)
        var demands: [PlacementRule.Demand] = []
        if let pins = reader["pin"] {
            let nodes = try selector(pins, name: "pin", allowing: .fixed).fixedNodes ?? []
            demands += nodes.map { .pin(scenario.nodes[$0].name) }
        }
        if let node = reader["exclude"] { demands.append(.exclude(try places(node, name: "exclude"))) }
        if let node = reader["within"] { demands.append(.within(try places(node, name: "within"))) }
        if let node = reader["exclude_leader"] {
            demands.append(.excludeLeader(try places(node, name: "exclude_leader")))
        }
        return demands
    }

    /// Reads nodes and racks. A rack stands for every node that is in it, now or later.
    private func places(_ node: ScenarioNode, name: String) throws(ScenarioError) -> [PlacementRule.Selector] {
        let words: [ScenarioNode] = if case .list(let elements) = node.content { elements } else { [node] }
        var places: [PlacementRule.Selector] = []
        var known: Set<PlacementRule.Selector> = []
        for word in words {
            let nodes = try selector(word, name: name, allowing: .fixed).fixedNodes ?? []
            for declaration in nodes.map({ scenario.nodes[$0] }) {
                let isRack =
                    if case .scalar(let text) = word.content {
                        [text, ScenarioParser.rack(in: text)].contains(declaration.rack ?? "")
                    } else { false }
                let place: PlacementRule.Selector = isRack ? .domain(declaration.domain) : .node(declaration.name)
                if known.insert(place).inserted { places.append(place) }
            }
        }
        return places
    }
}
