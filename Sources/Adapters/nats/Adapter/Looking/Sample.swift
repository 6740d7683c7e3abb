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
