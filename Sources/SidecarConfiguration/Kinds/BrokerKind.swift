/// A broker whose adapter comes with Muster. The raw value is the word for `driver.kind`, and the name of the installed adapter.
///
/// To add a kind, give it a case and a ``BrokerProfile`` in this file. Settings, help, messages and `muster init` follow from the
/// profile.
package enum BrokerKind: String, CaseIterable, Hashable, Sendable {
    case kafka
    case rabbitmq
    case nats

    package var profile: BrokerProfile {
        switch self {
        case .kafka: Kafka.profile
        case .rabbitmq: RabbitMQ.profile
        case .nats: NATS.profile
        }
    }
}

// MARK: - Kafka

private enum Kafka {
    static let profile = BrokerProfile(
        title: "Kafka", group: "partition", interpreter: "java",
        keys: [
            .init(
                "driver.kafka.bootstrap", .hosts, "Kafka's bootstrap servers, the broker on this host first",
                fallback: "localhost:9092"),
            .init(
                "driver.kafka.command_config", .path,
                "the file with client settings that Kafka's own tools need, for TLS or a password"),
            .init("driver.kafka.home", .path, "Kafka's directory, if it is not in a usual place"),
        ],
        // Java's virtual machine starts slowly, and reading the broker's state costs it more than the other adapters.
        defaults: [
            "driver.adapter.interval": "5s", "driver.adapter.look_timeout": "30s", "driver.adapter.expire_after": "60s",
            "driver.adapter.environment": "PATH,JAVA_HOME,KAFKA_HOME,KAFKA_OPTS",
        ],
        arguments: { settings, path throws(ConfigurationError) in
            var arguments = ["--bootstrap", try settings.list("driver.kafka.bootstrap").joined(separator: ",")]
            if let file = try path("driver.kafka.command_config") { arguments += ["--command-config", file] }
            if let name = try settings.text("node.broker") { arguments += ["--broker", name] }
            if let home = try path("driver.kafka.home") { arguments += ["--home", home] }
            return arguments
        },
        running: { program, host in
            guard let file = program.value(after: "kafka.Kafka") else { return nil }
            let path = file.hasPrefix("/") ? file : program.directory + file
            return broker(KafkaProperties(host.read(path) ?? ""), home: home(of: program))
        },
        installed: { host in files.lazy.compactMap(host.read).first.flatMap { broker(KafkaProperties($0), home: nil) }
        },
        sharedFile: "driver.kafka.command_config")

    private static let files = [
        "/opt/kafka/config/server.properties", "/etc/kafka/server.properties",
        "/opt/kafka/config/kraft/server.properties",
    ]
    /// The folders in which the adapter looks by default.
    private static let homes = [
        "/opt/kafka", "/usr/local/kafka", "/usr/share/kafka", "/usr/lib/kafka", "/opt/bitnami/kafka",
    ]

    /// Returns nil for a process that is only a controller.
    private static func broker(_ properties: KafkaProperties, home: String?) -> LocalBroker? {
        guard !properties.isController else { return nil }
        var broker = LocalBroker(kind: .kafka)
        let listener = properties.listener
        if listener.isGuarded {
            broker.demand = .init(
                path: "driver.kafka.command_config",
                message:
                    "this Kafka needs a password or a certificate: name the file that its own tools get with --command-config, "
                    + "with --driver-kafka-command-config FILE")
        }
        if listener.address != "localhost:9092" {
            broker.settings.append(
                .init(path: "driver.kafka.bootstrap", text: listener.address, comment: "this broker's listener"))
        }
        if let home, !homes.contains(home) {
            broker.settings.append(
                .init(path: "driver.kafka.home", text: home, comment: "the folder with Kafka's libraries"))
        }
        return broker
    }

