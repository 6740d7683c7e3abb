import Placement
import SWIM

/// The disks of one broker with their replicas, by one poll.
struct DiskLayout {
    struct Replica {
        var partition: PartitionID
        /// The size of the whole replica.
        var bytes: UInt64
        /// The bytes that it still has to fetch from its leader.
        var missing: UInt64
        var disk: Int
        /// Whether a reassignment takes it off this broker.
        var isLeaving: Bool
        /// Whether it is incomplete, and part of a reassignment.
        var isArriving: Bool
    }

    let node: String
    let report: BrokerDisks
    /// In the order of their partitions.
    private(set) var replicas: [Replica] = []
    /// The replicas on failed disks, in order.
    private(set) var lost: [PartitionID] = []
    private(set) var disks: [DiskUse] = []
    /// By disk: the open disk on the same file system, or else itself.
    private(set) var volumes: [Int] = []
    /// The replicas that are smaller than their partitions count for, with the difference in bytes.
    private var shortfalls: [(partition: PartitionID, bytes: UInt64)] = []
    /// By disk: the used bytes that belong to no replica.
    private(set) var unlisted: [UInt64] = []
    /// Whether a failed disk is being drained.
    private(set) var isRebuilding: Bool = false

    /// The layouts of some brokers, in the same order.
    ///
    /// - Parameters:
    ///   - draining: the disks that are being emptied.
    ///   - isOpened: whether the cordon of a disk is about to be lifted.
    /// - Complexity: O(replicas)
    static func all(
        of brokers: [(node: String, report: BrokerDisks)], in look: Look, draining: [DiskName],
        isOpened: (DiskName) -> Bool = { _ in false }
    ) -> [Self] {
        guard !brokers.isEmpty else { return [] }
        var layouts: [Self] = brokers.map { Self(node: $0.node, report: $0.report) }
        // Never iterated.
        let places: [String: Int] = Dictionary(brokers.enumerated().map { ($1.node, $0) }) { first, _ in first }
        for group in look.groups {
            for member in group.members where member.disk != nil || !group.failed.isEmpty {
                if let place = places[member.name] { layouts[place].add(member, of: group) }
            }
        }
        for place in layouts.indices {
            layouts[place].measure(
                draining: draining.filter { $0.node == brokers[place].node }.map(\.path), isOpened: isOpened)
            // Any disk may have the replicas that the poll does not show.
            for disk in layouts[place].disks.indices where look.heading.hidden > 0 {
                layouts[place].disks[disk].isEmpty = false
            }
        }
        return layouts
    }

    private init(node: String, report: BrokerDisks) { (self.node, self.report) = (node, report) }

    /// The layout by what a member has published. Nil if that does not tell the disk of each replica.
    ///
    /// - Complexity: O(partitions)
    init?(of entry: Roster.Entry, draining: [DiskName], in table: ReplicaTable, _ situation: Situation) {
        guard let facts = entry.attributes?.facts.disks else { return nil }
        var report = BrokerDisks(
            facts.list.enumerated().map { index, use in
                var disk = BrokerDisks.Disk(
                    path: use.path, capacity: use.capacity, free: use.capacity - min(use.capacity, use.used))
                (disk.isFailed, disk.isCordoned) = (use.state == .failed, use.state == .cordoned)
                disk.device = facts.list.volume(of: index).map { UInt64($0) }
                return disk
            })
        report.hazard = facts.isUnsafe ? "its version is too old" : nil
        self.init(node: entry.name, report: report)
        for number in table.order.lazy.map({ Int($0) }) {
            guard let partition = situation.diagnoses[number], partition.group.voters.contains(entry.id) else {
                continue
            }
            let row = table.rows[number]
            if let disk = row.place(of: entry.id).flatMap({ row.holders[$0].report.disk }), disk < facts.list.count {
                replicas.append(
                    Replica(
                        partition: row.id, bytes: partition.bytes, missing: 0, disk: Int(disk),
                        isLeaving: !partition.heading.contains(entry.id), isArriving: false))
            } else if partition.isInSync(entry.id) {
                return nil
            } else if entry.hasFailedDisk {
                lost.append(row.id)
            }
        }
        let earlier = facts.list.filter { $0.state == .draining }.map(\.path)
        measure(draining: earlier + draining.map(\.path)) { _ in false }
    }

    private mutating func add(_ member: Look.Member, of group: Look.Group) {
        guard !group.failed.contains(node) else { return lost.append(group.partition) }
        guard let disk = member.disk.map(Int.init), disk < report.list.count else { return }
        let bytes = group.bytes(of: member)
        if bytes < group.bytes { shortfalls.append((group.partition, group.bytes - bytes)) }
        replicas.append(
            Replica(
                partition: group.partition, bytes: bytes, missing: min(member.lag ?? 0, bytes), disk: disk,
                isLeaving: group.becomes?.contains(node) == false,
                isArriving: group.becomes?.contains(node) == true && member.lag ?? 0 > 0))
    }

