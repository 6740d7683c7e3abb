import Placement

/// What the other members need to know of a node's disks.
package struct DiskFacts: Hashable, Codable, Sendable {
    /// How far the node is with moves between its disks.
    package enum Work: String, Codable, Sendable {
        case idle
        /// The disks look uneven, but the broker may be about to delete something.
        case settling
        /// The moves wait for approval.
        case proposed
        /// The same, and they relieve a disk that is about to fill.
        case urgent
        /// They wait for their turn under the rate limit.
        case waiting
        case running
        /// A move was given up, and nothing is balanced for a while.
        case resting

        var isProposed: Bool { self == .proposed || self == .urgent }
    }

    /// Only the first ones if they do not all fit into the node's attributes.
    package var list: [DiskUse] = []
    package var work: Work = .idle
    /// The moves that are left, and their bytes.
    package var moves: UInt64 = 0
    package var bytes: UInt64 = 0
    /// Why moves have failed or cannot start, or why a cordon has no effect; nil if nothing is known against them.
    package var problem: String?
    /// Replicas that have to leave a disk, and can only go to other nodes.
    var evicted: [PartitionID] = []
    /// Whether moves between disks may harm this version of the broker.
    var isUnsafe: Bool = false
    /// Whether the last plan has moved replicas between them. Agents do not roll that back.
    var hasMoved: Bool = false
    /// Whether a failed disk is being drained, so that its replicas are lost now.
    var isRebuilding: Bool = false

    var hasFailed: Bool { work == .resting }

    /// Keeps the former use of the disks that have changed by less than one percent, so that it is seldom published.
    mutating func steady(by former: DiskFacts?) {
        for (index, old) in zip(list.indices, former?.list ?? []) where old.path == list[index].path {
            if max(old.used, list[index].used) - min(old.used, list[index].used) < old.capacity / 100 {
                list[index].used = old.used
            }
        }
    }
}
