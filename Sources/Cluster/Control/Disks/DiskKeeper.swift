import Placement
import SWIM

/// Decides which replicas move between the disks of one broker, and when: for its agent, or for a command.
///
/// Such a move changes no member, so the coordinator has no goal for it. It only adds the published ``DiskFacts/work`` to
/// its proposal, and finds other nodes for the evicted replicas.
struct DiskKeeper: Codable {
    /// What the rest of the cluster allows.
    struct Circumstances {
        var permission: DiskMover.Permission
        /// Whether an operator has approved balancing.
        var isApproved: Bool = false
        /// For how long disks must be uneven to be balanced without approval; nil if that always needs approval.
        /// The relief of a disk that is about to fill waits for neither.
        var patience: Nanoseconds?
        /// Whether no replica moves between nodes.
        var isQuiet: Bool
        /// Whether the rate limit leaves this node a share.
        var hasLane: Bool
        /// The replicas that balancing leaves alone, and those whose moves an operator has cancelled.
        var isExcluded: (PartitionID) -> Bool = { _ in false }
        var isCancelled: (PartitionID) -> Bool = { _ in false }
        /// The paths from which a replica may be evicted although its copy to another node stops writes.
        var acceptingStalls: [String]
        /// Nil for an agent.
        var command: Command?
    }

    /// A command balances only by the plan that it has shown, and has waited for old copies before.
    struct Command {
        /// Whether it plans no further move.
        var isEnding: Bool
        var acceptsHazard: Bool
        /// Whether a replica must not move between disks.
        var isPinned: (PartitionID) -> Bool
    }

    /// How often balancing is planned, and how long nothing is balanced after a failure.
    private static let interval: Nanoseconds = .seconds(10)
    private static let rest: Nanoseconds = .seconds(600)
    /// After so long without any move, the next one belongs to another plan.
    private static let planGap: Nanoseconds = .seconds(30)

    var mover: DiskMover = DiskMover()
    /// The moves that a command has shown. They begin once no replica moves between nodes.
    var shown: [DiskMove]?
    /// The request that follows from the last poll.
    var due: DiskChange?
    private(set) var facts: DiskFacts = DiskFacts()
    /// Whether the queue only balances, and whether that relieves a disk which is about to fill.
    private var isBalancing: Bool = false
    private var isUrgent: Bool = false
    /// Why a drain cannot go on without an operator; nil if it can.
    private var obstacle: String?
    /// The balancing that waits for approval, when it was planned, and since when there has been any.
    private var wish: [DiskMove] = []
    private var plannedAt: Instant?
    private var unevenSince: Instant?
    /// By disk: how many replicas it had at the last poll.
    private var counts: [Int] = []
    /// Since when no replica has left a disk.
    private var stillSince: Instant
    private var failedAt: Instant?
    /// When a replica was last seen to move, between nodes or disks.
    private var busyAt: Instant
    /// When the broker was last asked to change a cordon.
    var cordonedAt: Instant?
    /// ``DiskLayout/heldBytes(in:)`` of the last poll.
    var heldBytes: UInt64?

    init(at now: Instant) { (stillSince, busyAt) = (now, now) }

    /// Handles a poll.
    mutating func take(_ layout: DiskLayout, in look: Look, _ cluster: Circumstances, pace: DiskPace, at now: Instant) {
        let isSettled: Bool = noteDepartures(in: layout, at: now) || cluster.command != nil
        if let failedAt, now - failedAt >= Self.rest { mover.forgive() }
        failedAt = mover.abandoned.isEmpty ? nil : failedAt ?? now
        if isBalancing, !mayBalance(cluster, at: now) { mover.queue = [] }
        if cluster.command == nil {
            planEvacuation(of: layout, in: look, cluster, pace: pace, isSettled: isSettled)
        } else if mover.queue.isEmpty, cluster.isQuiet, let moves = shown.take() {
            mover.queue = moves
        } else if mover.queue.isEmpty, cluster.command?.isEnding == false,
            shown == nil || !layout.disks.contains(where: { $0.state == .draining })
        {
            planEvacuation(of: layout, in: look, cluster, pace: pace, isSettled: true)
        }
        var isUneven: Bool = false
        if mover.queue.isEmpty, layout.report.copies.isEmpty, cluster.command == nil {
            isUneven = planBalancing(of: layout, cluster, pace: pace, isSettled: isSettled, at: now)
        }
        mover.queue.removeAll { cluster.isCancelled($0.partition) }
        let isRunning: Bool = facts.work == .running || !mover.ownCopies(in: layout).isEmpty
        // Copies between nodes take the whole rate limit. Only a disk that is about to fill cannot wait for them.
        let isFilling: Bool = layout.disks.contains(where: \.isOverfull)
        let hasTurn: Bool = (cluster.hasLane || isRunning) && (cluster.isQuiet || pace.limit == 0 || isFilling)
        var permission = cluster.permission == .start && !hasTurn ? .finish : cluster.permission
        // The other moves of that request are planned again.
        if mover.ownCopies(in: layout).contains(where: { cluster.isCancelled($0.partition) }) { permission = .cancel }
        due = mover.change(after: layout, in: look, permission, pace: pace, at: now)
        if mover.isActive || !cluster.isQuiet {
            facts.hasMoved = mover.isActive || facts.hasMoved && now - busyAt < Self.planGap
            busyAt = now
        }
        describe(layout, isUneven: isUneven, isSettled: isSettled, cluster)
        // An approval must not wait for a node that may not act.
        if cluster.isApproved, cluster.permission != .start, facts.work.isProposed { facts.work = .idle }
    }

