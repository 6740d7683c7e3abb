import ArgumentParser
import Glibc
import MusterClient

/// The options for the agent's socket, or for agents on other hosts.
struct SocketPath: ParsableArguments {
    @Option(
        help: .advanced(
            "The agent's socket. (default: $MUSTER_SOCKET, \(MusterClient.defaultSocketPath), or that of 'muster agent --dev')",
            valueName: "path"))
    var socket: String?

    @Option(
        help: .advanced(
            "Connect to the agent at this 'api.listen' address, with https:// for TLS. For failover, list several, "
                + "separated by commas. (default: $\(RemoteOptions.addressVariable))",
            valueName: "host:port"))
    var address: [String] = []

    @Option(
        help: .advanced(
            "With --address: the file with the API token. (default: $\(RemoteOptions.tokenFileVariable), "
                + "or the token in $\(RemoteOptions.tokenVariable))",
            valueName: "file"), completion: .file())
    var tokenFile: String?

    @Option(
        help: .advanced(
            "With https://: the PEM file with the CAs to trust. (default: $\(RemoteOptions.caFileVariable), or the system's)",
            valueName: "file"), completion: .file())
    var caFile: String?

    private var remote: RemoteOptions? { RemoteOptions(self) }

    func validate() throws {
        if tokenFile != nil, remote == nil { throw ValidationError("--token-file needs --address") }
        if caFile != nil, remote == nil { throw ValidationError("--ca-file needs --address") }
        if !address.isEmpty { try remote?.validate() }
        if let socket, socket.isEmpty { throw ValidationError("--socket must not be empty") }
        if socket != nil, !address.isEmpty { throw ValidationError("specify either --socket or --address") }
    }

    /// For a command that takes "this node" out of service. A forgotten variable must not apply it to another host.
    func requireExplicitAgent() throws {
        guard address.isEmpty, remote != nil else { return }
        throw ValidationError(
            "\(RemoteOptions.addressVariable) is set, so it is unclear which node is meant: specify --address or --socket"
        )
    }

    /// The path from the option, the environment or the default, in this order.
    var path: String { socket ?? SocketDiscovery().path }

    /// Calls a function with a client for the agent.
    func withClient<Result>(
        timeout: Duration = .seconds(5), _ body: (MusterClient) async throws -> Result
    ) async throws -> Result {
        if let remote { return try await remote.withClient(timeout: timeout, body) }
        return try await MusterClient.withClient(socketPath: path, timeout: timeout, body)
    }
}

/// `--timeout` in a command that only waits for the agent's answer.
struct AnswerTimeout: ParsableArguments {
    @Option(
        help: .advanced(
            "How long to wait for the agent's response. (default: 5s in most commands)", valueName: "time"),
        transform: PlainNumber.read)
    var timeout: Span?

    func duration(or usual: Duration = .seconds(5)) -> Duration { timeout?.duration ?? usual }
}

/// The options for the agent's socket and for its time to answer.
struct SocketOptions: ParsableArguments {
    @OptionGroup
    var place: SocketPath

    @OptionGroup
    var answer: AnswerTimeout

    /// Calls a function with a client for the agent.
    func withClient<Result>(_ body: (MusterClient) async throws -> Result) async throws -> Result {
        try await place.withClient(timeout: answer.duration(), body)
    }
}

/// The options of all commands that show what an agent knows.
///
/// It does not contain ``SocketOptions``, because each level of option groups multiplies the start time of a debug build.
struct QueryOptions: ParsableArguments {
    @OptionGroup
    var place: SocketPath

    @OptionGroup
    var answer: AnswerTimeout

    @OptionGroup
    var output: OutputOptions

    @Flag(
        name: [.short, .long],
        help: "Show changes until Ctrl-C: in place on a terminal, otherwise a line for each change.")
    var watch = false

    @Option(
        help: .advanced(
            "With --watch: how often to poll the agent, for example 500ms. (default: 1s)", valueName: "time"),
        transform: PlainNumber.read)
    var every = Span(argument: "1s")!

    var agent: SocketOptions {
        var agent = SocketOptions()
        agent.place = place
        agent.answer = answer
        return agent
    }

    /// The output format.
    var format: OutputFormat { output.format }

    /// Like ``show(_:table:lines:)``, with a warning whenever the agent stops being in touch with its cluster.
    @discardableResult
    func showView<Value: Encodable>(
        _ ask: (MusterClient) async throws -> Value, table: (Value, _ isColoured: Bool) -> String,
        lines: (Value) -> [WatchedLine]
    ) async throws -> Value? {
        var warned: String?
        return try await show(
            { client in
                // First, because the agent may catch up between the two requests.
                let reason = await client.staleness()
                if let reason, reason != warned { Terminal.say("warning: this may be out of date: \(reason)") }
                warned = reason
                return try await ask(client)
            }, table: table, lines: lines)
    }

    /// Asks and shows the answer, once or until the process is stopped.
    ///
    /// - Parameters:
    ///   - ask: the question.
    ///   - table: the answer for people.
    ///   - lines: the answer as lines, one for each thing that can change.
    /// - Returns: the answer; nil after `--watch`.
    @discardableResult
    func show<Value: Encodable>(
        _ ask: (MusterClient) async throws -> Value, table: (Value, _ isColoured: Bool) -> String,
        lines: (Value) -> [WatchedLine]
    ) async throws -> Value? {
        let isColoured = Terminal.hasColour(STDOUT_FILENO)
        guard watch else {
            let value = try await agent.withClient(ask)
            switch format {
            case .json: Terminal.print(try OutputFormat.json(value))
            case .table, .wide: Terminal.print(table(value, isColoured))
            }
            return value
        }
        try await agent.withClient { client in
            try await Watch.run(every: every.duration, isForPrograms: format == .json, { try await ask(client) }) {
                value, watch in
                switch format {
                case .json: watch.show(record: try OutputFormat.json(value, isPretty: false))
                case .table, .wide: watch.show({ table(value, isColoured) }, lines: { lines(value) })
                }
            }
        }
        return nil
    }
}
