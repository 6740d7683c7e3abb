import Cluster
import InputDiagnostics
import MusterText

/// `nodes.list`: the nodes of a real cluster, with their own names, racks and disks.
extension ScenarioParser {
    /// The most levels of failure domains.
    private static let deepestDomain = 16

    /// Reads lines like `{name: kafka-1, rack: [eu-a, r1], disk: 2TB}`.
    func listedNodes(_ node: ScenarioNode) throws(ScenarioError) -> [Scenario.NodeDeclaration] {
        var (nodes, names) = ([Scenario.NodeDeclaration](), Set<String>())
        for element in try entries(node, name: "list") {
            let reader = try MappingReader(
                element, name: "nodes.list",
                allowed: ["name", "rack", "weight", "capacity", "disk", "used", "reserve", "broker"], file: file)
            let word = try reader.required("name")
            let name =
                try reader.value("name", "at most 63 ASCII letters, digits, '-', '_' and '.'", ScenarioParser.name)
                ?? ""
            guard names.insert(name).inserted else { throw error(at: word, "the node '\(name)' appears twice") }
            let path = try domain(reader["rack"])
            nodes.append(
                Scenario.NodeDeclaration(
                    name: name, zone: path.dropLast().last, path: path, isInitial: true, own: try ownSettings(reader)))
        }
        guard !nodes.isEmpty else {
            throw error(at: node, "list must have a node, for example '- {name: a, rack: r1}'")
        }
        for (index, rack) in Scenario.rackNames(of: nodes.map(\.domain)).enumerated() { nodes[index].rack = rack }
        return nodes
    }

    private func domain(_ node: ScenarioNode?) throws(ScenarioError) -> [String] {
        let levels = try words(node, name: "rack")
        if let node, levels.count > Self.deepestDomain {
            throw error(at: node, "rack can have at most \(Self.deepestDomain) levels")
        }
        return try levels.map { level throws(ScenarioError) in
            guard let text = level.text, !text.isEmpty, text.isPrintable else {
                throw error(at: level, "a rack must be a printable name, not \(level.kind)")
            }
            return DomainName.fitting(text)
        }
    }
}

extension Scenario {
    /// The name by which a file selects the rack of each of some failure domains: its last level, or its whole path if
    /// another rack ends in the same way. Nil for an empty domain.
    package static func rackNames(of domains: [[String]]) -> [String?] {
        var counts: [String?: Int] = [:]
        for domain in Set(domains) { counts[domain.last, default: 0] += 1 }
        return domains.map { counts[$0.last] == 1 ? $0.last : $0.joined(separator: "/") }
    }
}
