/// What a replica or a leader puts on its node, or the sum for several. The units are those of `PartitionLoads`.
struct Load {
    /// One of the three amounts.
    enum Part: CaseIterable {
        case bytes, traffic, count
    }

    /// What is evened out. A leader has traffic and counts, but has no bytes.
    enum Role {
        case replica, leader
    }

    var bytes: Int64 = 0
    var traffic: Int64 = 0
    var count: Int64 = 0

    subscript(part: Part) -> Int64 {
        get {
            switch part {
            case .bytes: bytes
            case .traffic: traffic
            case .count: count
            }
        }
        set {
            switch part {
            case .bytes: bytes = newValue
            case .traffic: traffic = newValue
            case .count: count = newValue
            }
        }
    }

    /// The three amounts together.
    var sum: Int64 { bytes + traffic + count }

    @inline(__always)
    static func + (lhs: Load, rhs: Load) -> Load {
        Load(bytes: lhs.bytes + rhs.bytes, traffic: lhs.traffic + rhs.traffic, count: lhs.count + rhs.count)
    }

    @inline(__always)
    static func - (lhs: Load, rhs: Load) -> Load {
        Load(bytes: lhs.bytes - rhs.bytes, traffic: lhs.traffic - rhs.traffic, count: lhs.count - rhs.count)
    }

    @inline(__always)
    static func += (lhs: inout Load, rhs: Load) { lhs = lhs + rhs }
}
