import Cluster
import InputDiagnostics
import SWIM

/// All settings of one agent. Options override the environment, the environment overrides the file, and the file
/// overrides the defaults.
struct ConfigurationSettings {
    private var entries: [String: ConfigurationDocument.Entry]
    private let document: ConfigurationDocument
    /// Probable mistakes that do not prevent a start.
    private(set) var warnings: [String] = []

    /// Merges all sources.
    ///
    /// - Parameters:
    ///   - arguments: options and their values: `--node-name n1` or `--node-name=n1`.
    ///   - environment: all environment variables; others than settings are ignored.
    init(
        document: ConfigurationDocument, environment: [String: String], arguments: [String]
    ) throws(ConfigurationError) {
        self.document = document
        entries = document.entries
        for key in ConfigurationKey.all {
            if let text = environment[key.environmentName] {
                try set(key, text, from: .environment(key.environmentName))
            }
        }
        // A name that starts with MUSTER_ may belong to another program: Kubernetes sets some for every Service.
        let names = ConfigurationKey.all.map { $0.environmentName.lowercased() }
        let others = [
            "MUSTER_SOCKET", "MUSTER_ADAPTERS", "MUSTER_SIDECAR", "MUSTER_API_TOKEN", "MUSTER_ADDRESS",
            "MUSTER_CA_FILE",
        ]
        for name in environment.keys.sorted() where name.hasPrefix("MUSTER_") && !names.contains(name.lowercased()) {
            if let nearest = EditDistance.nearest(to: name, among: names), !others.contains(name) {
                warnings.append(
                    "environment variable \(name) is not a setting; did you mean \"\(nearest.uppercased())\"?")
            }
        }
        try set(arguments: arguments)
    }

    private mutating func set(arguments: [String]) throws(ConfigurationError) {
        for (key, text) in try Self.options(in: arguments) { try set(key, text, from: .option(key.option)) }
    }

    /// Muster's options for those of Kafka's tools.
    private static let kafkaOptions = [
        "--bootstrap-server": "--driver-kafka-bootstrap", "--command-config": "--driver-kafka-command-config",
    ]

    /// Reads options and their values, which may still be wrong.
    static func options(in arguments: [String]) throws(ConfigurationError) -> [(key: ConfigurationKey, text: String)] {
        var rest = arguments[...]
        var options: [(key: ConfigurationKey, text: String)] = []
        while let argument = rest.popFirst() {
            let equals = argument.firstIndex(of: "=")
            let option = String(argument[..<(equals ?? argument.endIndex)])
            guard let key = ConfigurationKey.all.first(where: { $0.option == option }) else {
                throw ConfigurationError(
                    .option(option), argument.hasPrefix("-") ? "unknown option" : "unexpected argument",
                    suggestion: kafkaOptions[option]
                        ?? EditDistance.nearest(to: option, among: ConfigurationKey.all.map(\.option)))
            }
            guard !options.contains(where: { $0.key == key }) else {
                throw ConfigurationError(.option(option), "given twice")
            }
            let value = equals.map { String(argument[argument.index(after: $0)...]) } ?? rest.popFirst()
            guard let value else {
                throw ConfigurationError(.option(option), "the value is missing", expected: key.kind.expectation)
            }
            options.append((key, value))
        }
        return options
    }

    private mutating func set(
        _ key: ConfigurationKey, _ text: String, from origin: ConfigurationOrigin
    ) throws(ConfigurationError) {
        guard let value = key.kind.parse(text) else {
            throw ConfigurationError(
                origin, text.isEmpty ? "the value is empty" : "the value cannot be \"\(text)\"",
                expected: key.kind.expectation, suggestion: key.kind.suggestion(for: text))
        }
        entries[key.path] = ConfigurationDocument.Entry(value: value, origin: origin)
    }

    /// Replaces a value and its origin by those of other settings.
    mutating func adopt(_ path: String, from other: ConfigurationSettings) { entries[path] = other.entries[path] }

    /// Replaces the name of the topics' file by its content.
    mutating func include(_ topics: [TopicDeclaration]) {
        entries["topics"] = ConfigurationDocument.Entry(value: .topics(topics), origin: origin("topics"))
    }

    /// Where a setting came from.
    func origin(_ path: String) -> ConfigurationOrigin { entries[path]?.origin ?? .fallback }

    /// Whether a setting was given at all.
    func isGiven(_ path: String) -> Bool { entries[path] != nil }

    /// The value in force; nil if there is none.
    func value(_ path: String) throws(ConfigurationError) -> ConfigurationValue? {
        if let entry = entries[path] { return entry.value }
        guard let key = ConfigurationKey.named(path) else { preconditionFailure("no such setting: \(path)") }
        if let fallback = broker?.defaults[path] ?? key.fallback { return key.kind.parse(fallback) }
        if key.isRequired { throw missing(path) }
        return nil
    }

    /// The broker, if its adapter comes with Muster, with defaults of its own.
    var broker: BrokerKind? {
        if case .text(let kind)? = entries["driver.kind"]?.value { BrokerKind(rawValue: kind) } else { nil }
    }

    /// The error for a setting that must be given.
    func missing(_ path: String) -> ConfigurationError {
        let parts = path.split(separator: ".")
        let section = parts.dropLast().joined(separator: ".")
        let key = ConfigurationKey.named(path)
        return ConfigurationError(
            document.sections[section] ?? document.beginning, "the key \"\(path)\" is missing",
            expected: key?.kind.expectation)
    }

    /// The error for a setting that must be given because of another one.
    func missing(_ path: String, since other: String, is value: String) -> ConfigurationError {
        ConfigurationError(
            origin(other), "\"\(other)\" is \"\(value)\" and \"\(path)\" is missing",
            expected: ConfigurationKey.named(path)?.kind.expectation)
    }

    func text(_ path: String) throws(ConfigurationError) -> String? {
        if case .text(let text)? = try value(path) { text } else { nil }
    }

    func list(_ path: String) throws(ConfigurationError) -> [String] {
        if case .list(let list)? = try value(path) { list } else { [] }
    }

    func integer(_ path: String) throws(ConfigurationError) -> Int {
        if case .integer(let number)? = try value(path) { number } else { 0 }
    }

    func number(_ path: String) throws(ConfigurationError) -> UInt64 {
        if case .number(let number)? = try value(path) { number } else { 0 }
    }

    /// An address. If its port was left out, it has the usual one, and `node.advertise` that of `node.bind`.
    func endpoint(_ path: String) throws(ConfigurationError) -> Endpoint? {
        switch try value(path) {
        case .endpoint(let endpoint)?: return endpoint
        case .host(let host)?:
            let bound = path == "node.advertise" ? try endpoint("node.bind")?.port : nil
            let usual = path == "api.listen" ? WrittenAddress.apiPort : WrittenAddress.gossipPort
            return Endpoint(high: host.high, low: host.low, port: bound ?? usual)
        default: return nil
        }
    }

    func labels(_ path: String) throws(ConfigurationError) -> [ConfigurationValue.Label] {
        if case .labels(let labels)? = try value(path) { labels } else { [] }
    }
}
