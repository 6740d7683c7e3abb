import Cluster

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
        [("no elections and no changes", quorums), ("no replica in sync is left", offline), ("writes stop", stalled)]
            .filter { !$0.1.isEmpty }.map { "\($0.0): \($0.1.text)" }
    }

    /// The outage of each node that runs and of each rack, the worst first.
    ///
    /// - Complexity: O(replicas)
    static func all(in cluster: InspectedCluster) -> [Outage] {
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
        // By outage: how many of one group's replicas in sync it takes.
        var taken = [Int](repeating: 0, count: outages.count)
        for group in cluster.groups where group.leader != nil {
            let inSync = group.inSync
            let places = inSync.flatMap { causes[$0] ?? [] }
            for place in places { taken[place] += 1 }
            for place in places where taken[place] > 0 {
                outages[place].note(group, inSync: inSync.count, losing: taken[place])
                taken[place] = 0
            }
        }
        return outages.sorted { $0.harm > $1.harm }
    }

    private var harm: (Int, Int, Int) { (quorums.count, offline.count, stalled.count) }

    private mutating func note(_ group: InspectedCluster.Group, inSync: Int, losing lost: Int) {
        let stalls = inSync >= group.needs && inSync - lost < group.needs
        if group.isQuorum {
            if stalls { quorums.add(group) }
        } else if lost == inSync {
            offline.add(group)
        } else if stalls {
            stalled.add(group)
        }
    }
}
