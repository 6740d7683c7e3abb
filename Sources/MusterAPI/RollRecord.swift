/// One node's turn in a rolling restart. It ends 30 seconds after it was last sent.
public struct RollRecord: Hashable, Codable, Sendable {
    /// Up to 16 hexadecimal digits that identify this roll.
    public var token: String
    /// Up to 16 hexadecimal digits that identify its set of nodes.
    public var list: String
    /// The name of the node whose turn it is.
    public var node: String
    /// Whether the node may stop even if partitions become unavailable.
    public var acceptsStalls: Bool
    /// True if the node may stop even if messages are lost.
    public var acceptsDataLoss: Bool?
    /// True if the node may stop even if Muster cannot see all of its partitions.
    public var acceptsUnseen: Bool?
    /// Whether the node's restart command has ended.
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