    /// Kafka's folder, from the libraries that the process was started with.
    private static func home(of program: HostView.Program) -> String? {
        guard let path = program.value(after: "-cp") ?? program.value(after: "-classpath") else { return nil }
        for entry in path.split(separator: ":") {
            guard let libraries = entry.firstRange(of: "/libs/") else { continue }
            let folder = String(entry[..<libraries.lowerBound])
            return folder.hasSuffix("/bin/..") ? String(folder.dropLast("/bin/..".count)) : folder
        }
        return nil
    }
}

// MARK: - RabbitMQ

private enum RabbitMQ {
    static let profile = BrokerProfile(
        title: "RabbitMQ", group: "quorum queue", interpreter: "Erlang's 'escript'",
        keys: [
            .init(
                "driver.rabbitmq.node", .brokerName,
                "the node's name as rabbitmqctl prints it; unset: node.broker, or rabbit@ and this host's short name"),
            .init(
                "driver.rabbitmq.cookie", .path,
                "the file with Erlang's cookie, if it is not in RabbitMQ's usual place"),
        ],
        // The port of Erlang's name server, and the directory where systemd puts a copy of the cookie.
        defaults: ["driver.adapter.environment": "PATH,ERL_EPMD_PORT,CREDENTIALS_DIRECTORY"],
        arguments: { settings, path throws(ConfigurationError) in
            let name = try settings.text("node.broker")
            let node = try settings.text("driver.rabbitmq.node") ?? name
            guard let cookie = try path("driver.rabbitmq.cookie") else { return node.map { [$0] } ?? [] }
            return [node ?? "", cookie]
        },
        running: { program, host in
            program.name.hasPrefix("beam") && program.value(after: "-s") == "rabbit" ? broker(program, on: host) : nil
        },
        installed: { host in
            [variables, "/etc/rabbitmq/rabbitmq.conf"].contains { host.read($0) != nil }
                ? broker(HostView.Program(arguments: []), on: host) : nil
        },
        hostOfNode: { $0.split(separator: "@").last.map(String.init) },
        credential: .init(
            name: "erlang.cookie", title: "Erlang's cookie", setting: "driver.rabbitmq.cookie",
            usualPath: usualHome + "/.erlang.cookie"))

    /// The home of RabbitMQ's user in packages and the usual images.
    private static let usualHome = "/var/lib/rabbitmq"
    private static let variables = "/etc/rabbitmq/rabbitmq-env.conf"

    private static func broker(_ program: HostView.Program, on host: HostView) -> LocalBroker {
        var broker = LocalBroker(kind: .rabbitmq)
        let file = host.read(variables) ?? ""
        if let node = program.environment["RABBITMQ_NODENAME"] ?? variable("NODENAME", in: file), node != "rabbit" {
            broker.settings.append(.init(path: "driver.rabbitmq.node", text: node, comment: "as rabbitmqctl names it"))
        }
        if let home = program.value(after: "-home"), home != usualHome {
            broker.settings.append(
                .init(path: "driver.rabbitmq.cookie", text: home + "/.erlang.cookie", comment: "Erlang's cookie"))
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
}

// MARK: - NATS

private enum NATS {
    static let profile = BrokerProfile(
        title: "NATS", group: "stream", interpreter: "'python3'",
        keys: [.init("driver.nats.users", .path, "the file with the users to log in to NATS as", fallback: users)],
        arguments: { _, path throws(ConfigurationError) in [try path("driver.nats.users") ?? ""] },
        running: { program, _ in program.name == "nats-server" ? broker : nil },
        installed: { host in
            ["/etc/nats-server.conf", "/etc/nats/nats-server.conf"].contains { host.read($0) != nil } ? broker : nil
        },
        ownFiles: ["driver.nats.users"])

    private static let users = "/etc/muster/nats-users"

    private static var broker: LocalBroker {
        let comment = "the NATS users that the agent logs in as; see config/manual/nats.md"
        return LocalBroker(kind: .nats, settings: [.init(path: "driver.nats.users", text: users, comment: comment)])
    }
}
