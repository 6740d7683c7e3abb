/// The reports of all servers with JetStream that answer the server beside the agent.
struct Census {
    /// What the servers are asked to list.
    enum Detail {
        case totals
        /// The streams of one account, or of all.
        case streams(account: String? = nil)
        case consumers
        /// The groups that a server leads, without their configuration. NATS leaves out the other streams only together
        /// with their consumers, and only since 2.10.
        case leaders(withConsumers: Bool)

        var fields: [(String, JSONValue)] {
            // Without a limit a server lists 1,024 accounts.
            let streams: [(String, JSONValue)] = [("accounts", true), ("limit", .number(1_000_000)), ("streams", true)]
            return switch self {
            case .totals: []
            case .streams(let account): streams + [("config", true), ("account", JSONValue(account))]
            case .consumers: streams + [("config", true), ("consumer", true)]
            case .leaders(let withConsumers): streams + [(withConsumers ? "consumer" : "stream_leader_only", true)]
            }
        }
    }

    /// NATS places nothing on a server with this tag.
    static let barringTag = "!jetstream"
    static let mostAnswers = 4096
    /// The most bytes of all answers together.
    private static let largestSize = 1 << 30

    /// By the server's name.
    private(set) var reports: [String: ServerReport] = [:]
    /// The servers that have sent any response, even without JetStream or the details.
    private(set) var respondents: Set<String> = []
    /// The members of the meta group that have sent none.
    private(set) var absentees: Set<String> = []
    /// The bytes of all answers.
    private(set) var size = 0
    /// The servers of the clusters that have no agent. They are not asked for their streams.
    private(set) var outsiders: Set<String> = []
    /// Whether a server has answered the short question, and not the one for the details.
    private(set) var lacksDetails = false
    /// Whether servers of several clusters have answered.
    private var isSupercluster = false
    /// Whether one of the servers has ``barringTag``.
    private var hasBarred = false
    private var answerCount = 0

