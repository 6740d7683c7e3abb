/// The groups in one census, as their leaders see them.
struct Sample {
    let census: Census
    var streams: [GroupKey: StreamGroup]
    var meta: WatchedGroup?
    /// Nil if the consumers were not asked for.
    var consumers: [WatchedGroup]?

    var watched: [WatchedGroup] { (meta.map { [$0] } ?? []) + (consumers ?? []) }

    /// All groups. The meta group's key is nil.
    var groups: [(GroupKey?, Group)] {
        streams.map { ($0.key, $0.value.group) } + watched.map { ($0.consumer, $0.group) }
    }

    /// Adds what an earlier sample of the same poll has shown to work, unless a server has come or gone since.
    ///
    /// Among many groups, some are always electing a leader, or being created or deleted. So no single sample shows all of
    /// them settled.
    ///
    /// - Parameter isKnown: whether the previous poll had a group. One that is created during this poll waits for the next.
    mutating func merge(_ earlier: Sample, isKnown: (GroupKey?) -> Bool) {
        guard Set(census.reports.keys) == Set(earlier.census.reports.keys) else { return }
        let former = Dictionary(earlier.groups) { first, _ in first }
        func isDue(_ key: GroupKey?, _ group: Group) -> Bool { group.isSettled || former[key] != nil || isKnown(key) }
        streams = streams.filter { isDue($0.key, $0.value.group) }
        consumers = consumers?.filter { isDue($0.consumer, $0.group) }
        // Only a leader has a stream's size and last message.
        for (key, stream) in earlier.streams where stream.group.leader != nil {
            if let latest = streams[key], latest.group.leader == nil { streams[key] = stream }
        }
        updateUnsettled { key, group in
            guard let former = former[key], former.leader != nil else { return }
            guard group.leader != nil else { return group = former }
            for name in group.members.keys where former.isInSync(name) { group.members[name] = 0 }
        }
    }

    /// Updates the groups that are not settled.
    mutating func updateUnsettled(_ update: (GroupKey?, inout Group) -> Void) {
        for (key, var stream) in streams where !stream.group.isSettled {
            update(key, &stream.group)
            streams[key] = stream
        }
        updateWatched { if !$0.group.isSettled { update($0.consumer, &$0.group) } }
    }

    mutating func updateWatched(_ update: (inout WatchedGroup) -> Void) {
        func updated(_ group: WatchedGroup) -> WatchedGroup {
            var group = group
            update(&group)
            return group
        }
        meta = meta.map(updated)
        consumers = consumers?.map(updated)
    }
}
