/// The changes of one request. They share their connections, and their elections are held side by side.
///
/// Each request has connections of its own, because there may be hours between two.
final class ChangeBatch {
    /// How many changes one request may have.
    static let size: UInt64 = 50
    /// When the last change is begun, the last election, and the last move after one. The agent waits for 30 s.
    private static let limits: (changes: Duration, elections: Duration, moves: Duration) =
        (.seconds(8), .seconds(15), .seconds(22))
    /// For how long changes share what a server has said.
    private static let freshness = Duration.seconds(1)

    /// How far a change has got.
    enum Beginning {
        case over(Outcome)
        /// It goes on after an election, with that one's outcome; nil: no wanted leader was elected in time.
        case electing(Election, then: (Outcome?) throws(Failure) -> Outcome)
    }

    let servers: Servers
    private var names = ServerNames()
    /// By account; nil is the system account.
    private var connections: [String?: Connection] = [:]
    private var reports: [String: (report: ServerReport?, at: Duration)] = [:]
    private var totals: (census: Census, at: Duration)?
    private var streams: [String: (groups: [GroupKey: StreamGroup], at: Duration)] = [:]
    private var consumers: (census: Census, at: Duration)?
    /// By server and account.
    private var details: [[String]: (report: ServerReport?, at: Duration)] = [:]
    private var searches: AccountConnections
    private var versions: [String]?
    /// The accounts whose users have been allowed to remove a peer.
    private var removers: Set<String> = []

    init(_ servers: Servers) { (self.servers, searches) = (servers, AccountConnections(servers)) }

    /// Begins changes. Returns one outcome for each, in their order.
    func begin(_ requests: [JSON]) -> [Outcome] {
        var outcomes = [Outcome](
            repeating: .unavailable("NATS took too long for the other changes"), count: requests.count)
        var waiting: [(place: Int, election: Election, then: (Outcome?) throws(Failure) -> Outcome)] = []
        let began = servers.host.now
        names.meet(requests.flatMap { $0["now"].texts + $0["becomes"].texts })
        for (place, request) in requests.enumerated() where servers.host.now < began + Self.limits.changes {
            do throws(Failure) {
                switch try StreamChange(request, in: self).begin() {
                case .over(let outcome): outcomes[place] = outcome
                case .electing(let election, let then): waiting.append((place, election, then))
                }
            } catch {
                outcomes[place] = fail(error)
            }
        }
        let deadline = began + Self.limits.elections
        for name in Set(waiting.map(\.election.key.account)).sorted() where servers.host.now < deadline {
            let own = waiting.filter { $0.election.key.account == name }
            var done = 0
            do throws(Failure) {
                guard let account = try account(name) else { continue }
                let results = try Election.hold(
                    own.map(\.election), through: account, until: deadline, on: servers.host)
                // An election can end sooner than a report expires.
                reports = [:]
                for (change, result) in zip(own, results) where servers.host.now < began + Self.limits.moves {
                    outcomes[change.place] = try change.then(result)
                    done += 1
                }
            } catch {
                for change in own[done...] { outcomes[change.place] = fail(error) }
            }
        }
        return outcomes
    }

    /// A connection that fails is not used again.
    private func fail(_ failure: Failure) -> Outcome {
        connections = [:]
        return .failed(failure.description)
    }

    /// ``Servers/system()``
    func system() throws(Failure) -> Connection {
        if let connection = connections[nil] { return connection }
        let connection = try servers.system()
        connections[nil] = connection
        return connection
    }

    /// ``Servers/account(_:)``
    func account(_ name: String) throws(Failure) -> Connection? {
        if connections[name] == nil { connections[name] = try servers.account(name) }
        return connections[name]
    }

    /// Another server's report; nil if that server does not answer.
    func report(of name: String) throws(Failure) -> ServerReport? {
        if let known = reports[name], servers.host.now < known.at + Self.freshness { return known.report }
        let found = try ask(name, for: [])
        reports[name] = (found, servers.host.now)
        return found
    }

