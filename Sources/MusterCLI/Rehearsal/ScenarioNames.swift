import Placement
import SWIM

/// The names of a cluster's nodes in a scenario. There a node has the name of its agent, which allows fewer characters
/// than a broker's name: `rabbit@mq1` becomes `mq1`. A name with an address gives way to a number.
struct ScenarioNames {
    private var names: [String: String] = [:]

    init(_ nodes: [Node]) {
        var taken = Set(nodes.map(\.id).filter(Self.stays))
        var number = 0
        for id in nodes.map(\.id) where !Self.stays(id) {
            let host = id.split(separator: "@").last.map(String.init) ?? ""
            var name = (Self.hasAddress(id) ? [] : [host, Member.plainName(id)]).first { candidate in
                Member.isValidName(candidate.utf8) && candidate.first != "-" && !taken.contains(candidate)
            }
            while name.map(taken.contains) ?? true {
                number += 1
                name = "node-\(number)"
            }
            names[id] = name
            taken.insert(name ?? id)
        }
    }

    private static func stays(_ id: String) -> Bool { Member.isValidName(id.utf8) && !hasAddress(id) }

    /// Whether a broker's name has an IP address, a port or a URL in it.
    static func hasAddress(_ id: String) -> Bool {
        let parts = (id.split(separator: "@").last ?? "").split(separator: ".")
        return id.contains(":") || parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
    }

    subscript(id: String) -> String { names[id] ?? id }

    /// A list of YAML.
    func list(_ ids: some Sequence<String>) -> String { YAMLText.list(ids.map { self[$0] }) }
}
