/// The streams whose servers are all away. No server lists them, but the meta group still has their names.
struct OfflineStreams {
    static let kind = "stream"
    /// How long an answer stands: while it names a stream, and while it names none.
    private static let lifetime = (some: Duration.seconds(2), none: Duration.seconds(30))
    /// The most names that are read of one account.
    private static let mostNames: UInt64 = 1_000_000

    /// The members of the meta group that did not answer when the accounts were asked.
    private var away: [String] = []
    private var keys: [GroupKey] = []
    private var until = Duration.zero

    /// The offline streams, in order. NATS does not tell their servers, so each names all that are away.
    ///
    /// - Parameter listed: the streams of which a server has answered.
    mutating func groups(
        besides listed: Set<GroupKey>, of census: Census, meta: WatchedGroup?, servers: Servers, isFresh: Bool = true
    ) -> [WatchedGroup] {
        // Only a leader of the meta group can tell. Without one, that group is at fault.
        guard let meta, meta.group.leader != nil else { return [] }
        let missing = meta.group.members.keys.filter { census.reports[$0] == nil }.sorted()
        if missing.isEmpty {
            (away, keys) = ([], [])
        } else if isFresh || missing != away || servers.host.now >= until {
            // The streams of a cluster without agents are not listed, and not offline either.
            let whole = census.outsiders.isEmpty ? census : try? Census(.streams(), through: servers.system())
            let listed = listed.union(whole?.reports.values.flatMap(\.streams.keys) ?? [])
            // Nor are those of a server that is only slow.
            let isKnown = whole?.lacksDetails == false
            var isComplete = isKnown
            for account in servers.users.accounts.keys.sorted() where isKnown {
                guard let offline = try? offline(in: account, besides: listed, servers: servers) else {
                    isComplete = false
                    continue
                }
                keys = keys.filter { $0.account != account } + offline
            }
            away = missing
            until = servers.host.now + (keys.isEmpty && isComplete ? Self.lifetime.none : Self.lifetime.some)
        }
        let group = Group(unreached: away)
        return keys.filter { !listed.contains($0) }.sorted().map {
            WatchedGroup(kind: Self.kind, key: $0.parts, group: group, needs: 1, handsOver: false)
        }
    }

    /// A stream that is being created or deleted also has a name and no replica. So each new finding is checked again.
    private func offline(in account: String, besides listed: Set<GroupKey>, servers: Servers) throws(Failure)
        -> [GroupKey]
    {
        let unlisted = Set(try Self.streams(of: account, servers: servers)).subtracting(listed)
        guard !unlisted.isSubset(of: keys) else { return Array(unlisted) }
        servers.host.sleep(for: Lookout.repeatDelay)
        let census = try Census(.streams(account: account), through: servers.system())
        return try Self.streams(of: account, servers: servers).filter {
            unlisted.contains($0) && census.copies(of: $0).isEmpty
        }
    }

    private static func streams(of account: String, servers: Servers) throws(Failure) -> [GroupKey] {
        guard let connection = try servers.account(account) else { return [] }
        var keys: [GroupKey] = []
        while true {
            let page = try connection.ask(
                Subject.streamNames, ["offset": .number(UInt64(keys.count))], within: .seconds(1))
            guard !page["error"].exists else { throw Failure(page["error"]["description"].text ?? "") }
            let names = page["streams"].texts
            keys += names.map { GroupKey(account: account, stream: $0) }
            if names.isEmpty || keys.count >= min(page["total"].number ?? 0, mostNames) { return keys }
        }
    }
}
