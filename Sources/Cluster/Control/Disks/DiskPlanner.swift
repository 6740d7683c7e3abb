package import Placement

/// A replica that should be on a certain disk of its broker.
package struct DiskMove: Hashable, Codable, Sendable {
    package var partition: PartitionID
    /// Nil for a replica that comes from another broker.
    package var source: String?
    package var target: String
    package var bytes: UInt64
}

/// Chooses the disks for the replicas of one broker. It assumes that the running copies end.
struct DiskPlanner {
    private struct Item {
        var partition: PartitionID
        var bytes: UInt64
        /// The space that its move needs on the target.
        var cost: UInt64
        /// The disk that has it now.
        var origin: Int
    }

    /// The replicas of one disk that are worth a move, each list with the smallest first.
    private struct Items {
        /// Those of which the disk has more than its part of their topics. They go first.
        var crowded: [Item] = []
        var others: [Item] = []
    }

    /// Disks are balanced if one is further than this from their mean, and then to the narrower limit. In thousandths of
    /// its capacity.
    private static let tolerance: UInt64 = 50
    private static let aim: UInt64 = 40

    /// After the plan.
    private(set) var disks: [DiskUse]
    /// In the order in which they should run.
    private(set) var moves: [DiskMove] = []
    /// The replicas that have to leave their disks, and cannot go to another one.
    private(set) var stranded: [PartitionID] = []

    private let layout: DiskLayout
    private let pace: DiskPace
    /// Whether the broker can move replicas between its disks at all.
    private let canMove: Bool
    /// The replicas that have a place in ``moves``, or leave the broker. Never iterated.
    private var planned: Set<PartitionID> = []

    /// - Parameter acceptsHazard: whether to plan moves on a version for which they are unsafe.
    init(_ layout: DiskLayout, pace: DiskPace, acceptsHazard: Bool = false) {
        (self.layout, self.pace, disks) = (layout, pace, layout.disks)
        // Kafka refuses all such moves while one of its disks has failed.
        canMove = (layout.report.hazard == nil || acceptsHazard) && !disks.contains { $0.state == .failed }
        for replica in layout.replicas where replica.isLeaving { remove(replica.partition) }
        for copy in layout.report.copies where disks[copy.target].state != .draining { remove(copy.partition) }
    }

    // MARK: - Moves between brokers

    /// A replica leaves its disk anyway.
    mutating func remove(_ partition: PartitionID) {
        guard let replica = layout.replica(of: partition), planned.insert(partition).inserted else { return }
        let volume: Int = layout.volumes[replica.disk]
        disks[volume].used -= min(disks[volume].used, replica.bytes)
    }

    /// Places replicas that come from other brokers, the largest first.
    mutating func add(_ arrivals: [(partition: PartitionID, bytes: UInt64)]) {
        var spread = TopicSpread(layout, without: planned.contains)
        for (partition, bytes) in arrivals.sorted(by: { ($1.bytes, $0.partition) < ($0.bytes, $1.partition) }) {
            guard let disk = spread.place(partition, bytes: bytes, on: &disks) else { continue }
            moves.append(DiskMove(partition: partition, source: nil, target: disks[disk].path, bytes: bytes))
        }
    }

    // MARK: - Replicas that cannot stay

    /// Empties the disks that are being drained, and redirects new replicas that would overfill theirs.
    ///
    /// - Parameter isPinned: whether a replica must not move between disks.
    mutating func evacuate(isPinned: (PartitionID) -> Bool) {
        if layout.isRebuilding { stranded = layout.lost }
        let leaving: [DiskLayout.Replica] = layout.replicas.filter { replica in
            (disks[replica.disk].state == .draining || isMisplaced(replica)) && !planned.contains(replica.partition)
        }
        var spread = leaving.isEmpty ? TopicSpread(among: 0) : TopicSpread(layout, without: planned.contains)
        for replica in leaving.sorted(by: { ($1.bytes, $0.partition) < ($0.bytes, $1.partition) }) {
            let isDrained: Bool = disks[replica.disk].state == .draining
            guard isDrained || isMisplaced(replica) else { continue }
            let cost: UInt64 = replica.bytes + pace.growth(during: replica.bytes, of: replica.partition)
            // A new replica goes on growing on its disk during a move.
            let isFatal: Bool = !isDrained && disks[replica.disk].used > disks[replica.disk].capacity / 100 * 97
            guard isDrained || isFatal || replica.missing > replica.bytes / 2 else { continue }
            guard canMove, !isFatal, !isPinned(replica.partition), pace.permits(replica, in: layout),
                let target = spread.place(replica.partition, bytes: cost, on: &disks)
            else {
                if isDrained || isFatal { stranded.append(replica.partition) }
                continue
            }
            disks[target].used -= cost - replica.bytes
            remove(replica.partition)
            moves.append(move(replica.partition, bytes: replica.bytes, from: replica.disk, to: target))
        }
    }

