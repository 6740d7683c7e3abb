/// Says which nodes may hold or lead some partitions.
public struct PlacementRule: Hashable, Codable, Sendable {
    /// Selects some nodes.
    public enum Selector: Hashable, Codable, Sendable {
        /// The node with this id.
        case node(String)
        /// The nodes in this failure domain, named from the outermost level down.
        case domain([String])
    }

    /// What a rule demands.
    public enum Demand: Hashable, Codable, Sendable {
        /// The node with this id holds a replica, as long as it can.
        case pin(String)
        /// None of these nodes holds a replica.
        case exclude([Selector])
        /// Only these nodes hold replicas.
        case within([Selector])
        /// None of these nodes leads, as long as another node can.
        case excludeLeader([Selector])
        /// The replicas and the leader stay as they are, even if something is wrong with them.
        case keep
    }

    /// The topic; `nil`: all topics.
    public var topic: String?
    /// The partition's index; `nil`: all partitions of the topic.
    public var index: Int?
    /// What the rule demands.
    public var demand: Demand
    /// Whether `topic` is a pattern, in which `*` stands for any text.
    package var isPattern = false
    /// If set, `exclude` and `within` are soft: they move no replica, and only make new ones avoid those nodes.
    package var reluctance: Reluctance?

    /// Creates a rule.
    public init(topic: String? = nil, index: Int? = nil, _ demand: Demand) {
        self.topic = topic
        self.index = index
        self.demand = demand
    }
}

extension PlacementRule.Selector {
    /// Whether it selects a node.
    func covers(_ node: Node) -> Bool {
        switch self {
        case .node(let id): node.id == id
        case .domain(let path): node.domain.starts(with: path)
        }
    }
}

extension PlacementRule.Demand {
    /// Whether this demand permits a replica on a node.
    package func permits(_ node: Node) -> Bool {
        switch self {
        case .exclude(let selectors): !selectors.contains { $0.covers(node) }
        case .within(let selectors): selectors.contains { $0.covers(node) }
        case .pin, .excludeLeader, .keep: true
        }
    }

    /// Whether this demand permits a node to lead while others can.
    package func permitsLeader(_ node: Node) -> Bool {
        if case .excludeLeader(let selectors) = self { !selectors.contains { $0.covers(node) } } else { true }
    }
}
