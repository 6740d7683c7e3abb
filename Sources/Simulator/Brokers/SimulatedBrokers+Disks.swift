import Cluster
import Placement

/// What brokers like Kafka do with several disks.
extension SimulatedBrokers {
    /// The bytes per second of a move between disks without a throttle.
    private static let diskSpeed: UInt64 = 500_000_000

    func hasFailed(_ disk: Int, at node: Int) -> Bool {
        disk == SimulatedDisks.victim && processes[node].faults.contains(.diskFails)
    }

    /// By disk: the used bytes of its file system.
    ///
    /// - Parameter isFinal: whether deleted replicas are left out.
    func usedBytes(of node: Int, isFinal: Bool = false) -> [UInt64] {
        guard let layout = model.disks else { return [] }
        let state: SimulatedDisks = processes[node].disks
        var used: [UInt64] = layout.sizes.map { _ in 0 }
        func add(_ bytes: UInt64, to disk: Int) { used[layout.volume(of: disk)] += min(bytes, 1 << 50) }
        for (disk, bytes) in zip(layout.sizes.indices, layout.other) { add(bytes, to: disk) }
        add(state.ballast?.bytes ?? 0, to: SimulatedDisks.victim)
        for replica in state.known { add(replica.bytes, to: replica.disk) }
        for old in state.deleted where !isFinal { add(old.bytes, to: old.disk) }
        for future in state.futures {
            add(UInt64(future.copied), to: future.target)
            if let source = groups[future.group].replica(at: node)?.disk { add(UInt64(future.grown), to: source) }
        }
        return used.indices.map { used[layout.volume(of: $0)] }
    }

    /// What a poll says about the disks of a node; nil if it has only one.
    func disks(of node: Int) -> BrokerDisks? {
        guard let layout = model.disks else { return nil }
        let (state, used): (SimulatedDisks, [UInt64]) = (processes[node].disks, usedBytes(of: node))
        var report: BrokerDisks = BrokerDisks(
            layout.sizes.indices.map { index in
                let size: UInt64 = hasFailed(index, at: node) ? 0 : layout.sizes[layout.volume(of: index)]
                var disk: BrokerDisks.Disk = .init(
                    path: Scenario.BrokerModel.Disks.path(of: index), capacity: size,
                    free: size - min(size, used[index]))
                (disk.isFailed, disk.isCordoned) = (hasFailed(index, at: node), state.cordoned.contains(index))
                return disk
            })
        report.copies = state.futures.map {
            BrokerDisks.Copy(
                partition: groups[$0.group].partition, target: $0.target, bytes: UInt64(max(0, $0.copied - $0.grown)))
        }.sorted { $0.partition < $1.partition }
        (report.deletesAfter, report.rate) = (layout.deletesAfter, state.rate)
        if layout.isUnsafe { report.hazard = "this version can take a disk offline" }
        return report
    }

    // MARK: - Time

    /// Places new replicas, deletes old ones, and lets the moves advance.
    mutating func settleDisks(for elapsed: UInt64, _ reach: Reach) {
        guard let layout = model.disks else { return }
        for node in processes.indices {
            if processes[node].disks.starts != processes[node].starts {
                (processes[node].disks.starts, processes[node].disks.preferences) = (processes[node].starts, [:])
            }
            if reach(node, node) { advanceFutures(at: node, seconds: Double(elapsed) / 1e9) }
            noteReplicas(at: node, layout)
            let time: UInt64 = copiedUntil
            processes[node].disks.deleted.removeAll { $0.until <= time }
            watchFullness(of: node, layout)
        }
    }

    private mutating func noteReplicas(at node: Int, _ layout: Scenario.BrokerModel.Disks) {
        var present: [(group: Int, disk: Int, bytes: UInt64)] = []
        var fresh: [(group: Int, place: Int)] = []
        for index in groups.indices where groups[index].exists {
            guard let place = groups[index].replicas.firstIndex(where: { $0.node == node }) else { continue }
            let replica: ReplicaGroup.Replica = groups[index].replicas[place]
            if let disk = replica.disk {
                present.append((index, disk, replica.bytes))
            } else {
                fresh.append((index, place))
            }
        }
        for (index, place) in fresh {
            let bytes: UInt64 = groups[index].replicas[place].bytes
            let disk: Int = disk(for: index, of: bytes, at: node, beside: present, layout)
            groups[index].replicas[place].disk = disk
            present.append((index, disk, bytes))
        }
        if !fresh.isEmpty { present.sort { $0.group < $1.group } }
        var rest: ArraySlice<(group: Int, disk: Int, bytes: UInt64)> = present[...]
        for old in processes[node].disks.known {
            while let first = rest.first, first.group < old.group { rest.removeFirst() }
            if rest.first?.group != old.group || rest.first?.disk != old.disk {
                delete(old.bytes, from: old.disk, at: node)
            }
        }
        processes[node].disks.known = present
        for future in processes[node].disks.futures
        where hasFailed(future.target, at: node)
            || present.first(where: { $0.group == future.group }).map({ hasFailed($0.disk, at: node) }) ?? true
        {
            dropFuture(of: future.group, at: node)
        }
    }

