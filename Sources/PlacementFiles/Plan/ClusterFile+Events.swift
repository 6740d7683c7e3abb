import InputDiagnostics
import Placement

extension ClusterFile {
    /// Applies an event. O(nodes + partitions).
    package mutating func apply(_ event: ClusterEvent) throws(ClusterEventError) {
        switch event {
        case .add(let id, let place):
            // The end of its path is enough to name a rack that exists.
            let known = try domain(named: place, among: Set(nodes.map(\.domain)))
            let domain = known ?? place.split(separator: "/").map(String.init)
            let isInner = nodes.contains { $0.domain.dropFirst().contains(domain.first ?? "") }
            let isOuter = nodes.contains { $0.domain.first == domain.first }
            let isPlaced = nodes.contains { !$0.domain.isEmpty }
            if known == nil, id == nil && isPlaced || isInner && !isOuter {
                let racks = Set(nodes.compactMap(\.domain.last)).sorted()
                throw ClusterEventError(
                    description: "no node is in a rack '\(place)'"
                        + "; a new rack needs its full path: +node:ID@A/B/RACK" + Self.hint(domain.last ?? "", racks))
            }
            let id = id ?? freshID()
            if let index = nodes.firstIndex(where: { $0.id == id }) {
                guard nodes[index].state == .dead else {
                    throw ClusterEventError(description: "a node '\(id)' already exists")
                }
                // The node returns with those replicas that have not been replaced.
                (nodes[index].state, nodes[index].domain) = (.up, domain)
            } else {
                nodes.append(Node(id: id, domain: domain))
            }
        case .loseNode(let id): nodes[try index(of: id)].state = .dead
        case .drain(let id): try setState(.draining, of: id)
        case .cordon(let id): try setState(.cordoned, of: id)
        case .weigh(let id, let weight): nodes[try index(of: id)].weight = weight
        case .limit(let id, let bytes): nodes[try index(of: id)].capacity = bytes
        case .loseDomain(let name):
            let path = try domain(named: name)
            for index in nodes.indices where nodes[index].domain.starts(with: path) { nodes[index].state = .dead }
        case .setReplicationFactor(let topic, let factor):
            try checkTopic(topic)
            for index in partitions.indices where partitions[index].id.topic == topic {
                partitions[index].replicationFactor = factor
            }
            if let excess = ReplicaTotal.excess(of: self) {
                throw ClusterEventError(description: "the cluster would have \(excess)")
            }
        }
    }

    /// The replicas of a dead node are lost, so no other state makes sense for it.
    private mutating func setState(_ state: Node.State, of id: String) throws(ClusterEventError) {
        let index = try index(of: id)
        guard nodes[index].state != .dead else {
            throw ClusterEventError(
                description: "'\(id)' is dead, or not in the list of brokers; its replicas are replaced anyway")
        }
        nodes[index].state = state
    }

    /// Changes the partitions as if a plan had been carried out.
    package mutating func carryOut(_ result: PlanResult) {
        partitions = result.assignment
        // After a copy, all remaining replicas have all the data.
        for move in result.moves where !move.add.isEmpty {
            conditions[move.partition]?.inSync = nil
            conditions[move.partition]?.eligible = []
        }
        for move in result.moves { lostReplicas[move.partition]?.removeAll(where: move.remove.contains) }
    }

    /// Replaces the name of a frozen failure domain by its whole path.
    ///
    /// - Throws: `ClusterEventError` if the name is unknown, or several failure domains have it.
    package func resolve(_ frozen: PlanSelection.Frozen) throws(ClusterEventError) -> PlanSelection.Frozen {
        switch frozen {
        case .topic(let name): try checkTopic(name)
        case .node(let id): _ = try index(of: id)
        case .domain(let name): return .domain("/" + (try domain(named: name)).joined(separator: "/"))
        }
        return frozen
    }

    private func checkTopic(_ name: String) throws(ClusterEventError) {
        if partitions.contains(where: { $0.id.topic == name }) { return }
        throw ClusterEventError(
            description: "there is no topic '\(name)'" + Self.hint(name, Set(partitions.map(\.id.topic)).sorted()))
    }

    /// The failure domain with a name, on any level. Exactly one must have it.
    private func domain(named name: String) throws(ClusterEventError) -> [String] {
        let domains = Set(nodes.flatMap { node in node.domain.indices.map { Array(node.domain[...$0]) } })
        if let domain = try domain(named: name, among: domains) { return domain }
        let names = name.contains("/") ? domains.map { $0.joined(separator: "/") } : nodes.flatMap(\.domain)
        throw ClusterEventError(description: "no node is in a domain '\(name)'" + Self.hint(name, Set(names).sorted()))
    }

    /// The only one of some domains that has a name; nil if none has it.
    private func domain(named name: String, among domains: Set<[String]>) throws(ClusterEventError) -> [String]? {
        let found = domains.filter(DomainPath(text: name).names).sorted { $0.lexicographicallyPrecedes($1) }
        guard found.count > 1 else { return found.first }
        let paths = found.prefix(10).map { DomainPath.text(for: $0, among: found) }
        throw ClusterEventError(
            description: "'\(name)' may be \(paths.joined(separator: " or "))"
                + (found.count > paths.count ? " or one of \(found.count - paths.count) more" : "")
                + "; specify one by its path")
    }

    private func index(of id: String) throws(ClusterEventError) -> Int {
        guard let index = nodes.firstIndex(where: { $0.id == id }) else {
            throw ClusterEventError(description: "there is no node '\(id)'" + Self.hint(id, nodes.map(\.id)))
        }
        return index
    }

    /// The next integer if all ids are integers, else `new-1` and so on.
    private func freshID() -> String {
        let numbers = nodes.compactMap { Int($0.id) }
        if numbers.count == nodes.count, let highest = numbers.max(), highest < .max { return String(highest + 1) }
        let taken = Set(nodes.map(\.id))
        return "new-\((1...).first { !taken.contains("new-\($0)") } ?? 0)"
    }

    private static func hint(_ name: String, _ known: [String]) -> String {
        EditDistance.nearest(to: name, among: known).map { "; did you mean '\($0)'?" } ?? ""
    }
}
