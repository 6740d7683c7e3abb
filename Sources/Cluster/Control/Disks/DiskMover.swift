import Placement
import SWIM

/// Carries out the moves between the disks of one broker, for an agent or a command.
///
/// Retention pauses for a replica from the request onwards, and the broker copies one at a time. So it gets one large
/// move, or a few small ones. Copies under Muster's throttle count as its own, whichever process has begun them.
struct DiskMover: Codable {
    /// What the mover may do now.
    enum Permission {
        case start
        /// Only the running copies go on.
        case finish
        case cancel
    }

    /// The moves that were requested together.
    private struct Batch: Codable {
        var partitions: [PartitionID]
        var startedAt: Instant
        /// The fewest bytes that they have lacked, and when.
        var lacking: UInt64 = .max
        var advancedAt: Instant
        /// By disk: its free space at their start.
        var free: [UInt64]
    }

    private static let largestBatch: (count: Int, bytes: UInt64) = (16, 64 << 20)
    /// How long moves may fail to advance, apart from the wait for deleted copies.
    private static let patience: Nanoseconds = .seconds(45)

    /// The moves that are not done, in order.
    var queue: [DiskMove] = []
    /// The replicas whose moves were given up.
    private(set) var abandoned: [PartitionID] = []
    /// Why they were, or why the last request has failed.
    private(set) var problem: String?
    /// Whether the last poll shows that a move has advanced or ended.
    private(set) var hasAdvanced: Bool = false
    private var batch: Batch?
    /// When the finished moves would have ended at the operator's rate; nil if that has passed. After a pause the broker
    /// copies a burst, so the next move and the next broker wait for this.
    private(set) var aheadUntil: Instant?
    /// The replicas whose copies have stalled once. A new request does not restart such a copy, so it is cancelled first.
    private var retried: [PartitionID] = []

    /// The replicas that a poll has to ask about.
    var focus: [PartitionID] { batch?.partitions ?? [] }

    /// Whether it is using its share of the rate.
    var isActive: Bool { batch != nil || aheadUntil != nil }

    func ownCopies(in layout: DiskLayout) -> [BrokerDisks.Copy] {
        layout.report.copies.filter { layout.report.rate != nil || focus.contains($0.partition) }
    }

    /// The bytes that the running and the waiting moves still have to copy.
    func remainder(in layout: DiskLayout) -> (moves: Int, bytes: UInt64) {
        let sizes: [UInt64] =
            ownCopies(in: layout).map(layout.remainder)
            + queue.filter { layout.copy(of: $0.partition) == nil }.map(\.bytes)
        return (sizes.count, sizes.reduce(0) { $0.addingSaturating($1) })
    }

    /// The broker has not been seen for a while, which is no stall.
    mutating func noteAbsence(at now: Instant) { batch?.advancedAt = now }

    mutating func noteRefusal(_ text: String) { problem = text }

    /// Lets the abandoned replicas move again.
    mutating func forgive() { (abandoned, retried, problem) = ([], [], nil) }

    /// Handles a poll. Returns the request that follows from it.
    mutating func change(
        after layout: DiskLayout, in look: Look, _ permission: Permission, pace: DiskPace, at now: Instant
    ) -> DiskChange? {
        let count: Int = queue.count
        var time: Nanoseconds = 0
        queue.removeAll { move in
            guard let replica = layout.replica(of: move.partition), !replica.isLeaving,
                let target = layout.disk(at: move.target)
            else { return true }
            guard replica.disk == target, layout.copy(of: move.partition) == nil else { return false }
            time = time.addingSaturating(pace.duration(for: move.bytes, of: move.partition))
            return true
        }
        if let batch, time > 0, pace.limit > 0 {
            aheadUntil = max(aheadUntil ?? batch.startedAt, batch.startedAt) + min(time, .seconds(86_400))
        }
        // The next request takes a moment.
        let isAhead: Bool = aheadUntil.map { $0 > now + .seconds(1) } ?? false
        if aheadUntil.map({ $0 <= now }) == true { aheadUntil = nil }
        hasAdvanced = queue.count < count || isAhead
        let copies: [BrokerDisks.Copy] = ownCopies(in: layout)
        let next: [DiskMove] =
            copies.isEmpty && permission == .start && !isAhead ? nextMoves(in: layout, pace: pace) : []
        let partitions: [PartitionID] = copies.map(\.partition) + next.map(\.partition)
        follow(
            partitions,
            lacking: copies.isEmpty ? .max : copies.reduce(0) { $0.addingSaturating(layout.remainder(of: $1)) }, layout,
            now)

        var requests: [(partition: PartitionID, path: String)] = []
        if permission == .cancel {
            queue = []
            requests = copies.compactMap { cancellation(of: $0.partition, in: layout) }
        } else if isStalled(copies, at: now), !copies.contains(where: { retried.contains($0.partition) }) {
            retry(copies, in: layout)
            requests = copies.compactMap { cancellation(of: $0.partition, in: layout) }
        } else if let (cause, culprits) = failure(of: copies, or: next, in: layout, pace: pace, at: now) {
            problem = cause
            for partition in culprits { abandoned.include(partition) }
            queue = []
            requests = copies.compactMap { cancellation(of: $0.partition, in: layout) }
        } else {
            requests = next.filter { fits($0, in: layout, pace: pace) }.map { ($0.partition, $0.target) }
        }
        var rate: UInt64? = partitions.map(pace.rate).max()
        if isAhead && !queue.isEmpty { rate = rate ?? layout.report.rate }
        let isRateDue: Bool = rate != layout.report.rate && (rate == nil || layout.report.unthrottled == nil)
        guard !requests.isEmpty || isRateDue else { return nil }
        var change: DiskChange = DiskChange(node: layout.node, rate: rate)
        change.moves = requests.compactMap { partition, path in
            look.group(of: partition).map { DiskChange.Move(group: $0, path: path) }
        }
        return change
    }

