import Placement
import SWIM

/// Compares a saved plan with the cluster as it is now.
extension SavedPlan {
    /// The same plan with the former lists that it lacks, and without what cannot be done.
    ///
    /// - Complexity: O(replicas)
    func completed(by poll: ClusterPoll) -> SavedPlan {
        let (look, running) = (poll.look, poll.brokers.filter { $0.rules != nil }.map(\.name))
        var plan = self
        (plan.cordons, plan.uncordons) = (cordons.filter(running.contains), uncordons.filter(running.contains))
        plan.drains += cordons.filter { !running.contains($0) }
        // A plan of which nothing exists may be for another cluster.
        let isOwn = cluster != nil || entries.contains { look.place(of: $0.partition) != nil }
        // Kafka's tool names a directory also where there is no other.
        let single = Set(poll.brokers.filter { $0.rules != nil && $0.rules?.disks == nil }.map(\.name))
            .subtracting(look.heading.late ?? [])
        plan.entries = []
        for var entry in entries {
            entry.disks.removeAll { single.contains($0.node) }
            let group = look.group(of: entry.partition)
            if let group, entry.former == nil, entry.fits(group) { entry.former = group.formerList }
            if group == nil, entry.former != nil, isOwn {
                plan.deleted.append(entry.partition)
            } else if isOwn, group?.leader == nil, group.map(entry.isReached) != true {
                plan.skipped.append("\(entry.partition) \(group == nil ? "does not exist" : "has no leader")")
            } else if let reason = obstacle(to: entry, in: group, poll) {
                plan.omitted.append(reason)
            } else {
                // The broker chooses another disk then.
                for disk in entry.disks where isRollback && isClosed(disk, to: group, in: poll) {
                    entry.disks.removeAll { $0 == disk }
                    let text =
                        "\(entry.partition) cannot return to \(disk.path) on broker \(disk.node), which takes no replicas"
                    plan.omitted.append(ObjectionCode.cannotPlan.reason(text))
                }
                plan.entries.append(entry)
            }
        }
        plan.noteWhatStays(in: poll, running: running)
        return plan
    }

    /// Why it is refused; nil if it is not. A rollback leaves out what it cannot do.
    func objection(in look: Look?) -> Reason? {
        if let cluster, let own = look?.rules.cluster, cluster != own {
            return ObjectionCode.outdatedPlan.reason("the plan is for the cluster \(cluster), but this is \(own)")
        }
        guard !isRollback || entries.isEmpty, var first = omitted.first else { return nil }
        if omitted.count > 1 { first.text += "; \(omitted.count - 1) more cannot move as planned" }
        return first
    }

    /// What it leaves out; nil if nothing.
    var omission: String? {
        let all = skipped + (isRollback ? omitted.map(\.text) : [])
        guard !all.isEmpty else { return nil }
        let lines = all.prefix(20) + (all.count > 20 ? ["and \(all.count - 20) more"] : [])
        return (["the \(isRollback ? "rollback" : "plan") is incomplete:"] + lines).joined(separator: "\n  ")
    }

    /// The disks to which it moves replicas.
    var namedDisks: [DiskName] { Set(entries.flatMap(\.disks)).sorted { ($0.node, $0.path) < ($1.node, $1.path) } }

    private func obstacle(to entry: Entry, in group: Look.Group?, _ poll: ClusterPoll) -> Reason? {
        let advice = isRollback ? "" : ": make a new plan"
        guard let group else { return ObjectionCode.outdatedPlan.reason("\(entry.partition) does not exist\(advice)") }
        guard entry.fits(group) else {
            let (state, list) = (group.becomes == nil ? "is on" : "is being reassigned to", group.becomes ?? group.list)
            let origin = entry.former.map { " from \($0.joined(separator: ","))" } ?? ""
            return ObjectionCode.outdatedPlan.reason(
                "\(entry.partition) \(state) \(list.joined(separator: ",")), "
                    + "but the plan moves it\(origin) to \(entry.replicas.joined(separator: ","))\(advice)")
        }
        guard !entry.isReached(in: group) else { return nil }
        for name in entry.replicas {
            var subject: String { "the plan puts \(group.partition) on broker \(name)" }
            guard let broker = poll.brokers.first(where: { $0.name == name && $0.rules != nil }) else {
                // Beside a replica that stays, a repair may still go on.
                if !isRollback, group.member(name) != nil, name != entry.replicas.first { continue }
                let known = poll.look.rules.nodes + poll.brokers.map(\.name) + group.list
                return known.contains(name)
                    ? ObjectionCode.nodeDown.reason(
                        "\(subject), which is down: start it\(isRollback ? "" : ", or make a new plan")")
                    : ObjectionCode.unknownNode.reason(
                        "\(subject), but there are only \(NameList(Set(known).sorted()).text)")
            }
            if group.failed.contains(name) {
                return ObjectionCode.cannotPlan.reason("\(subject), where its disk has failed\(advice)")
            }
            // Kafka refuses every list with a cordoned broker, also one that only keeps its replica.
            guard broker.isDrained, !uncordons.contains(name) else { continue }
            return ObjectionCode.cannotPlan.reason("\(subject), which is cordoned: run 'muster uncordon \(name)' first")
        }
        return nil
    }

    private func isClosed(_ name: DiskName, to group: Look.Group?, in poll: ClusterPoll) -> Bool {
        let disks = poll.brokers.first { $0.name == name.node }?.rules?.disks?.list ?? []
        guard let place = disks.firstIndex(where: { $0.path == name.path }) else { return true }
        if group?.member(name.node)?.disk == UInt8(place) { return false }
        return disks[place].isFailed || disks[place].isCordoned && !opens(name)
    }

    private mutating func noteWhatStays(in poll: ClusterPoll, running: [String]) {
        let look = poll.look
        // Never iterated.
        let listed = Set(entries.flatMap(\.replicas))
        let kept = Set(look.groups.lazy.filter { [self] in self[$0.partition] == nil }.flatMap(\.list))
        let down = Set(entries.flatMap { look.group(of: $0.partition)?.list ?? [] }).subtracting(running).sorted()
        emptied = (cordons.filter { !kept.contains($0) } + down).filter { !listed.contains($0) }
        leftovers = (cordons + drains).filter { kept.contains($0) || listed.contains($0) }.map {
            "broker \($0) keeps replicas that the plan does not move, so it will not be empty"
        }
        for layout in DiskLayout.all(of: poll.brokers.diskReports, in: look, draining: []) {
            for disk in diskCordons + diskDrains where disk.node == layout.node {
                let staying = layout.partitions(on: [disk.path]).filter { partition in
                    guard let entry = self[partition] else { return true }
                    return entry.replicas.contains(disk.node)
                        && !entry.disks.contains { $0.node == disk.node && $0 != disk }
                }
                guard !staying.isEmpty else { continue }
                leftovers.append(
                    "\(disk.path) of broker \(disk.node) keeps \(staying.summary), which the plan does not move")
            }
        }
    }
}
