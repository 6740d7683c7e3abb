import Cluster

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
        title: "Kafka", group: "partition", interpreter: "java", movesAtOnce: 2_000,
        topics: BrokerTopics(
            ownsReplicas: true,
            create: "{tool} --create --topic {topic} --partitions {partitions} --replication-factor {replicas}",
            extend: "{tool} --alter --topic {topic} --partitions {partitions}"),
        keys: [
            .init(
                "driver.kafka.bootstrap", .hosts, "Kafka's bootstrap servers, the broker on this host first",
                fallback: "localhost:9092"),
            .init(
                "driver.kafka.command_config", .path,
                "the client properties file that Kafka's own tools use, for TLS or SASL"),
            .init("driver.kafka.home", .path, "Kafka's directory, if it is not in a standard location"),
        ],
        // Java's virtual machine starts slowly, and reading the broker's state costs it more than the other adapters.
        defaults: [
            "driver.adapter.interval": "5s", "driver.adapter.look_timeout": "30s", "driver.adapter.expire_after": "60s",
            "driver.adapter.environment":
                "PATH,JAVA_HOME,KAFKA_HOME,KAFKA_OPTS,CLASSPATH,AWS_,KRB5CCNAME,KRB5_,MUSTER_KAFKA_HEAP",
        ],
        arguments: { settings, path throws(ConfigurationError) in
            var arguments = ["--bootstrap", try settings.list("driver.kafka.bootstrap").joined(separator: ",")]
            if let file = try path("driver.kafka.command_config") { arguments += ["--command-config", file] }
            if let name = try settings.text("node.broker") { arguments += ["--broker", name] }
            if let home = try path("driver.kafka.home") { arguments += ["--home", home] }
            return arguments
        },
        secrets: KafkaInstallation.secrets, variables: { KafkaClientFile(of: $0, read: $1).variables },
        running: KafkaInstallation.running, installed: KafkaInstallation.installed, needs: KafkaInstallation.add,
        remoteInspection: "muster inspect --bootstrap-server k1:9092",
        inspectionVariables: ["MUSTER_KAFKA_HEAP": "2g"])
}

// MARK: - RabbitMQ

private enum RabbitMQ {
    static let profile = BrokerProfile(
        title: "RabbitMQ", group: "quorum queue", interpreter: "Erlang's 'escript'",
        topics: BrokerTopics(
            ownsReplicas: false,
            // rabbitmqadmin needs the management plugin and a password, and its two versions share no syntax.
            // import_definitions needs a file, because rabbitmqctl does not read a pipe for it.
            create: "{tool} eval 'rabbit_definitions:import_raw(_1).' "
                + #"'{"queues":[{"vhost":"{scope:json}","name":"{topic:json}","durable":true,"#
                + #""auto_delete":false,"arguments":{"x-queue-type":"quorum","#
                + #""x-quorum-initial-group-size":{replicas}}}]}'"#,
            // Only one policy of each kind applies to a queue. With this kind and priority it displaces none.
            resize: "{tool} set_operator_policy -p {scope} --apply-to queues --priority=-1 size-of-{topic} "
                + #"'^{topic:regex}$' '{"target-group-size":{replicas}}' "#
                + "# only raises it, and yields to other operator policies"),
        keys: [
            .init(
                "driver.rabbitmq.node", .brokerName,
                "the node's name as rabbitmqctl prints it; unset: node.broker, or rabbit@ and this host's short name"),
            .init(
                "driver.rabbitmq.cookie", .path,
                "the Erlang cookie file, if it is not in RabbitMQ's default location"),
        ],
        // The port of Erlang's name server, and the directory where systemd puts a copy of the cookie.
        defaults: ["driver.adapter.environment": "PATH,ERL_EPMD_PORT,CREDENTIALS_DIRECTORY"],
        arguments: { settings, path throws(ConfigurationError) in
            let name = try settings.text("node.broker")
            let node = try settings.text("driver.rabbitmq.node") ?? name
            guard let cookie = try path("driver.rabbitmq.cookie") else { return node.map { [$0] } ?? [] }
            return [node ?? "", cookie]
        },
        secrets: RabbitMQInstallation.secrets, running: RabbitMQInstallation.running,
        installed: RabbitMQInstallation.installed, needs: RabbitMQInstallation.add,
        hostOfNode: { $0.split(separator: "@").last.map(String.init) },
        credential: .init(
            name: "erlang.cookie", title: "the Erlang cookie", setting: "driver.rabbitmq.cookie",
            usualPath: RabbitMQInstallation.usualCookie),
        remoteInspection: "\(RabbitMQManagement.variable)=http://USER:PASSWORD@mq1:15672 muster inspect",
        loginVariable: RabbitMQManagement.variable, lookByAPI: RabbitMQManagement.look(asking:))
}

// MARK: - NATS

private enum NATS {
    static let profile = BrokerProfile(
        title: "NATS", group: "stream",
        topics: BrokerTopics(
            ownsReplicas: true, create: "nats stream add {topic} --subjects {topic} --replicas {replicas} --defaults",
            resize: "nats stream edit {topic} --replicas {replicas} --force # in the account {scope}"),
        keys: [.init("driver.nats.users", .path, "the file with the agent's NATS credentials", fallback: users)],
        arguments: { _, path throws(ConfigurationError) in [try path("driver.nats.users") ?? ""] },
        secrets: NATSInstallation.secrets,
        running: { program, _ in program.name == "nats-server" ? broker : nil },
        installed: { host in
            ["/etc/nats-server.conf", "/etc/nats/nats-server.conf"].contains { host.read($0) != nil } ? broker : nil
        },
        needs: NATSInstallation.add, ownFiles: ["driver.nats.users"],
        remoteInspection: "NATS_URL=nats://sys:PASSWORD@n1:4222 muster inspect",
        loginVariable: NATSInstallation.loginVariable)

    private static let users = "/etc/muster/nats-users"

    private static var broker: LocalBroker {
        let comment = "the NATS users that the agent logs in as; see config/manual/nats.md"
        return LocalBroker(kind: .nats, settings: [.init(path: "driver.nats.users", text: users, comment: comment)])
    }
}
