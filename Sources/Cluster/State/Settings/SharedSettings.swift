import Placement

/// Settings that should be equal on all nodes. Each node publishes its own, so that differences are noticed.
struct SharedSettings: Hashable, Codable {
    /// The most voters that are accepted in another node's list.
    static let mostVoters = 9

    /// The names of the voters, sorted; empty if the node has none, or does not publish them.
    var voters: [String] = []
    /// Nil while the voters are those of its file.
    var statement: VoterStatement?
    /// A hash of the topics and of the managed patterns; nil if the node has none, or does not publish it.
    var topics: UInt64?
    /// Nil: `always`.
    var act: ClusterConfiguration.Act?
    /// Nil: the default.
    var balance: ClusterConfiguration.Balance?

    init() {}

    init(_ list: VoterList, isVoter: Bool, _ configuration: ClusterConfiguration) {
        voters = list.voters
        statement = list.isWritten ? VoterStatement(list) : nil
        act = configuration.act == .always ? nil : configuration.act
        balance = configuration.balance == .counts ? nil : configuration.balance
        // A voter publishes even that it has no topics, because it may coordinate. On other nodes topics matter little.
        guard isVoter || !configuration.topics.isEmpty || !configuration.managedPatterns.isEmpty else { return }
        var sum: UInt64 = 0
        for topic in configuration.topics { sum &+= SettingsHash(topic).value }
        for pattern in configuration.managedPatterns { sum &+= SettingsHash(["managed", pattern]).value }
        topics = sum
    }

    /// The voters as the text of a label.
    var votersText: String { voters.joined(separator: ",") }

    /// The voters in the text of a label; none if the text is not such a list.
    static func voters(in text: String) -> [String] {
        let names = text.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
        return names.count <= mostVoters && !names.contains("") ? names : []
    }
}

extension ClusterConfiguration {
    /// A hash of the topics' constraints.
    var constraintsHash: UInt64 {
        topics.reduce(0) { $1.constraints.isEmpty ? $0 : $0 &+ SettingsHash([$1.name], $1.constraints).value }
    }
}

/// FNV-1a over texts. Sums of it do not depend on the order in which things stand in a file.
private struct SettingsHash {
    private(set) var value: UInt64 = 0xCBF2_9CE4_8422_2325

    init(_ texts: [String]) {
        for text in texts { add(text) }
    }

    init(_ topic: TopicDeclaration) {
        self.init([topic.name, "\(topic.partitions)", "\(topic.replicationFactor)"], topic.constraints)
    }

    init(_ texts: [String], _ constraints: [PlacementRule.Demand]) {
        self.init(texts)
        var sum: UInt64 = 0
        for demand in constraints { sum &+= SettingsHash(demand).value }
        add("\(sum)")
    }

    private init(_ demand: PlacementRule.Demand) {
        switch demand {
        case .pin(let node): self.init(["pin", node])
        case .exclude(let selectors): self.init("exclude", selectors)
        case .within(let selectors): self.init("within", selectors)
        case .excludeLeader(let selectors): self.init("excludeLeader", selectors)
        case .keep: self.init(["keep"])
        }
    }

    private init(_ kind: String, _ selectors: [PlacementRule.Selector]) {
        var sum: UInt64 = 0
        for selector in selectors {
            switch selector {
            case .node(let id): sum &+= SettingsHash(["node", id]).value
            case .domain(let path): sum &+= SettingsHash(["domain"] + path).value
            }
        }
        self.init([kind, "\(sum)"])
    }

    private mutating func add(_ text: String) {
        for byte in text.utf8 { add(byte) }
        // UTF-8 never contains this byte, so it separates the texts.
        add(0xFF)
    }

    private mutating func add(_ byte: UInt8) {
        value = (value ^ UInt64(byte)) &* 0x100_0000_01B3
    }
}
