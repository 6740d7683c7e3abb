/// What an operator can do about a fault or a refusal.
public struct RemedyRecord: Hashable, Codable, Sendable {
    /// The rule of the fault, hold, warning or refusal that it clears.
    public var rule: String
    /// The condition and the action in one sentence.
    public var text: String
    /// The arguments of the `muster` command to run; nil if the remedy is no command of Muster.
    public var command: [String]?
    /// What must be true first: `none`, `nodes-lost` or `other-balancer-off`. Later releases may add words.
    public var condition: String
    /// The nodes that must be lost permanently.
    public var nodes: [String]
    /// A command line of the broker's own tools, for a shell. Muster never runs it.
    public var shell: String?
    /// The node on whose host to act; nil if any will do.
    public var host: String?
    /// What the remedy may lose; nil if the broker's adapter names no risk.
    public var risk: String?

    /// Creates a record.
    public init(rule: String, text: String, command: [String]? = nil, condition: String = "none", nodes: [String] = [])
    {
        self.rule = rule
        self.text = text
        self.command = command
        self.condition = condition
        self.nodes = nodes
    }
}
