import Placement
import SWIM

/// A `node.domain` that contradicts the rack of the node's broker. One of the two is wrong, so nothing is balanced.
enum RackConflict {
    /// The first conflict among some nodes; nil if there is none.
    ///
    /// - Complexity: O(nodes)
    static func first(among nodes: [(name: String, attributes: NodeAttributes?)]) -> Reason? {
        var seen: [String: (name: String, path: ArraySlice<String>)] = [:]
        for (name, attributes) in nodes where !Mutant.balancesAcrossRacks.isActive {
            guard let domain = attributes?.domain, !domain.isEmpty, let rack = attributes?.facts.rack else { continue }
            let own = "\(name) is in \(domain.joined(separator: "/"))"
            guard let path = path(to: rack, in: domain) else {
                return reason("\(own) by 'node.domain', but its broker is in the rack \(rack)")
            }
            if let other = seen[rack], other.path != path {
                let others = "\(other.name) in \(other.path.joined(separator: "/"))"
                return reason("\(own) and \(others), but both brokers are in the rack \(rack)")
            }
            seen[rack] = (name, path)
        }
        return nil
    }

    /// The failure domains down to the one that is the broker's rack; nil if none is. A rack may also be the whole path.
    private static func path(to rack: String, in domain: [String]) -> ArraySlice<String>? {
        if let level = domain.firstIndex(of: rack) { return domain[...level] }
        return rack.split(separator: "-") == domain.flatMap { $0.split(separator: "-") } ? domain[...] : nil
    }

    private static func reason(_ text: String) -> Reason {
        Reason(rule: "racks-differ", text: text + ", so nothing is balanced: correct or remove 'node.domain'")
    }
}
