import Placement
import SWIM

/// Other names by which constraints may refer to brokers' racks.
///
/// Releases up to 0.3.0 call the rack `eu a` `eu-a`, so constraints that were written for them do too. And the rack
/// `/eu/a` is one name, but looks like a path.
struct RackAliases {
    private var racks: [(alias: [String], domain: [String])] = []

    /// - Complexity: O(nodes)
    init(of nodes: some Sequence<NodeAttributes?>) {
        var known: Set<String> = []
        for case let node? in nodes {
            guard let rack = node.facts.rack, !Member.isValidName(rack.utf8),
                node.domain == [DomainName.fitting(rack)], known.insert(rack).inserted
            else { continue }
            racks.append(([Member.plainName(rack)], node.domain))
            racks.append((rack.split(separator: "/").map(String.init), node.domain))
        }
    }

    /// A demand that also has the present name of each rack that it names by an alias.
    func resolved(_ demand: PlacementRule.Demand) -> PlacementRule.Demand {
        guard !racks.isEmpty else { return demand }
        return switch demand {
        case .exclude(let places): .exclude(resolved(places))
        case .within(let places): .within(resolved(places))
        case .excludeLeader(let places): .excludeLeader(resolved(places))
        case .pin, .keep: demand
        }
    }

    private func resolved(_ places: [PlacementRule.Selector]) -> [PlacementRule.Selector] {
        var resolved = places
        for case .domain(let path) in places {
            for rack in racks where rack.alias.starts(with: path) && !resolved.contains(.domain(rack.domain)) {
                resolved.append(.domain(rack.domain))
            }
        }
        return resolved
    }
}
