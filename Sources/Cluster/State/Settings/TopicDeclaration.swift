public import Placement

/// A topic that should exist, or constraints for topics that brokers report.
public struct TopicDeclaration: Hashable, Codable, Sendable {
    /// The topic's name. Without partitions: a pattern for names, in which `*` stands for any text.
    public var name: String
    /// How many partitions it has.
    public var partitions: Int
    /// How many replicas each partition should have.
    public var replicationFactor: Int
    /// Which nodes may hold or lead its partitions. All constraints apply together.
    public var constraints: [PlacementRule.Demand]

    /// Creates a declaration.
    public init(
        name: String, partitions: Int, replicationFactor: Int, constraints: [PlacementRule.Demand] = []
    ) {
        self.name = name
        self.partitions = partitions
        self.replicationFactor = replicationFactor
        self.constraints = constraints
    }
}

extension TopicDeclaration {
    /// Whether this declares no topic, but only constraints for topics whose names match.
    var isPattern: Bool { partitions == 0 }

    /// The constraints as the planner reads them.
    ///
    /// - Parameters:
    ///   - unplaced: the nodes whose failure domains are not known yet. They may be inside the required domains, so
    ///     they keep their replicas.
    ///   - aliases: the other names of the nodes' racks.
    func rules(unplaced: [PlacementRule.Selector], aliases: RackAliases) -> [PlacementRule] {
        constraints.map(aliases.resolved).map { demand in
            var rule = PlacementRule(topic: name, demand)
            if case .within(let selectors) = demand { rule.demand = .within(selectors + unplaced) }
            rule.isPattern = isPattern
            return rule
        }
    }
}

extension PlacementRule {
    /// A rule for one partition.
    init(_ partition: PartitionID, _ demand: Demand) {
        self.init(topic: partition.topic, index: partition.index, demand)
    }
}
