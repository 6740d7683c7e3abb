/// How full one disk is, and whether it takes replicas.
package struct DiskUse: Hashable, Codable, Sendable {
    package enum State: String, Codable, Sendable, CaseIterable {
        case open
        /// It is a further directory on the file system of an open one, which gets the new replicas.
        case shared
        case cordoned
        /// An operator has ordered that it is emptied.
        case draining
        case failed
    }

    /// What the broker's metadata log on a disk is.
    package enum Metadata: String, Codable, Sendable, CaseIterable {
        /// That of a controller.
        case voter
        /// The broker can fetch it again.
        case copy
        /// The disk may hold either, or none.
        case unknown
    }

    /// No move fills a disk above this percentage.
    static let fullestPercent: UInt64 = 85
    /// One percent as a ``share(of:)``.
    static let percent: UInt64 = 10_000

    package var path: String
    package var capacity: UInt64
    /// With all that the running copies still bring.
    package var used: UInt64
    package var state: State
    /// Whether it neither has nor is getting a replica. A failed disk is empty once its replicas are rebuilt.
    package var isEmpty: Bool = true
    /// Nil if the metadata log is elsewhere. No move takes it away.
    package var metadata: Metadata?

    /// Whether nothing is lost with it.
    package var isDisposable: Bool { isEmpty && (metadata ?? .copy) == .copy }

    /// The most that moves may fill.
    var ceiling: UInt64 { capacity * DiskUse.fullestPercent / 100 }

    /// The bytes that moves may still add.
    var spare: UInt64 { state == .open ? ceiling - min(ceiling, used) : 0 }

    var isOverfull: Bool { used > ceiling }

    /// Whether a replica is too small to matter for how full it is.
    func isNegligible(_ bytes: UInt64) -> Bool { bytes <= capacity / 100_000 }

    /// The millionths of its capacity that some bytes take.
    func share(of bytes: UInt64) -> UInt64 { bytes.scaled(by: 100 * Self.percent, over: capacity) }
}

extension [DiskUse] {
    /// Gives a replica a disk. Returns its index; nil if it fits on none.
    ///
    /// A topic's partitions grow together. So of the disks that are about the least full with it, it gets the one with
    /// the fewest of them for its size.
    ///
    /// - Parameter siblings: by disk, the replicas of the same topic; empty if only the bytes count.
    mutating func take(_ bytes: UInt64, beside siblings: [Int] = []) -> Int? {
        let fitting = enumerated().filter { $1.spare >= Swift.max(1, bytes) }.map { index, disk in
            let count = index < siblings.count ? UInt64(siblings[index]) : 0
            return (index: index, crowding: disk.share(of: count << 30), share: disk.share(of: disk.used + bytes))
        }
        let least = fitting.map(\.share).min() ?? 0
        let index = fitting.filter { $0.share - least <= 3 * DiskUse.percent || self[$0.index].isNegligible(bytes) }
            .min { ($0.crowding, $0.share) < ($1.crowding, $1.share) }?.index
        if let index { self[index].used += bytes }
        return index
    }

    /// The open disks as one, which has as much to spare as all of them. Disks that are all cordoned are not full.
    var room: BrokerRules.Room {
        let state: DiskUse.State = contains { $0.state == .open } ? .open : .cordoned
        let counted: [DiskUse] = filter { $0.state == state }
        let capacity: UInt64 = Swift.min(counted.reduce(0) { $0 + $1.capacity }, 1 << 53)
        let kept: UInt64 = capacity - capacity * DiskUse.fullestPercent / 100
        return BrokerRules.Room(
            capacity: capacity,
            free: Swift.min(capacity, counted.reduce(kept) { $0 + $1.ceiling - Swift.min($1.ceiling, $1.used) }))
    }
}
