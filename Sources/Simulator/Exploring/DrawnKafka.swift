/// A small random Kafka cluster: its brokers, racks, disks and topics.
struct DrawnKafka {
    let names: [String]
    /// How many disks each broker has.
    let diskCount: Int
    /// The replication factor of the topic `orders`.
    let replicas: Int
    /// Whether a partition gets a megabyte per second or more.
    let hasHeavyWrites: Bool
    let hasRateLimit: Bool

    private let nodes: [String]
    private let settings: String
    private let topics: [String]
    private let brokerKeys: String

    init(_ stream: inout RandomStream) {
        let count = stream.pick(3...7)
        names = (1...count).map { "n\($0)" }
        // No racks, three of them, or three and a broker whose rack was forgotten.
        let racked = stream.pick([0, 0, count, count, count - 1])
        nodes = (1...count).map { $0 <= racked ? "{name: n\($0), rack: r\(($0 - 1) % 3 + 1)}" : "{name: n\($0)}" }
        let rate = stream.pick(["", "", ", copy_rate: 4MB/s", ", copy_rate: 10MB/s"])
        hasRateLimit = !rate.isEmpty
        settings = "act: on-events, stall_after: 40s, balance: \(stream.pick(["counts", "load"]))\(rate)"

        let (partitions, size) = (
            stream.pick(count...2 * count), stream.pick([10, 20, rate.contains(" 4MB") ? 20 : 50])
        )
        let writes = stream.pick(["", ", traffic: 100KB/s", ", traffic: 1MB/s", ", traffic: 4MB/s, skew: 10x"])
        (replicas, hasHeavyWrites) = (min(count, stream.pick(1...4)), writes.contains("MB/s"))
        let idleReplicas = min(count, stream.pick([1, 2, 3, 3, 4]))
        topics = [
            "  - {name: orders, partitions: \(partitions), replicas: \(replicas), size: \(size)MB\(writes)}",
            "  - {name: archive, partitions: \(count), replicas: \(idleReplicas), size: 5MB}",
        ]

        diskCount = stream.pick([1, 2, 2, 3])
        let megabytes = partitions * replicas * size / count + idleReplicas * 5
        let disks = Self.disks(diskCount, holding: megabytes, largest: size, &stream)
        brokerKeys =
            "bandwidth: 100MB/s, spread: true, idle: [archive], needs: \(stream.pick(1...2)), "
            + "caps_needs: \(stream.below(4) > 0), \(disks)"
    }

    /// The key for the disks of each broker. Some have space for all of its replicas, and others for hardly one more.
    private static func disks(_ count: Int, holding megabytes: Int, largest: Int, _ stream: inout RandomStream)
        -> String
    {
        let weights = (0..<count).map { _ in stream.pick(1...4) }
        let total = weights.reduce(0, +)
        let sizes = weights.map { "\((megabytes * $0 / total + largest) * 100 / stream.pick([10, 25, 50, 80]))MB" }
        guard count > 1 else { return "disk: \(sizes[0])" }
        return "disks: {sizes: [\(sizes.joined(separator: ", "))], "
            + "weights: [\(weights.map(String.init).joined(separator: ", "))], deletes_after: \(stream.pick([1, 60]))s}"
    }

    /// The keys `nodes`, `topics` and `brokers` of a scenario.
    func lines(hasAgents: Bool) -> [String] {
        ["nodes:", "  list: [\(nodes.joined(separator: ", "))]", "  config: {\(settings)}", "topics:"] + topics
            + ["brokers: {like: kafka, \(hasAgents ? "cordons: true" : "agentless: all"), \(brokerKeys)}"]
    }
}
