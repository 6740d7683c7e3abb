import Cluster
import InputDiagnostics
import MusterText
import Placement

/// `topics` as a table: a text with a line for each partition. As YAML's values, those of a real cluster would be too many.
extension ScenarioParser {
    private typealias Placed = Scenario.BrokerModel.PlacedPartition

    private static let tableKeys = ["wants", "needs", "prefers", "within", "behind"]
    private static let replicaCounts = 1...64
    /// In bytes. Only `within` makes a line long.
    private static let longestLine: Int = 1 << 20

    /// Reads lines like `orders/3 64MB n2 n5 n1 needs=2`.
    mutating func readTable(_ text: String, at node: ScenarioNode) throws(ScenarioError) {
        var (known, topics, sets) = (Set<PartitionID>(), [String: Int](), [[Int]: Int]())
        try checkTotal(ofTable: text, at: node)
        // One line at a time, because empty lines and comments have no limit.
        let lines = sequence(state: text.utf8[...]) { rest -> Substring.UTF8View? in
            guard !rest.isEmpty else { return nil }
            let line = rest.prefix { $0 != UInt8(ascii: "\n") }
            rest = rest[line.endIndex...].dropFirst()
            return line
        }
        for (number, line) in lines.enumerated() where !line.isEmpty {
            // The text begins below its key.
            let place = ScenarioNode(
                content: .scalar(""), position: .init(line: node.position.line + 1 + number, column: 1))
            guard line.count <= Self.longestLine else {
                throw error(at: place, "the line has \(line.count) bytes, but the limit is \(Self.longestLine)")
            }
            let words = line.split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
                .prefix { $0.first != UInt8(ascii: "#") }.map { String(decoding: $0, as: UTF8.self) }
            guard !words.isEmpty else { continue }
            var (placed, within) = try partition(words, at: place)
            guard known.insert(placed.id).inserted else { throw error(at: place, "\(placed.id) appears twice") }
            if let within {
                if sets[within] == nil {
                    sets[within] = scenario.brokers.confinements.count
                    scenario.brokers.confinements.append(within)
                }
                placed.confinement = sets[within]
            }
            if let topic = topics[placed.id.topic] {
                scenario.configuration.topics[topic].partitions += 1
            } else {
                topics[placed.id.topic] = scenario.configuration.topics.count
                let places = within?.map { PlacementRule.Selector.node(scenario.nodes[$0].name) }
                scenario.configuration.topics.append(
                    TopicDeclaration(
                        name: placed.id.topic, partitions: 1, replicationFactor: placed.wants,
                        constraints: places.map { [.within($0)] } ?? []))
            }
            scenario.brokers.placed.append(placed)
            tableLines.append(place)
        }
    }

    private func partition(_ words: [String], at place: ScenarioNode) throws(ScenarioError) -> (Placed, within: [Int]?)
    {
        guard let id = TopicWord.decoded(words[0]).flatMap(PartitionID.init), id.topic.utf8.count <= 255,
            id.topic.isPrintable, id.index <= Int32.max
        else {
            throw error(
                at: place,
                "a line must begin with a partition like orders/3, whose topic has at most 255 bytes, not '\(words[0])'"
            )
        }
        guard words.count > 1, let bytes = Quantity.bytes(words[1]), bytes <= 1 << 50 else {
            throw error(at: place, "the size of \(id) must follow its name: at most 1PiB, for example 64MB")
        }
        let (names, settings) = (
            words.dropFirst(2).filter { !$0.contains("=") }, words.dropFirst(2).filter { $0.contains("=") }
        )
        var placed = Placed(id: id, bytes: bytes, nodes: try nodes(named: names, at: place), wants: names.count)
        var within: [Int]?
        for word in settings {
            let (key, value) = (String(word.prefix { $0 != "=" }), String(word.drop { $0 != "=" }.dropFirst()))
            switch key {
            case "wants": placed.wants = try replicaCount(value, of: key, at: place)
            case "needs": placed.needs = try replicaCount(value, of: key, at: place)
            case "prefers": placed.prefers = try nodes(named: [value], at: place).first
            case "within": within = try nodes(named: value.split(separator: ",").map(String.init), at: place).sorted()
            case "behind":
                placed.behind = try nodes(named: value.split(separator: ",").map(String.init), at: place).sorted()
            default:
                throw error(
                    at: place, "unknown setting '\(key)'" + ScenarioError.suggestion(for: key, among: Self.tableKeys))
            }
        }
        guard Self.replicaCounts.contains(max(placed.wants, placed.nodes.count)) else {
            throw error(at: place, "\(id) must have 1 to 64 replicas: name their nodes, or write 'wants=3'")
        }
        guard placed.prefers.map(placed.nodes.contains) ?? true else {
            throw error(at: place, "the preferred leader of \(id) must hold one of its replicas")
        }
        guard placed.behind.allSatisfy(placed.nodes.dropFirst().contains) else {
            throw error(at: place, "only followers of \(id) can be behind")
        }
        // An empty replica of an empty partition would be in sync.
        if !placed.behind.isEmpty { placed.bytes = max(1, placed.bytes) }
        guard within?.isEmpty != true else { throw error(at: place, "within must name nodes, as in 'within=n1,n2,n3'") }
        return (placed, within)
    }

    private func replicaCount(_ text: String, of key: String, at place: ScenarioNode) throws(ScenarioError) -> Int {
        guard let count = Int(text), Self.replicaCounts.contains(count) else {
            throw error(at: place, "\(key) must be a number from 1 to 64, not '\(text)'")
        }
        return count
    }

    private func nodes(named names: [String], at place: ScenarioNode) throws(ScenarioError) -> [Int] {
        var (nodes, seen) = ([Int](), NodeSet())
        for name in names {
            guard let node = indices[name] else { throw unknownNode(name, at: place, others: []) }
            guard !seen.contains(node) else { throw error(at: place, "\(name) appears twice in this line") }
            seen.insert(node)
            nodes.append(node)
        }
        return nodes
    }

    /// Throws if the table has what only foreign brokers can have. Others follow Muster's declaration of each topic.
    func checkTable() throws(ScenarioError) {
        guard !scenario.brokers.areForeign, !tableLines.isEmpty else { return }
        let counts = Dictionary(uniqueKeysWithValues: scenario.configuration.topics.map { ($0.name, $0.partitions) })
        var firsts: [String: Placed] = [:]
        for (placed, place) in zip(scenario.brokers.placed, tableLines) {
            let first = firsts[placed.id.topic] ?? placed
            firsts[placed.id.topic] = first
            let oddity: String? =
                if placed.needs != nil || placed.prefers != nil {
                    "have 'needs' or 'prefers'"
                } else if placed.id.index >= counts[placed.id.topic] ?? 0 {
                    "follow a gap in the numbers of its topic"
                } else if placed.wants != first.wants || placed.confinement != first.confinement {
                    "differ from \(first.id) in 'wants' or 'within'"
                } else {
                    nil
                }
            guard let oddity else { continue }
            throw error(at: place, "only with foreign brokers can \(placed.id) \(oddity): set 'like' in brokers")
        }
    }
}
