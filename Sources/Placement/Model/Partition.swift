/// A partition with its present replicas.
public struct Partition: Hashable, Codable, Sendable {
    /// Its name.
    public var id: PartitionID
    /// How many replicas it should have.
    public var replicationFactor: Int
    /// The ids of the nodes that hold a replica now, the leader first. May contain dead nodes, and may be empty.
    public var replicas: [String]
    /// The size of one replica. It counts towards the nodes' capacities. Between equal plans, the one that copies fewer
    /// bytes is chosen.
    public var bytes: UInt64
    /// The traffic of one replica, for `Policy.loadTolerance`: the bytes written per second, or any other unit that all
    /// partitions use. `nil` counts as 0.
    public var load: UInt64?

    /// Creates a partition.
    public init(id: PartitionID, replicationFactor: Int, replicas: [String], bytes: UInt64 = 0, load: UInt64? = nil) {
        self.id = id
        self.replicationFactor = replicationFactor
        self.replicas = replicas
        self.bytes = bytes
        self.load = load
    }
}
