import Placement

/// What gets an operation past a broker that is down, or has a failed disk.
extension OperationTrial {
    var allPartitions: [Diagnosis] {
        cluster.state.partitions.order.compactMap { cluster.coordinator.situation.diagnoses[Int($0)] }
    }

    /// The nodes that are down and hold one of some partitions, unless they are to be emptied.
    func absent(among partitions: [Diagnosis]) -> [Roster.Entry] {
        cluster.members.filter { entry in
            entry.isDown && !emptied.contains(entry.name) && partitions.contains { $0.group.voters.contains(entry.id) }
        }
    }

    /// Names these nodes, and a command that helps; nil if there are none.
    func absence(among partitions: [Diagnosis]) -> String? {
        let entries = absent(among: partitions)
        guard let first = entries.first else { return nil }
        let (names, isOne) = (entries.map(\.name), entries.count == 1)
        let removal = command(.remove(names), ["remove"] + names).map {
            "rebuild \(isOne ? "its" : "their") replicas with \($0)"
        }
        let remedy = removal ?? partitions.first { $0.group.voters.contains(first.id) }.flatMap(lowering(of:))
        return "\(subject(names)) down: start \(isOne ? "it" : "them")" + (remedy.map { ", or \($0)" } ?? "")
    }

    func failedDisk(of name: String) -> String {
        let disks = cluster[name]?.attributes?.facts.disks?.list ?? []
        let paths = disks.filter { $0.state == .failed && !$0.isEmpty }.map(\.path)
        let words = ["drain", name] + paths.flatMap { ["--disk", $0] }
        let rebuild = paths.isEmpty ? nil : command(.drainDisks(name, paths: paths), words)
        let remedy =
            rebuild.map { "rebuild its replicas with \($0)" }
            ?? command(.drain([name]), ["drain", name]).map { "empty that broker with \($0)" }
        return "a disk of \(cluster.title(name)) has failed: replace it" + (remedy.map { ", or \($0)" } ?? "")
    }

    /// How a topic can go on with the replicas that it has left.
    func lowering(of partition: Diagnosis) -> String? {
        let count = partition.group.voters.count(where: cluster.coordinator.situation.roster.isPresent)
        guard (1..<partition.voters.count).contains(count) else { return nil }
        let resize = Resize(pattern: partition.id.topic, replicas: count, mayLower: true)
        return command(.order(.resize(resize)), ["topics", "set", resize.pattern, "--replicas", "\(count)", "--yes"])
            .map { "lower the replication factor with \($0)" }
    }

    /// `broker 3 is`, or `n3, n4 are`.
    func subject(_ names: [String]) -> String {
        guard names.count > 1 else { return "\(cluster.title(names[0])) is" }
        return "\(cluster.agent == nil ? "brokers " : "")\(NameList(names).text) are"
    }

    /// The command for another operation; nil if it would be refused. With agents, `muster status` gives the advice.
    private func command(_ other: ClusterOperation, _ words: [String]) -> String? {
        guard advises, cluster.agent == nil, other != operation else { return nil }
        var unplanned = cluster
        unplanned.plan = nil
        let preflight = OperationTrial(operation: other, cluster: unplanned, advises: false).preflight
        guard preflight.objectionToCommand == nil else { return nil }
        return "'muster \(words.map(ShellWord.quoted).joined(separator: " "))'"
    }
}
