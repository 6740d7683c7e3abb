/// One setting: its name in the file, in the environment and on the command line, and what it may hold.
///
/// The table ``all`` defines the keys of the file, the environment variables, and the options of `muster agent` with
/// their help.
package struct ConfigurationKey: Hashable, Sendable {
    /// The key's place in the file, for example `membership.probe_interval`.
    package let path: String
    /// What it may hold.
    package let kind: ConfigurationKind
    /// The default, in the format of the file; nil: there is none, or the key is required.
    package let fallback: String?
    /// Whether it must be given.
    package let isRequired: Bool
    /// What the setting means, in one sentence.
    package let summary: String

    init(
        _ path: String, _ kind: ConfigurationKind, _ summary: String, fallback: String? = nil, isRequired: Bool = false
    ) {
        self.path = path
        self.kind = kind
        self.fallback = fallback
        self.isRequired = isRequired
        self.summary = summary
    }

    /// The environment variable, for example `MUSTER_MEMBERSHIP_PROBE_INTERVAL`.
    package var environmentName: String {
        "MUSTER_" + path.uppercased().replacing(".", with: "_")
    }

    /// The option, for example `--membership-probe-interval`.
    package var option: String {
        "--" + path.replacing(".", with: "-").replacing("_", with: "-")
    }

    /// What the option's value looks like, for help.
    package var valueHint: String { kind.hint }
}

extension ConfigurationKey {
    /// Every setting, in the order in which they are documented.
    package static let all: [ConfigurationKey] =
        beforeBrokers + BrokerKind.allCases.flatMap(\.profile.keys) + afterBrokers

    private static let brokers = BrokerKind.allCases.map(\.rawValue)

