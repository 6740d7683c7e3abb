import Cluster

/// The limits of sums and products. Each is checked before the work or the memory that it bounds is spent.
extension ScenarioParser {
    /// With those that the timeline adds.
    static let mostNodes: Int = 100_000
    /// Any value may select all nodes.
    static let mostSelections: Int = 50_000_000
    /// The faults of generators, and the cycles of `flap` and `pause`.
    static let mostRepeats: UInt64 = 100_000
    /// The members that `stale-joiner` invents.
    static let mostGhosts: Int = 100_000

    /// - Parameter values: how many values of the file may select nodes.
    func checkTotal(nodes: Int, values: Int, at node: ScenarioNode) throws(ScenarioError) {
        guard nodes <= Self.mostNodes else {
            throw error(at: node, "\(nodes) nodes with those of the timeline, but the limit is \(Self.mostNodes)")
        }
        guard nodes * values <= Self.mostSelections else {
            throw error(
                at: node,
                "\(nodes) nodes times \(values) values in the file is \(nodes * values), but the limit is \(Self.mostSelections)"
            )
        }
    }

    func checkTotal(ofTopics node: ScenarioNode) throws(ScenarioError) {
        guard let excess = TopicTotal(scenario.configuration.topics).excess() else { return }
        throw error(at: node, "the topics have \(excess)")
    }

    /// Counts the partitions of a table without reading them.
    func checkTotal(ofTable text: String, at node: ScenarioNode) throws(ScenarioError) {
        var (count, isAtStart) = (0, true)
        for byte in text.utf8 where byte != UInt8(ascii: " ") && byte != UInt8(ascii: "\t") {
            if isAtStart, byte != UInt8(ascii: "\n"), byte != UInt8(ascii: "#") { count += 1 }
            isAtStart = byte == UInt8(ascii: "\n")
        }
        let table = TopicDeclaration(name: "", partitions: count, replicationFactor: 1)
        if let excess = TopicTotal([table]).excess() { throw error(at: node, "the topics have \(excess)") }
    }

    func checkTotal(ofTimeline node: ScenarioNode) throws(ScenarioError) {
        var repeats: UInt128 = scenario.generators.reduce(0) { $0 + UInt128(($1.to - $1.from) / $1.every) }
        var ghosts = 0
        for fault in scenario.timeline {
            switch fault.action {
            case .comb(_, let down, let up), .flap(_, let down, let up):
                repeats += UInt128(min(fault.duration ?? 0, scenario.until - fault.at)) / (UInt128(down) + UInt128(up))
            case .inject(let injection):
                if case .ghosts(let count) = injection.content { ghosts += count }
            default: break
            }
        }
        guard repeats <= Self.mostRepeats else {
            throw error(
                at: node, "the timeline repeats \(repeats) faults in total, but the limit is \(Self.mostRepeats)")
        }
        guard ghosts <= Self.mostGhosts else {
            throw error(at: node, "stale-joiner claims \(ghosts) members in total, but the limit is \(Self.mostGhosts)")
        }
    }
}

extension ScenarioNode {
    /// How many values it has, itself and keys included.
    var valueCount: Int {
        switch content {
        case .scalar: 1
        case .list(let elements): elements.reduce(1) { $0 + $1.valueCount }
        case .mapping(let entries): entries.reduce(1) { $0 + 1 + $1.value.valueCount }
        }
    }
}
