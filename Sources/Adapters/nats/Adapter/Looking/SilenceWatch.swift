/// Finds replicas that have stopped on a running server, or were never created there.
///
/// After a write error NATS stops a replica until its server restarts. The leader then reports how long it has been silent.
/// A later leader has never heard from it, and lists it like a member that is about to join.
struct SilenceWatch {
    /// How long a leader may take to hear from an existing replica, and from one that NATS is still creating.
    private static let patience = (existing: Duration.seconds(10), new: Duration.seconds(60))

    /// By group and server, when a member counts as unreached unless its leader hears from it. The meta group's key is nil.
    private var deadlines: [GroupKey?: [String: Duration]] = [:]

    /// Shows such members as unreached.
    mutating func mark(_ sample: inout Sample, at now: Duration) {
        let (former, census, streams) = (deadlines, sample.census, sample.streams)
        deadlines = [:]
        sample.updateUnsettled { key, group in
            guard group.leader != nil else { return deadlines[key] = former[key] }
            for (name, lag) in group.members where lag != 0 {
                let exists = census.reports[name]?.view(of: key) != nil
                guard lag == nil || !exists || group.unheard.contains(name) else { continue }
                let isMoving = key.flatMap { streams[GroupKey(account: $0.account, stream: $0.stream)] }?.isMoving
                let patience = exists && isMoving != true ? Self.patience.existing : Self.patience.new
                let deadline = lag == nil ? now : former[key]?[name] ?? now + patience
                deadlines[key, default: [:]][name] = deadline
                if now >= deadline { group.members.updateValue(nil, forKey: name) }
            }
        }
    }
}
