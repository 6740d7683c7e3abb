import Cluster
import InputDiagnostics
import Yams

extension ConfigurationDocument {
    /// The most partitions that a topic may have.
    static let largestPartitionCount = 100_000
    /// The most replicas that a partition may have.
    static let largestReplicationFactor = 32

    /// Reads a file whose only key is `topics`, or that is only the list.
    static func topics(
        parsing text: String, file: String, mostValues: Int = valueLimit
    ) throws(ConfigurationError) -> [TopicDeclaration] {
        let root = try compose(
            text, file: file, keys: ["topics"], expected: "the key topics with a list", mostValues: mostValues)
        if case .sequence = root { return try topics(root, file: file) }
        let mapping = try mapping(root, "the document", keys: ["topics"], file: file)
        guard let list = mapping["topics"] else {
            throw ConfigurationError(.file(file, line: 1, column: 1), "the key \"topics\" is missing")
        }
        return try topics(list, file: file)
    }

    /// Reads a list of topics.
    static func topics(_ node: Yams.Node, file: String) throws(ConfigurationError) -> [TopicDeclaration] {
        guard case .sequence(let sequence) = node else {
            throw ConfigurationError(
                origin(node, file), "\"topics\" is \(found(node))", expected: "a list of topics")
        }
        var topics: [TopicDeclaration] = []
        var names: Set<String> = []
        for element in sequence {
            let topic = try topic(element, file: file)
            guard names.insert(topic.name).inserted else {
                throw ConfigurationError(
                    origin(element, file), "the topic \"\(topic.name)\" is declared twice", expected: "each topic once")
            }
            topics.append(topic)
        }
        if let excess = TopicTotal(topics).excess() {
            throw ConfigurationError(origin(node, file), "the topics have \(excess)")
        }
        return topics
    }

    private static func topic(_ node: Yams.Node, file: String) throws(ConfigurationError) -> TopicDeclaration {
        let names = ["name", "partitions", "replication_factor"]
        if case .mapping(let mapping) = node, mapping["pattern"] != nil { return try pattern(node, file: file) }
        let mapping = try mapping(node, "a topic", keys: names + ["constraints"], file: file)
        for name in names where mapping[name] == nil {
            throw ConfigurationError(
                origin(node, file), "the key \"\(name)\" is missing in a topic",
                expected: "the keys \(names.joined(separator: ", "))")
        }
        let name = mapping["name"]!
        guard let text = name.text, ConfigurationKind.isName(text) else {
            throw ConfigurationError(
                origin(name, file), "a topic's name cannot be \(quoted(name))",
                expected: ConfigurationKind.name.expectation)
        }
        return TopicDeclaration(
            name: text,
            partitions: try number(mapping["partitions"]!, "partitions", 1...largestPartitionCount, file),
            replicationFactor: try number(
                mapping["replication_factor"]!, "replication_factor", 1...largestReplicationFactor, file),
            constraints: try mapping["constraints"].map { node throws(ConfigurationError) in
                try constraints(node, file: file)
            } ?? [])
    }

    /// Reads the constraints of topics that brokers report.
    private static func pattern(_ node: Yams.Node, file: String) throws(ConfigurationError) -> TopicDeclaration {
        let mapping = try mapping(node, "a topic pattern", keys: ["pattern", "constraints"], file: file)
        guard let demanded = mapping["constraints"] else {
            throw ConfigurationError(
                origin(node, file), "a pattern needs constraints",
                expected: "the keys pattern, constraints")
        }
        let pattern = mapping["pattern"]!
        guard let text = pattern.scalar?.string, ConfigurationKind.management.accepts(element: text) else {
            throw ConfigurationError(
                origin(pattern, file), "a pattern cannot be \(quoted(pattern))", expected: "a string like audit.*")
        }
        return TopicDeclaration(
            name: text, partitions: 0, replicationFactor: 1, constraints: try constraints(demanded, file: file))
    }

    /// Reads a mapping, and refuses unknown keys.
    ///
    /// - Parameter what: what the mapping is, for errors.
    static func mapping(
        _ node: Yams.Node, _ what: String, keys: [String], file: String
    ) throws(ConfigurationError) -> Yams.Node.Mapping {
        guard case .mapping(let mapping) = node else {
            throw ConfigurationError(
                origin(node, file), "\(what) is \(found(node))",
                expected: "a mapping with the keys \(keys.joined(separator: ", "))")
        }
        for (key, _) in mapping where !keys.contains(key.scalar?.string ?? "") {
            let name = key.scalar?.string ?? "?"
            throw ConfigurationError(
                origin(key, file), "unknown key \"\(name)\" in \(what)",
                expected: "one of \(keys.joined(separator: ", "))",
                suggestion: EditDistance.nearest(to: name, among: keys))
        }
        return mapping
    }

    private static func number(
        _ node: Yams.Node, _ name: String, _ range: ClosedRange<Int>, _ file: String
    ) throws(ConfigurationError) -> Int {
        // Templates often put every value in quotes.
        guard case .scalar(let scalar) = node, node.tagName == .int || node.tagName == .str,
            case .integer(let number)? = ConfigurationKind.integer(range).parse(scalar.string)
        else {
            throw ConfigurationError(
                origin(node, file), "\"\(name)\" cannot be \(quoted(node))",
                expected: ConfigurationKind.integer(range).expectation,
                suggestion: node.scalar.flatMap { LeadingZeros.removed(from: $0.string) })
        }
        return number
    }

    static func origin(_ node: Yams.Node, _ file: String) -> ConfigurationOrigin {
        .file(file, line: node.mark?.line ?? 1, column: node.mark?.column ?? 1)
    }
}
