/// What one line of the timeline did to the partitions, by what is true in the run.
///
/// The figures count from the line's beginning until every replica is back and another line begins, or else to the end of
/// the run. So lines that overlap share their figures. Simulated times are exact to a tenth of a second.
public struct FaultImpact: Hashable, Sendable, Encodable {
    /// A topic that took no writes for some time.
    public struct Outage: Hashable, Sendable, Encodable {
        /// The topic's name.
        public var topic: String
        /// How many of its partitions took none.
        public var partitions: Int
        /// For how long the worst of them took none.
        public var seconds: Double
        /// Whether all of them took writes again before the run ended.
        public var ended: Bool
    }

    /// How full a disk became.
    public struct Disk: Hashable, Sendable, Encodable {
        /// The node's name.
        public var node: String
        /// What was on it, with other data than replicas.
        public var bytes: UInt64
        /// That as a share of its size, or else of the node's capacity. Nil if the scenario has neither.
        public var percent: UInt64?
    }

    /// The line's verb and its value.
    public var fault: String
    /// The nodes that it picked.
    public var nodes: [String]
    /// When it began, from the start of the run.
    public var atSeconds: Double
    /// How long it took until each of these nodes was declared dead, or an agent named its broker as at fault. Nil: never.
    public var detectedSeconds: Double?
    /// The topics that took no writes, the worst first.
    public var outages: [Outage]
    /// How long it took until every replica was back: 0 if none was missing, and nil if some still are at the end.
    public var recoveredSeconds: Double?
    /// How many partitions lack replicas at the end.
    public var lacking: Int
    /// The bytes that brokers copied.
    public var copiedBytes: UInt64
    /// The fullest disk of a running broker.
    public var fullestDisk: Disk?
    /// What an agent says is wrong at the end, if replicas are missing or writes are refused then.
    public var causes: [String]
    /// How long it took until the last replica or leader had moved. Nil if none moved, or if some still do at the end.
    public var movedSeconds: Double?
    /// How much of these times was calculated from bytes and bandwidth instead of simulated. Nil if none was.
    public var estimatedSeconds: Double?

    /// Whether every replica is back, and every partition takes writes again.
    public var hasRecovered: Bool { recoveredSeconds != nil && outages.allSatisfy(\.ended) }

    private enum CodingKeys: String, CodingKey {
        case fault, nodes, outages, lacking, causes
        case atSeconds = "at_seconds"
        case detectedSeconds = "detected_seconds"
        case recoveredSeconds = "recovered_seconds"
        case movedSeconds = "moved_seconds"
        case estimatedSeconds = "estimated_seconds"
        case copiedBytes = "copied_bytes"
        case fullestDisk = "fullest_disk"
    }
}

extension [FaultImpact] {
    /// Orders runs by how bad they are: no recovery first, then by the whole minutes without writes, then by the time to
    /// recover. Minutes, because an election of some seconds should not outweigh an hour of copying.
    package func isWorse(than other: [FaultImpact]) -> Bool { harm > other.harm }

    private var harm: (Int, Int, Double, Double) {
        let outage = flatMap(\.outages).map(\.seconds).max() ?? 0
        let lasting = flatMap(\.outages).reduce(0) { $0 + ($1.ended ? 0 : $1.partitions) }
        return (
            lasting, map(\.lacking).max() ?? 0, (outage / 60).rounded(.down), compactMap(\.recoveredSeconds).max() ?? 0
        )
    }
}
