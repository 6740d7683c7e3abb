import Placement
import SWIM

/// A `node.domain` that contradicts the rack of the node's broker. Plans could not tell which nodes fail together,
/// so nothing is balanced.
enum RackConflict {
    private struct Place {
        var name: String
        var rack: String
        /// The node's failure domains down to the one that is the rack.
        var path: [String]

        var text: String { path.joined(separator: "/") }
    }

    /// The first conflict among some nodes; nil if there is none.
    ///
    /// - Complexity: O(nodes)
    static func first(among nodes: [(name: String, attributes: NodeAttributes?)]) -> Reason? {
        var (byRack, byPath): ([String: Place], [[String]: Place]) = ([:], [:])
        for (name, attributes) in nodes {
            guard let domain = attributes?.domain, !domain.isEmpty, let rack = attributes?.facts.rack else { continue }
            let own = "\(name) is in \(domain.joined(separator: "/"))"
            guard let path = path(to: rack, in: domain) else {
                return reason("\(own) by 'node.domain', but its broker is in rack \(rack)")
            }
            if let other = byRack[rack], other.path != path {
                return reason("\(own) and \(other.name) in \(other.text), but both brokers are in rack \(rack)")
            }
            let place = Place(name: name, rack: rack, path: path)
            if let other = byPath[path], other.rack != rack {
                return reason(
                    "\(own) like \(other.name), but their brokers are in racks \(rack) and \(other.rack)")
            }
            (byRack[rack], byPath[path]) = (place, place)
        }
        return nil
    }

    /// The failure domains down to the one that is the broker's rack; nil if none is. A rack may also be the whole path.
    /// `muster init` up to 0.3.0 wrote its plain name.
    private static func path(to rack: String, in domain: [String]) -> [String]? {
        let names = Member.isValidName(rack.utf8) ? [rack] : [DomainName.fitting(rack), Member.plainName(rack)]
        if let level = names.lazy.compactMap(domain.firstIndex).first { return Array(domain[...level]) }
        let path = domain.flatMap(words)
        return !path.isEmpty && names.contains { words(of: $0) == path } ? domain : nil
    }

    /// The parts of a name between its punctuation.
    private static func words(of name: String) -> [Substring] {
        name.split { $0 == "-" || $0.isASCII && $0 != "." && !Member.isValidName($0.utf8) }
    }

    private static func reason(_ text: String) -> Reason { ClusterWarning.racksDiffer(text).reason }
}
