/// Answers looks, over one connection that stays open.
struct Lookout {
    /// With more replicas of consumers, the answers would come near the 64 MiB at which a server disconnects its client.
    static let mostConsumers: UInt64 = 30_000
    /// NATS ends a move within a second or two after the copy, unless it waits for a consumer.
    private static let longestEndOfMove = Duration.seconds(5)
    /// How long a poll waits for a follower: if the data was in flight at the previous poll, and if there is no such poll.
    private static let patience = (afterPoll: Duration.seconds(1), alone: Duration.seconds(2))
    /// After this time a poll stops waiting for followers. The agent gives it 10 s.
    private static let longestWait = Duration.seconds(4)
    /// How long to wait before repeating a request whose answers may show only a passing state.
    static let repeatDelay = Duration.milliseconds(100)

    private let servers: Servers
    private(set) var connection: Connection?
    private var names = ServerNames()
    private var agents: Set<String>?
    /// The servers that did not respond to the last request.
    private var absentees: Set<String> = []
    private var listing: Listing?
    /// The servers that NATS was asked to move replicas away from.
    private var leaving: [GroupKey: String] = [:]
    /// Since when a move has only had to remove members that are not reached.
    private var waitingSince: [GroupKey: Duration] = [:]
    private var arrivals = Arrivals()
    private var silences = SilenceWatch()
    private var gaps = GapWatch()
    private var followers = FollowerWatch()
    private var figures = Figures()
    private var quorums = Quorums()
    private var limits = Limits()
    private var writeErrors: WriteErrors = WriteErrors()
    private var offline = OfflineStreams()
    private var offlineConsumers: OfflineConsumers = OfflineConsumers()
    private var metaMembers: [String] = []
    private var consumerCount: UInt64?
    private var restsUntil = Duration.zero

    init(_ servers: Servers) { self.servers = servers }

    private var now: Duration { servers.host.now }

