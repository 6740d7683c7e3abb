import Cluster

/// Tells which groups are worth another look. A run among many partitions is mostly waiting, while none of them changes.
extension SimulatedBrokers {
    /// When a reader has last looked at the groups.
    struct Bookmark {
        fileprivate var revision: UInt64 = 0
        fileprivate var time: UInt64 = 0
    }

    /// Notes that all groups may look different up to a time, without a write to them: brokers come or go, or notice it.
    mutating func unsettle(until time: UInt64) { unsettledUntil = max(unsettledUntil, time) }

    /// The same for one group. The times must not fall.
    mutating func unsettle(_ group: Int, until time: UInt64) { unsettledGroups.append((group, time)) }

    /// The groups that may look different than at a bookmark, in order. Moves the bookmark to the present.
    ///
    /// - Parameter others: further groups to return, in order.
    func news(since bookmark: inout Bookmark, and others: [Int] = [], at time: UInt64) -> [Int] {
        defer { bookmark = Bookmark(revision: groups.revision, time: time) }
        guard bookmark.time > unsettledUntil else { return Array(groups.indices) }
        let unsettled = unsettledGroups.reversed().prefix { bookmark.time <= $0.until }.map(\.group)
        return groups.changed(
            after: bookmark.revision, and: unsettled.isEmpty ? others : (others + unsettled).sorted().withoutRepetitions
        )
    }

    /// Whether any group may look different than at a bookmark. Moves the bookmark to the present.
    func hasNews(since bookmark: inout Bookmark, at time: UInt64) -> Bool {
        defer { bookmark = Bookmark(revision: groups.revision, time: time) }
        return bookmark.time <= max(unsettledUntil, unsettledGroups.last?.until ?? 0)
            || bookmark.revision < groups.revision
    }
}
