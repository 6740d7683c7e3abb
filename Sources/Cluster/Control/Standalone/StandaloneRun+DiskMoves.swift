import Placement
import SWIM

/// Carries out the moves between disks. They follow the reassignments, so that each kind has the whole rate.
extension StandaloneRun {
    /// Asks for the cordons, which come first.
    mutating func startDiskWork(at now: Instant) {
        let (set, lifted): ([DiskName], [DiskName]) = diskCordons
        for layout in cluster.layouts {
            var change: DiskChange = DiskChange(node: layout.node, rate: layout.report.rate)
            change.cordons = set.filter { $0.node == layout.node }.map(\.path)
            change.uncordons = lifted.filter { $0.node == layout.node }.map(\.path)
            if !change.cordons.isEmpty || !change.uncordons.isEmpty { dueDiskChanges.append(change) }
        }
        for plan in diskPlans {
            // A new replica that has landed elsewhere is moved, too.
            let moves = plan.hazard == nil || isForced ? plan.moves : plan.copies
            diskKeepers[plan.broker, default: DiskKeeper(at: now)].shown = moves
        }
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
        if !change.moves.isEmpty { diskKeepers[change.node]?.mover.noteRefusal(text) }
    }

    /// Handles the disks of a poll.
    mutating func followDisks(at now: Instant) {
        for entry in cluster.members where cluster.layout(of: entry.name) == nil {
            diskKeepers[entry.name]?.mover.noteAbsence(at: now)
        }
        if phase != .running { for entry in cluster.members { dropDiskMoves(of: entry.name) } }
        guard !cluster.layouts.isEmpty else { return }
        let (isQuiet, names) = (unfinished.isEmpty, cluster.layouts.map(\.node))
        // Those that are copying keep their lanes.
        let active = names.filter { diskKeepers[$0]?.mover.isActive == true }
        let order = active + names.filter { !active.contains($0) && diskWork(of: $0, isQuiet: isQuiet).moves > 0 }
        let pace = diskPace(among: order.count)
        let acceptsStalls = preflight.findings.contains { $0.severity == .refusal(unless: .acceptStalls) }
        for layout in cluster.layouts {
            var keeper = diskKeepers[layout.node] ?? DiskKeeper(at: now)
            let command = DiskKeeper.Command(isEnding: phase != .running, acceptsHazard: isForced) { [self] in
                isPinned($0, on: layout.node)
            }
            let circumstances = DiskKeeper.Circumstances(
                permission: phase == .running ? .start : phase == .cancelling ? .cancel : .finish, isQuiet: isQuiet,
                hasLane: order.prefix(pace.lanes).contains(layout.node),
                acceptingStalls: acceptsStalls ? layout.disks.map(\.path) : [],
                command: command)
            keeper.take(layout, in: look, circumstances, pace: pace, at: now)
            if let change = keeper.due.take() { dueDiskChanges.append(change) }
            diskKeepers[layout.node] = keeper
            if cluster.evict(keeper.facts.evicted, from: layout.node) { coordinator.note(.attributes, at: now) }
            if keeper.mover.hasAdvanced { progressAt = now }
            // A drain takes such a replica to another broker.
            guard !keeper.mover.abandoned.isEmpty, operation.drainedDisks.isEmpty, phase == .running else { continue }
            phase = .finishing(.failed("on broker \(layout.node), \(keeper.mover.problem ?? "a move has failed")"))
        }
    }

    /// Leaves out the moves of a broker that have not begun.
    private mutating func dropDiskMoves(of name: String) {
        guard var keeper = diskKeepers[name] else { return }
        skippedDiskMoves += ((keeper.shown.take() ?? []).filter { $0.source != nil } + keeper.mover.queue).count {
            move in
            disk(of: move.partition, on: name) != move.target
                && (phase == .cancelling || cluster.layout(of: name)?.copy(of: move.partition) == nil)
        }
        keeper.mover.queue = []
        diskKeepers[name] = keeper
    }

    /// The moves between disks that the run waits for.
    var diskWork: (moves: Int, bytes: UInt64, running: Int) {
        cluster.members.map { diskWork(of: $0.name) }.reduce((0, 0, 0)) {
            ($0.0 + $1.moves, $0.1.addingSaturating($1.bytes), $0.2 + $1.running)
        }
    }

    /// - Parameter isQuiet: whether those count that wait for the reassignments.
    private func diskWork(of name: String, isQuiet: Bool = true) -> (moves: Int, bytes: UInt64, running: Int) {
        guard let keeper = diskKeepers[name] else { return (0, 0, 0) }
        let (mover, shown) = (keeper.mover, (isQuiet ? keeper.shown ?? [] : []).filter { $0.source != nil })
        let layout = cluster.layout(of: name)
        let left = layout.map(mover.remainder) ?? (moves: max(mover.queue.count, mover.focus.count), bytes: 0)
        let bytes = shown.reduce(left.bytes) { $0.addingSaturating($1.bytes) }
        return (left.moves + shown.count, bytes, layout.map { mover.ownCopies(in: $0).count } ?? mover.focus.count)
    }

    /// The disks that the operation is meant to empty, by the last poll.
    package var drainedDisks: [(broker: String, disks: [DiskUse])] {
        cluster.layouts.map { layout in
            (
                layout.node,
                layout.disks.filter { operation.purpose.disks.contains(DiskName(node: layout.node, path: $0.path)) }
            )
        }.filter { !$0.disks.isEmpty }
    }

    /// Whether the drained disks still have replicas that can move, or a plan's disks have not been checked.
    var lacksDiskResult: Bool {
        let lacksDrain = operation.drainedDisks.contains { name in
            cluster.layout(of: name.node)?.partitions(on: [name.path]).allSatisfy(skipped.contains) != true
        }
        return phase == .running && (lacksDrain || cluster.members.contains { diskKeepers[$0.name]?.shown != nil })
    }

    /// Why the moves between disks do not end; nil if there are none.
    var diskObstacle: String? {
        let waiting = cluster.members.map(\.name).filter { name in
            diskWork(of: name).moves > 0 || diskKeepers[name]?.shown != nil
                || operation.drainedDisks.first?.node == name
        }
        if let absent = waiting.first(where: { cluster.layout(of: $0) == nil }) {
            return "broker \(absent) is down, or does not report its disks"
        }
        return waiting.first.map { name in
            "on broker \(name), \(diskKeepers[name]?.mover.problem ?? "the moves between disks wait for space or for other copies")"
        }
    }
}
