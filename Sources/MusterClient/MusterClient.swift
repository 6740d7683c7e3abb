import Foundation
public import MusterAPI
import MusterText
import NIOCore
import NIOHTTP1

/// A client for the agent on this host over its Unix socket, or for agents on other hosts over TCP.
///
/// ```swift
/// try await MusterClient.withClient { client in
///     let holder = try await client.partition("orders", 3).leader
///     for try await update in client.updates() { … }
/// }
/// ```
///
/// Safe to use from many tasks at once. Every method throws ``MusterClientError``.
public final class MusterClient: Sendable {
    /// The agent's default socket.
    public static let defaultSocketPath = "/run/muster/api.sock"
    /// The longest line of a stream that is read, in bytes.
    static let lineLimit = 64 << 20
    /// The longest path of a socket in bytes, for agents and clients.
    package static let longestSocketPath = 103

    /// The path of the agent's socket; empty if the client uses TCP.
    ///
    /// A client that finds its agent by itself has ``defaultSocketPath`` until a request has found one.
    public var socketPath: String {
        guard case .socket(let path)? = failover.endpoints.first else { return "" }
        return path
    }
    /// How much longer an agent may take to say that a node can stop: it first waits for up to two looks at its broker.
    private static let lookTime = TimeAmount.seconds(60)
    /// The same for a reload, which first starts a new adapter.
    private static let reloadTime: TimeAmount = .seconds(150)
    let failover: Failover
    let transport: Transport

    /// Creates a client for the agent on this host. Call ``shutdown()`` when done, or use ``withClient(timeout:_:)``.
    ///
    /// It finds the agent on this host: at `$MUSTER_SOCKET`, else at ``defaultSocketPath`` if this host has
    /// such an agent, else the first `muster agent --dev` of this user. It searches with each request until there is an agent,
    /// and then stays with that one. Only when a `--dev` agent ends does it move on, to the next of them.
    ///
    /// - Parameter timeout: as in ``init(socketPath:timeout:)``.
    public convenience init(timeout: Duration = .seconds(5)) {
        self.init(SocketDiscovery(), timeout: timeout)
    }

    init(_ discovery: SocketDiscovery, timeout: Duration) {
        failover = Failover(discovery)
        transport = Transport(token: nil, timeout: TimeAmount(timeout))
    }

    /// Creates a client for a socket. Call ``shutdown()`` when done, or use ``withClient(socketPath:timeout:_:)``.
    ///
    /// - Parameters:
    ///   - socketPath: the path of the agent's socket.
    ///   - timeout: how long the agent may take to begin an answer, and the longest pause within the answer. A long answer may take longer
    ///     in total. For streams the timeout applies only to the beginning.
    public init(socketPath: String, timeout: Duration = .seconds(5)) {
        failover = Failover([.socket(path: socketPath)])
        transport = Transport(token: nil, timeout: TimeAmount(timeout))
    }

    /// Creates a client for the `api.listen` addresses of agents of one cluster. Call ``shutdown()`` when done.
    ///
    /// The client asks one agent, and fails over to the next when that is down, silent or not ready. A request that changes something
    /// is not repeated if its answer is lost. Requests for the agent's own node, such as ``leave()``, ``reload()`` and
    /// ``prepareStop()``, are refused if there are several addresses.
    ///
    /// - Parameters:
    ///   - addresses: the agents, in the order in which they are tried.
    ///   - token: the content of their `api.token_file` or `api.read_token_file`. Without `https://` it is sent unencrypted.
    ///   - timeout: as in ``init(socketPath:timeout:)``, for each agent.
    public init(addresses: [AgentAddress], token: String?, timeout: Duration = .seconds(5)) {
        failover = Failover(addresses.map { .tcp($0) })
        transport = Transport(for: addresses, token: token, caFile: nil, timeout: timeout)
    }

