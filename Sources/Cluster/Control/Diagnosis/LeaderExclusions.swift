import Placement

/// Nodes that should not lead certain topics, as the topics' declarations say.
struct LeaderExclusions {
    /// The declarations that exclude leaders.
    private let topics: [TopicDeclaration]
    /// By topic, or by a pattern for topics.
    private let demands: [String: [PlacementRule.Demand]]
    private let patterns: [String]

    init(of topics: [TopicDeclaration]) {
        let exclusions = topics.compactMap { topic in
            let exclusions = topic.constraints.filter { if case .excludeLeader = $0 { true } else { false } }
            return exclusions.isEmpty ? nil : (topic: topic, demands: exclusions)
        }
        self.topics = exclusions.map(\.topic)
        demands = Dictionary(exclusions.map { ($0.topic.name, $0.demands) }, uniquingKeysWith: +)
        patterns = exclusions.filter(\.topic.isPattern).map(\.topic.name)
    }

    /// The exclusions for a topic.
    subscript(topic: String) -> [PlacementRule.Demand] {
        guard !patterns.isEmpty else { return demands[topic] ?? [] }
        let patterns = patterns.filter { $0 != topic && $0.matches(topic) }
        return ([topic] + patterns).flatMap { demands[$0] ?? [] }
    }
}

extension LeaderExclusions: Codable {
    init(from decoder: any Decoder) throws { self.init(of: try [TopicDeclaration](from: decoder)) }
    func encode(to encoder: any Encoder) throws { try topics.encode(to: encoder) }
}
