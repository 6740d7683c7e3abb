import Placement

/// The tags that a node must have to hold a partition, as the coordinator's own broker shows them.
struct TagRequirement: Codable {
    let partition: PartitionID
    let tags: [String]

    /// Nil if the group may be anywhere.
    init?(_ group: Look.Group) {
        guard !group.requires.isEmpty else { return nil }
        (partition, tags) = (group.partition, group.requires)
    }
}

extension Situation {
    /// The rules that keep partitions off the nodes that lack their tags. A replica that the broker has put there stays.
    /// A node whose tags are not known is tried.
    ///
    /// - Parameter partitions: the planner's input, in order.
    /// - Complexity: O(requirements × members)
    func tagRules(among partitions: [Partition]) -> [PlacementRule] {
        var lacking: [[String]: [String]] = [:]
        return requirements.compactMap { requirement in
            let (id, tags) = (requirement.partition, requirement.tags)
            guard let partition = partitions.element(id, sortedBy: \.id) else { return nil }
            let unfit =
                lacking[tags]
                ?? roster.entries.filter { entry in
                    entry.attributes?.facts.tags.map { !tags.allSatisfy($0.contains) } ?? false
                }.map(\.name)
            lacking[tags] = unfit
            let excluded = unfit.filter { !partition.replicas.contains($0) }.map(PlacementRule.Selector.node)
            return excluded.isEmpty ? nil : PlacementRule(id, .exclude(excluded))
        }
    }
}