    /// - Parameter known: the servers that have or had an agent.
    mutating func look(contract: UInt64, isFresh: Bool, known: [String]) throws(Failure) -> JSONValue {
        if Set(known) != agents { (agents, listing) = (Set(known), nil) }
        if isFresh { absentees = [] }
        names.meet(known)
        do throws(Failure) {
            let connection = try connect()
            guard now >= restsUntil || connection.greeting.isLeaving else {
                throw Failure.timeout(
                    "\(connection.name) did not report its JetStream state in time; backing off")
            }
            let (census, meta, listing) = try survey(through: connection, isFresh: isFresh)
            if let meta, meta.group.leader != nil { metaMembers = meta.group.members.keys.sorted() }
            var look = Look(connection: connection, servers: servers, census: census, listing: listing, meta: meta)
            look.isRemovalUnsafe = limits.isRemovalUnsafe
            look.areQuorumsUnknown = quorums.areUnknown
            look.writeAlarm = writeErrors.alarm(of: connection.name)
            look.offline = offline.groups(
                besides: listing.streams, of: census, meta: meta, servers: servers, isFresh: isFresh)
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
    /// the same servers answer a short question, and the followers of the own server's leaders keep up.
    private mutating func survey(
        through connection: Connection, isFresh: Bool
    ) throws(Failure) -> (Census, meta: WatchedGroup?, Listing) {
        if let listing, !isFresh, now < listing.end(hasNews: connection.hasNews) {
            let census = try ask(.totals, through: connection)
            var meta = WatchedGroup.meta(in: census, own: connection.name, known: metaMembers, names: &names)
            if Set(census.reports.keys) == listing.servers, listing.isLeaving == connection.greeting.isLeaving,
                let own = Census.leaders(through: connection, withConsumers: listing.consumers?.isEmpty == false),
                followers.confirm(by: own, meta: &meta, in: census, names: &names)
            {
                return (census, meta, listing)
            }
        }
        if consumerCount == nil { _ = try ask(.totals, through: connection) }
        let listsConsumers = consumerCount ?? 0 <= Self.mostConsumers
        let (taken, own) = (now, connection.name)
        listing = nil
        noteMoves(in: connection.takeNotices())
        var sample = try settledSample(through: connection, listsConsumers, isFresh: isFresh)
        let census = sample.census
        arrivals.mark(&sample.streams, by: census, at: taken)
        silences.mark(&sample, at: taken)
        var streams = sample.streams
        leaving = leaving.filter { streams[$0.key] != nil }
        gaps.mark(&streams, by: census, at: taken)
        figures.update(&streams, by: census, isFresh: isFresh, at: taken)
        releaseStuckMoves(in: &streams)
        if let report = census.reports[own] {
            writeErrors.update(of: [report], through: connection, at: taken)
            quorums.update(by: census, through: connection, isFresh: isFresh, at: taken)
            for key in streams.keys where quorums[key] != nil { streams[key]?.needs = quorums[key] }
        }
        let stranded = offlineConsumers.groups(of: streams, in: census, own: own, servers: servers, names: &names)
        let replaced = Set(stranded.map(\.consumer))
        let consumers = sample.consumers?.filter { !replaced.contains($0.consumer) }.map { consumer in
            var consumer = consumer
            consumer.needs = consumer.consumer.flatMap { quorums[$0] } ?? consumer.needs
            return consumer
        }
        let limits = limits.mark(
            &streams, by: census, servers: servers, greeting: connection.greeting, isFresh: isFresh)
        var listing = Listing(
            streams: streams, consumers: consumers, limits: limits, of: census, greeting: connection.greeting,
            taken: taken)
        listing.procedures =
            GroupRecovery(census: census, streams: streams, strays: quorums.strays, greeting: connection.greeting)
            .procedures
        listing.offlineConsumers = stranded.map(\.value)
        self.listing = listing
        return (census, sample.meta, listing)
    }

    /// Lists the groups, and lists them again for a moment while one may only be waiting for data in flight, changing its
    /// leader, or being created or deleted. Servers answer at different moments, so any of these can look like a loss.
    private mutating func settledSample(
        through connection: Connection, _ listsConsumers: Bool, isFresh: Bool
    ) throws(Failure) -> Sample {
        let (began, own) = (now, connection.name)
        var followers = followers
        followers.begin(isFresh: isFresh, at: began)
        let patience = followers.hasPreviousPoll ? Self.patience.afterPoll : Self.patience.alone
        var (pause, deadline): (Duration, Duration?) = (Self.repeatDelay, nil)
        var earlier: Sample?
        while true {
            let census = try ask(listsConsumers ? .consumers : .streams(), through: connection)
            var sample = Sample(
                census: census,
                streams: StreamGroup.all(in: census, own: own, names: &names, ends: followers.ends, leaving: leaving),
                meta: WatchedGroup.meta(in: census, own: own, known: metaMembers, names: &names),
                consumers: listsConsumers
                    ? WatchedGroup.consumers(in: census, own: own, users: servers.users, names: &names) : nil)
            // However slow a listing is, a fresh poll needs a second one, or no server with a busy stream could stop.
            let end = deadline ?? max(min(now + patience, began + Self.longestWait), isFresh ? now + pause : now)
            followers.mark(&sample, names: &names)
            // A stop relies on the latest sample alone.
            if let earlier, !isFresh { sample.merge(earlier, isKnown: followers.knows) }
            guard followers.maySettle(sample), now < end else {
                followers.end(with: sample, names: &names)
                self.followers = followers
                return sample
            }
            servers.host.sleep(for: min(pause, max(.zero, end - now)))
            (pause, deadline, earlier) = (pause * 2, end, sample)
        }
    }

    private mutating func ask(_ detail: Census.Detail, through connection: Connection) throws(Failure) -> Census {
        do {
            let census = try Census(detail, through: connection, agents: agents, absent: absentees)
            names.meet(census.reports.keys)
            (consumerCount, absentees) = (census.consumerCount, census.absentees)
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
