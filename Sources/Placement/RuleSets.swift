/// The rules of a policy in tables: the nodes that may hold and lead a replica, for each combination of rules that
/// occurs.
///
/// Set 0 has no rules. The entry of a node is at `set * nodes + node`. The tables are empty if there are no rules.
struct RuleSets {
    private struct Effect: Hashable {
        var demand: PlacementRule.Demand
        var reluctance: Reluctance?
    }

    /// The rules of each set, by their positions in the policy. The first of several rules with the same demand stands
    /// for all.
    private(set) var sets: [[Int]] = [[]]
    private var known: [[Int]: Int32] = [[]: 0]
    private let rules: [PlacementRule]
    /// The positions of the rules for one partition, for one topic, and for all topics.
    private var byPartition: [PartitionID: [Int]] = [:]
    private var byTopic: [String: [Int]] = [:]
    private var general: [Int] = []
    /// The positions of the rules with a pattern for topics, and those that fit each topic seen so far.
    private var patterned: [Int] = []
    private var fitting: [String: [Int]] = [:]
    /// For each rule, the first one with the same demand.
    private var first: [Int] = []

    /// Whether a node may hold a replica.
    private(set) var permits: [Bool] = []
    /// The raw value of the highest reluctance of the soft rules against a node, or 0. Empty if no rule is soft.
    private(set) var reluctance: [UInt8] = []
    /// Whether a node may lead.
    private(set) var permitsLeader: [Bool] = []
    /// Whether a node must hold a replica, and no other rule forbids it.
    private(set) var pins: [Bool] = []
    /// The pinned nodes of each set, ordered by number, including those that another rule forbids.
    private(set) var pinned: [[Int32]] = [[]]
    /// Whether the partitions of each set stay as they are.
    private(set) var keeps: [Bool] = [false]

    /// Whether there are no rules.
    var isEmpty: Bool { rules.isEmpty }

    /// Whether any rule keeps replicas where they are.
    var hasPins: Bool {
        rules.contains { rule in
            switch rule.demand {
            case .pin, .keep: true
            case .exclude, .within, .excludeLeader: false
            }
        }
    }

    /// Sorts the rules by the partitions that they are for.
    init(_ rules: [PlacementRule]) {
        self.rules = rules
        var known: [Effect: Int] = [:]
        for (position, rule) in rules.enumerated() {
            let effect = Effect(demand: rule.demand, reluctance: rule.reluctance)
            first.append(known[effect] ?? position)
            known[effect] = first[position]
            if rule.isPattern {
                patterned.append(position)
            } else if let topic = rule.topic, let index = rule.index {
                byPartition[PartitionID(topic: topic, index: index), default: []].append(position)
            } else if let topic = rule.topic {
                byTopic[topic, default: []].append(position)
            } else {
                general.append(position)
            }
        }
    }

    /// The set of rules for a partition. Adds a set if there is none with these rules.
    mutating func set(for id: PartitionID) -> Int32 {
        guard !rules.isEmpty else { return 0 }
        let matching =
            (general.filter { rules[$0].index == nil || rules[$0].index == id.index } + fitting(id.topic)
            + (byTopic[id.topic] ?? []) + (byPartition[id] ?? [])).map { first[$0] }
        if let found = known[matching] { return found }
        let number = Int32(sets.count)
        known[matching] = number
        sets.append(matching)
        return number
    }

    /// The rules whose pattern fits a topic.
    private mutating func fitting(_ topic: String) -> [Int] {
        guard !patterned.isEmpty else { return [] }
        if let known = fitting[topic] { return known }
        let found = patterned.filter { rules[$0].topic.map { $0.matches(topic) } ?? true }
        fitting[topic] = found
        return found
    }

    /// Fills the tables for some nodes. O(rules in all sets × nodes).
    mutating func compile(_ topology: Topology) {
        guard !rules.isEmpty else { return }
        let count = topology.count
        permits = [Bool](repeating: true, count: sets.count * count)
        permitsLeader = permits
        if rules.contains(where: { $0.reluctance != nil }) { reluctance = permits.map { _ in 0 } }
        pins = [Bool](repeating: false, count: sets.count * count)
        pinned = [[Int32]](repeating: [], count: sets.count)
        keeps = [Bool](repeating: false, count: sets.count)
        for (number, set) in sets.enumerated() {
            for position in set {
                switch rules[position].demand {
                case .pin(let id):
                    if let node = topology.numbers[id] { pins[number * count + Int(node)] = true }
                case .exclude, .within:
                    for node in 0..<count where !rules[position].demand.permits(topology.nodes[node]) {
                        let place = number * count + node
                        if let soft = rules[position].reluctance {
                            reluctance[place] = max(reluctance[place], soft.rawValue)
                        } else {
                            permits[place] = false
                        }
                    }
                case .excludeLeader:
                    for node in 0..<count where !rules[position].demand.permitsLeader(topology.nodes[node]) {
                        permitsLeader[number * count + node] = false
                    }
                case .keep:
                    keeps[number] = true
                }
            }
            for node in 0..<count where pins[number * count + node] {
                pinned[number].append(Int32(node))
                // An exclusion overrides a pin, unless it is soft.
                if !reluctance.isEmpty { reluctance[number * count + node] = 0 }
                pins[number * count + node] = permits[number * count + node]
            }
        }
    }
}
