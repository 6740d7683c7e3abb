import SidecarConfiguration

/// A broker on this host, and the settings that its agent needs.
struct LocalBroker: Hashable {
    /// A setting with its value as in an option, and a comment for the file.
    struct Setting: Hashable {
        var path: String
        var text: String
        var comment: String
    }

    var kind: BrokerKind
    /// The settings that differ from the defaults.
    var settings: [Setting] = []
    /// Whether the broker only accepts clients with a password or a certificate.
    var isGuarded = false

    /// The brokers that run. If none runs, those whose configuration is where packages install it.
    static func find(on host: HostView) -> [LocalBroker] {
        let running = host.programs.compactMap { broker($0, on: host) }
        if !running.isEmpty { return running }
        var installed: [LocalBroker] = []
        if let file = kafkaFiles.lazy.compactMap(host.read).first {
            installed += kafka(KafkaProperties(file), home: nil)
        }
        if host.read("/etc/rabbitmq/rabbitmq-env.conf") != nil || host.read("/etc/rabbitmq/rabbitmq.conf") != nil {
            installed.append(rabbitMQ(HostView.Program(arguments: []), on: host))
        }
        if ["/etc/nats-server.conf", "/etc/nats/nats-server.conf"].contains(where: { host.read($0) != nil }) {
            installed.append(nats)
        }
        return installed
    }

    private static func broker(_ program: HostView.Program, on host: HostView) -> LocalBroker? {
        if program.name == "nats-server" { return nats }
        if program.name.hasPrefix("beam"), program.value(after: "-s") == "rabbit" { return rabbitMQ(program, on: host) }
        guard let file = program.value(after: "kafka.Kafka") else { return nil }
        let path = file.hasPrefix("/") ? file : program.directory + file
        return kafka(KafkaProperties(host.read(path) ?? ""), home: home(ofKafka: program)).first
    }

    private static let nats = LocalBroker(
        kind: .nats,
        settings: [
            Setting(
                path: "driver.nats.users", text: "/etc/muster/nats-users",
                comment: "the NATS users that the agent logs in as; see config/manual/nats.md")
        ])

    // MARK: - RabbitMQ

    /// The home of RabbitMQ's user in packages and the usual images.
    static let rabbitMQHome = "/var/lib/rabbitmq"

    private static func rabbitMQ(_ program: HostView.Program, on host: HostView) -> LocalBroker {
        var broker = LocalBroker(kind: .rabbitmq)
        let file = host.read("/etc/rabbitmq/rabbitmq-env.conf") ?? ""
        if let node = program.environment["RABBITMQ_NODENAME"] ?? variable("NODENAME", in: file), node != "rabbit" {
            broker.settings.append(
                Setting(path: "driver.rabbitmq.node", text: node, comment: "as rabbitmqctl names it"))
        }
        if let home = program.value(after: "-home"), home != rabbitMQHome {
            broker.settings.append(
                Setting(path: "driver.rabbitmq.cookie", text: home + "/.erlang.cookie", comment: "Erlang's cookie"))
        }
        return broker
    }

    /// The value of a variable in a file of shell assignments, with or without RabbitMQ's prefix.
    private static func variable(_ name: String, in file: String) -> String? {
        for line in file.split(whereSeparator: \.isNewline) {
            for start in ["\(name)=", "RABBITMQ_\(name)="] where line.hasPrefix(start) {
                let value = line.dropFirst(start.count).filter { $0 != "\"" && $0 != "'" }
                return value.isEmpty ? nil : value
            }
        }
        return nil
    }

    // MARK: - Kafka

    private static let kafkaFiles = [
        "/opt/kafka/config/server.properties", "/etc/kafka/server.properties",
        "/opt/kafka/config/kraft/server.properties",
    ]
    /// The folders in which the adapter looks by default.
    private static let kafkaHomes = [
        "/opt/kafka", "/usr/local/kafka", "/usr/share/kafka", "/usr/lib/kafka", "/opt/bitnami/kafka",
    ]

    /// Returns nothing for a process that is only a controller.
    private static func kafka(_ properties: KafkaProperties, home: String?) -> [LocalBroker] {
        guard !properties.isController else { return [] }
        var broker = LocalBroker(kind: .kafka)
        let listener = properties.listener
        broker.isGuarded = listener.isGuarded
        if listener.address != "localhost:9092" {
            broker.settings.append(
                Setting(path: "driver.kafka.bootstrap", text: listener.address, comment: "this broker's listener"))
        }
        if let home, !kafkaHomes.contains(home) {
            broker.settings.append(
                Setting(path: "driver.kafka.home", text: home, comment: "the folder with Kafka's libraries"))
        }
        return [broker]
    }

    /// Kafka's folder, from the libraries that the process was started with.
    private static func home(ofKafka program: HostView.Program) -> String? {
        guard let path = program.value(after: "-cp") ?? program.value(after: "-classpath") else { return nil }
        for entry in path.split(separator: ":") {
            guard let libraries = entry.firstRange(of: "/libs/") else { continue }
            let folder = String(entry[..<libraries.lowerBound])
            return folder.hasSuffix("/bin/..") ? String(folder.dropLast("/bin/..".count)) : folder
        }
        return nil
    }
}
