import Cluster
import SWIM

/// Parses a scenario file into a ``Scenario``, or throws what is wrong and where.
struct ScenarioParser {
    static let topKeys = [
        "format", "name", "about", "seeds", "run", "nodes", "voters", "topics", "brokers", "links", "timeline",
        "expect",
    ]

    let file: String
    var scenario: Scenario
    /// The indices of nodes by name.
    var indices: [String: Int] = [:]
    /// Where each partition of a table stands in the file.
    var tableLines: [ScenarioNode] = []
    /// Whether the current line has `when`.
    var waitsForStep = false
    /// The index of the first reserved node that no line of the timeline has claimed yet.
    var nextSpare = 0

    /// Reads a whole file.
    static func parse(_ document: ScenarioNode, file: String) throws(ScenarioError) -> Scenario {
        let top = try MappingReader(document, name: "the scenario", allowed: topKeys, file: file)
        let format = try top.required("format")
        guard try top.integer("format", in: 1...Int(Int32.max)) == 1 else {
            throw top.error(at: format.position, "this version reads format 1 only")
        }
        _ = try top.required("name")
        let name = try top.value("name", "ASCII letters, digits, '-', '_' and '.'", ScenarioParser.name) ?? ""
        let run = try MappingReader(
            try top.required("run"), name: "run",
            allowed: ["until", "warmup", "quiet", "sealed", "identities", "ends", "data"],
            file: file)
        _ = try run.required("until")
        let until = try run.duration("until") ?? 0
        let warmup = try run.duration("warmup") ?? 0
        guard warmup < until else {
            throw run.error(at: run["warmup"]?.position ?? run.position, "warmup must be shorter than the run")
        }
        var parser = ScenarioParser(file: file, scenario: Scenario(name: name, nodeCount: 1, until: until))
        parser.scenario.about = try top.text("about") ?? ""
        parser.scenario.warmup = warmup
        parser.scenario.endsSettled =
            try run.value("ends", "settled or on-time") { ["settled": true, "on-time": false][$0] } ?? false
        parser.scenario.startsInPlace =
            try run.value("data", "in-place or copied") { ["in-place": true, "copied": false][$0] }
        parser.scenario.sealsByFile = try run.flag("sealed")
        parser.scenario.isSealed = parser.scenario.sealsByFile ?? false
        if let identities = run["identities"] {
            try parser.requireSealing(for: "identities", at: identities)
            parser.scenario.hasIdentities =
                try run.value("identities", "signed or none") { ["signed": true, "none": false][$0] } ?? false
        }
        if let quiet = try run.duration("quiet") {
            guard quiet > 0, quiet < until - warmup else {
                throw run.error(at: run["quiet"]!.position, "quiet must be shorter than the run after its warm-up")
            }
            parser.scenario.quietAt = until - quiet
        }
        if let seeds = top["seeds"] { parser.scenario.seeds = try parser.seeds(seeds) }
        let timeline = try parser.entries(top["timeline"], name: "timeline")
        try parser.readNodes(try top.required("nodes"), timeline: timeline, values: document.valueCount)
        try parser.readTopics(top["topics"])
        if let topics = top["topics"] { try parser.checkTotal(ofTopics: topics) }
        try parser.readVoters(top["voters"])
        try parser.readBrokers(top["brokers"])
        parser.chooseMissingVoters()
        try parser.checkTable()
        try parser.readLinks(top["links"])
        for entry in timeline { try parser.readFault(entry) }
        if let lines = top["timeline"] { try parser.checkTotal(ofTimeline: lines) }
        try parser.checkRestarts(timeline)
        try parser.readExpectations(try top.required("expect"))
        return parser.scenario
    }

    static func name(_ text: String) -> String? {
        Member.isValidName(text.utf8) ? text : nil
    }

    /// The elements of an optional list.
    func entries(_ node: ScenarioNode?, name: String) throws(ScenarioError) -> [ScenarioNode] {
        guard let node else { return [] }
        if case .scalar(let text) = node.content, text.isEmpty { return [] }
        guard case .list(let elements) = node.content else {
            throw error(at: node, "\(name) must be a list, not \(node.kind)")
        }
        return elements
    }

    /// The elements of an optional list of words. A single word needs no brackets.
    func words(_ node: ScenarioNode?, name: String) throws(ScenarioError) -> [ScenarioNode] {
        if let node, case .scalar(let text) = node.content, !text.isEmpty { return [node] }
        return try entries(node, name: name)
    }

    /// An error at the position of a value.
    func error(at node: ScenarioNode, _ message: String) -> ScenarioError {
        ScenarioError(file: file, line: node.position.line, column: node.position.column, message: message)
    }

    private func seeds(_ node: ScenarioNode) throws(ScenarioError) -> [UInt64] {
        if case .list(let elements) = node.content {
            var result: [UInt64] = []
            for element in elements {
                guard case .scalar(let text) = element.content, let seed = Quantity.seed(text) else {
                    throw error(at: element, "a seed must be a number from 0 to 2^64 - 1")
                }
                result.append(seed)
            }
            guard !result.isEmpty else { throw error(at: node, "seeds must not be empty") }
            return result
        }
        let reader = try MappingReader(node, name: "seeds", allowed: ["count", "first"], file: file)
        _ = try reader.required("count")
        let count = try reader.integer("count", in: 1...1_000_000) ?? 1
        let first = try reader.value("first", "a number from 0 to 2^64 - 1", Quantity.seed) ?? 1
        return (0..<UInt64(count)).map { first &+ $0 }
    }
}

extension Scenario {
    /// Reads a scenario file.
    ///
    /// - Parameters:
    ///   - text: The content of the file.
    ///   - file: The file's name in errors.
    public init(parsing text: String, file: String) throws(ScenarioError) {
        self = try ScenarioParser.parse(try ScenarioNode(parsing: text, file: file), file: file)
    }
}