    /// Like ``init(addresses:token:timeout:)``, but parses and checks the addresses, and takes a CA file.
    ///
    /// `https://` needs the package trait `TLS`. The client uses TLS 1.2 or later, and always verifies an agent's certificate
    /// chain and name. It fails over from an agent whose certificate is bad.
    ///
    /// - Parameters:
    ///   - addresses: such as `https://n1:7947`. Either all of them use TLS, or none.
    ///   - token: the content of the agents' `api.token_file` or `api.read_token_file`.
    ///   - caFile: the path of a PEM file with the CAs to trust instead of the system's.
    ///   - timeout: as in ``init(socketPath:timeout:)``, for each agent.
    public init(
        connectingTo addresses: [String], token: String?, caFile: String? = nil, timeout: Duration = .seconds(5)
    ) throws(MusterClientError) {
        guard !addresses.isEmpty else { throw .badAddress("there is no address") }
        let parsed = addresses.map { AgentAddress($0) }
        if let index = parsed.firstIndex(of: nil) {
            // The text is not repeated, because a URL may contain a secret.
            throw .badAddress("address \(index + 1) is invalid: expected HOST, HOST:PORT or https://HOST:PORT")
        }
        let agents = parsed.compactMap(\.self)
        failover = Failover(agents.map { .tcp($0) })
        transport = Transport(for: agents, token: token, caFile: caFile, timeout: timeout)
        _ = try transport.tls.get()
    }

    /// Closes all connections. Calls that wait for an answer throw an error, and so do later calls.
    public func shutdown() async {
        transport.connections.closeAll()
    }

    /// Whether ``shutdown()`` was called.
    var isShutDown: Bool { transport.connections.areClosed }

    /// Calls a function with a client for the agent that ``init(timeout:)`` finds, and shuts the client down afterwards.
    public static func withClient<Result>(
        timeout: Duration = .seconds(5), _ body: (MusterClient) async throws -> Result
    ) async throws -> Result {
        try await MusterClient(timeout: timeout).shuttingDown(after: body)
    }

    /// Calls a function with a client for a socket, and shuts the client down afterwards.
    public static func withClient<Result>(
        socketPath: String, timeout: Duration = .seconds(5),
        _ body: (MusterClient) async throws -> Result
    ) async throws -> Result {
        try await MusterClient(socketPath: socketPath, timeout: timeout).shuttingDown(after: body)
    }

    /// Calls a function with a client for agents on other hosts, and shuts the client down afterwards.
    public static func withClient<Result>(
        addresses: [AgentAddress], token: String?, timeout: Duration = .seconds(5),
        _ body: (MusterClient) async throws -> Result
    ) async throws -> Result {
        try await MusterClient(addresses: addresses, token: token, timeout: timeout).shuttingDown(after: body)
    }

    /// The same with the arguments of ``init(connectingTo:token:caFile:timeout:)``.
    public static func withClient<Result>(
        connectingTo addresses: [String], token: String?, caFile: String? = nil, timeout: Duration = .seconds(5),
        _ body: (MusterClient) async throws -> Result
    ) async throws -> Result {
        try await MusterClient(connectingTo: addresses, token: token, caFile: caFile, timeout: timeout)
            .shuttingDown(after: body)
    }

    private func shuttingDown<Result>(after body: (MusterClient) async throws -> Result) async throws -> Result {
        defer { transport.connections.closeAll() }
        return try await body(self)
    }

    // MARK: - Questions

    /// The state of the agent and its cluster, in numbers.
    public func status() async throws(MusterClientError) -> Status {
        try await get(APIPath.status)
    }

    /// All members, the agent's own first.
    public func members() async throws(MusterClientError) -> [MemberRecord] {
        try await get(APIPath.members)
    }

    /// The member with a name.
    public func member(_ name: String) async throws(MusterClientError) -> MemberRecord {
        try await get(APIPath.members + "/" + MusterClient.escape(name))
    }

    /// All partitions, or those of one topic.
    public func partitions(topic: String? = nil) async throws(MusterClientError) -> [PartitionRecord] {
        try await get(APIPath.partitions + (topic.map { "?topic=" + MusterClient.escape($0) } ?? ""))
    }

    /// The partitions that have a replica on a member, whether it leads them or not.
    public func partitions(on member: String) async throws(MusterClientError) -> [PartitionRecord] {
        try await get(APIPath.partitions + "?member=" + MusterClient.escape(member))
    }

    /// One partition.
    public func partition(_ topic: String, _ index: Int) async throws(MusterClientError) -> PartitionRecord {
        try await get("\(APIPath.partitions)/\(MusterClient.escape(topic))/\(index)")
    }

