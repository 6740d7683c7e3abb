/// The consumers whose position may be only on absent servers, for the streams of the server beside the agent. The agent
/// replaces no replica on those servers until an operator accepts the loss.
struct OfflineConsumers {
    /// Stands for the consumers of a stream while they are unknown.
    static let unknownKind: String = "unseen consumer"
    /// For ``ConsumerSearch/Finding/isBystander``. Its own server lists it, too.
    static let bystanderKind: String = "unreplicated consumer"
    /// How long a result stands: while it names a consumer, and while it names none.
    private static let lifetime: (some: Duration, none: Duration) = (.seconds(5), .seconds(60))
    /// After this time a poll leaves the other streams to the next one.
    private static let longestSearch: Duration = .seconds(1)
    /// How many consumers of one stream are listed.
    private static let mostFindings: Int = 100

    private struct Result {
        var absent: [String]
        var findings: [ConsumerSearch.Finding]
        var until: Duration
    }

    private var results: [GroupKey: Result] = [:]
    /// By server: the unreplicated, ephemeral consumers that it listed last. NATS cannot tell them from durable ones in the
    /// first minutes after a crash.
    private var ephemeral: [String: Set<GroupKey>] = [:]

    /// The watched groups, in order.
    mutating func groups(
        of streams: [GroupKey: StreamGroup], in census: Census, own: String, servers: Servers, names: inout ServerNames
    ) -> [WatchedGroup] {
        noteEphemeral(in: census, streams: streams)
        let earlier = results
        results = [:]
        for (key, stream) in streams where stream.group.leader != nil && stream.group.members[own] != nil {
            let absent = stream.group.members.keys.filter {
                stream.group.isLost($0) && census.reports[$0]?.streams[key] == nil
            }
            .sorted()
            guard !absent.isEmpty else { continue }
            let unknown = Result(absent: absent, findings: [ConsumerSearch.Finding(holders: absent)], until: .zero)
            results[key] = earlier[key].flatMap { $0.absent == absent ? $0 : nil } ?? unknown
        }
        search(in: census, servers: servers, names: &names)
        return results.sorted { $0.key < $1.key }.flatMap { key, result in
            result.findings.compactMap { group(for: $0, of: key, in: census) }.prefix(Self.mostFindings)
        }
    }

    private mutating func noteEphemeral(in census: Census, streams: [GroupKey: StreamGroup]) {
        ephemeral = ephemeral.filter { name, _ in streams.values.contains { $0.group.members[name] != nil } }
        for report in census.reports.values where !report.streams.isEmpty { ephemeral[report.name] = report.ephemeral }
    }

    /// Renews the results that have expired, the oldest first. One that cannot be renewed stands.
    private mutating func search(in census: Census, servers: Servers, names: inout ServerNames) {
        let began = servers.host.now
        var accounts = AccountConnections(servers)
        let due = results.filter { $0.value.until <= began && servers.users.accounts[$0.key.account] != nil }
        for (key, result) in due.sorted(by: { ($0.value.until, $0.key) < ($1.value.until, $1.key) })
        where servers.host.now < began + Self.longestSearch {
            let search = ConsumerSearch(key: key, absent: result.absent, census: census)
            let findings = try? accounts.findings(of: search, names: &names)
            let until = servers.host.now + (findings?.isEmpty == true ? Self.lifetime.none : Self.lifetime.some)
            let durable = findings?.filter { !isEphemeral($0, of: key) }
            results[key] = Result(absent: result.absent, findings: durable ?? result.findings, until: until)
        }
    }

    private func isEphemeral(_ finding: ConsumerSearch.Finding, of key: GroupKey) -> Bool {
        let consumer = GroupKey(account: key.account, stream: key.stream, consumer: finding.name)
        return !finding.isKnownDurable && finding.holders.contains { ephemeral[$0]?.contains(consumer) == true }
    }

    /// Nil if the group that a running server lists already shows the danger, or shows that there is none any more.
    private func group(for finding: ConsumerSearch.Finding, of key: GroupKey, in census: Census) -> WatchedGroup? {
        // No consumer has an asterisk in its name.
        let consumer = GroupKey(account: key.account, stream: key.stream, consumer: finding.name ?? "*")
        guard !finding.isBystander else {
            return WatchedGroup(
                kind: Self.bystanderKind, key: consumer.parts, group: Group(unreached: finding.holders),
                handsOver: false)
        }
        let isShown = census.reports.values.contains { report in
            report.consumers[consumer].map {
                $0.leader == report.name || 2 * finding.holders.count > $0.peers.count + 1
            } ?? false
        }
        guard !isShown else { return nil }
        return WatchedGroup(
            kind: finding.name == nil ? Self.unknownKind : WatchedGroup.consumerKind, key: consumer.parts,
            group: Group(unreached: finding.holders), handsOver: false, consumer: consumer)
    }
}
