package import Placement
import SWIM

/// What is left of a broker's limits, and which groups count against them, as one look shows it.
package struct Quotas: Equatable, Codable, Sendable {
    /// The limits of one group.
    struct Usage: Equatable, Codable {
        let partition: PartitionID
        let limits: [String]
        /// ``Look/Group/reserves``
        let reserves: UInt64

        /// Nil if the group has no limit.
        init?(_ group: Look.Group) {
            guard let limits = group.limits else { return nil }
            (partition, self.limits, reserves) = (group.partition, limits, group.reserves ?? 0)
        }

        /// What one replica takes of a limit.
        func share(of limit: BrokerLimit, bytes: UInt64) -> UInt64 { limit.node == nil ? bytes : max(bytes, reserves) }
    }

    /// What all replicas take of one limit that each node has.
    package struct Demand {
        package var name: String
        package var bytes: UInt64
        /// By the broker's name for each node.
        package var capacities: [String: UInt64]
    }

    /// In the order of their names.
    private var limits: [BrokerLimit]
    /// In the order of their partitions.
    private let usages: [Usage]

    /// Nil if no group has a limit.
    init?(_ limits: [BrokerLimit]?, usages: [Usage]?) {
        guard let limits, let usages, !usages.isEmpty else { return nil }
        (self.limits, self.usages) = (limits, usages)
    }

    /// The same with other names for some nodes.
    func renamingNodes(_ names: [String: String]) -> Quotas {
        var named = self
        for place in limits.indices { named.limits[place].node = limits[place].node.map { names[$0] ?? $0 } }
        return named
    }

    private func usage(of partition: PartitionID) -> Usage? { usages.element(partition, sortedBy: \.partition) }

    private func places(of usage: Usage) -> [Int] {
        usage.limits.flatMap { name in
            limits.partitioningIndex { $0.name >= name }..<limits.partitioningIndex { $0.name > name }
        }
    }

    /// What new replicas on some nodes take of each limit of their group.
    private func shares(of partition: PartitionID, bytes: UInt64, on nodes: [String]) -> [(place: Int, bytes: UInt64)] {
        guard let usage = usage(of: partition) else { return [] }
        return places(of: usage).map { place in
            let count = limits[place].node.map { nodes.contains($0) ? 1 : 0 } ?? nodes.count
            return (place, usage.share(of: limits[place], bytes: bytes) * UInt64(count))
        }
    }

    /// The first limit that new replicas on some nodes would exceed; nil if they fit.
    func exceeded(by partition: PartitionID, bytes: UInt64, on nodes: [String]) -> BrokerLimit? {
        shares(of: partition, bytes: bytes, on: nodes).first { $0.bytes > limits[$0.place].free }
            .map { limits[$0.place] }
    }

    /// Takes what new replicas on some nodes need.
    ///
    /// - Parameter dropping: how many old replicas then go, and give their part of a shared limit back.
    mutating func take(_ partition: PartitionID, bytes: UInt64, on nodes: [String], dropping: Int = 0) {
        for (place, share) in shares(of: partition, bytes: bytes, on: nodes) {
            let returned = limits[place].node == nil ? bytes * UInt64(min(dropping, nodes.count)) : 0
            limits[place].free -= min(limits[place].free, share - returned)
        }
    }

    /// The rules that keep partitions off the nodes on which they do not fit even alone.
    ///
    /// - Parameter partitions: the planner's input, in order.
    /// - Complexity: O(groups with limits × nodes)
    func rules(among partitions: [Partition], on nodes: [Node]) -> [PlacementRule] {
        partitions.compactMap { partition in
            guard let usage = usage(of: partition.id) else { return nil }
            let short = places(of: usage).map { limits[$0] }
                .filter { usage.share(of: $0, bytes: partition.bytes) > $0.free }
            let full = short.contains { $0.node == nil } ? nodes.map(\.id) : short.compactMap(\.node)
            let excluded = nodes.map(\.id).filter { full.contains($0) && !partition.replicas.contains($0) }
            guard !excluded.isEmpty else { return nil }
            return PlacementRule(partition.id, .exclude(excluded.map { .node($0) }))
        }
    }

    /// What the replicas need of each limit that belongs to nodes.
    ///
    /// - Parameter groups: the size of one replica of each partition, and how many it should have.
    package func demands(of groups: [(partition: PartitionID, bytes: UInt64, replicas: Int)]) -> [Demand] {
        var demands: [Demand] = []
        for limit in limits {
            guard let node = limit.node else { continue }
            if demands.last?.name != limit.name { demands.append(Demand(name: limit.name, bytes: 0, capacities: [:])) }
            demands[demands.count - 1].capacities[node] = limit.capacity
        }
        for (partition, bytes, replicas) in groups {
            guard let usage = usage(of: partition) else { continue }
            for place in demands.indices where usage.limits.contains(demands[place].name) {
                let all = max(bytes, usage.reserves).multipliedSaturating(by: UInt64(replicas))
                demands[place].bytes = demands[place].bytes.addingSaturating(all)
            }
        }
        return demands
    }
}

extension BrokerLimit {
    /// Why a copy does not fit, and the way out.
    var shortage: String {
        "its copy would exceed \(name)" + (node.map { " on \($0)" } ?? "") + (remedy.map { ": \($0)" } ?? "")
    }
}