    /// The newest plan; nil if there is none yet.
    public func plan() async throws(MusterClientError) -> PlanRecord? {
        do throws(MusterClientError) {
            return try await get(APIPath.plan)
        } catch {
            if case .refused(let problem) = error, problem.type == "no-plan" { return nil }
            throw error
        }
    }

    /// Why a partition's replicas are where they are, node by node.
    public func explanation(_ topic: String, _ index: Int) async throws(MusterClientError) -> ExplanationRecord {
        try await get("\(APIPath.partitions)/\(MusterClient.escape(topic))/\(index)/\(APIPath.explanation)")
    }

    /// Whether a member can stop without any partition losing its leader or its majority in sync.
    public func stopRecord(of name: String) async throws(MusterClientError) -> StopRecord {
        try await stopRecord(of: name, with: [])
    }

    /// The same while other members are stopped, too.
    package func stopRecord(of name: String, with others: [String], flags: [String] = [])
        async throws(MusterClientError) -> StopRecord
    {
        var path = "\(APIPath.members)/\(MusterClient.escape(name))/\(APIPath.memberStop)" + Self.query(flags)
        if !others.isEmpty {
            path +=
                (flags.isEmpty ? "?with=" : "&with=") + others.map { MusterClient.escape($0) }.joined(separator: ",")
        }
        let (status, body) = try await send(path, method: .GET, accepting: [200], waiting: MusterClient.lookTime)
        return try MusterClient.decode(body, status: status)
    }

    /// Announces that the agent's node is about to stop, so that its leaders move off. Returns whether the node can stop now; repeat the
    /// call until it can. The announcement expires after 15 minutes, or once the broker has restarted.
    public func prepareStop() async throws(MusterClientError) -> StopRecord { try await prepareStop(flags: []) }

    /// The same as ``prepareStop()``, but with risks accepted.
    ///
    /// - Parameter flags: those of `StopRecord.flags`.
    public func prepareStop(flags: [String]) async throws(MusterClientError) -> StopRecord {
        try requireOneAgent()
        let (status, body) = try await send(
            APIPath.stop + Self.query(flags), method: .POST, accepting: [200], waiting: MusterClient.lookTime)
        return try MusterClient.decode(body, status: status)
    }

    /// Like ``prepareStop()``, but within the client's timeout even if the broker is slow.
    ///
    /// - Parameter anyway: whether the node stops now, although it was told not to.
    package func prepareStop(anyway: Bool) async throws(MusterClientError) -> StopRecord {
        try requireOneAgent()
        let (status, body) = try await send(APIPath.stop + (anyway ? "?anyway" : ""), method: .POST, accepting: [200])
        return try MusterClient.decode(body, status: status)
    }

    /// Withdraws the announcement that the agent's node is about to stop.
    public func cancelStop() async throws(MusterClientError) {
        try requireOneAgent()
        _ = try await send(APIPath.stop, method: .DELETE, accepting: [200])
    }

    /// What the agent has seen happen since its start, the oldest first.
    public func history() async throws(MusterClientError) -> [HistoryRecord] {
        try await get(APIPath.history)
    }

    /// Whether the cluster needs more members, and why.
    public func scale() async throws(MusterClientError) -> ScaleRecord {
        try await get(APIPath.scale)
    }

    /// The operators' directives that the agent knows.
    public func directives() async throws(MusterClientError) -> [DirectiveRecord] {
        try await get(APIPath.directives)
    }

    /// Sends a directive to the cluster. Returns once the agent has accepted it. The coordinator carries it out later.
    ///
    /// - Throws: ``MusterClientError/refused(_:)`` with the rule that forbids it as the problem's type.
    public func direct(_ request: DirectiveRequest) async throws(MusterClientError) {
        try await direct([request], flags: [])
    }

    /// Lets the coordinator make the moves of its proposal. Returns once the agent has accepted that. ``status()``
    /// shows what becomes of it.
    ///
    /// - Parameter proposal: the identity of the proposal that the operator has seen.
    /// - Throws: ``MusterClientError/refused(_:)`` if the proposal is another one by now.
    public func approve(proposal: String) async throws(MusterClientError) {
        try await post(ApprovalRecord(proposal: proposal), to: APIPath.approval)
    }

