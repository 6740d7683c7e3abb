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

    /// The millionths of its capacity that some bytes take.
    func share(of bytes: UInt64) -> UInt64 { bytes.scaled(by: 100 * Self.percent, over: capacity) }
}

extension [DiskUse] {
    /// Gives a replica the disk that is least full with it. Returns its index; nil if it fits on none.
    mutating func take(_ bytes: UInt64) -> Int? {
        let fitting: [Int] = indices.filter { self[$0].spare >= Swift.max(1, bytes) }
        let index: Int? = fitting.min {
            self[$0].share(of: self[$0].used + bytes) < self[$1].share(of: self[$1].used + bytes)
        }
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
