package import Placement
package import SWIM

/// The part of the first plan that is about the disks of brokers.
extension StandaloneRun {
    /// For how long a plan should wait after this poll, because the broker may be about to delete old copies that
    /// would mislead it; nil if it need not.
    package static func settlingTime(of operation: ClusterOperation, after poll: ClusterPoll) -> Nanoseconds? {
        let reports: [(node: String, report: BrokerDisks)] = poll.brokers.diskReports
        guard !reports.isEmpty else { return nil }
        let look: Look = poll.look
        return DiskLayout.all(of: reports, in: look, draining: operation.drainedDisks).filter { layout in
            var planner: DiskPlanner = DiskPlanner(layout, pace: DiskPace(limit: 0) { _ in 0 }, acceptsHazard: true)
            switch operation {
            case .rebalance: return layout.mayHaveOldCopies && planner.isUneven
            case .drainDisks:
                planner.evacuate { _ in false }
                return layout.mayHaveOldCopies && planner.stranded.contains { layout.replica(of: $0) != nil }
            case .apply(let plan):
                return layout.disksWithOldCopies.contains { index in
                    let name: DiskName = DiskName(node: layout.node, path: layout.disks[index].path)
                    let sizes: [UInt64] = plan.entries
                        .filter { $0.disks.contains(name) && layout.replica(of: $0.partition)?.disk != index }
                        .compactMap { look.group(of: $0.partition)?.bytes }
                    return !sizes.isEmpty
                        && sizes.reduce(layout.disks[index].used) { $0.addingSaturating($1) }
                            > layout.disks[index].ceiling
                }
            default: return false
            }
        }.map(\.deletionTime).max()
    }

    /// The bytes that the first plan copies within brokers.
    package var diskBytes: UInt64 { diskPlans.flatMap(\.copies).reduce(0) { $0.addingSaturating($1.bytes) } }

    /// The disks that the run cordons, and those that it opens.
    package var diskCordons: (set: [DiskName], lifted: [DiskName]) {
        func those(_ names: [DiskName], isCordoned: Bool) -> [DiskName] {
            names.filter { name in
                cluster.layout(of: name.node)?.report.list.contains {
                    $0.path == name.path && !$0.isFailed && $0.isCordoned == isCordoned
                } == true
            }
        }
        return (
            those(operation.plan?.diskCordons ?? operation.drainedDisks, isCordoned: false),
            those(operation.plan?.diskUncordons ?? [], isCordoned: true)
        )
    }

    /// The disk that has a replica by the last poll; nil if its broker has no choice, or does not tell.
    package func disk(of partition: PartitionID, on broker: String) -> String? {
        cluster.layout(of: broker).flatMap { layout in layout.replica(of: partition).map { layout.disks[$0.disk].path }
        }
    }

    /// - Parameter count: how many brokers have moves to make; nil: all that may get some.
    func diskPace(among count: Int? = nil) -> DiskPace {
        let brokers: Int = count ?? (operation.drainedDisks.isEmpty ? cluster.layouts.count : 1)
        return DiskPace(limit: coordinator.configuration.maximumBytesPerSecond, brokers: brokers) {
            [writes = coordinator.writes] in writes[$0] ?? 0
        }
    }

    // MARK: - Planning

    /// Plans the drain of disks. It comes first, because the coordinator has to place what it evicts.
    mutating func planDiskDrain() {
        guard let name = operation.drainedDisks.first?.node, let layout = cluster.layout(of: name) else { return }
        let plan = DiskPlan(evacuating: layout, pace: diskPace(), isCommand: true) { isPinned($0, on: name) }
        cluster.evict(plan.evicted, from: name)
        diskPlans = [plan]
    }

    /// Whether a replica goes to another broker already, or is excluded.
    func isPinned(_ partition: PartitionID, on broker: String) -> Bool {
        cluster.evicted(from: broker).element(partition, sortedBy: \.self) != nil
            || cluster.table.row(of: partition)?.replicationFactor == 0
    }