    private static let beforeBrokers: [ConfigurationKey] = [
        .init("cluster.name", .name, "the cluster's name; packets from other clusters are rejected", isRequired: true),
        .init(
            "cluster.voters", .names, "the nodes that elect the coordinator: 1, 3 or 5, the same on every node"),
        .init(
            "cluster.expected_members", .integer(1...65_536), "how many live members the first plan waits for",
            fallback: "1"),
        .init(
            "cluster.gossip_interval", .duration, "how often state changes are gossiped",
            fallback: "200ms"),
        .init("node.name", .name, "this node's name, unique in the cluster", isRequired: true),
        .init("node.bind", .endpoint, "the UDP address to listen on", fallback: "0.0.0.0:7946"),
        .init("node.advertise", .endpoint, "the address that other members use, if it differs from node.bind"),
        .init("node.seeds", .seeds, "members to join through"),
        .init("node.domain", .domain, "the node's failure domains, outermost first; the last one is its rack"),
        .init(
            "node.weight", .weight, "the node's share of the replicas: 2 gets twice as many as 1, and 0 none",
            fallback: "1"),
        .init(
            "node.capacity", .size, "the maximum bytes of replicas on this node; unset: the broker's capacity"),
        .init("node.tags", .labels, "labels of your choice; 'muster tags' overrides them"),
        .init(
            "node.broker", .brokerName,
            "the broker's own name for this node; unset: the name that the driver's program reports"),
        .init(
            "node.on_sigterm", .choice(["stop", "leave"]),
            "stop: the node may return, and keeps its replicas; leave: they move to other nodes immediately",
            fallback: "stop"),
        .init(
            "node.state_directory", .path, "the directory for the node's identity and its votes",
            isRequired: true),
        .init(
            "discovery.method", .choice(["kubernetes"]),
            "how to find more members to join through; kubernetes: through its DNS"),
        .init(
            "discovery.label_selector", .labelSelector,
            "the label of the members' Pods; its value is the name of the headless Service that selects them"),
        .init("security.keyring", .path, "the file with the cluster's keys", isRequired: true),
        .init(
            "security.identities", .choice(["none", "optional", "signed"]),
            "none: the cluster key is enough to join; signed: an operator must admit each member; optional: for migrating from none to signed",
            fallback: "none"),
        .init("security.operators", .publicKeys, "the public keys of the operators who admit members"),
        .init("security.token_file", .path, "the file with a one-time token that admits this node"),
        .init(
            "security.operator_key", .path,
            "the file with an operator's key; on one member only, which admits nodes that have a token"),
        .init(
            "api.socket", .path, "the Unix socket of the API, which the other commands use",
            fallback: "/run/muster/api.sock"),
        .init(
            "api.listen", .endpoint,
            "the TCP address for health checks and metrics, and for the whole API with api.token_file"),
        .init("api.token_file", .path, "the file with the token for the whole API at api.listen"),
        .init("api.read_token_file", .path, "the file with a second token, which only reads"),
        .init("api.tls_cert_file", .path, "the PEM file with the certificate chain; api.listen then serves only HTTPS"),
        .init("api.tls_key_file", .path, "the PEM file with that certificate's private key"),
        .init("topics", .topics, "a list of topics, or a file that contains one"),
        .init("membership.probe_interval", .duration, "how often each member probes one other member", fallback: "1s"),
        .init(
            "membership.probe_timeout", .duration,
            "the timeout of the first ping; later ones follow the measured round-trip time",
            fallback: "300ms"),
        .init(
            "membership.indirect_probes", .integer(0...32),
            "how many other members are asked to ping an unresponsive member", fallback: "3"),
        .init(
            "membership.suspicion_multiplier", .integer(1...1000),
            "the minimum suspicion timeout, in probe intervals; longer in clusters of more than 10 members",
            fallback: "2"),
        .init(
            "membership.suspicion_spread", .integer(1...1000),
            "the maximum suspicion timeout, as a multiple of the minimum",
            fallback: "6"),
        .init(
            "membership.suspicion_confirmations", .integer(0...7),
            "how many other members must confirm a suspicion to reach the minimum timeout", fallback: "3"),
        .init(
            "membership.local_health_limit", .integer(0...64),
            "an overloaded member probes up to (this + 1) times slower", fallback: "8"),
        .init(
            "membership.retransmit_multiplier", .integer(1...100),
            "how many times a member sends each update: this, times the logarithm of the cluster's size", fallback: "3"),
        .init(
            "membership.join_interval", .duration,
            "an unresponsive seed is tried three times in this interval, then with backoff", fallback: "125ms"),
        .init(
            "membership.join_backoff_limit", .duration, "the maximum backoff between join attempts",
            fallback: "15s"),
        .init(
            "membership.leave_duration", .duration, "how long a leaving member announces its departure",
            fallback: "600ms"),
        .init(
            "membership.retention", .duration, "how long dead members, and members that left, stay in the list",
            fallback: "24h"),
        .init(
            "membership.maximum_members", .integer(2...65_536),
            "the maximum number of members, including dead ones", fallback: "65536"),
        .init(
            "membership.maximum_tombstones", .integer(16...65_536),
            "the maximum number of dead members listed; the oldest are removed first", fallback: "4096"),
        .init(
            "placement.act", .choice(["never", "on-events", "always"]),
            "the automation mode: never (only monitor), on-events (repair, run operations, fill new nodes and restore leaders; other rebalancing waits for 'muster plan approve'), or always",
            fallback: "on-events"),
        .init(
            "placement.balance", .choice(["counts", "load"]),
            "what to balance: counts (replicas and leaders), or load (disk usage and write throughput)",
            fallback: "counts"),
        .init(
            "placement.balance_after", .duration, "how long the load must be uneven before a rebalance",
            fallback: "30m"),
        .init(
            "placement.balance_except", .patterns,
            "patterns of topics that are never rebalanced; they are still repaired and drained"),
        .init(
            "placement.recover_after", .duration,
            "the recovery delay, after which a dead member's replicas are rebuilt",
            fallback: "15m"),
        .init(
            "placement.recover_confirmations", .integer(1...5),
            "how many voters must see a member as dead before its replicas are replaced",
            fallback: "2"),
        .init(
            "placement.mass_failure_percent", .integer(0...100),
            "nothing moves while more than this percentage of the members is missing at once; see mass_failure_racks",
            fallback: "10"),
        .init(
            "placement.mass_failure_racks", .integer(0...1000),
            "a loss of up to this many of the largest racks is repaired regardless of mass_failure_percent",
            fallback: "1"),
        .init(
            "placement.minimum_present_percent", .integer(0...99),
            "nothing moves unless more than this percentage of the members is present",
            fallback: "50"),
        .init(
            "placement.flap_departures", .integer(0...1000),
            "a member that stops more often than this within flap_window is flapping; 0: no member is ever flapping",
            fallback: "3"),
        .init("placement.flap_window", .duration, "the window in which flap_departures are counted", fallback: "10m"),
        .init(
            "placement.flap_quiet", .duration,
            "how long a flapping member must first be stable before it gets leaders and replicas", fallback: "10m"),
        .init(
            "placement.report_patience", .duration,
            "how long the first plan waits for members that have not reported their replicas", fallback: "60s"),
        .init(
            "placement.stabilize", .duration, "how long members and reports must be stable before a plan is made",
            fallback: "3s"),
        .init(
            "placement.maximum_moves", .integer(1...100_000), "the maximum concurrent reassignments in the cluster",
            fallback: "50"),
        .init(
            "placement.maximum_moves_in", .integer(1...100_000),
            "the maximum concurrent copies to one node", fallback: "2"),
        .init(
            "placement.maximum_moves_out", .integer(1...100_000),
            "the maximum concurrent copies from one node", fallback: "4"),
        .init(
            "placement.maximum_rack_moves_in", .integer(1...100_000),
            "the maximum concurrent copies to one rack",
            fallback: "20"),
        .init(
            "placement.maximum_rack_moves_out", .integer(1...100_000),
            "the maximum concurrent copies from one rack",
            fallback: "20"),
        .init(
            "placement.maximum_bytes_per_second", .rate,
            "a throttle for all moves together; unset: spare bandwidth"),
        .init(
            "placement.recovery_share", .integer(1...99),
            "the percentage of the concurrency limits that is reserved for repairs",
            fallback: "50"),
        .init(
            "placement.manage", .management,
            "the partitions to manage: declared (those in topics), reported (all of the broker's; the default with \(brokers.joined(separator: ", ")) and adapter), or topic patterns, where a leading ! excludes"
        ),
        .init(
            "placement.stall_after", .duration, "how long a step may make no progress before it is abandoned",
            fallback: "10m"),
        .init(
            "placement.renew_interval", .duration, "how often the coordinator renews its majority",
            fallback: "2s"),
        .init(
            "driver.kind", .choice(brokers + ["directory", "watch", "exec", "adapter", "none"]),
            "the type of broker, or how to connect to it"),
    ]