    /// Kafka takes the disk that it was told, or else the one with the fewest replicas, whatever their sizes.
    private mutating func disk(
        for index: Int, of bytes: UInt64, at node: Int, beside present: [(group: Int, disk: Int, bytes: UInt64)],
        _ layout: Scenario.BrokerModel.Disks
    ) -> Int {
        let working: [Int] = layout.sizes.indices.filter { !hasFailed($0, at: node) }
        let open: [Int] = working.filter { !processes[node].disks.cordoned.contains($0) }
        if let wish = processes[node].disks.preferences.removeValue(forKey: index), open.contains(wish) { return wish }
        func load(_ disk: Int) -> Double {
            let own: [UInt64] = present.filter { $0.disk == disk }.map(\.bytes)
            guard bytes > 0, !layout.weights.isEmpty else { return Double(own.count) }
            return (own.reduce(Double(bytes) / 2) { $0 + Double($1) }) / (Double(layout.weights[disk]) + 1e-9)
        }
        return (open.isEmpty ? working : open).min { load($0) < load($1) } ?? 0
    }

    private mutating func delete(_ bytes: UInt64, from disk: Int, at node: Int) {
        processes[node].disks.deleted.append(
            (disk, bytes, copiedUntil.addingSaturating(model.disks?.deletesAfter ?? 0)))
    }

    private mutating func dropFuture(of index: Int, at node: Int) {
        guard let place = processes[node].disks.futures.firstIndex(where: { $0.group == index }) else { return }
        let future: SimulatedDisks.Future = processes[node].disks.futures.remove(at: place)
        delete(UInt64(future.copied), from: future.target, at: node)
    }

    private mutating func advanceFutures(at node: Int, seconds: Double) {
        var futures: [SimulatedDisks.Future] = processes[node].disks.futures
        let saved: Double = min(processes[node].disks.idle, Double(model.disks?.burst ?? 0) / 1e9)
        guard !futures.isEmpty else { return processes[node].disks.idle = saved + seconds }
        let rate: Double = Double(max(1, min(processes[node].disks.rate ?? .max, Self.diskSpeed)))
        var budget: Double = (saved + seconds) * rate
        defer { processes[node].disks.idle = budget / rate }
        var ended: [Int] = []
        for place in futures.indices {
            let index: Int = futures[place].group
            futures[place].grown += seconds * Double(flows.first { $0.group == index }?.rate ?? 0)
            if processes[node].faults.contains(.moveFails) { futures[place].hasFailed = true }
            guard !futures[place].hasFailed, budget > 0,
                let own = groups[index].replicas.firstIndex(where: { $0.node == node })
            else { continue }
            let lacking: Double =
                Double(groups[index].replicas[own].bytes) + futures[place].grown - futures[place].copied
            let part: Double = max(0, min(budget, lacking))
            futures[place].copied += part
            copiedBytes += UInt64(max(0, part - seconds * Double(flows.first { $0.group == index }?.rate ?? 0)))
            budget -= part
            guard part >= lacking else { continue }
            groups[index].replicas[own].disk = futures[place].target
            ended.append(index)
            diskMoves += 1
        }
        processes[node].disks.futures = futures.filter { !ended.contains($0.group) }
    }

    /// A disk must not run out of space because of a move from or to it, or because of a new replica.
    private mutating func watchFullness(of node: Int, _ layout: Scenario.BrokerModel.Disks) {
        let state: SimulatedDisks = processes[node].disks
        var busy: [Int] = state.futures.map(\.target)
        busy += state.futures.filter { $0.grown > 0 }.compactMap { groups[$0.group].replica(at: node)?.disk }
        busy += state.known.filter { groups[$0.group].isMustersChange && groups[$0.group].joiners.contains(ids[node]) }
            .map(\.disk)
        // No program can react to a fault at once.
        guard !busy.isEmpty, state.ballast.map({ copiedUntil - $0.at > 15_000_000_000 }) ?? true else { return }
        let used: [UInt64] = usedBytes(of: node)
        guard let full = busy.first(where: { used[$0] >= layout.sizes[layout.volume(of: $0)] }) else { return }
        violations.append((.noHarm, "a move fills \(Scenario.BrokerModel.Disks.path(of: full)) of \(names[node])"))
    }

    // MARK: - Requests and faults

