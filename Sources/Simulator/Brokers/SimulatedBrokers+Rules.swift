import Cluster
import Placement

/// The rules of foreign brokers: disks, racks, tags and the identity of their cluster.
extension SimulatedBrokers {
    /// The one tag that there is.
    private static let tag = "fast"

    /// What the broker of a node says about it.
    func rules(of node: Int) -> BrokerRules {
        let faults = processes[node].faults
        var rules = BrokerRules()
        rules.cluster = faults.contains(.otherCluster) ? names[node] : "brokers"
        (rules.nodes, rules.forget) = (zip(names, processes).filter(\.1.hasJoined).map(\.0).sorted(), "forget {node}")
        // A broker that shuts down may be missing from the list in which it finds its rack.
        if model.tellsRacks, processes[node].drainedSince == nil { rules.rack = racks[node] }
        if !model.taggedTopics.isEmpty { rules.tags = model.taggedNodes.contains(node) ? [Self.tag] : [] }
        if !model.journal.isEmpty {
            rules.remedies = [BrokerRules.Remedy(kind: "stream", command: "drop-replica {1} {node}")]
        }
        if model.throttles == true, !processes[node].throttle.groups.isEmpty {
            rules.flow = BrokerRules.Flow(copied: processes[node].sent, written: 0)
        }
        rules.limits = limits
        if faults.contains(.alarm) { rules.alarms = ["disk"] }
        if faults.contains(.partlySeen) { rules.unseen = ["an account"] }
        if faults.contains(.diskFails) { rules.failedDisks = ["/data/b"] }
        if var room = processes[node].disk {
            room.free -= room.capacity / 100 * (faults.compactMap(\.diskPercent).max() ?? 0)
            let factor: UInt64 = faults.contains(.replicasSwell) ? 3 : 1
            for group in groups {
                room.free -= min(room.free, min(room.free, group.replica(at: node)?.bytes ?? 0) * factor)
            }
            rules.room = room
        }
        return rules
    }

    /// The tags that a group requires.
    func tags(requiredBy group: ReplicaGroup) -> [String] {
        model.taggedTopics.contains(group.partition.topic) ? [Self.tag] : []
    }

    /// Whether the brokers refuse to put a replica of a group on a node.
    func lacksTag(_ node: Int, for group: ReplicaGroup) -> Bool {
        processes[node].faults.contains(.refused)
            || !tags(requiredBy: group).isEmpty && !model.taggedNodes.contains(node)
    }

    /// Whether a node's replicas, with one of this group, take more than 85 % of its disk or reach its broker's limit.
    /// Other data does not count, because it may have come too late for any program to know.
    func isOverfilled(_ node: Int, with index: Int) -> Bool {
        guard let disk = processes[node].disk else { return false }
        var free = disk.capacity
        for (other, group) in groups.enumerated() where other == index || group.replica(at: node) != nil {
            free -= min(free, group.size)
        }
        return free < max(disk.capacity / 100 * 15, disk.reserve)
    }
}
