/// A group that Muster watches and never moves: the meta group, or a consumer.
struct WatchedGroup {
    static let metaKind = "quorum"
    static let consumerKind = "consumer"
    /// In a busy group NATS calls a member "not current" for the moment in which entries are on their way to it. A member
    /// that follows the leader and lacks at most this many is in sync, unless ``FollowerWatch`` finds it stalled.
    private static let entriesOnTheirWay: UInt64 = 256

    var kind: String
    var key: [String]
    var group: Group
    /// How many members must be in sync, if that is not their majority.
    var needs: UInt64?
    var handsOver: Bool
    /// Nil if it is not a consumer.
    var consumer: GroupKey?

    /// JetStream's own group; nil if no server is in a cluster.
    ///
    /// - Parameter known: its members when it last had a leader. Up to 2.10 only the leader lists them.
    static func meta(in census: Census, own: String, known: [String], names: inout ServerNames) -> WatchedGroup? {
        var best: (group: Group, quorum: UInt64)?
        for report in census.ordered {
            guard let raft = report.meta else { continue }
            let group = Group(raft, of: report.name, names: &names) { name, peer in
                census.reports[name].map { lag(of: peer, isFollowing: $0.meta?.leader == report.name) }
            }
            if group.outranks(best?.group) { best = (group, report.metaQuorum) }
        }
        guard var (group, quorum) = best else { return nil }
        if group.leader == nil {
            for name in known + census.reports.keys { group.members.updateValue(nil, forKey: name) }
        }
        quorum = max(1, min(quorum, UInt64(group.members.count)))
        group.depose(own, unlessItReaches: quorum)
        return WatchedGroup(
            kind: metaKind, key: ["meta group"], group: group,
            needs: quorum == group.members.count / 2 + 1 ? nil : quorum,
            handsOver: group.members.count > 1)
    }

    /// All consumers, in order.
    static func consumers(in census: Census, own: String, users: UsersFile, names: inout ServerNames) -> [WatchedGroup]
    {
        var groups: [GroupKey: Group] = [:]
        for report in census.ordered {
            for (key, raft) in report.consumers where raft.leader == report.name || groups[key] == nil {
                let group = Group(raft, of: report.name, names: &names) { name, peer in
                    census.reports[name].map { lag(of: peer, isFollowing: $0.consumers[key]?.leader == report.name) }
                }
                if group.outranks(groups[key]) { groups[key] = group }
            }
        }
        return groups.sorted { $0.key < $1.key }.map { key, group in
            var group = group
            group.depose(own, unlessItReaches: UInt64(group.members.count / 2 + 1))
            let handsOver = group.members.count > 1 && users.accounts[key.account] != nil
            var consumer = WatchedGroup(
                kind: consumerKind, key: key.parts, group: group, handsOver: handsOver, consumer: key)
            consumer.omitSurplus(in: census)
            return consumer
        }
    }

    /// A consumer moves with its stream, and has an extra member meanwhile. That one may lag if enough others are in sync.
    /// It still counts for the quorum.
    private mutating func omitSurplus(in census: Census) {
        guard !group.isSettled, let wants = group.leader.flatMap({ view(of: $0, in: census)?.wants }) else { return }
        let quorum = UInt64(group.members.count / 2 + 1)
        guard group.members.keys.count(where: group.isInSync) >= max(wants, quorum) else { return }
        group.members = group.members.filter { $0.value == 0 || census.reports[$0.key] == nil }
        needs = quorum
    }

    /// The consumer, or else the meta group, as one server sees it.
    func view(of server: String, in census: Census) -> RaftView? {
        census.reports[server]?.view(of: consumer)
    }

    /// - Parameter isFollowing: whether the member's own server names the same leader.
    private static func lag(of peer: RaftView.Peer, isFollowing: Bool) -> UInt64 {
        let answers = isFollowing && peer.hasJoined && !peer.isOverdue
        return answers && (peer.isCurrent || peer.lag <= entriesOnTheirWay) ? 0 : max(1, peer.lag)
    }

    var value: JSONValue {
        .object(
            [("kind", .text(kind)), ("key", .texts(key))] + group.fields + [
                ("relayed", true), ("needs", needs.map(JSONValue.number) ?? .absent),
                ("handsOver", handsOver ? true : .absent),
            ])
    }
}