    /// - Parameter extra: how much longer than usual the agent may take.
    func post(_ request: some Encodable, to path: String, waiting extra: TimeAmount = .zero)
        async throws(MusterClientError)
    {
        _ = try await send(path, method: .POST, body: try Self.encode(request), accepting: [202], waiting: extra)
    }

    static func encode(_ request: some Encodable) throws(MusterClientError) -> Data {
        do {
            return try JSONEncoder().encode(request)
        } catch {
            throw .unexpectedAnswer(status: 0, detail: "the request cannot be encoded: \(error)")
        }
    }

    /// The state of the agent's broker; nil if the agent's driver has none.
    public func broker() async throws(MusterClientError) -> BrokerRecord? {
        do throws(MusterClientError) {
            return try await get(APIPath.broker)
        } catch {
            if case .refused(let problem) = error, problem.type == "no-broker" { return nil }
            throw error
        }
    }

    /// Whether the agent answers, and its protocol runs.
    package func isLive() async -> Bool {
        (try? await get(APIPath.live) as [String: Bool]) != nil
    }

    /// Whether the agent has joined its cluster.
    public func readiness() async throws(MusterClientError) -> Readiness {
        try await get(APIPath.ready, accepting: [200, 503])
    }

    /// Why the agent's view may not be that of its cluster; nil if it is in touch with the other members.
    package func staleness() async -> String? {
        let readiness: Readiness? = try? await get(APIPath.ready + "?joined&verbose", accepting: [200, 503])
        guard let failed = readiness?.checks?.filter({ !$0.ok }) else { return nil }
        return failed.isEmpty ? readiness?.reason : failed.first { $0.name == "members" }?.reason
    }

    /// Makes all members forget the dead members with a name. Other members get their replicas at once.
    ///
    /// - Parameters:
    ///   - name: the name of the members.
    ///   - force: whether to remove a live member, too. Such a member joins again by itself.
    /// - Throws: ``MusterClientError/refused(_:)`` with the rule that forbids it as the problem's type.
    public func remove(_ name: String, force: Bool = false) async throws(MusterClientError) {
        try await remove(name, flags: force ? ["force"] : [])
    }

    /// Tests how the agent reaches the other members. Takes about a second.
    public func examination() async throws(MusterClientError) -> [ExaminationRecord] {
        try requireOneAgent()
        return try await get(APIPath.examination)
    }

    /// The progress of the rotation of the cluster's key.
    public func keyExchange() async throws(MusterClientError) -> KeyExchangeRecord {
        try await get(APIPath.keys)
    }

    /// Takes the next step of the rotation. Repeat the call until the step is `KeyExchangeRecord.Step.none`.
    ///
    /// - Parameters:
    ///   - begin: whether to make a new key if no rotation is under way.
    ///   - force: whether to continue although an absent member lacks the new key. That member cannot rejoin without it.
    public func exchangeKeys(
        begin: Bool = false, force: Bool = false
    ) async throws(MusterClientError) -> KeyExchangeRecord {
        let words = [begin ? "begin" : nil, force ? "force" : nil].compactMap(\.self)
        let path = APIPath.keys + (words.isEmpty ? "" : "?" + words.joined(separator: "&"))
        let (status, body) = try await send(path, method: .POST, accepting: [200])
        return try MusterClient.decode(body, status: status)
    }

    /// The topics in force.
    public func topics() async throws(MusterClientError) -> [TopicRecord] {
        try await get(APIPath.topics)
    }

    /// Declares topics for all members. These declarations override those in the members' files.
    ///
    /// - Parameter document: in the format of a file with topics, as JSON or YAML: `{"topics": [{"name": "orders", "partitions": 24,
    ///   "replication_factor": 3}]}`.
    /// - Throws: ``MusterClientError/refused(_:)`` with the reason.
    public func declareTopics(_ document: String) async throws(MusterClientError) {
        try await declareTopics(document, flags: [])
    }

    /// Ends the members' agreement on a topic, so that their files apply again. If no file declares the topic, its replicas stay, and
    /// Muster neither moves nor repairs them.
    public func deleteTopic(_ name: String) async throws(MusterClientError) {
        _ = try await send(APIPath.topics + "/" + MusterClient.escape(name), method: .DELETE, accepting: [200])
    }