    /// The adapter carries out a request. Returns why the broker refuses it; nil if it does not.
    mutating func change(_ change: DiskChange, time: UInt64, _ reach: Reach) -> String? {
        guard let node = names.firstIndex(of: change.node), reach(node, node) else {
            return "the broker does not respond"
        }
        if change.uncordons.contains(DiskName.all), areDrainsCordons { setDrained(false, node, at: time, reach) }
        guard let layout = model.disks else { return nil }
        copy(to: time, reach)
        let (lifted, set): ([Int], [Int]) = (
            change.uncordons.compactMap(layout.disk(at:)), change.cordons.compactMap(layout.disk(at:))
        )
        processes[node].disks.cordoned = (processes[node].disks.cordoned.filter { !lifted.contains($0) } + set)
        processes[node].disks.rate = change.rate
        for move in change.moves {
            guard let index = group(of: move.group.partition), let source = groups[index].replica(at: node)?.disk,
                let target = layout.disk(at: move.path)
            else { continue }
            if processes[node].disks.futures.contains(where: { $0.group == index && $0.target == target }) { continue }
            dropFuture(of: index, at: node)
            guard source != target else { continue }
            if processes[node].faults.contains(.diskFails) { return "a log directory is offline" }
            if processes[node].disks.cordoned.contains(target) { return "\(move.path) is cordoned" }
            let label: String = "\(move.group.partition) moves to \(move.path) of \(change.node)"
            if layout.isUnsafe { violations.append((.noHarm, "\(label), whose version is unsafe for that")) }
            if change.rate == nil { violations.append((.noHarm, "\(label) without a throttle")) }
            processes[node].disks.futures.append(SimulatedDisks.Future(group: index, target: target))
        }
        return nil
    }

    /// Tells the brokers the disks for the new replicas of a change.
    mutating func notePreferences(of change: RequestedChange, _ index: Int) {
        for name in change.disks ?? [] {
            guard let node = names.firstIndex(of: name.node) else { continue }
            processes[node].disks.preferences[index] = model.disks?.disk(at: name.path)
        }
    }

    /// Begins or ends a fault of one of several disks. Returns false if it is no such fault.
    mutating func setDiskFault(_ fault: BrokerFault, _ isOn: Bool, at node: Int, _ reach: Reach) -> Bool {
        guard let layout = model.disks else { return false }
        let victim: Int = SimulatedDisks.victim
        if let percent = fault.diskPercent {
            processes[node].disks.ballast = nil
            let (wanted, used): (UInt64, UInt64) = (
                layout.sizes[layout.volume(of: victim)] / 100 * percent, usedBytes(of: node)[victim]
            )
            if isOn { processes[node].disks.ballast = (wanted - min(wanted, used), copiedUntil) }
        }
        guard fault == .diskFails else { return fault.diskPercent != nil }
        for index in groups.indices {
            guard let place = groups[index].replicas.firstIndex(where: { $0.node == node && $0.disk == victim }) else {
                continue
            }
            if isOn, self.node(leading: index) == node,
                let heir = nodes(of: groups[index].configuration.voters).first(where: {
                    mayTakeLead($0, of: index, reach)
                })
            {
                lead(index, by: heir, reach)
            }
            groups[index].replicas[place].isStopped = isOn
        }
        return true
    }

    // MARK: - Results

    /// Whether a replica of a group would fit on one of the open disks of a node, up to a percentage of it.
    func fitsOnADisk(_ index: Int, at node: Int, percent: UInt64) -> Bool {
        guard let layout = model.disks else { return true }
        let used: [UInt64] = usedBytes(of: node)
        return layout.sizes.indices.contains { disk in
            !processes[node].disks.cordoned.contains(disk) && !hasFailed(disk, at: node)
                && used[disk].addingSaturating(groups[index].size) <= layout.sizes[layout.volume(of: disk)] / 100
                    * percent
        }
    }

    /// By how many percentage points the use of an open disk of a node differs from their mean at most, rounded up.
    func diskSpread(of node: Int) -> UInt64 {
        guard let layout = model.disks else { return 0 }
        let used: [Double] = usedBytes(of: node, isFinal: true).map { Double($0) }
        let open: [Int] = layout.sizes.indices.filter {
            layout.volume(of: $0) == $0 && !processes[node].disks.cordoned.contains($0) && !hasFailed($0, at: node)
        }
        let mean: Double = open.reduce(0) { $0 + used[$1] } / max(1, open.reduce(0) { $0 + Double(layout.sizes[$1]) })
        return UInt64(
            (100 * (open.map { abs(used[$0] / Double(layout.sizes[$0]) - mean) }.max() ?? 0) - 1e-6).rounded(.up)
                .magnitude)
    }

    /// How many replicas of a node are on its cordoned or failed disks.
    func undrainedReplicas(of node: Int) -> Int {
        processes[node].disks.known.count {
            processes[node].disks.cordoned.contains($0.disk) || hasFailed($0.disk, at: node)
        }
    }
}
