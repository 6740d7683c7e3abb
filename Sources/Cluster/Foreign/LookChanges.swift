import Placement

/// The difference between two looks. Usually few groups change, and a broker may have a hundred thousand. So only the
/// difference is recorded.
package struct LookChanges: Codable, Sendable {
    private let heading: Look.Heading
    /// The groups that are new or have changed, in order.
    private var changed: [Look.Group] = []
    /// The groups that are gone, in order.
    private var removed: [PartitionID] = []

    /// - Complexity: O(groups)
    init(from former: [Look.Group], to look: Look) {
        heading = look.heading
        guard former != look.groups else { return }
        var rest = former[...]
        for group in look.groups {
            while let first = rest.first, first.partition < group.partition {
                removed.append(rest.removeFirst().partition)
            }
            if rest.first?.partition != group.partition || rest.removeFirst() != group { changed.append(group) }
        }
        removed += rest.map(\.partition)
    }

    /// The later look.
    func applied(to former: [Look.Group]) -> Look {
        var (changed, removed) = (changed[...], removed[...])
        var groups: [Look.Group] = []
        for group in former {
            while let first = changed.first, first.partition < group.partition { groups.append(changed.removeFirst()) }
            if removed.first == group.partition {
                removed.removeFirst()
            } else {
                groups.append(changed.first?.partition == group.partition ? changed.removeFirst() : group)
            }
        }
        return Look(heading, groups: groups + changed)
    }
}
