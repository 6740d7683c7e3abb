/// Answers looks, over one connection that stays open.
struct Lookout {
    /// With more replicas of consumers, the answers would come near the 64 MiB at which a server disconnects its client.
    static let mostConsumers: UInt64 = 30_000
    /// NATS ends a move within a second or two after the copy, unless it waits for a consumer.
    private static let longestEndOfMove = Duration.seconds(5)
    /// Messages and Raft entries that are older than this are no longer on their way to a replica.
    static let longestTransit = Duration.seconds(60)
    /// How long to wait before repeating a request whose answers may show only a passing state.
    private static let repeatDelay = Duration.milliseconds(100)

    private let servers: Servers
    private var connection: Connection?
    private var names = ServerNames()
    private var agents: Set<String>?
    private var listing: Listing?
    /// The last message of each stream in the last listing, if its leader has answered. A new replica has none yet.
    private var ends: [GroupKey: UInt64] = [:]
    private var endsTakenAt = Duration.zero
    /// The servers that NATS was asked to move replicas away from.
    private var leaving: [GroupKey: String] = [:]
    /// Since when a move has only had to remove members that are not reached.
    private var waitingSince: [GroupKey: Duration] = [:]
    private var arrivals = Arrivals()
    private var gaps = GapWatch()
    private var metaStalls = StallWatch()
    private var consumerStalls = StallWatch()
    private var figures = Figures()
    private var quorums = Quorums()
    private var limits = Limits()
    private var offline = OfflineStreams()
    private var metaMembers: [String] = []
    private var metaLeader: String?
    private var consumerCount: UInt64?
    private var restsUntil = Duration.zero

    init(_ servers: Servers) { self.servers = servers }

    private var now: Duration { servers.host.now }

    /// - Parameter known: the servers that have or had an agent. Only agents with contract 5 tell.
    mutating func look(contract: UInt64, isFresh: Bool, known: [String]) throws(Failure) -> JSONValue {
        if contract >= 5, Set(known) != agents { (agents, listing) = (Set(known), nil) }
        names.meet(known)
        do throws(Failure) {
            let connection = try connect()
            guard now >= restsUntil || connection.greeting.isLeaving else {
                throw Failure.timeout(
                    "\(connection.name) did not report its JetStream state in time; backing off")
            }
            let (census, listing) = try survey(through: connection, contract: contract, isFresh: isFresh)
            var meta = WatchedGroup.meta(in: census, own: connection.name, known: metaMembers, names: &names)
            meta = metaStalls.mark(meta.map { [$0] } ?? [], by: census, names: &names, at: now).first
            if let meta, meta.group.leader != nil { metaMembers = meta.group.members.keys.sorted() }
            var look = Look(connection: connection, servers: servers, census: census, listing: listing, meta: meta)
            look.isRemovalUnsafe = limits.isRemovalUnsafe
            look.areQuorumsUnknown = quorums.areUnknown
            if contract >= 3 {
                look.offline = offline.groups(besides: listing.streams, of: census, meta: meta, servers: servers)
            }
            return try look.value(contract: contract)
        } catch {
            // To ask an overloaded server again makes it worse. The connection stays: a server that is about to end does so
            // at once when its last client has gone.
            if error.isTimeout, now >= restsUntil { restsUntil = now + .seconds(5) }
            throw error
        }
    }

    /// The connection, or a new one if it has ended.
    private mutating func connect() throws(Failure) -> Connection {
        if let connection, (try? connection.listen()) != nil { return connection }
        (connection, listing) = (nil, nil)
        let connection = try servers.system()
        try connection.subscribe(to: Subject.streamAdvisories)
        try connection.subscribe(to: Subject.moves + "*.*")
        self.connection = connection
        return connection
    }

