import MusterText
import Placement
import PlacementFiles
import Simulator

/// The lines about the nodes and the partitions.
extension ScenarioText {
    var nodeLines: [String] {
        // The others join through nodes that have an agent.
        let seeds = running.prefix(3).map(\.id)
        let join = seeds == cluster.nodes.prefix(3).map(\.id) ? [] : ["  join: {via: \(names.list(seeds))}"]
        guard let racks = portrait.dealtRacks else {
            return ["nodes:"] + configLines + join + ["  list:"] + cluster.nodes.map(line)
        }
        return ["nodes:"] + configLines + ["  count: \(cluster.nodes.count)"] + (racks > 0 ? ["  racks: \(racks)"] : [])
    }

    private func line(of node: Node) -> String {
        var entries = ["name: \(YAMLText.word(names[node.id]))"]
        var remarks = names[node.id] == node.id || ScenarioNames.hasAddress(node.id) ? [] : [YAMLText.word(node.id)]
        if !node.domain.isEmpty {
            entries.append(
                "rack: \(node.domain.count == 1 ? YAMLText.word(node.domain[0]) : YAMLText.list(node.domain))")
        }
        if node.weight != 1_000 { entries.append("weight: \(Double(node.weight) / 1_000)") }
        if portrait.brokerless.contains(node.id) {
            entries.append("broker: false")
        } else if let disk = cluster.disks[node.id] {
            let used = disk.size - disk.free - min(disk.size - disk.free, holdings[node.id]?.bytes ?? 0)
            entries.append("disk: \(NumberText.exact(bytes: disk.size))")
            if used > 0 { entries.append("used: \(NumberText.exact(bytes: used))") }
            if disk.reserve > 0 { entries.append("reserve: \(NumberText.exact(bytes: disk.reserve))") }
            if portrait.assumedDisks.contains(node.id) {
                remarks.append("assumed: the disk size; its capacity for replicas is real")
            }
        } else if let capacity = node.capacity {
            entries.append("capacity: \(NumberText.exact(bytes: max(1, capacity)))")
        } else if !cluster.partitions.isEmpty {
            remarks.append("assumed: unlimited capacity")
        }
        return "    - {\(entries.joined(separator: ", "))}"
            + (remarks.isEmpty ? "" : "  # " + remarks.joined(separator: "; "))
    }

    var tableLines: [String] {
        guard !cluster.partitions.isEmpty else { return [] }
        let known =
            cluster.partitions.contains { $0.bytes == 0 } ? "its size (assumed to be 0B if unknown)" : "its size"
        let size = portrait.hasSizes ? known : "its size (assumed)"
        let ids = Set(cluster.nodes.map(\.id))
        let lines = cluster.partitions.map { line(of: $0, among: ids) }
        let lag = "  # assumed: a replica that is behind copies the whole partition, from the fault on."
        return ["topics: |", "  # A partition, \(size), and the nodes of its replicas with the leader first."]
            + (lines.contains { $0.contains(" behind=") } ? [lag] : []) + lines
    }

    private func line(of partition: Partition, among known: Set<String>) -> String {
        var (replicas, settings) = (partition.replicas, [String]())
        if partition.replicationFactor != replicas.count { settings.append("wants=\(partition.replicationFactor)") }
        if let needs = cluster.leastInSync[partition.id.topic] { settings.append("needs=\(min(64, needs))") }
        // Without a replica in sync, the data is most likely on a node that is down.
        let leader = portrait.leader(of: partition) ?? replicas.first(where: dead.contains)
        if let leader, let place = replicas.firstIndex(of: leader), place > 0 {
            if portrait.brokers != .own, !dead.contains(replicas[0]) {
                settings.append("prefers=\(names[replicas[0]])")
            }
            replicas.insert(replicas.remove(at: place), at: 0)
        }
        let behind = replicas.dropFirst().filter {
            cluster.outOfSync[partition.id]?.contains($0) == true && !dead.contains($0)
        }
        if !behind.isEmpty { settings.append("behind=" + behind.map { names[$0] }.joined(separator: ",")) }
        if let permitted = portrait.confinements[partition.id]?.filter(known.contains) {
            // If no node fits, no other one takes a replica either.
            let nodes = permitted.isEmpty ? partition.replicas : permitted
            if !nodes.isEmpty { settings.append("within=" + nodes.map { names[$0] }.joined(separator: ",")) }
        }
        let name = "\(TopicWord.encoded(partition.id.topic))/\(partition.id.index)"
        return "  "
            + ([name, NumberText.exact(bytes: partition.bytes)] + replicas.map { names[$0] } + settings).joined(
                separator: " ")
    }
}
