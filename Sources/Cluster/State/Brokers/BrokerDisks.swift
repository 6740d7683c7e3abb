package import Placement
package import SWIM

/// What a poll says about the disks of a broker that has several. No number is above 2^53 - 1.
package struct BrokerDisks: Hashable, Codable, Sendable {
    package struct Disk: Hashable, Codable, Sendable {
        package var path: String
        package var capacity: UInt64
        /// At most ``capacity``.
        package var free: UInt64
        package var isFailed: Bool = false
        /// Whether the broker puts no new replica on it.
        package var isCordoned: Bool = false
        package var metadata: DiskUse.Metadata?
        /// Equal for directories on one file system; nil if the adapter cannot see it.
        package var device: UInt64?
        /// What to do, if a cordon of this disk has no effect or would have none.
        package var cordonFault: String?
        /// Whether a cordon would have an effect, and none has one now. A restart of the broker ends that effect.
        package var awaitsCordon: Bool = false

        package init(path: String, capacity: UInt64, free: UInt64) {
            (self.path, self.capacity, self.free) = (path, capacity, free)
        }
    }

    /// A replica that the broker is copying to another of its disks.
    package struct Copy: Hashable, Codable, Sendable {
        package var partition: PartitionID
        /// An index of ``BrokerDisks/list``.
        package var target: Int
        /// The bytes that have arrived.
        package var bytes: UInt64

        package init(partition: PartitionID, target: Int, bytes: UInt64) {
            (self.partition, self.target, self.bytes) = (partition, target, bytes)
        }
    }

    package var list: [Disk]
    /// In the order of their partitions.
    package var copies: [Copy] = []
    /// How long a deleted replica keeps its space.
    package var deletesAfter: Nanoseconds = 0
    /// Why a move between disks may harm this version of the broker; nil if it does not.
    package var hazard: String?
    /// Muster's throttle for such moves, in bytes per second; nil if it has set none.
    package var rate: UInt64?
    /// Why Muster cannot set one; nil if it can.
    package var unthrottled: String?

    package init(_ list: [Disk]) { self.list = list }
}

/// A request about the disks of one broker. Repeating it does no harm.
package struct DiskChange: Hashable, Codable, Sendable {
    /// A move to the disk that has the replica cancels its copy.
    package struct Move: Hashable, Codable, Sendable {
        package var group: Look.Group
        package var path: String
    }

    package var node: String
    package var moves: [Move] = []
    /// The throttle that the broker should have afterwards; nil: none of Muster's.
    package var rate: UInt64?
    package var cordons: [String] = []
    package var uncordons: [String] = []

    package init(node: String, rate: UInt64?) { (self.node, self.rate) = (node, rate) }
}

/// One disk of one broker.
package struct DiskName: Hashable, Codable, Sendable {
    /// In an uncordon, this path stands for the whole broker, even if that has only one disk.
    package static let all: String = "*"

    package var node: String
    package var path: String

    package init(node: String, path: String) { (self.node, self.path) = (node, path) }
}
