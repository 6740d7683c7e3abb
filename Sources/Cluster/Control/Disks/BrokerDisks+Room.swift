import SWIM

extension BrokerDisks {
    /// The rooms of some brokers if they choose the disks themselves, in the same order. They fill their open file systems
    /// evenly, so each counts as the one with the least to spare. Nil for a broker whose disks have all failed.
    ///
    /// - Complexity: O(replicas)
    package static func unguidedRooms(of brokers: [(node: String, report: BrokerDisks)], in look: Look)
        -> [BrokerRules.Room?]
    {
        DiskLayout.all(of: brokers, in: look, draining: []).map { layout in
            let state: DiskUse.State = layout.disks.contains { $0.state == .open } ? .open : .cordoned
            let rooms = zip(layout.disks, layout.report.list).filter { $0.0.state == state }.map {
                BrokerRules.Room(capacity: $1.capacity, free: $1.free)
            }
            guard let least = rooms.min(by: { ($0.spare, $0.free) < ($1.spare, $1.free) }) else { return nil }
            let (count, most) = (UInt64(rooms.count), ((1 << 53) - 1) / UInt64(rooms.count))
            return BrokerRules.Room(capacity: min(least.capacity, most) * count, free: min(least.free, most) * count)
        }
    }
}
