/// The turn of one node in a rolling restart, or of several that restart together. It ends 30 seconds after it was last sent.
public struct RollRecord: Hashable, Codable, Sendable {
    /// One of several nodes that restart together.
    public struct Node: Hashable, Codable, Sendable {
        /// Its name.
        public var name: String
        /// In answers: its own stage, without regard to the rest of the cluster.
        public var stage: String?
        /// In answers: true if its agent has restarted, and its broker runs as before.
        public var agentOnly: Bool?
        /// In answers: true if a shutdown is scheduled on its host.
        public var shutdownScheduled: Bool?

        /// Creates a record.
        public init(name: String, stage: String? = nil, agentOnly: Bool? = nil, shutdownScheduled: Bool? = nil) {
            (self.name, self.stage, self.agentOnly, self.shutdownScheduled) = (
                name, stage, agentOnly, shutdownScheduled
            )
        }
    }

    /// Up to 16 hexadecimal digits that identify this roll.
    public var token: String
    /// Up to 16 hexadecimal digits that identify its set of nodes.
    public var list: String
    /// The name of the node whose turn it is, or of the first one.
    public var node: String
    /// All nodes of the turn; nil if it has only one.
    public var nodes: [Node]?
    /// Whether the node may stop even if partitions become unavailable.
    public var acceptsStalls: Bool
    /// True if the node may stop even if messages are lost.
    public var acceptsDataLoss: Bool?
    /// True if the node may stop even if Muster cannot see all of its partitions.
    public var acceptsUnseen: Bool?
    /// Whether the restart command has ended for each node.
    public var restarted: Bool
    /// In answers: `handing-over`, `may-restart`, `awaiting-restart`, `recovering`, `returning` or `done`. Once the roll has ended:
    /// `finished`, or `over` if it has stopped early.
    public var stage: String?
    /// In answers: true if the turn has ended with a restart of the agent, and the broker runs as before.
    public var agentOnly: Bool?
    /// True if only a new boot of the node's host counts as its restart.
    public var reboot: Bool?
    /// In answers: true if the turn waits for a shutdown that is scheduled on the node's host.
    public var shutdownScheduled: Bool?

    /// Creates a record.
    public init(token: String, list: String, node: String, acceptsStalls: Bool, restarted: Bool, stage: String? = nil) {
        self.token = token
        self.list = list
        self.node = node
        self.acceptsStalls = acceptsStalls
        self.restarted = restarted
        self.stage = stage
    }
}