    private static let afterBrokers: [ConfigurationKey] = [
        .init("driver.directory.root", .path, "the directory that holds the replicas, shared by all members"),
        .init("driver.directory.segment_bytes", .size, "the size of a segment file", fallback: "1MiB"),
        .init("driver.directory.partition_bytes", .size, "the size of a new partition", fallback: "256KiB"),
        .init("driver.directory.copy_rate", .rate, "this node's copy throughput", fallback: "64MiB/s"),
        .init("driver.watch.expire_after", .duration, "how long a broker's report is valid", fallback: "30s"),
        .init(
            "driver.watch.bookmark_interval", .duration, "the broker gets a message at least this often", fallback: "5s"
        ),
        .init(
            "driver.watch.resync_interval", .duration, "how often the broker gets its complete desired state again",
            fallback: "5m"),
        .init(
            "driver.exec.command", .command,
            "the program that reports the broker's replicas and carries out steps, with its arguments"),
        .init("driver.exec.environment", .names, "the environment variables that the program gets", fallback: "PATH"),
        .init("driver.exec.interval", .duration, "how often the program is run", fallback: "2s"),
        .init("driver.exec.timeout", .duration, "how long the program may run before it is killed", fallback: "10s"),
        .init("driver.exec.output_limit", .size, "the maximum size of the program's output", fallback: "1MiB"),
        .init("driver.exec.expire_after", .duration, "how long the program's last output is valid", fallback: "30s"),
        .init(
            "driver.adapter.command", .command, "the adapter for an unmodified broker, with its arguments"
        ),
        .init(
            "driver.adapter.environment", .names, "the environment variables that the adapter gets", fallback: "PATH"),
        .init(
            "driver.adapter.environment_file", .path,
            "a file with more variables for the adapter, one NAME=value per line; they override the agent's"),
        .init(
            "driver.adapter.interval", .duration, "how often the broker is polled",
            fallback: "2s"),
        .init(
            "driver.adapter.look_timeout", .duration,
            "how long a poll may take before the adapter is killed",
            fallback: "10s"),
        .init(
            "driver.adapter.change_timeout", .duration,
            "how long the adapter may take to start a change before it is killed", fallback: "30s"),
        .init("driver.adapter.output_limit", .size, "the longest line that the adapter may print", fallback: "16MiB"),
        .init(
            "driver.adapter.expire_after", .duration, "how long the broker's last known state is valid", fallback: "30s"
        ),
        .init(
            "log.level", .choice(["trace", "debug", "info", "notice", "warning", "error"]),
            "the lowest level that is logged",
            fallback: "info"),
        .init(
            "log.format", .choice(["text", "json"]), "text, or json with one object per line", fallback: "text"),
        .init(
            "log.recording", .memory,
            "the buffer for the agent's recent inputs, for 'muster debug bundle'; 0B: no recording",
            fallback: "8MiB"
        ),
    ]

    /// The setting with a path.
    static func named(_ path: String) -> ConfigurationKey? {
        all.first { $0.path == path }
    }
}
