/// What `muster sim init` needs to know of a cluster, besides its members and partitions. It contains no secrets.
public struct SetupRecord: Hashable, Codable, Sendable {
    /// A broker's disk, in bytes.
    public struct Disk: Hashable, Codable, Sendable {
        /// Its size.
        public var size: UInt64
        /// Its free space.
        public var free: UInt64
        /// The free space at which the broker's own limit is reached.
        public var reserve: UInt64

        package init(size: UInt64, free: UInt64, reserve: UInt64) {
            (self.size, self.free, self.reserve) = (size, free, reserve)
        }
    }

    /// Partitions that only some members may hold, because of a topic's constraints or the broker's tags.
    public struct Confinement: Hashable, Codable, Sendable {
        /// The names of these members.
        public var members: [String]
        /// The partitions, each as `topic/index`.
        public var partitions: [String]

        package init(members: [String], partitions: [String]) {
            (self.members, self.partitions) = (members, partitions)
        }
    }

    /// The queried agent's settings that decide how soon a death is noticed and repaired, by their paths.
    public var settings: [String: String]
    /// The disk of the queried agent's broker; nil if the broker does not report its size.
    public var disk: Disk?
    /// By member: its `node.capacity` in bytes, if that is set.
    public var capacities: [String: UInt64]
    /// The members that have no broker.
    public var brokerless: [String]
    /// The brokers that form the broker's own quorum, as they call themselves. Empty if there is none, or if it is not seen.
    public var quorum: [String]
    /// The broker that leads this quorum and cannot step down, as Kafka's active controller; nil if there is none.
    public var fixedQuorumLeader: String?
    /// The partitions that not all members may hold.
    public var confinements: [Confinement]
    /// By partition: the broker that is its preferred leader, if another one leads now.
    public var preferredLeaders: [String: String]

    package init(settings: [String: String]) {
        self.settings = settings
        (capacities, brokerless, quorum, confinements, preferredLeaders) = ([:], [], [], [], [:])
    }
}
