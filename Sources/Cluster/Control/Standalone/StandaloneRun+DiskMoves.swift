import Placement
import SWIM

/// Carries out the moves between disks. They follow the reassignments, so that each kind has the whole rate.
extension StandaloneRun {
    /// Asks for the cordons, which come first.
    mutating func startDiskWork() {
        let (set, lifted): ([DiskName], [DiskName]) = diskCordons
        for layout in cluster.layouts {
            var change: DiskChange = DiskChange(node: layout.node, rate: layout.report.rate)
            change.cordons = set.filter { $0.node == layout.node }.map(\.path)
            change.uncordons = lifted.filter { $0.node == layout.node }.map(\.path)
            if !change.cordons.isEmpty || !change.uncordons.isEmpty { dueDiskChanges.append(change) }
        }
        unbegunDiskPlans = diskPlans
    }

    /// Gives the new replicas of some changes their disks.
    func choosingDisks(for turns: [Turn]) -> [Turn] {
        guard !cluster.layouts.isEmpty else { return turns }
        var choice: DiskChoice = DiskChoice(among: steps, in: cluster.table) { cluster.layout(of: name(of: $0))?.disks }
        return turns.map { turn in
            choice.completing(turn, id: { cluster[$0]?.id }) { partition, broker in
                diskPlans.first { $0.broker == broker }?.moves.first { $0.partition == partition }?.target
            }
        }
    }

    /// The broker has refused a request.
    package mutating func diskChangeRefused(_ change: DiskChange, because text: String) {
        if !change.moves.isEmpty { diskMovers[change.node]?.noteRefusal(text) }
    }

    /// Handles the disks of a poll.
    mutating func followDisks(at now: Instant) {
        for entry in cluster.members where cluster.layout(of: entry.name) == nil {
            diskMovers[entry.name]?.noteAbsence(at: now)
        }
        if phase != .running {
            skippedDiskMoves += unbegunDiskPlans.flatMap(\.copies).count
            unbegunDiskPlans = []
        }
        guard !cluster.layouts.isEmpty else { return }
        let isReassigning: Bool = !unfinished.isEmpty
        for layout in cluster.layouts where phase == .running { refill(layout, isReassigning: isReassigning, at: now) }
        // Those that are copying keep their lanes.
        let order: [String] =
            cluster.layouts.map(\.node).filter { diskMovers[$0]?.isActive == true }
            + cluster.layouts.filter { layout in
                let mover: DiskMover = diskMovers[layout.node] ?? DiskMover()
                return !mover.isActive && mover.remainder(in: layout).moves > 0
            }.map(\.node)
        let pace: DiskPace = diskPace(among: order.count)
        for layout in cluster.layouts {
            let mayStart: Bool = phase == .running && order.prefix(pace.lanes).contains(layout.node)
            var mover: DiskMover = diskMovers[layout.node] ?? DiskMover()
            if phase != .running {
                let isFinishing: Bool = phase != .cancelling
                skippedDiskMoves += mover.queue.count { move in
                    disk(of: move.partition, on: layout.node) != move.target
                        && !(isFinishing && layout.copy(of: move.partition) != nil)
                }
                mover.queue = []
            }
            let permission: DiskMover.Permission = phase == .cancelling ? .cancel : mayStart ? .start : .finish
            if let change = mover.change(after: layout, in: look, permission, pace: pace, at: now) {
                dueDiskChanges.append(change)
            }
            diskMovers[layout.node] = mover
            if mover.hasAdvanced { progressAt = now }
            // A drain takes such a replica to another broker.
            guard !mover.abandoned.isEmpty, operation.drainedDisks.isEmpty, phase == .running else { continue }
            phase = .finishing(.failed("on broker \(layout.node), \(mover.problem ?? "a move has failed")"))
        }
    }

    /// Gives an idle broker its planned moves, or those that have become necessary.
    private mutating func refill(_ layout: DiskLayout, isReassigning: Bool, at now: Instant) {
        guard diskMovers[layout.node]?.queue.isEmpty ?? true else { return }
        if let index = unbegunDiskPlans.firstIndex(where: { $0.broker == layout.node }) {
            guard isReassigning else {
                let plan: DiskPlan = unbegunDiskPlans.remove(at: index)
                // A new replica that has landed elsewhere is moved, too.
                diskMovers[layout.node, default: DiskMover()].queue =
                    layout.report.hazard == nil || isForced ? plan.moves : plan.copies
                return
            }
            guard operation.drainedDisks.isEmpty else { return }
        }
        let planner: DiskPlanner = evacuation(of: layout, acceptsHazard: isForced)
        diskMovers[layout.node, default: DiskMover()].queue = planner.moves
        if cluster.evict(planner.stranded, from: layout.node) { coordinator.note(.attributes, at: now) }
    }

    /// The moves between disks that the run waits for.
    var diskWork: (moves: Int, bytes: UInt64, running: Int) {
        var work: (moves: Int, bytes: UInt64, running: Int) = (0, 0, 0)
        for move in unbegunDiskPlans.flatMap(\.copies) {
            (work.moves, work.bytes) = (work.moves + 1, work.bytes.addingSaturating(move.bytes))
        }
        for entry in cluster.members {
            let mover: DiskMover = diskMovers[entry.name] ?? DiskMover()
            guard let layout = cluster.layout(of: entry.name) else {
                work.moves += max(phase == .running ? mover.queue.count : 0, mover.focus.count)
                work.running += mover.focus.count
                continue
            }
            let left: (moves: Int, bytes: UInt64) = mover.remainder(in: layout)
            (work.moves, work.bytes) = (work.moves + left.moves, work.bytes.addingSaturating(left.bytes))
            work.running += mover.ownCopies(in: layout).count
        }
        return work
    }

    /// The disks that the operation empties, by the last poll.
    package var drainedDisks: [(broker: String, disks: [DiskUse])] {
        cluster.layouts.map { layout in
            let paths = operation.drainedDisks.filter { $0.node == layout.node }.map(\.path)
            return (layout.node, layout.disks.filter { paths.contains($0.path) })
        }.filter { !$0.disks.isEmpty }
    }

    /// Whether the broker does not report yet that the drained disks are empty, or a plan's disks have not been checked.
    var lacksDiskResult: Bool {
        phase == .running
            && (!unbegunDiskPlans.isEmpty
                || operation.drainedDisks.contains { name in
                    cluster.layout(of: name.node)?.disks.contains { $0.path == name.path && !$0.isEmpty } ?? true
                })
    }

    /// Why the moves between disks do not end; nil if there are none.
    var diskObstacle: String? {
        let waiting: [String] = cluster.members.map(\.name).filter { name in
            diskMovers[name].map { !$0.queue.isEmpty || !$0.focus.isEmpty } == true
                || unbegunDiskPlans.contains { $0.broker == name } || operation.drainedDisks.first?.node == name
        }
        if let absent = waiting.first(where: { cluster.layout(of: $0) == nil }) {
            return "broker \(absent) is down, or does not report its disks"
        }
        return waiting.first.map { name in
            "on broker \(name), \(diskMovers[name]?.problem ?? "the moves between disks wait for space or for other copies")"
        }
    }
}
