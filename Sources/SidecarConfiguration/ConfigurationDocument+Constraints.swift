import Placement
import Yams

extension ConfigurationDocument {
    /// Reads which nodes may hold and lead a topic's partitions. The format is the same as in the files of `muster
    /// plan`.
    static func constraints(_ node: Yams.Node, file: String) throws(ConfigurationError) -> [PlacementRule.Demand] {
        let names = ["pin", "exclude", "within", "exclude_leader"]
        let mapping = try mapping(node, "the constraints of a topic", keys: names, file: file)
        var demands: [PlacementRule.Demand] = []
        for element in try elements(of: mapping["pin"], "pin", file) {
            demands.append(.pin(try name(element, "pin", file)))
        }
        for (name, demand) in [
            ("exclude", PlacementRule.Demand.exclude), ("within", PlacementRule.Demand.within),
            ("exclude_leader", PlacementRule.Demand.excludeLeader),
        ] {
            var places: [PlacementRule.Selector] = []
            for element in try elements(of: mapping[name], name, file) {
                places.append(try place(element, name, file))
            }
            if !places.isEmpty { demands.append(demand(places)) }
        }
        guard !demands.isEmpty else {
            throw ConfigurationError(
                origin(node, file), "the constraints of a topic are empty",
                expected: "one of \(names.joined(separator: ", "))")
        }
        return demands
    }

    /// The elements of a list, which must not be empty; none if the key is not given. A single element needs no
    /// brackets.
    private static func elements(
        of node: Yams.Node?, _ name: String, _ file: String
    ) throws(ConfigurationError) -> [Yams.Node] {
        guard let node else { return [] }
        if node.text != nil || node.mapping != nil { return [node] }
        guard case .sequence(let sequence) = node, !sequence.isEmpty else {
            throw ConfigurationError(
                origin(node, file), "\"\(name)\" is \(node.sequence == nil ? found(node) : "empty")",
                expected: name == "pin" ? "a list of nodes" : "a list of nodes and of domains like {domain: [eu, r1]}")
        }
        return Array(sequence)
    }

    /// Reads a node, `n1`, or a failure domain, `{domain: [eu, r1]}` or `{domain: eu/r1}`.
    private static func place(
        _ node: Yams.Node, _ key: String, _ file: String
    ) throws(ConfigurationError) -> PlacementRule.Selector {
        guard case .mapping = node else { return .node(try name(node, key, file)) }
        let place = try mapping(node, "an element of \"\(key)\"", keys: ["domain"], file: file)
        let domain = place["domain"]
        let names = domain?.sequence?.map { $0.text ?? "" } ?? domain?.text.map(ConfigurationKind.domain.elements) ?? []
        guard !names.isEmpty, case .list(let path)? = ConfigurationKind.domain.parse(list: names) else {
            throw ConfigurationError(
                origin(domain ?? node, file), "an element of \"\(key)\" names no domain",
                expected: "one like {domain: [eu, r1]}")
        }
        return .domain(path)
    }

    private static func name(
        _ node: Yams.Node, _ key: String, _ file: String
    ) throws(ConfigurationError) -> String {
        guard let text = node.text, ConfigurationKind.isName(text) else {
            throw ConfigurationError(
                origin(node, file), "\"\(key)\" cannot hold \(quoted(node))",
                expected: ConfigurationKind.name.expectation)
        }
        return text
    }
}
