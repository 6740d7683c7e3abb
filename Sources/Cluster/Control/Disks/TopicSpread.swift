import Placement
import SWIM

/// How many replicas of each topic the disks of one broker have.
struct TopicSpread {
    /// By topic, and then by disk. Never iterated.
    private var counts: [String: [Int]] = [:]
    private let diskCount: Int

    init(among diskCount: Int) { self.diskCount = diskCount }

    /// Directories on one file system count as one.
    init(_ layout: DiskLayout, without isLeaving: (PartitionID) -> Bool) {
        self.init(among: layout.disks.count)
        for replica in layout.replicas where !isLeaving(replica.partition) {
            count(replica.partition.topic, on: layout.volumes[replica.disk])
        }
    }

    subscript(topic: String) -> [Int] { counts[topic] ?? [Int](repeating: 0, count: diskCount) }

    /// Counts what a member reports of a topic, unless that is counted already.
    ///
    /// - Complexity: O(log partitions + the topic's partitions)
    mutating func include(_ topic: String, of member: MemberID, in table: ReplicaTable) {
        guard counts[topic] == nil else { return }
        counts[topic] = self[topic]
        let start = table.order.partitioningIndex { table.rows[Int($0)].id >= PartitionID(topic: topic, index: 0) }
        for number in table.order[start...].prefix(while: { table.rows[Int($0)].id.topic == topic }) {
            guard let disk = table.rows[Int(number)].holder(member)?.report.disk, disk < diskCount else { continue }
            count(topic, on: Int(disk))
        }
    }

    /// Gives a replica one of the disks, and counts it there. Nil if it fits on none.
    mutating func place(_ partition: PartitionID, bytes: UInt64, on disks: inout [DiskUse]) -> Int? {
        guard let disk = disks.take(bytes, beside: self[partition.topic]) else { return nil }
        count(partition.topic, on: disk)
        return disk
    }

    /// How many replicas of a topic a disk has beyond its part by capacity.
    func surplus(of topic: String, on disk: Int, among disks: [DiskUse]) -> Int {
        let (counts, capacity) = (self[topic], disks.reduce(0) { $1.state == .open ? $0 + $1.capacity : $0 })
        return counts[disk]
            - Int(UInt64(counts.reduce(0, +)).scaled(by: min(disks[disk].capacity, capacity), over: capacity))
    }

    private mutating func count(_ topic: String, on disk: Int) {
        counts[topic, default: [Int](repeating: 0, count: diskCount)][disk] += 1
    }
}
