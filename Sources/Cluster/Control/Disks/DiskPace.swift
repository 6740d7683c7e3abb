import Placement
import SWIM

/// How fast replicas move between disks, and what that does to the disks.
struct DiskPace {
    /// The operator's limit for all brokers together, in bytes per second; 0: none.
    let limit: UInt64
    /// How many brokers have moves to make.
    var brokers: Int = .max
    /// The bytes that are written to a partition per second.
    let writes: (PartitionID) -> UInt64

    /// How many brokers may move at once. A low limit is not divided, or writes would take all of each share.
    var lanes: Int {
        limit == 0 ? .max : max(1, min(brokers, Int(clamping: limit / MoveTime.firstRate)))
    }

    /// The throttle for the move of a partition.
    func rate(for partition: PartitionID) -> UInt64 {
        // In large steps, so that the broker's config seldom changes.
        guard limit > 0 else {
            return MoveTime.firstRate * (1 + 2 * min(writes(partition), 1 << 40) / MoveTime.firstRate)
        }
        return lanes == .max ? limit : limit / UInt64(lanes)
    }

    /// How long the copy of some bytes takes. It has to copy the new writes, too.
    func duration(for bytes: UInt64, of partition: PartitionID) -> Nanoseconds {
        bytes.scaled(by: .seconds(1), over: MoveTime.gain(at: rate(for: partition), beside: writes(partition)))
    }

    /// By how much both disks grow meanwhile, because retention pauses during a move.
    func growth(during bytes: UInt64, of partition: PartitionID) -> UInt64 {
        min(writes(partition).scaled(by: duration(for: bytes, of: partition), over: .seconds(1)), 1 << 53)
    }

    /// Whether the copy of a replica would catch up, and leave half of the free space of its disk.
    func permits(_ replica: DiskLayout.Replica, in layout: DiskLayout) -> Bool {
        !MoveTime.isStarved(by: writes(replica.partition), rate: rate(for: replica.partition))
            && growth(during: replica.bytes, of: replica.partition) <= layout.report.list[replica.disk].free / 2
    }
}
