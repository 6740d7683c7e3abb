/// Figures over all partitions, for clients that do not want to read each one.
public struct SummaryRecord: Hashable, Codable, Sendable {
    /// The partitions of one topic.
    public struct Topic: Hashable, Codable, Sendable {
        /// The topic's name.
        public var name: String
        /// How many partitions it has.
        public var partitions: Int
        /// How many of them are under-replicated or unavailable for writes.
        public var unhealthy: Int
        /// The bytes of one replica of each partition.
        public var bytes: UInt64
        /// The bytes that are written to it per second. Nil if no broker has reported that.
        public var traffic: UInt64?

        /// Creates a topic without partitions.
        public init(name: String) {
            self.name = name
            (partitions, unhealthy, bytes) = (0, 0, 0)
        }
    }

    /// Some partitions, or groups that Muster only monitors.
    public struct Affected: Hashable, Codable, Sendable {
        /// How many there are.
        public var count: Int
        /// The names of the first three.
        public var examples: [String]

        /// Creates an empty record.
        public init() { (count, examples) = (0, []) }
    }

    /// What would stop if one node or rack failed now. What has stopped already does not count.
    public struct Outage: Hashable, Codable, Sendable {
        /// `node` or `rack`.
        public var kind: String
        /// The node's name, or the rack's failure domains with ` / ` between them.
        public var name: String
        /// The broker's own quorums that would have too few members.
        public var quorums: Affected
        /// What would have no replica in sync left.
        public var offline: Affected
        /// What would have too few replicas in sync for writes.
        public var stalled: Affected

        /// Creates a harmless outage.
        public init(kind: String, name: String) {
            self.kind = kind
            self.name = name
            (quorums, offline, stalled) = (Affected(), Affected(), Affected())
        }
    }

    /// A partition with much write traffic.
    public struct Hot: Hashable, Codable, Sendable {
        /// `topic/index`.
        public var partition: String
        /// The bytes that are written to it per second.
        public var traffic: UInt64

        /// Creates a record.
        public init(partition: String, traffic: UInt64) {
            self.partition = partition
            self.traffic = traffic
        }
    }

    /// How many topics match the search.
    public var topicCount: Int
    /// The first of them: those with unhealthy partitions, and then the largest.
    public var topics: [Topic]
    /// The nodes and racks whose failure would stop something, the worst first.
    public var outages: [Outage]
    /// The five partitions with the most write traffic, the hottest first.
    public var hottest: [Hot]

    /// Creates a record.
    public init(topicCount: Int, topics: [Topic], outages: [Outage], hottest: [Hot]) {
        self.topicCount = topicCount
        self.topics = topics
        self.outages = outages
        self.hottest = hottest
    }
}
