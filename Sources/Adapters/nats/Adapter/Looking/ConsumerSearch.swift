/// Finds the consumers of a stream whose position may be only on some absent servers.
///
/// No other server lists such a consumer. But the meta group still has its name, and tells a user of the account. So the search
/// needs no memory of the time before the failure.
struct ConsumerSearch {
    struct Finding {
        /// Nil if the consumers cannot be listed.
        var name: String?
        /// The absent servers that have it, or may have it.
        var holders: [String]
        /// False until NATS shows its configuration, about three minutes after a crash.
        var isKnownDurable: Bool = false
        /// Whether a running server has it, and only the removal of the holders would reset it.
        var isBystander: Bool = false
    }

    private static let patience: Duration = .seconds(1)
    /// The most consumers that are read of one stream.
    private static let mostConsumers: UInt64 = 100_000

    let key: GroupKey
    /// Members of the stream, in order.
    let absent: [String]
    /// A listing of the consumers, if they are few enough.
    let census: Census
    /// Whether `peer-remove` follows in any case. Otherwise it does only if a move cannot end.
    var removesPeer: Bool = false

    /// The finding for a stream whose consumers are unknown.
    var unknown: Finding { Finding(holders: absent) }

    /// - Parameter mayList: false if the user may ask only for the number of consumers.
    func findings(through account: Connection, mayList: Bool, names: inout ServerNames) throws(Failure) -> [Finding] {
        let listed = Set(census.copies(of: key).flatMap(\.consumerNames))
        let leaderless = leaderless(among: listed, names: &names)
        guard mayList else {
            let count = try ask(Subject.info(key), [:], through: account)["state"]["consumer_count"].number
            return leaderless + (count ?? .max > listed.count ? [unknown] : bystanders(isMoveBlocked: false))
        }
        let all = try pages(of: Subject.consumerNames(key), through: account).flatMap { $0["consumers"].texts }
        let unlisted = Set(all).subtracting(listed).sorted()
        let seen = leaderless + bystanders(isMoveBlocked: !unlisted.isEmpty)
        guard !unlisted.isEmpty else { return seen }
        guard let durable = offlineDurables(through: account, names: &names) else {
            return seen + unlisted.map { Finding(name: $0, holders: absent) }
        }
        return seen + durable.filter { $0.name.map(listed.contains) == false }
    }

    /// Before 2.15, `peer-remove` gives every durable consumer other servers, and an unreplicated one can lose its position
    /// on the way. A repair needs it if any consumer blocks the move, or if NATS has forgotten the server's name.
    private func bystanders(isMoveBlocked: Bool) -> [Finding] {
        let isForgotten = absent.contains { name in census.metaPeer(name).map { $0.name != name } ?? false }
        guard census.metaLeader?.plansMembership != true, removesPeer || isMoveBlocked || isForgotten else { return [] }
        guard census.consumerCount <= Lookout.mostConsumers else { return [unknown] }
        let names = census.reports.values.flatMap { $0.unreplicatedConsumers(of: key) }.compactMap { $0["name"].text }
        return Set(names).sorted().map { Finding(name: $0, holders: absent, isKnownDurable: true, isBystander: true) }
    }

    /// The durable consumers that a running server lists, although a majority of their replicas is absent. One that is being
    /// moved has a member that may still be empty.
    private func leaderless(among listed: Set<String>, names: inout ServerNames) -> [Finding] {
        let reports = census.ordered
        return listed.sorted().compactMap { name in
            let consumer = GroupKey(account: key.account, stream: key.stream, consumer: name)
            guard !reports.contains(where: { $0.consumers[consumer]?.leader == $0.name }),
                let report = reports.first(where: { $0.consumers[consumer] != nil }),
                let raft = report.consumers[consumer]
            else { return nil }
            let holders = raft.peers.map { names.name(of: $0) }.filter(absent.contains).sorted()
            guard holders.count > (raft.wants ?? 1) / 2,
                report.configuration(of: consumer)?["durable_name"].exists == true
            else { return nil }
            return Finding(name: name, holders: holders, isKnownDurable: true)
        }
    }

    /// The durable consumers whose servers NATS has marked as offline; nil if it cannot describe every consumer. Before that
    /// mark, it waits 4 s for their answers.
    private func offlineDurables(through account: Connection, names: inout ServerNames) -> [Finding]? {
        guard absent.allSatisfy({ census.metaPeer($0)?.isOffline == true }),
            let pages = try? pages(of: Subject.consumerList(key), through: account)
        else { return nil }
        // NATS lists an offline consumer without its name, and also among the missing ones.
        let offline = pages.flatMap { Array($0["consumers"].elements) }.filter { $0["name"].text ?? "" == "" }
        guard offline.count == pages.reduce(0, { $0 + $1["missing"].texts.count }) else { return nil }
        return offline.compactMap { consumer in
            let holders = RaftView(consumer["cluster"], of: "").peers.map { names.name(of: $0) }.filter(absent.contains)
            guard let name = consumer["config"]["durable_name"].text, !holders.isEmpty else { return nil }
            return Finding(name: name, holders: holders.sorted(), isKnownDurable: true)
        }
    }

    private func pages(of subject: String, through account: Connection) throws(Failure) -> [JSON] {
        var (pages, offset): ([JSON], UInt64) = ([], 0)
        while true {
            let page = try ask(subject, ["offset": .number(offset)], through: account)
            guard let total = page["total"].number, total <= Self.mostConsumers else {
                throw Failure("NATS did not list the consumers of \(key.stream)")
            }
            pages.append(page)
            offset += min(max(1, page["limit"].number ?? total), Self.mostConsumers)
            if offset >= total { return pages }
        }
    }

    private func ask(_ subject: String, _ body: JSONValue, through account: Connection) throws(Failure) -> JSON {
        let answer = try account.ask(subject, body, within: Self.patience)
        guard !answer["error"].exists else {
            throw Failure(answer["error"]["description"].text ?? "NATS gave no reason")
        }
        return answer
    }
}

extension Census {
    var metaLeader: ServerReport? { reports.values.first { $0.meta?.leader == $0.name } }

    /// A server as the leader of the meta group sees it.
    func metaPeer(_ name: String) -> RaftView.Peer? {
        let id = ServerNames.id(of: name)
        return metaLeader?.meta?.peers.first { $0.id == id || $0.name == name }
    }
}

extension Failure {
    /// Whether the user may not publish to the request's subject.
    var isForbidden: Bool { description.contains("Violation for Publish") }
}
