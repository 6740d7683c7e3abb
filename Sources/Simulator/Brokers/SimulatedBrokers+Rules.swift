import Cluster
import Placement

/// The rules of foreign brokers: disks, racks, tags and the identity of their cluster.
extension SimulatedBrokers {
    /// The tag of the scenario's key `tag`.
    private static let tag = "fast"

    /// What the broker of a node says about it.
    func rules(of node: Int) -> BrokerRules {
        let faults = processes[node].faults
        var rules = BrokerRules()
        rules.cluster = faults.contains(.otherCluster) ? names[node] : "brokers"
        (rules.nodes, rules.forget) = (zip(names, processes).filter(\.1.hasJoined).map(\.0).sorted(), "forget {node}")
        // A broker that shuts down may be missing from the list in which it finds its rack.
        if model.tellsRacks, processes[node].drainedSince == nil { rules.rack = racks[node] }
        rules.isRackInferred = model.infersRacks
        if !model.taggedTopics.isEmpty || !model.confinements.isEmpty { rules.tags = tags(of: node) }
        if !model.journal.isEmpty {
            rules.remedies = [BrokerRules.Remedy(kind: "stream", command: "drop-replica {1} {node}")]
        }
        if model.throttles == true, !processes[node].throttle.groups.isEmpty {
            rules.flow = BrokerRules.Flow(copied: processes[node].sent, written: 0)
        }
        if model.tellsRuns { rules.run = "\(processes[node].starts)" }
        rules.limits = limits
        if faults.contains(.alarm) {
            rules.alarms = ["disk"]
            rules.remedies = [.init(kind: "disk", command: "free-disk \(names[node])")] + (rules.remedies ?? [])
        }
        if faults.contains(.partlySeen) { rules.unseen = ["an account"] }
        if faults.contains(.diskFails) { rules.failedDisks = [model.disks == nil ? "/data/b" : "/d2"] }
        rules.disks = disks(of: node)
        if processes[node].disk != nil { rules.room = room(of: node, holding: heldBytes[node]) }
        return rules
    }

    /// The disk of a node whose replicas have so many bytes; nil if its size is not known.
    func room(of node: Int, holding held: UInt64) -> BrokerRules.Room? {
        guard var room = processes[node].disk else { return nil }
        if let fullest = disks(of: node)?.list.filter({ !$0.isFailed }).min(by: { $0.freeShare < $1.freeShare }) {
            return BrokerRules.Room(capacity: room.capacity, free: UInt64(Double(room.capacity) * fullest.freeShare))
        }
        let faults = processes[node].faults
        room.free -= min(room.free, room.capacity / 100 * (faults.compactMap(\.diskPercent).max() ?? 0))
        room.free -= min(room.free, min(room.free, held) * (faults.contains(.replicasSwell) ? 3 : 1))
        return room
    }

    /// By node: the bytes of its replicas.
    var heldBytes: [UInt64] {
        var held = [UInt64](repeating: 0, count: names.count)
        for index in groups.indices {
            for place in groups[index].replicas.indices {
                let node = groups[index].replicas[place].node
                held[node] += min(groups[index].replicas[place].bytes, .max - held[node])
            }
        }
        return held
    }

    /// The tags of a node, sorted. Each set of nodes to which some groups are confined has one.
    private func tags(of node: Int) -> [String] {
        let sets = model.confinements.indices.filter { model.confinements[$0].contains(node) }
        return (model.taggedNodes.contains(node) ? [Self.tag] : []) + sets.map { "set\($0 + 1)" }.sorted()
    }

    /// The tags that a group requires, sorted.
    func tags(requiredBy group: ReplicaGroup) -> [String] {
        let tags = model.taggedTopics.contains(group.partition.topic) ? [Self.tag] : []
        return group.confinement.map { tags + ["set\($0 + 1)"] } ?? tags
    }

    /// Whether the brokers refuse to put a replica of a group on a node.
    func lacksTag(_ node: Int, for group: ReplicaGroup) -> Bool {
        processes[node].faults.contains(.refused) || !tags(requiredBy: group).allSatisfy(tags(of: node).contains)
    }

    /// Whether a node's replicas, with one of this group, take more than 85 % of its disk or reach its broker's limit.
    /// Other data counts only if it was there from the start: later data may have come too late for any program to know.
    ///
    /// - Parameter percent: how full one of several disks may get. The default excuses the planner's rounded figures.
    func isOverfilled(_ node: Int, with index: Int, percent: UInt64 = 83) -> Bool {
        guard let disk = processes[node].disk else { return false }
        guard fitsOnADisk(index, at: node, percent: percent) || groups[index].replica(at: node) != nil else {
            return true
        }
        var free = disk.free
        for other in groups.indices where other == index || groups[other].replicas.contains(where: { $0.node == node })
        {
            free -= min(free, groups[other].size)
        }
        return free < max(disk.capacity / 100 * 15, disk.reserve)
    }

    /// Whether a node has no room for a replica of a group once it holds the other replicas that have to move, and that
    /// need its rack as much. One of them then has to share a rack, and it may as well be this one.
    ///
    /// If the node is giving up that replica, it may be emptying its disk. Then that disk's replicas need the others.
    func isNeededByOthers(_ node: Int, than group: ReplicaGroup) -> Bool {
        guard let disk = processes[node].disk else { return false }
        let emptied: Int? = model.disks == nil ? nil : group.replica(at: node)?.disk
        var spare: [UInt64] = [disk.free - min(disk.free, max(disk.capacity / 100 * 15, disk.reserve))]
        if let layout = model.disks {
            spare = layout.sizes.indices.map { place in
                let isClosed =
                    place == emptied || processes[node].disks.cordoned.contains(place) || hasFailed(place, at: node)
                let ceiling = layout.sizes[layout.volume(of: place)] / 100 * 83
                return isClosed ? 0 : ceiling - min(ceiling, layout.other.dropFirst(place).first ?? 0)
            }
        }
        var claims: [UInt64] = []
        for other in groups where other.partition != group.partition {
            if let replica = other.replica(at: node) {
                let place: Int = model.disks == nil ? 0 : replica.disk ?? 0
                if place == emptied { claims.append(other.size) } else { spare[place] -= min(spare[place], other.size) }
                continue
            }
            let voters: [Int] = nodes(of: other.configuration.voters)
            let staying: [Int] = voters.filter { openSince[$0] != nil }
            if staying.count < voters.count, !staying.contains(where: { racks[$0] == racks[node] }) {
                claims.append(other.size)
            }
        }
        func take(_ bytes: UInt64) -> Bool {
            guard let place = spare.indices.max(by: { spare[$0] < spare[$1] }), spare[place] >= bytes else {
                return false
            }
            spare[place] -= bytes
            return true
        }
        for bytes in claims { _ = take(bytes) }
        return !take(group.size)
    }
}
