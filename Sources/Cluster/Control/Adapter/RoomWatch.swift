import SWIM

/// Turns the free space that a broker reports into the room that its node publishes.
///
/// The room includes the node's own replicas. So it stays the same while they are copied, grow or go, and changes only
/// with data that Muster does not manage. It is a little less than the truth, so that it is seldom published.
struct RoomWatch: Codable {
    static let fullestPercent: UInt64 = DiskUse.fullestPercent
    /// How long more room must last before it counts. A broker may report a finished copy before the space that it took.
    private static let patience: Nanoseconds = .seconds(10)

    private struct Rise: Codable {
        var since: Instant
        var lowest: UInt64
    }

    /// See ``BrokerFacts/room``.
    private(set) var room: UInt64?
    private var rise: Rise?

    /// Handles a report of the broker. Less room counts at once.
    ///
    /// - Parameter held: the bytes of the replicas that the node reports.
    mutating func note(_ disk: BrokerRules.Room, held: UInt64, at now: Instant) {
        let spare = disk.spare
        let slack = max(spare / 32, disk.capacity / 1_000)
        let truth = spare == 0 ? 0 : held + spare
        let cautious = spare == 0 ? 0 : max(1, truth - min(slack, spare))
        guard let former = room, former <= truth else { return (room, rise) = (cautious, nil) }
        guard cautious > (former == 0 ? 0 : former + slack) else { return rise = nil }
        let rise = Rise(since: rise?.since ?? now, lowest: min(rise?.lowest ?? cautious, cautious))
        self.rise = rise
        if now - rise.since >= Self.patience { (room, self.rise) = (rise.lowest, nil) }
    }
}

extension BrokerRules.Room {
    /// The bytes that moves may still add. They stop a twentieth of the disk before the broker's own limit, because a
    /// copy takes a moment to cancel.
    package var spare: UInt64 {
        let share = capacity - capacity * RoomWatch.fullestPercent / 100
        return free - min(free, max(share, reserve + capacity / 20))
    }
}