    /// Makes the agent read its configuration again. The agent first tries the broker's credentials, which may take a minute.
    ///
    /// - Throws: ``MusterClientError/refused(_:)`` with the type `bad-configuration` if the configuration is wrong. Then nothing has
    ///   changed.
    public func reload() async throws(MusterClientError) -> ReloadRecord {
        try requireOneAgent()
        let (status, body) = try await send(
            APIPath.reload, method: .POST, accepting: [200], waiting: MusterClient.reloadTime)
        return try MusterClient.decode(body, status: status)
    }

    /// Asks the agent to leave the cluster and to stop. Returns before the agent has stopped.
    public func leave() async throws(MusterClientError) {
        try await leave(flags: [])
    }

    /// A snapshot, and then what changes: the members with their tags and failure domains, and on request each partition's leader and
    /// replicas. The sequence outlasts restarts of the agent.
    ///
    /// The request is sent when the first element is requested. Every iterator is a separate subscription.
    ///
    /// - Parameter subjects: what to tell of besides the members' comings and goings.
    public func updates(including subjects: ClusterUpdate.Subjects = []) -> AgentUpdates {
        AgentUpdates(records: ResumingStream(updateRecords(including: subjects)))
    }

    /// The lines of which ``updates(including:)`` is made, until the agent stops.
    package func updateRecords(including subjects: ClusterUpdate.Subjects) -> RecordStream<UpdateRecord> {
        let query = subjects.isEmpty ? "" : "?include=" + subjects.words.joined(separator: ",")
        return RecordStream(client: self, path: APIPath.events + query)
    }

    /// Membership events as the agent sends them: a snapshot, then changes, until the agent stops.
    ///
    /// The request is sent when the first element is requested. Every iterator is a separate subscription.
    public func events() -> EventRecords {
        EventRecords(client: self, path: APIPath.events)
    }

    /// Membership changes in a few large batches, each sent once it is certain: a snapshot of the members, then those
    /// that have joined or gone. A join comes 1 protocol period later than in ``events()``, a death 3, and the return of a dead
    /// member 60. While other members are in doubt, a change waits for up to 15 more. The sequence ends when the agent stops.
    ///
    /// The request is sent when the first element is requested. Every iterator is a separate subscription.
    public func changes() -> ChangeRecords {
        ChangeRecords(client: self, path: APIPath.changes)
    }

    /// The agent's metrics, in Prometheus' text format.
    package func metrics() async throws(MusterClientError) -> String {
        String(buffer: try await send(APIPath.metrics, method: .GET, accepting: [200]).1)
    }

    /// The agent's recording of what its node has received, for `muster sim replay --recording`; nil if the agent keeps none.
    package func recording() async throws(MusterClientError) -> [UInt8]? {
        try requireOneAgent()
        do throws(MusterClientError) {
            return Array(try await send(APIPath.recording, method: .GET, accepting: [200]).1.readableBytesView)
        } catch {
            // Recording is off.
            if case .refused(let problem) = error, problem.status == 404 { return nil }
            throw error
        }
    }

    /// What a scenario needs to know beside members and partitions.
    package func setup() async throws(MusterClientError) -> SetupRecord { try await get(APIPath.setup) }

    // MARK: - HTTP

    func get<Value: Decodable>(
        _ path: String, accepting statuses: [UInt] = [200]
    ) async throws(MusterClientError) -> Value {
        let (status, body) = try await send(path, method: .GET, accepting: statuses)
        return try MusterClient.decode(body, status: status)
    }

    static func decode<Value: Decodable>(
        _ body: ByteBuffer, status: UInt
    ) throws(MusterClientError) -> Value {
        do {
            return try JSONDecoder().decode(Value.self, from: Data(body.readableBytesView))
        } catch {
            throw .unexpectedAnswer(status: Int(status), detail: "\(error)")
        }
    }

    /// Percent-encodes all characters except unreserved ones, for names in paths.
    static func escape(_ text: String) -> String {
        var escaped = ""
        for byte in text.utf8 {
            switch byte {
            case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "_"), UInt8(ascii: "."),
                UInt8(ascii: "~"):
                escaped.unicodeScalars.append(Unicode.Scalar(byte))
            default:
                escaped += Hexadecimal.escaped([byte], mark: "%")
            }
        }
        return escaped
    }
}
