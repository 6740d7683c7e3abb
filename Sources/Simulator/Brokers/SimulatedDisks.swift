import Cluster

extension Scenario.BrokerModel {
    /// The disks that each broker has.
    struct Disks: Hashable, Sendable {
        var sizes: [UInt64]
        /// By disk: its part of the bytes with which the run begins. Empty: the broker places them.
        var weights: [UInt64] = []
        /// By disk: the bytes that belong to no replica.
        var other: [UInt64] = []
        /// How long a deleted replica keeps its space, in nanoseconds.
        var deletesAfter: UInt64 = 60_000_000_000
        /// For how many nanoseconds of its rate an idle throttle saves up.
        var burst: UInt64 = 0
        /// Whether the broker's version is unsafe for moves between disks.
        var isUnsafe: Bool = false
        /// How many pairs of them, from the first on, are directories on one file system.
        var sharedPairs: Int = 0

        static func path(of disk: Int) -> String { "/d\(disk + 1)" }

        func disk(at path: String) -> Int? { sizes.indices.first { Self.path(of: $0) == path } }

        /// The disk that stands for the file system of another.
        func volume(of disk: Int) -> Int { disk / 2 < sharedPairs ? disk - disk % 2 : disk }
    }
}

/// The state of the disks of one broker like Kafka.
struct SimulatedDisks {
    /// A replica that is being copied to another disk.
    struct Future {
        var group: Int
        var target: Int
        var copied: Double = 0
        /// What retention would have deleted since the request.
        var grown: Double = 0
        var hasFailed: Bool = false
    }

    /// The disk that faults hit.
    static let victim: Int = 1

    var cordoned: [Int] = []
    /// The first one that has not failed advances.
    var futures: [Future] = []
    /// Muster's throttle.
    var rate: UInt64?
    /// For how many seconds it has not limited anything.
    var idle: Double = .infinity
    /// By group: the disk for a replica that is to come. A restart forgets them. Never iterated.
    var preferences: [Int: Int] = [:]
    var starts: UInt64 = 0
    var deleted: [(disk: Int, bytes: UInt64, until: UInt64)] = []
    /// The replicas at the last step, in the order of their groups.
    var known: [(group: Int, disk: Int, bytes: UInt64)] = []
    /// The bytes that a fault has put on the victim, and when.
    var ballast: (bytes: UInt64, at: UInt64)?
}

extension BrokerDisks.Disk {
    var freeShare: Double { Double(free) / Double(max(1, capacity)) }
}