    /// The same with the streams and consumers of an account.
    func consumers(on name: String, of account: String) throws(Failure) -> ServerReport? {
        if let known = details[[name, account]], servers.host.now < known.at + Self.freshness { return known.report }
        let found = try ask(name, for: Census.Detail.consumers.fields + [("account", .text(account))])
        details[[name, account]] = (found, servers.host.now)
        return found
    }

    /// A server's replica of a stream at this moment; nil if it has none, or does not answer.
    func replica(of key: GroupKey, on name: String) throws(Failure) -> ServerReport.Stream? {
        try ask(name, for: Census.Detail.streams(account: key.account).fields)?.streams[key]
    }

    /// ``Greeting/unsafeMoves(among:)`` for the servers that respond.
    ///
    /// - Parameter going: a server that leaves a stream, and may be dead.
    func unsafeMoves(leaving going: String) throws(Failure) -> String? {
        if versions == nil { versions = try census(dead: going).reports.values.map(\.version) }
        return Greeting.unsafeMoves(among: versions ?? [])
    }

    /// Whether an account's user has the permission for `peer-remove`. NATS rejects the request, which names no peer.
    func mayRemovePeers(of key: GroupKey, through account: Connection) throws(Failure) -> Bool {
        guard !removers.contains(key.account) else { return true }
        _ = try account.request(Subject.removePeer(key))
        do {
            try account.flush()
        } catch {
            guard error.isForbidden else { throw error }
            return false
        }
        removers.insert(key.account)
        return true
    }

    private func ask(_ name: String, for fields: [(String, JSONValue)]) throws(Failure) -> ServerReport? {
        let system = try system()
        // Every server answers whose name contains this one.
        let request = try system.request(
            Subject.everyServer("JSZ"),
            .object([("server_name", .text(name)), ("domain", JSONValue(system.greeting.domain))] + fields))
        var found: ServerReport?
        while found == nil, let answer = try system.answer(to: request, within: .seconds(2)) {
            found = ServerReport(answer).flatMap { $0.name == name ? $0 : nil }
        }
        return found
    }

    /// The reports of all servers, without their streams.
    ///
    /// - Parameter dead: a server that the agent has found dead.
    func census(dead: String) throws(Failure) -> Census {
        if let totals, servers.host.now < totals.at + Self.freshness { return totals.census }
        let census: Census = try Census(.totals, through: try system(), absent: [dead])
        totals = (census, servers.host.now)
        return census
    }

    /// How many consumers of a stream have a replica on a server that responds.
    ///
    /// - Parameter dead: a server that the agent has found dead.
    func reachedConsumers(of key: GroupKey, dead: String) throws(Failure) -> Int {
        Set(try consumerCensus(dead: dead).copies(of: key).flatMap(\.consumerNames)).count
    }

    /// The reports of all servers, with their consumers unless these are too many.
    ///
    /// - Parameter dead: a server that the agent has found dead.
    func consumerCensus(dead: String) throws(Failure) -> Census {
        if let consumers, servers.host.now < consumers.at + Self.freshness { return consumers.census }
        let totals: Census = try census(dead: dead)
        guard totals.consumerCount <= Lookout.mostConsumers else { return totals }
        let census: Census = try Census(.consumers, through: try system(), agents: [], absent: [dead])
        consumers = (census, servers.host.now)
        return census
    }

    func findings(of search: ConsumerSearch) throws(Failure) -> [ConsumerSearch.Finding] {
        try searches.findings(of: search, names: &names)
    }

    func name(of peer: RaftView.Peer) -> String { names.name(of: peer) }

    /// A stream as its servers list it; nil if none does.
    func stream(_ key: GroupKey) throws(Failure) -> StreamGroup? {
        if let known = streams[key.account], servers.host.now < known.at + Self.freshness { return known.groups[key] }
        let system = try system()
        let census = try Census(.streams(account: key.account), through: system, agents: [])
        names.meet(census.reports.keys)
        let groups = StreamGroup.all(in: census, own: system.name, names: &names)
        streams[key.account] = (groups, servers.host.now)
        return groups[key]
    }
}
