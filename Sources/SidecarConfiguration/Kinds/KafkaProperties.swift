/// What a broker's `server.properties` says about the way to that broker.
struct KafkaProperties {
    /// An address on which the broker accepts clients.
    struct Listener: Hashable {
        var address: String
        /// Kafka's name for the way to connect: `PLAINTEXT`, `SSL`, `SASL_PLAINTEXT` or `SASL_SSL`.
        var security: String
        /// The ways to log in, if ``security`` has SASL.
        var mechanisms: [String] = []
    }

    private static let plain = "PLAINTEXT"
    /// Kafka's default on both sides.
    private static let usualMechanism = "GSSAPI"

    private var properties: JavaProperties

    /// - Parameter arguments: those of the broker's process, which may override the file.
    init(_ text: String, arguments: [String] = []) {
        properties = JavaProperties(text)
        for (option, setting) in zip(arguments, arguments.dropFirst()) where option == "--override" {
            guard let equals = setting.firstIndex(of: "=") else { continue }
            properties.values[String(setting[..<equals])] = String(setting[equals...].dropFirst())
        }
    }

    /// Whether the process is only a controller.
    var isController: Bool { properties.list("process.roles") == ["controller"] }

    /// The broker's id; nil if Kafka chooses it.
    var id: String? { (properties["node.id"] ?? properties["broker.id"]).flatMap { UInt32($0) }.map { "\($0)" } }

    /// The listeners for clients and other brokers; at least one.
    ///
    /// - Parameter host: this host's name, which the broker advertises unless it is given another one.
    func listeners(on host: String) -> [Listener] {
        let protocols = Dictionary(
            properties.list("listener.security.protocol.map").compactMap { pair in
                let sides = pair.uppercased().filter { !$0.isWhitespace }.split(separator: ":")
                return sides.count == 2 ? (String(sides[0]), String(sides[1])) : nil
            }, uniquingKeysWith: { _, last in last })
        let controllers = properties.list("controller.listener.names").map { $0.uppercased() }
        let advertised = properties.list("advertised.listeners").compactMap(Self.parts)
        let bound = properties.list("listeners").compactMap(Self.parts).filter { !controllers.contains($0.name) }
        let listeners = bound.map { name, boundHost, port in
            let security = protocols[name] ?? name
            guard security != Self.plain else {
                return Listener(address: "\(boundHost ?? "localhost"):\(port)", security: security)
            }
            // Certificates and Kerberos tickets are for the advertised name.
            let told = advertised.first { $0.name == name } ?? (name, boundHost, port)
            var listener = Listener(address: "\(told.host ?? host):\(told.port)", security: security)
            if security.hasPrefix("SASL") {
                let keys = ["listener.name.\(name.lowercased()).sasl.enabled.mechanisms", "sasl.enabled.mechanisms"]
                listener.mechanisms = keys.map(properties.list).first { !$0.isEmpty } ?? [Self.usualMechanism]
            }
            return listener
        }
        return listeners.isEmpty ? [Listener(address: "localhost:9092", security: Self.plain)] : listeners
    }

    /// The listener that a client with these settings can use; nil if there is none.
    func listener(for client: JavaProperties, on host: String) -> Listener? {
        let fitting = listeners(on: host).filter { $0.security == Self.security(of: client) }
        // Mechanisms can also be enabled while the broker runs.
        return fitting.first { $0.mechanisms.contains(client["sasl.mechanism"] ?? Self.usualMechanism) }
            ?? fitting.first
    }

    /// The way in which a client with these settings connects.
    static func security(of client: JavaProperties) -> String { client["security.protocol"]?.uppercased() ?? plain }

    /// Reads `NAME://host:port`. The host is nil if it stands for all addresses.
    private static func parts(_ text: String) -> (name: String, host: String?, port: Substring)? {
        let sides = text.split(separator: "://", maxSplits: 1, omittingEmptySubsequences: false)
        guard sides.count == 2, let colon = sides[1].lastIndex(of: ":") else { return nil }
        let host = String(sides[1][..<colon])
        return (
            sides[0].uppercased(), ["", "0.0.0.0", "[::]"].contains(host) ? nil : host, sides[1][colon...].dropFirst()
        )
    }
}
