import Placement

/// The constraints `pin`, `exclude`, `within` and `excludeLeader`, at least one of them.
struct DemandsDocument: Decodable {
    static let fields = ["pin", "exclude", "within", "excludeLeader"]

    var demands: [PlacementRule.Demand] = []

    init(from decoder: any Decoder) throws { try self.init(Fields(decoder, known: Self.fields)) }

    init(_ fields: Fields) throws {
        if let pins: [NodeReference] = try fields.list("pin") { demands += pins.map { .pin($0.text) } }
        if let nodes = try Self.selectors("exclude", in: fields) { demands.append(.exclude(nodes)) }
        if let nodes = try Self.selectors("within", in: fields) { demands.append(.within(nodes)) }
        if let nodes = try Self.selectors("excludeLeader", in: fields) { demands.append(.excludeLeader(nodes)) }
        guard !demands.isEmpty else {
            throw fields.problem("has no constraint; expected at least one of \(Self.fields.joined(separator: ", "))")
        }
    }

    /// Rejects an empty list: `within` would forbid every node, and the others would have no effect.
    private static func selectors(_ name: String, in fields: Fields) throws -> [PlacementRule.Selector]? {
        guard let list: [SelectorDocument] = try fields.list(name) else { return nil }
        guard !list.isEmpty else { throw fields.problem(name, "names no node or domain") }
        return list.map(\.selector)
    }
}

/// Constraints for a topic, for one of its partitions, or for all topics.
struct ConstraintDocument: Decodable {
    var topic: String?
    var index: Int?
    var demands: [PlacementRule.Demand]

    init(from decoder: any Decoder) throws {
        let fields = try Fields(decoder, known: ["topic", "partition"] + DemandsDocument.fields)
        topic = try fields.optional("topic")
        index = try fields.optional("partition")
        if index != nil, topic == nil { throw fields.problem("partition", "needs 'topic' too") }
        demands = try DemandsDocument(fields).demands
    }

    var rules: [PlacementRule] { demands.map { PlacementRule(topic: topic, index: index, $0) } }
}

/// Constraints of a node, for some topics or for all.
struct NodeConstraintDocument: Decodable {
    /// The topics of which it holds no replica.
    var exclude: [String]
    /// The topics of which it leads no partition, as long as another node can; empty: none; nil: all.
    var excludeLeader: [String]?

    init(from decoder: any Decoder) throws {
        let fields = try Fields(decoder, known: ["exclude", "excludeLeader"])
        exclude = try fields.list("exclude") ?? []
        if let all = try? fields.optional("excludeLeader") as Bool? {
            excludeLeader = all ? nil : []
        } else {
            excludeLeader = try fields.list("excludeLeader") ?? []
        }
    }

    func rules(for node: String) -> [PlacementRule] {
        let held = exclude.map { PlacementRule(topic: $0, .exclude([.node(node)])) }
        guard let excludeLeader else { return held + [PlacementRule(.excludeLeader([.node(node)]))] }
        return held + excludeLeader.map { PlacementRule(topic: $0, .excludeLeader([.node(node)])) }
    }
}

/// A node by its id, or all nodes of a failure domain, `{"domain": ["eu", "eu-a"]}`.
struct SelectorDocument: Decodable {
    var selector: PlacementRule.Selector

    init(from decoder: any Decoder) throws {
        if let name = try? NodeReference(from: decoder) {
            selector = .node(name.text)
            return
        }
        guard let fields = try? Fields(decoder, known: ["domain"]) else {
            throw DecodingError.dataCorrupted(
                DecodingError.Context(
                    codingPath: decoder.codingPath,
                    debugDescription: "expected the id of a node, or {\"domain\": [...]}"))
        }
        let path: [String] = try fields.domain("domain") ?? fields.required("domain")
        guard !path.isEmpty else {
            throw fields.problem("domain", "is empty; expected the path of a failure domain, outermost first")
        }
        selector = .domain(path)
    }
}