    /// Asks the servers. To list thousands of streams costs them much, so the last listing stands in while it is recent,
    /// and while the same servers answer a short question.
    private mutating func survey(
        through connection: Connection, contract: UInt64, isFresh: Bool
    ) throws(Failure) -> (Census, Listing) {
        if let listing, !isFresh, listing.contract == contract, now < listing.end(hasNews: connection.hasNews) {
            let census = try ask(.totals, through: connection)
            if Set(census.reports.keys) == listing.servers, listing.isLeaving == connection.greeting.isLeaving {
                return (census, listing)
            }
        }
        if contract >= 3, consumerCount == nil { _ = try ask(.totals, through: connection) }
        let listsConsumers = contract >= 3 && consumerCount ?? 0 <= Self.mostConsumers
        let (taken, own) = (now, connection.name)
        listing = nil
        noteMoves(in: connection.takeNotices())
        var (census, streams) = try listStreams(listsConsumers ? .consumers : .streams(), through: connection)
        leaving = leaving.filter { streams[$0.key] != nil }
        arrivals.mark(&streams, by: census, at: taken)
        gaps.mark(&streams, by: census, at: taken)
        figures.update(&streams, by: census, isFresh: isFresh, at: taken)
        releaseStuckMoves(in: &streams)
        if contract >= 3, let report = census.reports[own] {
            quorums.update(for: report, through: connection, isFresh: isFresh, at: taken)
            for key in streams.keys where quorums[key] != nil { streams[key]?.needs = quorums[key] }
        }
        var consumers: [WatchedGroup]?
        if listsConsumers {
            let listed = WatchedGroup.consumers(
                in: census, own: own, isForAll: contract >= 5, quorums: quorums, users: servers.users, names: &names)
            consumers = consumerStalls.mark(listed, by: census, names: &names, at: taken)
        }
        let limits =
            contract >= 5 ? limits.mark(&streams, by: census, servers: servers, greeting: connection.greeting) : .absent
        let listing = Listing(
            streams: streams, consumers: consumers, limits: limits, of: census, greeting: connection.greeting,
            contract: contract, taken: taken)
        self.listing = listing
        return (census, listing)
    }

    /// Only an earlier listing tells a follower's lag from messages in transit. Without one, a quick listing that shows
    /// any lag is repeated.
    private mutating func listStreams(
        _ detail: Census.Detail, through connection: Connection
    ) throws(Failure) -> (Census, [GroupKey: StreamGroup]) {
        let began = now
        let census = try ask(detail, through: connection)
        if began - endsTakenAt >= Self.longestTransit { ends = [:] }
        let isFirst = ends.isEmpty
        let streams = StreamGroup.all(in: census, own: connection.name, names: &names, ends: ends, leaving: leaving)
        ends = streams.compactMapValues { $0.group.leader == nil ? nil : $0.end }
        endsTakenAt = began
        guard isFirst, !ends.isEmpty, now - began < .seconds(1),
            streams.values.contains(where: { $0.group.members.values.contains { $0 ?? 0 > 0 } })
        else { return (census, streams) }
        servers.host.sleep(for: Self.repeatDelay)
        return try listStreams(detail, through: connection)
    }

    /// Servers answer at different moments, so a transfer of the meta group's leadership can look like a lost quorum. A
    /// quick census that shows the end of a leadership is repeated.
    private mutating func ask(_ detail: Census.Detail, through connection: Connection) throws(Failure) -> Census {
        do {
            let began = now
            var census = try Census(detail, through: connection, agents: agents)
            if let metaLeader, census.metaLeader != metaLeader, now - began < .seconds(2) {
                servers.host.sleep(for: Self.repeatDelay)
                census = try Census(detail, through: connection, agents: agents)
            }
            metaLeader = census.metaLeader
            names.meet(census.reports.keys)
            consumerCount = census.consumerCount
            return census
        } catch {
            if !error.isTimeout { (self.connection, consumerCount) = (nil, nil) }
            throw error
        }
    }

    private mutating func noteMoves(in notices: [(subject: String, payload: [UInt8])]) {
        for (subject, payload) in notices where subject.hasPrefix(Subject.moves) {
            let parts = subject.dropFirst(Subject.moves.count).split(separator: ".").map(String.init)
            guard parts.count == 2, let server = JSON(payload)?["server"].text else { continue }
            leaving[GroupKey(account: parts[0], stream: parts[1])] = server
        }
    }

    /// NATS ends a move only after all consumers have left the old server, and a consumer whose only replica is on a dead
    /// server never does. Such a move is shown without `becomes`, so that the agent stops waiting and drops the dead member.
    private mutating func releaseStuckMoves(in streams: inout [GroupKey: StreamGroup]) {
        let (earlier, now) = (waitingSince, now)
        waitingSince = [:]
        for key in streams.filter(\.value.onlyHasToDropTheLost).keys {
            let since = earlier[key] ?? now
            waitingSince[key] = since
            if now - since >= Self.longestEndOfMove { streams[key]?.becomes = nil }
        }
    }
}