    /// Asks all servers of the domain a short question, and then those that matter for the details. A long answer would
    /// make the server of another domain lose its leaf node's connection.
    ///
    /// - Parameter agents: the servers that have agents. Only their clusters and the own one matter; nil: all do.
    /// - Parameter absent: servers that are known to be down. They are not awaited until the meta leader hears from them.
    ///   A leader that was elected after their end reports them neither as silent nor, for minutes, as offline.
    init(
        _ detail: Detail, through connection: Connection, agents: Set<String>? = nil, absent: Set<String> = []
    ) throws(Failure) {
        absentees = absent
        reports = try collect([], from: nil, through: connection)
        absentees = Set(reports.values.flatMap { $0.meta?.peers.map(\.name) ?? [] }).subtracting(respondents)
        isSupercluster = Set(reports.values.compactMap(\.cluster)).count > 1
        hasBarred = reports.values.contains { $0.tags.contains(Self.barringTag) }
        let inside = Set(reports.values.filter { agents?.contains($0.name) ?? true }.map(\.cluster))
            .union([connection.greeting.cluster])
        outsiders = Set(reports.values.filter { !inside.contains($0.cluster) }.map(\.name))
        if case .totals = detail { return }
        let clusters = Dictionary(grouping: ordered.filter { !outsiders.contains($0.name) }) { report in
            report.cluster.map { ["cluster", $0] } ?? ["server_name", report.name]
        }
        for (filter, servers) in clusters.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }) {
            let names = Set(servers.map(\.name))
            let fields = detail.fields + [(filter[0], .text(filter[1])), ("exact_match", true)]
            let detailed = try collect(fields, from: names, through: connection)
            for name in names { reports[name] = detailed[name] }
            if !names.isSubset(of: detailed.keys) { lacksDetails = true }
        }
    }

    /// The answers to one request.
    ///
    /// - Parameter servers: those that are to answer; nil: all that the meta group's leader hears from.
    private mutating func collect(
        _ fields: [(String, JSONValue)], from servers: Set<String>?, through connection: Connection
    ) throws(Failure) -> [String: ServerReport] {
        let domain = connection.greeting.domain
        let request = try connection.request(
            Subject.everyServer("JSZ"), .object(fields + [("domain", JSONValue(domain))]))
        // A server that is about to end is silent.
        var hasOwnAnswer = connection.greeting.isLeaving || servers?.contains(connection.name) == false
        var (awaited, found): (Set<String>?, [String: ServerReport]) = (servers, [:])
        // With thousands of streams a busy server takes its time. Others may be away.
        var patience: Duration { .seconds(hasOwnAnswer && (servers == nil || !found.isEmpty) ? 1 : 6) }
        while let answer = try connection.answer(to: request, within: patience) {
            (answerCount, size) = (answerCount + 1, size + answer.size)
            guard answerCount <= Self.mostAnswers * (servers == nil ? 1 : 2), size <= Self.largestSize else {
                throw Failure("the servers sent more than \(Self.mostAnswers) responses, or more than 1 GiB")
            }
            guard let report = ServerReport(answer) else { continue }
            respondents.insert(report.name)
            if report.name == connection.name {
                hasOwnAnswer = true
                if report.hasJetStream, report.meta == nil, report.cluster == nil { awaited = servers ?? [] }
            }
            if report.hasJetStream, report.domain == domain {
                found[report.name] = report
                // Only the leader of the meta group knows all servers, and which of them are away.
                if servers == nil, let meta = report.meta, meta.leader == report.name {
                    awaited = Set(meta.peers.filter(mayRespond).map(\.name))
                }
            }
            if hasOwnAnswer, awaited?.allSatisfy({ found[$0] != nil }) == true { break }
        }
        guard hasOwnAnswer else {
            throw .timeout(
                "\(connection.name) did not report its JetStream state: it is overloaded, or the first user is not in the system account"
            )
        }
        return found
    }

    private func mayRespond(_ peer: RaftView.Peer) -> Bool {
        peer.hasJoined ? !peer.isSilent : !peer.isOffline && !absentees.contains(peer.name)
    }

    /// Asks only the server beside the agent about the groups that it leads; nil if it does not answer in time.
    static func leaders(through connection: Connection, withConsumers: Bool) -> ServerReport? {
        let fields = Detail.leaders(withConsumers: withConsumers).fields
        let subject = Subject.server(connection.greeting.id, "JSZ")
        return (try? connection.ask(subject, .object(fields), within: .seconds(1))).flatMap(ServerReport.init)
    }

    /// The reports in the order of the servers' names.
    var ordered: [ServerReport] { reports.values.sorted { $0.name < $1.name } }

    /// The replicas of a stream on the servers that have answered.
    func copies(of key: GroupKey) -> [ServerReport.Stream] { reports.values.compactMap { $0.streams[key] } }

    /// The value of `unsafeMoves`.
    func unsafeMoves(contract: UInt64) -> JSONValue {
        JSONValue(Greeting.unsafeMoves(among: reports.values.map(\.version))).only(if: contract >= 10)
    }

    /// The cluster's name. A supercluster has none that all of its servers share.
    func cluster(of connection: Connection) -> String? {
        guard let name = connection.greeting.cluster else { return "\(connection.name) alone" }
        return reports.values.allSatisfy { $0.cluster == name } ? name : nil
    }

    /// The tags that stand for NATS's own rules. Streams require them, and only fitting servers have them: one keeps a
    /// stream in its cluster of a supercluster, the other one off the servers that take no streams.
    func tags(ofCluster name: String?, isBarred: Bool = false) -> [String] {
        let home = isSupercluster ? name.map { "in cluster \($0)" } : nil
        return [home, hasBarred && !isBarred ? "not \(Self.barringTag)" : nil].compactMap(\.self)
    }

    /// The tags that streams can require of a server, in order.
    func tags(of report: ServerReport) -> [String] {
        Set(report.tags + tags(ofCluster: report.cluster, isBarred: report.tags.contains(Self.barringTag))).sorted()
    }

    /// How many replicas of consumers the servers hold, apart from the outsiders.
    var consumerCount: UInt64 {
        reports.values.reduce(0) { $0 + (outsiders.contains($1.name) ? 0 : min($1.consumerCount, UInt64(UInt32.max))) }
    }
}
