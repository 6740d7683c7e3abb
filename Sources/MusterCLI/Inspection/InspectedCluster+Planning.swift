import Cluster
import InputDiagnostics
import MusterAPI
import MusterText
import Placement
import PlacementFiles
import Sidecar
import SidecarConfiguration

extension InspectedCluster {
    /// What agents with these settings would move next.
    func preview(with configuration: ClusterConfiguration) throws(PlacementError) -> PlanPreview {
        let brokers = nodes.filter { $0.state != .quorumOnly }.map { node in
            var rules = node.rules
            // The usual margins are shares of the disk's size.
            if rules.room?.capacity == 0 { rules.room = node.spare.map { BrokerRules.Room(capacity: 0, free: $0) } }
            return ClusterPoll.Broker(
                name: node.name, rules: node.holdsReplicas ? rules : nil, isDrained: node.state == .drained)
        }
        let running = Set(nodes.filter(\.holdsReplicas).map(\.name))
        var look = look
        // Their own agents would tell how these are.
        for place in look.groups.indices where !look.knowsMembers(of: look.groups[place]) {
            look.groups[place].members = look.groups[place].members.map {
                Look.Member(name: $0.name, lag: running.contains($0.name) ? 0 : nil)
            }
        }
        return try PlanPreview(look, brokers: brokers, traffic: { survey.traffic[$0] }, configuration: configuration)
    }

    /// The cluster as a file for `muster plan`, and the partitions that such a plan must leave as they are: those without
    /// a leader, those that the broker is changing, and those whose tags no node has. Partitions that Muster does not
    /// manage are left out.
    ///
    /// - Complexity: O(replicas), and O(nodes) for each group that requires tags.
    func clusterFile() -> (file: ClusterFile, kept: [PartitionID]) {
        var file = ClusterFile(nodes: [], partitions: [])
        (file.broker, file.quorum) = (kind?.rawValue, groups.first(where: \.isQuorum)?.members ?? [])
        var kept: [PartitionID] = []
        var held: [String: UInt64] = [:]
        var allowed: [[String]: [PlacementRule.Selector]] = [:]
        let withFailedDisks = Set(nodes.filter { !$0.rules.failedDisks.isEmpty }.map(\.name))
        for group in look.groups where managed.select(group.partition.topic) {
            let id = group.partition
            let replicas = replicas(of: group)
            file.partitions.append(
                Partition(
                    id: id, replicationFactor: group.wants, replicas: replicas, bytes: group.bytes,
                    load: survey.traffic[id]))
            let lost = group.failed.filter(withFailedDisks.contains)
            for name in replicas where !lost.contains(name) { held[name, default: 0].add(saturating: group.bytes) }
            if !lost.isEmpty { file.lostReplicas[id] = lost }
            if let leader = group.leader, leader != replicas.first { file.substitutes[id] = leader }
            if let needs = group.needs, needs > 0 {
                file.leastInSync[id.topic] = max(file.leastInSync[id.topic] ?? 0, min(needs, Int(Int16.max)))
            }
            if group.becomes == nil, look.knowsMembers(of: group) {
                let behind = look.standing(of: group).voters.filter { $0.condition != .inSync }.map(\.node)
                if !behind.isEmpty { file.outOfSync[id] = behind }
            }
            var stays = group.leader == nil || group.becomes != nil
            if !group.requires.isEmpty {
                let selectors = allowed[group.requires] ?? selectors(having: group.requires)
                allowed[group.requires] = selectors
                stays = stays || selectors.isEmpty
                if !selectors.isEmpty {
                    file.rules.append(PlacementRule(topic: id.topic, index: id.index, .within(selectors)))
                }
            }
            if stays { kept.append(id) }
        }
        file.rules += kept.map { PlacementRule(topic: $0.topic, index: $0.index, .keep) }
        let hasSizes = file.partitions.contains { $0.bytes > 0 }
        for node in nodes where node.state != .quorumOnly {
            var planned = Placement.Node(
                id: node.name, domain: node.rules.rack.map { [$0] } ?? [], state: node.plannedState(with: kind))
            // No node is above its capacity, so nothing moves only because a disk is full.
            if hasSizes, let spare = node.spare {
                planned.capacity = min(held[node.name] ?? 0, BrokerContract.largestNumber - spare) + spare
            }
            file.nodes.append(planned)
            if let room = node.rules.room, room.capacity > 0 {
                file.disks[node.name] = ClusterFile.Disk(size: room.capacity, free: room.free, reserve: room.reserve)
            }
            if withFailedDisks.contains(node.name) { file.failedDisks[node.name] = node.rules.failedDisks }
        }
        file.followElections()
        file.omissions = omissions
        file.omissions += Omission.bound.phrase(look.groups.count { allowed[$0.requires]?.isEmpty == true })
        return (file, kept)
    }

    /// What the survey reports, and a cluster file cannot express.
    private var omissions: [String] {
        let shown = look.groups.filter { managed.select($0.partition.topic) }
        var phrases = unseen.map { String($0.printable.unicodeScalars.prefix(ClusterFile.nameLimit / 4)) }
        phrases += Omission.unmanaged.phrase(look.groups.count - shown.count)
        phrases += Omission.reassigning.phrase(shown.count { $0.becomes != nil })
        phrases += Omission.watched.phrase(look.watched.count { $0.id.kind != WatchedGroup.quorum })
        phrases += Omission.limited.phrase(shown.count { $0.limits != nil || $0.reserves != nil })
        phrases += Omission.volatile.phrase(shown.count { $0.isVolatile == true })
        phrases += Omission.cappedMinimum.phrase(shown.count { $0.copyStopsWrites == true })
        return phrases
    }

    /// The members that a group has after the broker's own change, the one that should lead first.
    private func replicas(of group: Look.Group) -> [String] {
        var replicas = group.becomes ?? survey.orders[group.partition] ?? group.members.map(\.name)
        if let first = group.prefers ?? group.leader, let place = replicas.firstIndex(of: first), place > 0 {
            replicas.insert(replicas.remove(at: place), at: 0)
        }
        return replicas
    }

    /// The nodes that have some tags, or do not tell their tags.
    private func selectors(having tags: [String]) -> [PlacementRule.Selector] {
        let fitting = nodes.filter { node in
            node.state != .quorumOnly && node.rules.tags.map { tags.allSatisfy($0.contains) } ?? true
        }
        return fitting.contains(where: \.holdsReplicas) ? fitting.map { .node($0.name) } : []
    }
}

extension InspectedCluster.Node {
    /// The bytes that moves may add to its disk; nil if its room is not known. The usual margins are shares of the
    /// disk's size. Without a size, half of the space stays free.
    var spare: UInt64? { rules.room.flatMap { $0.capacity > 0 ? $0.spare : $0.isKnown ? $0.left / 2 : nil } }

    /// Whether it runs, and its broker's state forbids new replicas.
    var isClosed: Bool { state == .up && (!rules.alarms.isEmpty || !rules.failedDisks.isEmpty || spare == 0) }

    fileprivate func plannedState(with kind: BrokerKind?) -> Placement.Node.State {
        switch state {
        case .down, .quorumOnly: .dead
        case .drained: kind == .kafka ? .cordoned : .maintenance
        case .up: isClosed ? .cordoned : .up
        }
    }
}

extension UInt64 {
    mutating func add(saturating other: UInt64) { self += Swift.min(other, .max - self) }
}