    /// Other data may have come, and a broker forgets the disk that was chosen for a new replica when it restarts.
    private func isMisplaced(_ replica: DiskLayout.Replica) -> Bool {
        replica.isArriving && disks[layout.volumes[replica.disk]].isOverfull
    }

    private func move(_ partition: PartitionID, bytes: UInt64, from source: Int, to target: Int) -> DiskMove {
        DiskMove(partition: partition, source: disks[source].path, target: disks[target].path, bytes: bytes)
    }

    // MARK: - Balancing

    private var open: [Int] { disks.indices.filter { disks[$0].state == .open && disks[$0].capacity > 0 } }

    /// By disk: the bytes that it would have if the open ones were equally full.
    private var fairShares: [UInt64] {
        let (used, capacity): (UInt64, UInt64) = open.reduce((0, 0)) {
            ($0.0.addingSaturating(disks[$1].used), $0.1 + disks[$1].capacity)
        }
        return disks.map { min($0.capacity.scaled(by: used, over: capacity), 1 << 60) }
    }

    /// By how many bytes a disk has more than its fair share, and how many of them a limit allows either way.
    private func surplus(of disk: Int, _ fair: [UInt64], limit: UInt64) -> (bytes: Int, allowed: Int) {
        (Int(min(disks[disk].used, 1 << 60)) - Int(fair[disk]), Int(disks[disk].capacity * limit / 1_000))
    }

    var isUneven: Bool {
        let fair: [UInt64] = fairShares
        return open.map { surplus(of: $0, fair, limit: Self.tolerance) }.contains { abs($0.bytes) > $0.allowed }
    }

    /// Brings the open disks close to their mean with few bytes, the fullest first. From its result, it plans nothing.
    ///
    /// - Complexity: O(replicas × log replicas), and O(disks² × log replicas) for each move
    mutating func balance(isPinned: (PartitionID) -> Bool) {
        guard canMove, isUneven else { return }
        var held: [Items] = movableItems(isPinned: isPinned)
        let (open, fair): ([Int], [UInt64]) = (open, fairShares)
        // Never iterated.
        var places: [PartitionID: Int] = [:]
        search: while true {
            let order: [Int] = open.sorted {
                (disks[$1].share(of: disks[$1].used), $0) < (disks[$0].share(of: disks[$0].used), $1)
            }
            for (rank, source) in order.enumerated() {
                for target in order[(rank + 1)...].reversed() {
                    guard let item = take(from: &held[source], of: source, for: target, fair) else { continue }
                    disks[source].used -= min(disks[source].used, item.bytes)
                    disks[target].used += item.bytes
                    let step: DiskMove = move(item.partition, bytes: item.bytes, from: item.origin, to: target)
                    if let place = places[item.partition] {
                        moves[place] = step
                    } else {
                        places[item.partition] = moves.count
                        moves.append(step)
                    }
                    let place = held[target].others.partitioningIndex { $0.bytes > item.bytes }
                    held[target].others.insert(item, at: place)
                    continue search
                }
            }
            break
        }
        moves.removeAll { $0.source == $0.target }
        if !isUneven { dropNeedlessMoves(fair) }
    }

    /// The last move to or from a disk overshoots, which can make earlier ones needless.
    private mutating func dropNeedlessMoves(_ fair: [UInt64]) {
        func fits(_ disk: Int, with change: Int) -> Bool {
            let (bytes, allowed): (Int, Int) = surplus(of: disk, fair, limit: (Self.aim + Self.tolerance) / 2)
            return abs(bytes + change) <= allowed
        }
        var needless: Set<PartitionID> = []
        for move in moves.sorted(by: { ($1.bytes, $0.partition) < ($0.bytes, $1.partition) }) {
            guard let source = move.source.flatMap(layout.disk(at:)).map({ layout.volumes[$0] }),
                let target = layout.disk(at: move.target), disks[target].used >= move.bytes,
                disks[source].spare >= move.bytes, fits(source, with: Int(move.bytes)),
                fits(target, with: -Int(move.bytes))
            else { continue }
            disks[source].used += move.bytes
            disks[target].used -= move.bytes
            needless.insert(move.partition)
        }
        moves.removeAll { needless.contains($0.partition) }
    }

