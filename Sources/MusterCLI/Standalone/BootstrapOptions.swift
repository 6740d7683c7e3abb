import ArgumentParser
import PlacementFiles

/// The options that name a Kafka cluster, as Kafka's own tools spell them.
struct BootstrapOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Connect to these Kafka brokers. No agent is needed.", valueName: "host:port"))
    var bootstrapServer: String?

    @Option(
        help: ArgumentHelp("The client properties file of Kafka's tools, for TLS or SASL.", valueName: "file"),
        completion: .file())
    var commandConfig: String?

    var isGiven: Bool { bootstrapServer != nil }

    /// The same as options of `muster agent`.
    var settings: [String] {
        [("--driver-kafka-bootstrap", bootstrapServer), ("--driver-kafka-command-config", commandConfig)]
            .compactMap { name, value in value.map { "\(name)=\($0)" } }
    }
}

/// The cluster and the limits of a command that runs without agents. Agents have settings for them.
struct StandaloneOptions: ParsableArguments {
    @OptionGroup
    var kafka: BootstrapOptions

    @Option(
        help: ArgumentHelp("Copy at most this much, for example 500GB. (default: no limit)", valueName: "bytes"),
        transform: { try NodeQuantity.bytes($0) ?? PlainNumber.read($0) })
    var maxBytes: UInt64?

    @Option(
        help: ArgumentHelp(
            "Throttle all copies together to this rate, for example 50MB/s. (default: spare bandwidth)",
            valueName: "rate"), transform: Self.rate)
    var maxRate: UInt64?

    @Option(
        help: ArgumentHelp("Do not move these topics, separated by commas. '*' is a wildcard.", valueName: "patterns"))
    var excludeTopics: [String] = []

    var isGiven: Bool { kafka.isGiven }

    private static func rate(_ text: String) throws -> UInt64 {
        let size: String = text.hasSuffix("/s") ? String(text.dropLast(2)) : text
        guard let rate = NodeQuantity.bytes(size), rate >= 100_000 else {
            throw ValidationError("expected a rate of at least 100KB/s, for example 50MB/s")
        }
        return rate
    }

    /// Rejects the options that would have no effect in one of the two modes.
    ///
    /// - Parameter forAgents: the options that only agents use, each with whether it is given.
    func validate(_ place: SocketPath, forAgents: KeyValuePairs<String, Bool> = [:]) throws {
        let own: KeyValuePairs<String, Bool> = [
            "--command-config": kafka.commandConfig != nil, "--max-bytes": maxBytes != nil,
            "--max-rate": maxRate != nil, "--exclude-topics": !excludeTopics.isEmpty,
        ]
        if !kafka.isGiven, let (name, _) = own.first(where: \.value) {
            throw ValidationError("\(name) needs --bootstrap-server")
        }
        let others: [(key: String, value: Bool)] =
            [("--socket", place.socket != nil), ("--address", !place.address.isEmpty)] + Array(forAgents)
        if kafka.isGiven, let (name, _) = others.first(where: \.value) {
            throw ValidationError("\(name) cannot be combined with --bootstrap-server")
        }
    }
}

/// `--yes`.
struct ConsentOption: ParsableArguments {
    @Flag(name: [.short, .long], help: "Start without asking.")
    var yes: Bool = false
}
