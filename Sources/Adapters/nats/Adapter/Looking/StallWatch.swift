/// Finds followers of consumers and of the meta group that lag only slightly, but have stopped replicating.
///
/// A healthy follower of a busy group can lag at every poll, so only the time without progress counts. `JSZ` has no Raft
/// index. A follower has made progress if its lag has shrunk, or if its own copy of the consumer has advanced.
struct StallWatch {
    private struct Follower {
        var lag: UInt64
        var position: UInt64?
        var progressedAt: Duration
    }

    /// The followers that lagged at the previous poll, by consumer and server. The meta group's key is nil.
    private var lagging: [GroupKey?: [String: Follower]] = [:]

    /// Returns the groups with their stalled followers out of sync, and forgets all other groups.
    mutating func mark(
        _ groups: [WatchedGroup], by census: Census, names: inout ServerNames, at now: Duration
    ) -> [WatchedGroup] {
        let former = lagging
        lagging = [:]
        var marked = groups
        for (index, watched) in groups.enumerated() {
            guard let leader = watched.group.leader, let raft = watched.view(of: leader, in: census) else { continue }
            for peer in raft.peers where !peer.isCurrent && peer.lag > 0 {
                let name = names.name(of: peer)
                let position = watched.view(of: name, in: census)?.position
                var follower = Follower(lag: peer.lag, position: position, progressedAt: now)
                if let earlier = former[watched.consumer]?[name], peer.lag >= earlier.lag, position == earlier.position
                {
                    follower.progressedAt = earlier.progressedAt
                }
                lagging[watched.consumer, default: [:]][name] = follower
                if watched.group.isInSync(name), now - follower.progressedAt >= Lookout.longestTransit {
                    marked[index].group.members[name] = peer.lag
                }
            }
        }
        return marked
    }
}
