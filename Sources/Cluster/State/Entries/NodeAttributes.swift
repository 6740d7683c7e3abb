/// What a node publishes about itself beyond its membership record. Only the node changes it; all nodes have a copy.
public struct NodeAttributes: Hashable, Codable, Sendable {
    /// The failure domains it is in, outermost first, for example `["eu-a", "r1"]`.
    public var domain: [String]
    /// Relative capacity in thousandths: 1000 is one share.
    public var weight: UInt32
    /// The most bytes of replicas that it can hold; `nil`: as many as its broker has room for. No plan ends above that,
    /// and balancing leaves a tenth of it free. While replicas are exchanged, the node has to hold the old and the new
    /// ones: as many more as it may receive at a time.
    public var capacity: UInt64?
    /// Free-form labels, in the order in which they were configured.
    public var tags: [Tag]
    /// The version of the cluster's protocol that it speaks. Ignored in comparisons, because it is not configured.
    var protocolVersion: Int?
    /// Its settings that should be equal on all nodes. Ignored in comparisons, too.
    var shared = SharedSettings()
    /// The name that its broker calls itself, if that is known. Brokers that were not written for Muster use such names
    /// for the members of their groups.
    package var brokerName: String?
    /// Whether its broker says that it leads nothing and takes no replicas now: it is drained, or in maintenance.
    package var isBrokerDrained = false
    /// Whether its broker is drained only by a cordon, as Kafka's: it takes no new replicas, and still leads.
    package var isBrokerCordoned: Bool = false
    /// How far the node is if it is about to stop; nil if it is not.
    package var stopping: StopStage?
    /// How far the node is in its turn of a rolling restart; nil if it has nothing to say of one.
    var rolling: RollProgress?
    /// The release that the node runs, and the fingerprints of its keys: first that of the key with which it seals
    /// packets. Ignored in comparisons.
    package var release: String?
    package var keys: [String] = []
    /// Whether the node has no broker, so that it will never report any replicas. Ignored in comparisons.
    package var isBrokerless = false
    /// What its broker says about the node. Ignored in comparisons.
    package var facts = BrokerFacts()
    /// What only the node itself can notice. Ignored in comparisons.
    package var troubles = Troubles()

    /// Whether a report of its replicas is worth waiting for.
    package var willReport: Bool { !isBrokerless }

    /// What is wrong with a node, as the node says itself.
    package struct Troubles: Hashable, Codable, Sendable {
        /// How many groups of its broker it cannot see, or cannot report.
        package var unreported = 0
        /// Whether it hears only the answers to its own packets.
        package var isDeaf = false
        /// Whether its broker shows groups without a leader. The agents of their members may not know that yet.
        package var missesLeaders = false
        /// What its broker says is wrong; at most one of each kind.
        package var complaints: [BrokerComplaint] = []
        /// Why it cannot write its state directory; nil if it can.
        var saveFailure: String?

        /// What its broker has that Muster cannot see or cannot report, as a noun phrase; nil if nothing.
        package var unseen: String? {
            if let text = complaints.lazy.compactMap(\.unseen).first { return text }
            return unreported == 0 ? nil : unreported == 1 ? "1 partition" : "\(unreported) partitions"
        }

        /// Whether the answers to its polls are late, so that its reports may be out of date.
        var isSlow: Bool { complaints.contains { $0.kind == .overduePoll } }

        /// Whether its agent has seen its broker stop.
        var isStopped: Bool { complaints.contains { $0.kind == .stopped } }

        /// Whether its broker is in no state to take a replica.
        var isAlarmed: Bool { complaints.contains { [.alarm, .failedDisk, .otherCluster].contains($0.kind) } }
    }

    /// A label.
    public struct Tag: Hashable, Codable, Sendable {
        /// The label's name.
        public var key: String
        /// The label's value.
        public var value: String

        /// Creates a label.
        public init(key: String, value: String) {
            self.key = key
            self.value = value
        }
    }

    /// Creates attributes.
    public init(domain: [String] = [], weight: UInt32 = 1000, capacity: UInt64? = nil, tags: [Tag] = []) {
        self.domain = domain
        self.weight = weight
        self.capacity = capacity
        self.tags = tags
    }

    /// Whether both say the same of a node.
    public static func == (lhs: NodeAttributes, rhs: NodeAttributes) -> Bool {
        lhs.domain == rhs.domain && lhs.weight == rhs.weight && lhs.capacity == rhs.capacity && lhs.tags == rhs.tags
            && lhs.brokerName == rhs.brokerName && lhs.isBrokerDrained == rhs.isBrokerDrained
            && lhs.isBrokerCordoned == rhs.isBrokerCordoned && lhs.stopping == rhs.stopping
            && lhs.rolling == rhs.rolling
    }

    /// Hashes what ``==(_:_:)`` compares.
    public func hash(into hasher: inout Hasher) {
        hasher.combine(domain)
        hasher.combine(weight)
        hasher.combine(capacity)
        hasher.combine(tags)
        hasher.combine(brokerName)
        hasher.combine(isBrokerDrained)
        hasher.combine(isBrokerCordoned)
        hasher.combine(stopping)
        hasher.combine(rolling)
    }
}