    /// Balances the disks as they are after ``moves``. Returns how many moves do not fit a limit.
    ///
    /// - Complexity: O(replicas × log replicas + brokers × moves)
    mutating func planDiskBalance(within left: inout UInt64) -> Int {
        let isExcluded = coordinator.configuration.isExcludedFromDisks(in: cluster.table)
        var omitted = 0
        for layout in cluster.layouts {
            var planner = DiskPlanner(layout, pace: diskPace(), acceptsHazard: true)
            for partition in leaving(layout.node) { planner.remove(partition) }
            planner.add(moves.filter { $0.add.contains(layout.node) }.map { ($0.partition, $0.bytes) })
            let placed = planner.moves
            planner.balance(isPinned: isExcluded)
            // The moves between brokers do not depend on the version.
            let isHeldBack =
                layout.report.hazard != nil && !isForced && !moves.isEmpty && planner.moves.count > placed.count
            let wanted = isHeldBack ? placed : planner.moves
            var plan = DiskPlan(
                wanted.filter { $0.source == nil || left.spend($0.bytes) }, in: layout, without: leaving(layout.node))
            (plan.isHeldBack, omitted) = (isHeldBack, omitted + wanted.count - plan.moves.count)
            if !plan.moves.isEmpty || isHeldBack { diskPlans.append(plan) }
        }
        return omitted
    }

    private func leaving(_ broker: String) -> [PartitionID] {
        moves.filter { $0.remove.contains(broker) }.map(\.partition)
    }

    /// Takes the disks of a saved plan.
    mutating func planDisks(of saved: SavedPlan) {
        // Never iterated.
        var wanted: [String: [DiskMove]] = [:]
        for entry in saved.entries {
            for name in entry.disks {
                let source: String? = disk(of: entry.partition, on: name.node)
                guard source != name.path, let group = look.group(of: entry.partition) else { continue }
                let bytes = group.member(name.node).map(group.bytes(of:)) ?? group.bytes
                wanted[name.node, default: []].append(
                    DiskMove(partition: entry.partition, source: source, target: name.path, bytes: bytes))
            }
        }
        for layout in cluster.layouts {
            guard let moves = wanted[layout.node] else { continue }
            // A disk has to be relieved before it can take more.
            func fullness(_ move: DiskMove) -> UInt64 {
                move.source.flatMap(layout.disk(at:)).map { layout.disks[$0].share(of: layout.disks[$0].used) } ?? 0
            }
            let ordered: [DiskMove] = moves.sorted { (fullness($1), $0.partition) < (fullness($0), $1.partition) }
            diskPlans.append(DiskPlan(ordered, in: layout, without: leaving(layout.node)))
        }
    }

    /// How long the moves between disks take, with those of an earlier run.
    var diskEstimate: Nanoseconds {
        let pace: DiskPace = diskPace(among: diskPlans.count { !$0.copies.isEmpty })
        let times: [Nanoseconds] = cluster.layouts.map { layout in
            let copies: [DiskMove] = diskPlans.first { $0.broker == layout.node }?.copies ?? []
            let running: Nanoseconds = layout.report.copies.reduce(0) {
                $0.addingSaturating(pace.duration(for: layout.remainder(of: $1), of: $1.partition))
            }
            // Each request takes a few polls, and has several small moves.
            return copies.filter { layout.copy(of: $0.partition) == nil }.reduce(running) { sum, move in
                let time: Nanoseconds = pace.duration(for: move.bytes, of: move.partition)
                return sum.addingSaturating(time).addingSaturating(min(time, .milliseconds(1_300)) + .milliseconds(200))
            }
        }
        return max(times.max() ?? 0, times.reduce(0) { $0.addingSaturating($1) } / UInt64(pace.lanes))
    }

    /// A move of a saved plan that would never catch up at the command's rate.
    var starvedDiskMove: Preflight.Finding? {
        guard operation.plan != nil else { return nil }
        let (pace, plans) = (
            diskPace(), diskPlans.compactMap { plan in cluster.layout(of: plan.broker).map { (plan, $0) } }
        )
        let starved = plans.flatMap { plan, layout in
            plan.copies.filter { layout.replica(of: $0.partition).map { !pace.permits($0, in: layout) } ?? false }
        }
        return starved.first.map {
            .init(
                .rateTooLow(unless: nil), "the writes to \($0.partition) are too heavy for its move: raise --max-rate")
        }
    }
}