    private mutating func measure(draining: [String], isOpened: (DiskName) -> Bool) {
        isRebuilding = report.list.contains { $0.isFailed && draining.contains($0.path) }
        disks = report.list.map { [node] disk in
            let state: DiskUse.State =
                disk.isFailed
                ? .failed
                : draining.contains(disk.path)
                    ? .draining
                    : disk.isCordoned && !isOpened(DiskName(node: node, path: disk.path)) ? .cordoned : .open
            return DiskUse(
                path: disk.path, capacity: disk.capacity, used: disk.capacity - disk.free, state: state,
                isEmpty: !disk.isFailed || lost.isEmpty, metadata: disk.metadata)
        }
        var (held, coming): ([UInt64], [UInt64]) = (disks.map { _ in 0 }, disks.map { _ in 0 })
        func count(_ present: UInt64, _ missing: UInt64, on disk: Int) {
            (held[disk], coming[disk]) = (min(held[disk] + present, 1 << 53), min(coming[disk] + missing, 1 << 53))
            disks[disk].isEmpty = false
        }
        for replica in replicas { count(replica.bytes - replica.missing, replica.missing, on: replica.disk) }
        for copy in report.copies { count(copy.bytes, remainder(of: copy), on: copy.target) }
        let systems: [Int] = report.fileSystems(holding: held)
        volumes = disks.indices.map { disk in
            disks.indices.first { disks[$0].state == .open && systems[$0] == systems[disk] } ?? disk
        }
        for disk in disks.indices where volumes[disk] != disk {
            (held[volumes[disk]], coming[volumes[disk]]) = (
                held[volumes[disk]] + held[disk], coming[volumes[disk]] + coming[disk]
            )
            if disks[disk].state == .open { disks[disk].state = .shared }
        }
        unlisted = disks.indices.map { disks[$0].used - min(disks[$0].used, held[volumes[$0]]) }
        for disk in disks.indices { disks[disk].used += coming[volumes[disk]] }
    }

    // MARK: - Reading

    func replica(of partition: PartitionID) -> Replica? { replicas.element(partition, sortedBy: \.partition) }

    func copy(of partition: PartitionID) -> BrokerDisks.Copy? {
        report.copies.element(partition, sortedBy: \.partition)
    }

    /// The replicas on some disks, in order. Any failed disk may have those that are lost.
    func partitions(on paths: [String]) -> [PartitionID] {
        let isFailed = disks.contains { $0.state == .failed && paths.contains($0.path) }
        return (replicas.filter { paths.contains(disks[$0.disk].path) }.map(\.partition) + (isFailed ? lost : []))
            .sorted()
    }

    /// The whole sizes of the partitions that Muster knows, as the planner counts them. Like ``disks``, it includes what
    /// the running copies still bring.
    func heldBytes(in table: ReplicaTable) -> UInt64 {
        (replicas.map { (partition: $0.partition, bytes: $0.bytes) } + shortfalls).reduce(0) {
            table.row(of: $1.partition) == nil ? $0 : min($0 + min($1.bytes, 1 << 53), 1 << 62)
        }
    }

    /// What to do about the first disk that is meant to get no new replicas, and may get some.
    var cordonFault: String? {
        zip(disks, report.list).lazy.filter { use, _ in use.state == .draining || use.state == .cordoned }
            .compactMap { [node] _, disk in
                guard disk.isCordoned, disk.awaitsCordon else { return disk.cordonFault }
                return "broker \(node) has not enforced the cordon of \(disk.path) since its restart: "
                    + "its agent sets it again, which needs AlterConfigs"
            }.first
    }

    /// The disks as an agent publishes them. One that is being drained is not empty while it can still get a new replica.
    var publishedDisks: [DiskUse] {
        zip(disks, report.list).map { use, disk in
            var use = use
            if use.state == .draining, disk.awaitsCordon { use.isEmpty = false }
            return use
        }
    }

    func disk(at path: String) -> Int? { disks.firstIndex { $0.path == path } }

    /// Whether a move takes a replica off a disk that is about to fill.
    func isRelieved(by move: DiskMove) -> Bool {
        move.source.flatMap(disk(at:)).map { disks[volumes[$0]].isOverfull } ?? false
    }

    /// The bytes that a copy between disks still lacks.
    func remainder(of copy: BrokerDisks.Copy) -> UInt64 {
        replica(of: copy.partition).map { $0.bytes - min($0.bytes, copy.bytes) } ?? 0
    }

    /// The disks that have more data beside their replicas than another disk. That may be old copies, which the broker is
    /// about to delete.
    var disksWithOldCopies: [Int] {
        let working: [Int] = disks.indices.filter { disks[$0].state != .failed }
        let least: UInt64 = working.map { disks[$0].share(of: unlisted[$0]) }.min() ?? 0
        return working.filter { disks[$0].share(of: unlisted[$0]) > least.addingSaturating(DiskUse.percent) }
    }

    /// Whether an open disk is one of them.
    var mayHaveOldCopies: Bool { disksWithOldCopies.contains { disks[$0].state == .open } }

    /// After how long the data that the broker was about to delete is gone.
    var deletionTime: Nanoseconds { min(report.deletesAfter, .seconds(3_600)) + .seconds(10) }
}

extension [DiskUse] {
    /// The open disk on the file system of a published one; nil if its state does not tell.
    fileprivate func volume(of index: Int) -> Int? {
        guard self[index].state == .shared else { return self[index].state == .open ? index : nil }
        func distance(_ other: Int) -> UInt64 {
            Swift.max(self[index].used, self[other].used) - Swift.min(self[index].used, self[other].used)
        }
        return indices.filter { self[$0].state == .open && self[$0].capacity == self[index].capacity }
            .min { distance($0) < distance($1) }
    }
}
