import Placement
import SWIM

/// How the disks of one broker change.
package struct DiskPlan: Sendable {
    package let broker: String
    /// In the order in which they run. Those without a source come with a reassignment.
    package var moves: [DiskMove]
    package let before: [DiskUse]
    package private(set) var after: [DiskUse]
    /// The replicas that have to go to other brokers, in order.
    private(set) var evicted: [PartitionID] = []
    /// ``BrokerDisks/hazard`` and ``BrokerDisks/unthrottled``
    let hazard: String?
    let unthrottled: String?
    /// Whether the hazard has kept moves out of it.
    var isHeldBack: Bool = false

    /// Those that copy a replica within the broker.
    package var copies: [DiskMove] { moves.filter { $0.source != nil } }

    /// - Parameter leaving: the replicas that go to other brokers.
    init(_ moves: [DiskMove], in layout: DiskLayout, without leaving: [PartitionID]) {
        var planner = DiskPlanner(layout, pace: DiskPace(limit: 0) { _ in 0 })
        for partition in leaving + moves.map(\.partition) { planner.remove(partition) }
        (broker, self.moves, before, after) = (layout.node, moves, layout.disks, planner.disks)
        (hazard, unthrottled) = (layout.report.hazard, layout.report.unthrottled)
        for move in moves where layout.copy(of: move.partition) == nil {
            guard let volume = layout.disk(at: move.target).map({ layout.volumes[$0] }) else { continue }
            after[volume].used = min(after[volume].used + move.bytes, 1 << 53)
        }
        for disk in after.indices where layout.volumes[disk] != disk {
            after[disk].used = after[layout.volumes[disk]].used
        }
    }

    /// Empties the disks that are being drained.
    ///
    /// - Parameter isCommand: agents never move a replica between disks on a version for which that is unsafe.
    init(
        evacuating layout: DiskLayout, pace: DiskPace, isCommand: Bool, isPinned: (PartitionID) -> Bool = { _ in false }
    ) {
        var planner = DiskPlanner(layout, pace: pace, acceptsHazard: isCommand)
        planner.evacuate(isPinned: isPinned)
        self.init(planner.moves, in: layout, without: planner.stranded)
        evicted = planner.stranded.sorted()
    }

    /// Why the broker cannot carry it out; nil if it can.
    var obstacle: String? {
        let subject = "on broker \(broker), the disk"
        if !copies.isEmpty, let failed = before.first(where: { $0.state == .failed }) {
            return "\(subject) \(failed.path) has failed, so no replica can move between the others"
        }
        for (before, after) in zip(before, after) where moves.contains(where: { $0.target == after.path }) {
            if after.state == .failed || after.state == .cordoned {
                return "\(subject) \(after.path) is \(after.state.rawValue): make a new plan"
            }
            if after.isOverfull, after.used > before.used {
                return "\(subject) \(after.path) would be over \(RoomWatch.fullestPercent) % full"
            }
        }
        return nil
    }
}