    /// By disk.
    private func movableItems(isPinned: (PartitionID) -> Bool) -> [Items] {
        var held: [[Item]] = disks.map { _ in [] }
        for replica in layout.replicas where !disks[replica.disk].isNegligible(replica.bytes) {
            guard replica.missing == 0, disks[replica.disk].state != .cordoned, !planned.contains(replica.partition),
                !isPinned(replica.partition), pace.permits(replica, in: layout)
            else { continue }
            let cost: UInt64 = replica.bytes + pace.growth(during: replica.bytes, of: replica.partition)
            held[layout.volumes[replica.disk]].append(
                Item(partition: replica.partition, bytes: replica.bytes, cost: cost, origin: replica.disk))
        }
        let spread = TopicSpread(layout, without: planned.contains)
        return held.enumerated().map { disk, all in
            // Never iterated.
            var taken: [String: Int] = [:]
            var items = Items()
            for item in all.sorted(by: { ($1.bytes, $1.partition) < ($0.bytes, $0.partition) }) {
                let topic = item.partition.topic
                taken[topic, default: 0] += 1
                let isCrowded = taken[topic, default: 0] <= spread.surplus(of: topic, on: disk, among: disks)
                if isCrowded { items.crowded.append(item) } else { items.others.append(item) }
            }
            return Items(crowded: items.crowded.reversed(), others: items.others.reversed())
        }
    }

    /// Removes the replica that should go from one disk to another; nil if none helps.
    private func take(from items: inout Items, of source: Int, for target: Int, _ fair: [UInt64]) -> Item? {
        let crowded = choice(among: items.crowded, from: source, to: target, fair)
        if let crowded, !crowded.isTooLarge { return items.crowded.remove(at: crowded.index) }
        if let other = choice(among: items.others, from: source, to: target, fair),
            crowded.map({ items.others[other.index].bytes < items.crowded[$0.index].bytes }) ?? true
        {
            return items.others.remove(at: other.index)
        }
        return crowded.map { items.crowded.remove(at: $0.index) }
    }

    /// The one of some replicas that helps most, and whether it has more bytes than are needed.
    private func choice(among items: [Item], from source: Int, to target: Int, _ fair: [UInt64])
        -> (index: Int, isTooLarge: Bool)?
    {
        typealias Surplus = (bytes: Int, allowed: Int)
        let (from, to): (Surplus, Surplus) = (
            surplus(of: source, fair, limit: Self.aim), surplus(of: target, fair, limit: Self.aim)
        )
        /// By how many bytes both disks miss the aim after a move.
        func excess(after bytes: Int) -> Int {
            max(0, abs(from.bytes - bytes) - from.allowed) + max(0, abs(to.bytes + bytes) - to.allowed)
        }
        let (above, below): (Int, Int) = (max(0, from.bytes - from.allowed), max(0, -to.bytes - to.allowed))
        guard above + below > 0 else { return nil }
        let leeway: Int = min(from.bytes + from.allowed, to.allowed - to.bytes, Int(disks[target].spare))
        // More than both disks need may have to be made up for by another move.
        let wanted: Int = min(leeway, above > 0 && below > 0 ? min(above, below) : above + below)
        func helps(_ index: Int) -> Bool {
            guard items.indices.contains(index), items[index].cost <= disks[target].spare else { return false }
            let bytes: Int = Int(items[index].bytes)
            return excess(after: bytes) == 0 || excess(after: 0) - excess(after: bytes) > bytes / 8
        }
        let larger: Int = items.partitioningIndex { Int($0.bytes) > wanted }
        guard let smaller = (0..<larger).suffix(16).last(where: helps) else {
            return helps(larger) ? (larger, true) : nil
        }
        // One move that is slightly too large is better than many small ones.
        return (helps(larger) && Int(items[larger].bytes) <= wanted + to.allowed / 16 ? larger : smaller, false)
    }
}

extension ClusterConfiguration {
    /// Tells which partitions balancing leaves on their disks.
    func isExcludedFromDisks(in table: ReplicaTable) -> (PartitionID) -> Bool {
        let patterns: TopicPatterns? = unbalancedPatterns.isEmpty ? nil : TopicPatterns(unbalancedPatterns)
        return { table.row(of: $0)?.replicationFactor ?? 0 == 0 || patterns?.select($0.topic) == true }
    }
}
