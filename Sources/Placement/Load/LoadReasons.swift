/// The words of a plan by load, with the figures from before the plan.
struct LoadReasons {
    private struct Item: Hashable {
        var role: Load.Role
        var partition: Int
        var node: Int32
    }

    private let loads: PartitionLoads
    private let replicas: NodeLoads
    private let leaders: NodeLoads
    private let tolerance: UInt32
    /// The replicas and leaders that have left for the sake of their topic, and how many of it their node had then.
    private var gathered: [Item: Int32] = [:]

    /// Sums up a draft in which nothing has moved yet. O(replicas).
    init(_ draft: Draft, _ loads: PartitionLoads, tolerance: UInt32) {
        self.loads = loads
        self.tolerance = tolerance
        replicas = NodeLoads(draft, loads, .replica)
        leaders = NodeLoads(draft, loads, .leader)
    }

    mutating func noteGathering(_ role: Load.Role, of partition: Int, on node: Int32, count: Int32) {
        gathered[Item(role: role, partition: partition, node: node)] = count
    }

    /// Whether anything has left for the sake of its topic.
    var hasGathered: Bool { !gathered.isEmpty }

    /// Why a replica or a leadership leaves a node, if it does so only for the sake of its topic.
    func gathering(_ role: Load.Role, of partition: Int, on node: Int32, named id: String) -> Reason? {
        gathered[Item(role: role, partition: partition, node: node)].flatMap { count in
            guard partsAboveLimit(role, on: Int(node)).isEmpty else { return nil }
            let has = role == .replica ? "holds \(count) replicas" : "leads \(count) partitions"
            return Reason(rule: "topic-gathered", text: "\(id) \(has) of the topic, which is spread unevenly")
        }
    }

    /// Why a node gives up a replica or a leadership.
    func giving(_ role: Load.Role, on node: Int, named id: String) -> Reason {
        let nodes = role == .replica ? replicas : leaders
        let (prefix, verb) = role == .replica ? ("", "has") : ("leader-", "leads")
        let above = partsAboveLimit(role, on: node)
        guard above.isEmpty else {
            return Reason(rule: prefix + "over-load", text: "\(id) \(verb) \(figures(above, on: node, nodes))")
        }
        return Reason(
            rule: prefix + "load-exchange",
            text: "\(id) \(verb) \(figures(parts(of: role), on: node, nodes)); the move balances other nodes")
    }

    /// Why a node receives a replica.
    func receiving(on node: Int, named id: String) -> Reason {
        Reason(rule: "load-fits", text: "\(id) has \(figures(parts(of: .replica), on: node, replicas))")
    }

    /// One warning for each load of which a single partition has more than the tolerance permits a node.
    func warnings(_ partitions: [Partition], for purposes: Purposes) -> [Reason] {
        let balanced: [(nodes: NodeLoads, part: Load.Part)] =
            (purposes.balances ? [(replicas, .bytes), (replicas, .traffic)] : [])
            + (purposes.leads ? [(leaders, .traffic)] : [])
        return balanced.compactMap { nodes, part in
            let ratio = nodes.ratioOfLargest(part, in: loads)
            guard ratio > 1000 + Int(tolerance), let largest = loads.partition(withMost: part) else { return nil }
            let name = (nodes.role == .leader ? "leader " : "") + Self.name(part, nodes.role)
            return Reason(
                rule: "partition-too-large",
                text: "\(partitions[largest].id) alone has \(Self.percent(ratio)) of a node's share of the \(name), "
                    + "so no plan can balance it")
        }
    }

    private func partsAboveLimit(_ role: Load.Role, on node: Int) -> [Load.Part] {
        let nodes = role == .replica ? replicas : leaders
        let limits = LoadLimits(of: node, in: nodes, loads, tolerance: tolerance, lifting: nil)
        return Load.Part.allCases.filter { nodes.amounts[node][$0] > limits.upper[$0] }
    }

    /// The parts that any partition has.
    private func parts(of role: Load.Role) -> [Load.Part] {
        Load.Part.allCases.filter { loads.largest[$0] > 0 && (role == .replica || $0 != .bytes) }
    }

    /// For example "123 % of its share of the bytes, 110 % of the traffic".
    private func figures(_ parts: [Load.Part], on node: Int, _ nodes: NodeLoads) -> String {
        parts.map { part in
            let share = part == parts.first ? " of its share" : ""
            return "\(Self.percent(nodes.ratio(part, on: node)))\(share) of the \(Self.name(part, nodes.role))"
        }.joined(separator: ", ")
    }

    private static func name(_ part: Load.Part, _ role: Load.Role) -> String {
        switch part {
        case .bytes: "bytes"
        case .traffic: "traffic"
        case .count: role == .replica ? "replicas" : "partitions"
        }
    }

    private static func percent(_ thousandths: Int) -> String { "\((thousandths + 5) / 10) %" }
}