    /// Returns whether the used space is known to stay.
    private mutating func noteDepartures(in layout: DiskLayout, at now: Instant) -> Bool {
        var present: [Int] = layout.disks.map { _ in 0 }
        for replica in layout.replicas { present[replica.disk] += 1 }
        if !layout.report.copies.isEmpty || zip(present, counts).contains(where: { $0 < $1 }) { stillSince = now }
        counts = present
        return !layout.mayHaveOldCopies || now - stillSince >= layout.deletionTime
    }

    private mutating func planEvacuation(
        of layout: DiskLayout, in look: Look, _ cluster: Circumstances, pace: DiskPace, isSettled: Bool
    ) {
        var planner = DiskPlanner(layout, pace: pace, acceptsHazard: cluster.command?.acceptsHazard == true)
        let (evicted, abandoned) = (Set(facts.evicted), mover.abandoned)
        planner.evacuate { abandoned.contains($0) || cluster.command?.isPinned($0) == true }
        // The preflight may have found a disk for it, which has filled since.
        let stalls = { (id: PartitionID) -> Bool in
            guard let replica = layout.replica(of: id), !replica.isArriving, !evicted.contains(id) else { return false }
            return !cluster.acceptingStalls.contains(layout.disks[replica.disk].path)
                && look.group(of: id)?.copyStopsWrites == true
        }
        obstacle =
            (isSettled ? planner.stranded.first(where: stalls) : nil).map {
                "\($0) fits on no other disk, and a copy would stop its writes: drain with --accept-stalls"
            }
            ?? planner.moves.first { cluster.isCancelled($0.partition) }.map {
                "the move of \($0.partition) was cancelled: drain again"
            }
        // The others may fit once the old copies are gone.
        facts.evicted =
            facts.evicted.filter { layout.replica(of: $0)?.isLeaving == true }
            + planner.stranded.filter { isSettled && !stalls($0) || evicted.contains($0) }
        if !planner.moves.isEmpty || !isBalancing { (mover.queue, isBalancing) = (planner.moves, false) }
        if !planner.moves.isEmpty { wish = [] }
    }

    /// Returns whether the disks are uneven.
    private mutating func planBalancing(
        of layout: DiskLayout, _ cluster: Circumstances, pace: DiskPace, isSettled: Bool, at now: Instant
    ) -> Bool {
        var planner: DiskPlanner = DiskPlanner(layout, pace: pace)
        guard planner.isUneven, isSettled, failedAt == nil else {
            (wish, plannedAt) = ([], nil)
            if !planner.isUneven { unevenSince = nil }
            return planner.isUneven
        }
        unevenSince = unevenSince ?? now
        isUrgent = wish.contains(where: layout.isRelieved)
        if plannedAt.map({ now - $0 >= Self.interval }) ?? true || mayBalance(cluster, at: now) && !wish.isEmpty {
            planner.balance { cluster.isExcluded($0) || cluster.isCancelled($0) }
            (wish, plannedAt, isUrgent) = (planner.moves, now, planner.moves.contains(where: layout.isRelieved))
        }
        if mayBalance(cluster, at: now), !wish.isEmpty {
            (mover.queue, isBalancing, wish, plannedAt) = (wish, true, [], nil)
        }
        return true
    }

    private func mayBalance(_ cluster: Circumstances, at now: Instant) -> Bool {
        guard cluster.permission == .start, cluster.isQuiet || isUrgent else { return false }
        if isUrgent || cluster.isApproved { return true }
        return cluster.patience.map { now - (unevenSince ?? now) >= $0 } ?? false
    }

    private mutating func describe(_ layout: DiskLayout, isUneven: Bool, isSettled: Bool, _ cluster: Circumstances) {
        let (former, left): (DiskFacts, (moves: Int, bytes: UInt64)) = (facts, mover.remainder(in: layout))
        // A command has checked its cordons before the first move.
        facts.list = cluster.command == nil ? layout.publishedDisks : layout.disks
        (facts.isUnsafe, facts.isRebuilding) = (layout.report.hazard != nil, layout.isRebuilding)
        facts.steady(by: former)
        if mover.isActive {
            facts.work = .running
        } else if left.moves > 0 {
            facts.work = cluster.permission == .start ? .waiting : .idle
        } else if !wish.isEmpty {
            facts.work = isUrgent ? .urgent : .proposed
        } else {
            facts.work = !mover.abandoned.isEmpty ? .resting : isUneven && !isSettled ? .settling : .idle
        }
        let work: (moves: Int, bytes: UInt64) =
            left.moves > 0 ? left : (wish.count, wish.reduce(0) { $0.addingSaturating($1.bytes) })
        // The bytes of a running copy would be news at each poll.
        let drift: UInt64 = max(work.bytes, facts.bytes) - min(work.bytes, facts.bytes)
        if UInt64(work.moves) != facts.moves || drift > facts.bytes / 8 {
            (facts.moves, facts.bytes) = (UInt64(work.moves), min(work.bytes, 1 << 52))
        }
        let unthrottled: String? = layout.report.unthrottled.map { "moves between disks are not throttled: \($0)" }
        let hazard: String? = layout.report.hazard.map { "the disks are uneven, and stay so: \($0)" }
        let risk = layout.cordonFault ?? (left.moves > 0 ? unthrottled : isUneven ? hazard : nil)
        facts.problem = mover.problem ?? obstacle ?? risk
    }
}