    /// The first move, and those after it that are over in a moment. Another tool's copies come first.
    private func nextMoves(in layout: DiskLayout, pace: DiskPace) -> [DiskMove] {
        guard layout.report.copies.isEmpty, let first = queue.first else { return [] }
        var left: UInt64 = min(Self.largestBatch.bytes, 2 * pace.rate(for: first.partition))
        left = min(left, layout.disks.filter { $0.state == .open && $0.spare > 0 }.map(\.spare).min() ?? 0)
        let small: Int = queue.prefix(Self.largestBatch.count).prefix { move in
            defer { left -= min(left, move.bytes) }
            return move.bytes <= left
        }.count
        return Array(queue.prefix(max(1, small)))
    }

    private mutating func follow(_ partitions: [PartitionID], lacking: UInt64, _ layout: DiskLayout, _ now: Instant) {
        guard !partitions.isEmpty else { return batch = nil }
        if batch.map({ !partitions.allSatisfy($0.partitions.contains) }) ?? true || hasAdvanced {
            batch = Batch(partitions: partitions, startedAt: now, advancedAt: now, free: layout.report.list.map(\.free))
        }
        guard lacking < batch?.lacking ?? 0 else { return }
        batch?.lacking = lacking
        batch?.advancedAt = now
        hasAdvanced = true
        if abandoned.isEmpty { problem = nil }
    }

    private func fits(_ move: DiskMove, in layout: DiskLayout, pace: DiskPace) -> Bool {
        guard let replica = layout.replica(of: move.partition), let target = layout.disk(at: move.target) else {
            return false
        }
        let cost: UInt64 = replica.bytes + pace.growth(during: replica.bytes, of: move.partition)
        let disk: DiskUse = layout.disks[layout.disks[target].state == .shared ? layout.volumes[target] : target]
        return disk.state == .open && disk.spare >= cost && pace.permits(replica, in: layout)
    }

    private func isStalled(_ copies: [BrokerDisks.Copy], at now: Instant) -> Bool {
        !copies.isEmpty && now - (batch?.advancedAt ?? now) >= Self.patience
    }

    private mutating func retry(_ copies: [BrokerDisks.Copy], in layout: DiskLayout) {
        (retried, batch, hasAdvanced) = (copies.map(\.partition), nil, true)
        for copy in copies where !queue.contains(where: { $0.partition == copy.partition }) {
            guard let replica = layout.replica(of: copy.partition) else { continue }
            let (source, target): (String, String) = (layout.disks[replica.disk].path, layout.disks[copy.target].path)
            queue.insert(
                DiskMove(partition: copy.partition, source: source, target: target, bytes: replica.bytes), at: 0)
        }
    }

    private func cancellation(of partition: PartitionID, in layout: DiskLayout) -> (PartitionID, String)? {
        layout.replica(of: partition).map { (partition, layout.disks[$0.disk].path) }
    }

    /// Why the batch has to be given up, and for which replicas; nil if it goes on.
    private func failure(
        of copies: [BrokerDisks.Copy], or next: [DiskMove], in layout: DiskLayout, pace: DiskPace, at now: Instant
    ) -> (String, [PartitionID])? {
        guard let batch else { return nil }
        for copy in copies {
            guard let danger = danger(of: copy, in: layout, batch, pace: pace) else { continue }
            return (
                "the move of \(copy.partition) to \(layout.disks[copy.target].path) was cancelled: \(danger)",
                [copy.partition]
            )
        }
        if let failed = layout.disks.first(where: { $0.state == .failed }), let move = next.first {
            return ("the disk \(failed.path) has failed, so no replica can move between the others", [move.partition])
        }
        if isStalled(copies, at: now) {
            return ("the move of \(batch.partitions.summary) to another disk has stalled twice", batch.partitions)
        }
        guard let move = next.first, now - batch.advancedAt >= Self.patience + layout.deletionTime else { return nil }
        let cause: String =
            fits(move, in: layout, pace: pace)
            ? problem ?? "the broker does not start it" : "that disk is closed or too full, or its writes are too heavy"
        return ("\(move.partition) cannot move to \(move.target): \(cause)", [move.partition])
    }

    /// Why a running copy must not go on; nil if it may.
    private func danger(of copy: BrokerDisks.Copy, in layout: DiskLayout, _ batch: Batch, pace: DiskPace) -> String? {
        guard let replica = layout.replica(of: copy.partition) else { return nil }
        let (source, target): (BrokerDisks.Disk, BrokerDisks.Disk) = (
            layout.report.list[replica.disk], layout.report.list[copy.target]
        )
        if layout.disks[copy.target].state == .draining { return "that disk is being drained" }
        let lacking: UInt64 = layout.remainder(of: copy)
        if target.free < lacking + pace.growth(during: lacking, of: copy.partition) + target.capacity / 20 {
            return "that disk is running out of space"
        }
        let former: UInt64 = replica.disk < batch.free.count ? batch.free[replica.disk] : 0
        guard source.free < former / 3, source.free < lacking else { return nil }
        return "\(source.path) is filling while retention pauses"
    }
}
