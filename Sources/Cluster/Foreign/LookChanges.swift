import Placement

/// The difference between two looks. Usually few groups change, and a broker may have a hundred thousand. So only the
/// difference is recorded.
package struct LookChanges: Codable, Sendable {
    /// The difference between two sorted lists.
    private struct Difference<Element: Equatable & Codable & Sendable, ID: Comparable & Codable & Sendable>: Codable {
        /// The elements that are new or have changed, in order.
        private var changed: [Element] = []
        /// The elements that are gone, in order.
        private var removed: [ID] = []

        init(from former: [Element], to later: [Element], id: (Element) -> ID) {
            guard former != later else { return }
            var rest = former[...]
            for element in later {
                while let first = rest.first, id(first) < id(element) { removed.append(id(rest.removeFirst())) }
                if rest.first.map(id) != id(element) || rest.removeFirst() != element { changed.append(element) }
            }
            removed += rest.map(id)
        }

        func applied(to former: [Element], id: (Element) -> ID) -> [Element] {
            var (changed, removed) = (changed[...], removed[...])
            var later: [Element] = []
            for element in former {
                while let first = changed.first, id(first) < id(element) { later.append(changed.removeFirst()) }
                if removed.first == id(element) {
                    removed.removeFirst()
                } else {
                    later.append(changed.first.map(id) == id(element) ? changed.removeFirst() : element)
                }
            }
            return later + changed
        }
    }

    private let heading: Look.Heading
    /// Nil if they have not changed.
    private let rules: BrokerRules?
    private let groups: Difference<Look.Group, PartitionID>
    private let watched: Difference<WatchedGroup, WatchedGroup.ID>

    /// - Complexity: O(groups)
    init(from former: Look?, to look: Look) {
        heading = look.heading
        rules = look.rules == former?.rules ?? BrokerRules() ? nil : look.rules
        groups = Difference(from: former?.groups ?? [], to: look.groups, id: \.partition)
        watched = Difference(from: former?.watched ?? [], to: look.watched, id: \.id)
    }

    /// The later look.
    func applied(to former: Look?) -> Look {
        Look(
            heading, groups: groups.applied(to: former?.groups ?? [], id: \.partition),
            rules: rules ?? former?.rules ?? BrokerRules(),
            watched: watched.applied(to: former?.watched ?? [], id: \.id))
    }
}
