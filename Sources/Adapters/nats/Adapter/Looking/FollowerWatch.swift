/// Tells followers that have stopped replicating from those to which data is in flight.
///
/// A healthy follower of a busy group can lag at every poll. A stream's follower must have the messages that the stream had
/// at the previous poll. For consumers and the meta group `JSZ` has no index, so their followers must make progress: their
/// lag shrinks, or their copy of the consumer advances.
struct FollowerWatch {
    private struct Lag {
        var entries: UInt64
        /// ``RaftView/position`` at the follower; nil if its server was not asked.
        var position: UInt64?

        func showsProgress(since earlier: Lag) -> Bool {
            entries < earlier.entries || position.map { $0 != earlier.position ?? $0 } ?? false
        }
    }

    /// An older poll is no measure of what is in flight.
    private static let longestTransit = Duration.seconds(60)

    /// The last message of each stream that the followers must have.
    private(set) var ends: [GroupKey: UInt64] = [:]
    /// The followers that have lagged without progress since the previous poll, by group and server. The meta group's key
    /// is nil. Without a previous poll there is none until the first sample.
    private var lags: [GroupKey?: [String: Lag]]?
    /// The groups in the previous listing.
    private var groups: [GroupKey?: Group] = [:]
    private var listedAt = Duration.zero

    /// Whether the next sample can be compared with an earlier poll.
    var hasPreviousPoll: Bool { lags != nil }

    /// Begins a listing. A fresh one compares only its own samples.
    mutating func begin(isFresh: Bool, at now: Duration) {
        if isFresh || now - listedAt >= Self.longestTransit { self = FollowerWatch() }
        listedAt = now
    }

    /// Shows the stalled followers of watched groups as out of sync.
    mutating func mark(_ sample: inout Sample, names: inout ServerNames) {
        for (key, stream) in sample.streams where stream.group.leader != nil && ends[key] == nil {
            ends[key] = stream.end
        }
        var stalled: [GroupKey?: [String: Lag]] = [:]
        let census = sample.census
        sample.updateWatched { stalled[$0.consumer] = mark(&$0, by: census, names: &names) }
        lags = stalled
    }

    /// Whether a later sample may find a group in a better state.
    func maySettle(_ sample: Sample) -> Bool { sample.groups.contains { maySettle($1, key: $0, in: sample.census) } }

    /// Whether the previous listing had a group.
    func knows(_ key: GroupKey?) -> Bool { groups[key] != nil }

    /// Ends a listing with its last sample.
    mutating func end(with sample: Sample, names: inout ServerNames) {
        ends = sample.streams.compactMapValues { $0.group.leader == nil ? nil : $0.end }
        groups = Dictionary(sample.groups) { first, _ in first }
        var latest: [GroupKey?: [String: Lag]] = [:]
        for (key, stream) in sample.streams {
            let raft = stream.group.leader.flatMap { sample.census.reports[$0]?.streams[key]?.raft }
            latest[key] = Self.lags(in: raft, names: &names)
        }
        for watched in sample.watched {
            latest[watched.consumer] = Self.lags(in: watched, by: sample.census, names: &names)
        }
        lags = latest
    }

    /// Takes a poll that lists nothing, unless a follower may have stalled since the last listing.
    ///
    /// - Parameters:
    ///   - own: the report of the server beside the agent, with the groups that it leads. The other leaders' agents check
    ///     theirs.
    ///   - meta: the meta group in `census`. Its stalled followers are shown as out of sync.
    /// - Returns: whether the last listing still holds.
    mutating func confirm(
        by own: ServerReport, meta: inout WatchedGroup?, in census: Census, names: inout ServerNames
    ) -> Bool {
        var next = self
        if var watched = meta {
            _ = mark(&watched, by: census, names: &names)
            // Only a listing tells for how long a member has been unheard.
            guard !maySettle(watched.group, key: nil, in: census),
                watched.group.unheard.allSatisfy(watched.group.isLost)
            else { return false }
            next.lags?[nil] = Self.lags(in: watched, by: census, names: &names)
            next.groups[nil] = watched.group
            meta = watched
        }
        for (key, raft) in own.streams.map({ ($0.key, $0.value.raft) }) + own.consumers.map({ ($0.key, $0.value) })
        where raft.leader == own.name {
            let latest = Self.lags(in: raft, names: &names)
            let suspects = raft.peers.filter(\.isOverdue).map { names.name(of: $0) } + stalled(latest, key: key).keys
            guard !suspects.contains(where: { groups[key]?.isInSync($0) == true }) else { return false }
            next.lags?[key] = latest
            if let end = own.streams[key]?.end { next.ends[key] = end }
        }
        self = next
        return true
    }

    /// Returns the followers that it has marked.
    private func mark(_ watched: inout WatchedGroup, by census: Census, names: inout ServerNames) -> [String: Lag]? {
        let stalled = stalled(Self.lags(in: watched, by: census, names: &names), key: watched.consumer)
        for (name, lag) in stalled where watched.group.isInSync(name) { watched.group.members[name] = lag.entries }
        return stalled.isEmpty ? nil : stalled
    }

    private func stalled(_ latest: [String: Lag]?, key: GroupKey?) -> [String: Lag] {
        guard let latest, let lags else { return latest ?? [:] }
        return latest.filter { name, lag in lags[key]?[name].map { !lag.showsProgress(since: $0) } ?? false }
    }

    /// Whether a group has changed for the worse since the previous listing, and no missing server explains that.
    private func maySettle(_ group: Group, key: GroupKey?, in census: Census) -> Bool {
        guard !group.isSettled else { return false }
        let former = groups[key]
        let running = group.members.keys.filter { census.reports[$0] != nil }
        guard group.leader != nil else {
            let couldTransfer = former.map { $0.leader.flatMap { census.reports[$0] } != nil } ?? true
            return couldTransfer && running.count > group.members.count / 2
        }
        // A move can end a moment before its new replica is in sync. Removing a lost member makes nothing worse.
        guard let former, former.leader == group.leader,
            former.members.keys.allSatisfy({ group.members[$0] != nil || former.isLost($0) })
        else { return !running.allSatisfy(group.isInSync) }
        // A consumer's new replica has little to copy.
        let isQuick = { (name: String) in key?.consumer != nil && former.members[name] == nil }
        return running.contains { !group.isInSync($0) && (former.isInSync($0) || isQuick($0)) }
    }

    private static func lags(in watched: WatchedGroup, by census: Census, names: inout ServerNames) -> [String: Lag]? {
        lags(in: watched.group.leader.flatMap { watched.view(of: $0, in: census) }, names: &names) {
            watched.view(of: $0, in: census)?.position
        }
    }

    /// The followers that lag in a leader's view; nil if none does.
    private static func lags(
        in raft: RaftView?, names: inout ServerNames, position: (_ server: String) -> UInt64? = { _ in nil }
    ) -> [String: Lag]? {
        var lags: [String: Lag] = [:]
        for peer in raft?.peers ?? [] where !peer.isCurrent && peer.lag > 0 {
            let name = names.name(of: peer)
            lags[name] = Lag(entries: peer.lag, position: position(name))
        }
        return lags.isEmpty ? nil : lags
    }
}
