package import Placement

/// The difference between two looks. Usually few groups change, and a broker may have a hundred thousand. So the node
/// takes only the difference, and records only that.
package struct LookChanges: Codable, Sendable {
    /// The difference between two sorted lists.
    package struct Difference<Element: Equatable & Codable & Sendable, ID: Comparable & Codable & Sendable>: Codable,
        Sendable
    {
        /// The elements that are new or may have changed, in order.
        package private(set) var changed: [Element]
        /// The elements that are gone, in order.
        package private(set) var removed: [ID]

        package init(changed: [Element] = [], removed: [ID] = []) { (self.changed, self.removed) = (changed, removed) }

        package init(from former: [Element], to later: [Element], id: (Element) -> ID) {
            self.init(changed: former.isEmpty ? later : [])
            guard !former.isEmpty else { return }
            var place = 0
            for index in later.indices {
                if place < former.count, former[place] == later[index] {
                    place += 1
                    continue
                }
                while place < former.count, id(former[place]) < id(later[index]) {
                    removed.append(id(former[place]))
                    place += 1
                }
                let isKnown = place < former.count && id(former[place]) == id(later[index])
                if !isKnown || former[place] != later[index] { changed.append(later[index]) }
                if isKnown { place += 1 }
            }
            removed += former[place...].map(id)
        }

        var isEmpty: Bool { changed.isEmpty && removed.isEmpty }

        func applied(to former: [Element], id: (Element) -> ID) -> [Element] {
            guard !isEmpty else { return former }
            guard !former.isEmpty else { return changed }
            var (changed, removed) = (changed[...], removed[...])
            var later: [Element] = []
            later.reserveCapacity(former.count + changed.count)
            for element in former {
                let own = id(element)
                while let first = changed.first, id(first) < own { later.append(changed.removeFirst()) }
                while let first = removed.first, first < own { removed.removeFirst() }
                if changed.first.map(id) == own {
                    later.append(changed.removeFirst())
                } else if removed.first != own {
                    later.append(element)
                }
            }
            later += changed
            return later
        }
    }

    package let heading: Look.Heading
    /// Nil if they have not changed.
    let rules: BrokerRules?
    package let groups: Difference<Look.Group, PartitionID>
    package let watched: Difference<WatchedGroup, WatchedGroup.ID>
    /// Whether the adapter may have asked its broker only about some groups. The others may be out of date.
    package var isNarrow = false

    package init(
        _ heading: Look.Heading, rules: BrokerRules?, groups: Difference<Look.Group, PartitionID>,
        watched: Difference<WatchedGroup, WatchedGroup.ID> = Difference()
    ) {
        (self.heading, self.rules, self.groups, self.watched) = (heading, rules, groups, watched)
    }

    /// - Complexity: O(groups)
    init(from former: Look?, to look: Look) {
        self.init(
            look.heading, rules: look.rules == former?.rules ?? BrokerRules() ? nil : look.rules,
            groups: Difference(from: former?.groups ?? [], to: look.groups, id: \.partition),
            watched: Difference(from: former?.watched ?? [], to: look.watched, id: \.id))
    }

    /// The later look.
    package func applied(to former: Look?) -> Look {
        Look(
            heading, groups: groups.applied(to: former?.groups ?? [], id: \.partition),
            rules: rules ?? former?.rules ?? BrokerRules(),
            watched: watched.applied(to: former?.watched ?? [], id: \.id))
    }
}
