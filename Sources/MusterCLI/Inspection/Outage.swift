import Cluster
import Sidecar

/// What would stop if one node or one rack failed now. What has stopped already does not count.
struct Outage: Encodable, Equatable {
    enum Kind: String, Encodable {
        case node, rack
    }

    var kind: Kind
    var name: String
    /// The broker's own quorums that would have too few members.
    var quorums = GroupNames()
    /// The groups that would have no replica in sync left.
    var offline = GroupNames()
    /// The groups that would have too few replicas in sync for writes.
    var stalled = GroupNames()

    var isHarmless: Bool { quorums.isEmpty && offline.isEmpty && stalled.isEmpty }

    /// One line for each consequence, the worst first.
    var consequences: [String] {
        [("metadata quorum is lost", quorums), ("no in-sync replica is left", offline), ("writes stop", stalled)]
            .filter { !$0.1.isEmpty }.map { "\($0.0): \($0.1.text)" }
    }

    /// The outage of each node that runs and of each rack, the worst first.
    ///
    /// - Parameter groups: those that count; nil: all.
    /// - Complexity: O(replicas)
    static func all(in cluster: InspectedCluster, of groups: [InspectedCluster.Group]? = nil) -> [Outage] {
        var outages: [Outage] = []
        var rackPlaces: [String: Int] = [:]
        // By node: the places of the outages that take it.
        var causes: [String: [Int]] = [:]
        let voting = Set(cluster.groups.filter(\.isQuorum).flatMap(\.inSync))
        for node in cluster.nodes where node.state != .down || voting.contains(node.name) {
            causes[node.name] = [outages.count]
            outages.append(Outage(kind: .node, name: node.name))
        }
        for node in cluster.nodes {
            guard let rack = node.rules.rack else { continue }
            if rackPlaces[rack] == nil {
                rackPlaces[rack] = outages.count
                outages.append(Outage(kind: .rack, name: rack))
            }
            causes[node.name]? += [rackPlaces[rack]].compactMap(\.self)
        }
        for group in groups ?? cluster.groups {
            group.standing.forEachHarmfulFailure(isQuorum: group.isQuorum, among: { causes[$0] ?? [] }) {
                place, effect in
                switch effect {
                case .quorumLost: outages[place].quorums.add(group)
                case .offline: outages[place].offline.add(group)
                case .stalled: outages[place].stalled.add(group)
                }
            }
        }
        return outages.sorted { $0.harm > $1.harm }
    }

    private var harm: (Int, Int, Int) { (quorums.count, offline.count, stalled.count) }
}
