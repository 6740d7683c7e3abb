/// The reports of all servers with JetStream that answer the server beside the agent.
struct Census {
    /// What the servers are asked to list.
    enum Detail {
        case totals
        /// The streams of one account, or of all.
        case streams(account: String? = nil)
        case consumers

        var request: JSONValue {
            // Without a limit a server lists 1,024 accounts.
            let streams: [(String, JSONValue)] = [
                ("accounts", true), ("limit", .number(1_000_000)), ("streams", true), ("config", true),
            ]
            return switch self {
            case .totals: [:]
            case .streams(let account): .object(streams + [("account", JSONValue(account))])
            case .consumers: .object(streams + [("consumer", true)])
            }
        }
    }

    static let mostAnswers = 4096
    /// The most bytes of all answers together.
    private static let largestSize = 1 << 30

    /// By the server's name.
    private(set) var reports: [String: ServerReport] = [:]
    /// The bytes of all answers.
    private(set) var size = 0
    /// Whether servers of several clusters have answered.
    private var isSupercluster = false

    init(_ detail: Detail, through connection: Connection) throws(Failure) {
        let request = try connection.request(Subject.everyServer("JSZ"), detail.request)
        // A server that is about to end is silent.
        var hasOwnAnswer = connection.greeting.isLeaving
        var (awaited, count): (Set<String>?, Int) = (nil, 0)
        // With thousands of streams a busy server takes its time. Others may be away.
        while let answer = try connection.answer(to: request, within: .seconds(hasOwnAnswer ? 1 : 6)) {
            (count, size) = (count + 1, size + answer.size)
            guard count <= Self.mostAnswers, size <= Self.largestSize else {
                throw Failure("the servers sent more than \(Self.mostAnswers) answers, or more than 1 GiB")
            }
            guard let report = ServerReport(answer) else { continue }
            if report.name == connection.name {
                hasOwnAnswer = true
                if report.hasJetStream, report.meta == nil, report.cluster == nil { awaited = [] }
            }
            if report.hasJetStream, report.domain == connection.greeting.domain {
                reports[report.name] = report
                // Only the leader of the meta group knows all servers, and which of them are away.
                if let meta = report.meta, meta.leader == report.name {
                    awaited = Set(meta.peers.filter { !$0.isSilent && ($0.hasJoined || !$0.isOffline) }.map(\.name))
                }
            }
            if hasOwnAnswer, awaited?.allSatisfy({ reports[$0] != nil }) == true { break }
        }
        isSupercluster = Set(reports.values.compactMap(\.cluster)).count > 1
        guard hasOwnAnswer else {
            throw .timeout(
                "\(connection.name) does not say how JetStream is: it is overloaded, or the first user is not of the system account"
            )
        }
    }

    /// The reports in the order of the servers' names.
    var ordered: [ServerReport] { reports.values.sorted { $0.name < $1.name } }

    /// The replicas of a stream on the servers that have answered.
    func copies(of key: GroupKey) -> [ServerReport.Stream] { reports.values.compactMap { $0.streams[key] } }

    /// The cluster's name. A supercluster has none that all of its servers share.
    func cluster(of connection: Connection) -> String? {
        guard let name = connection.greeting.cluster else { return "\(connection.name) alone" }
        return reports.values.allSatisfy { $0.cluster == name } ? name : nil
    }

    /// The tag that keeps a stream in one cluster of a supercluster: only that cluster's servers have it, and its streams
    /// require it. Empty if there is only one cluster.
    func tags(ofCluster name: String?) -> [String] {
        guard let name, isSupercluster else { return [] }
        return ["in cluster \(name)"]
    }

    /// The tags that streams can require of a server, in order.
    func tags(of report: ServerReport) -> [String] { Set(report.tags + tags(ofCluster: report.cluster)).sorted() }

    /// How many replicas of consumers all servers hold.
    var consumerCount: UInt64 { reports.values.reduce(0) { $0 + min($1.consumerCount, UInt64(UInt32.max)) } }
}
