package import Cluster
import SWIM

extension AgentSettings {
    /// Reads a file that a configuration names. Its errors point to the place that names the file, or to one in the
    /// file.
    package typealias Reader = (_ path: String, _ origin: ConfigurationOrigin) throws(ConfigurationError) -> String

    /// Reads a configuration from text and merges it with the environment and the command line.
    ///
    /// - Parameters:
    ///   - file: the name for errors; relative paths start at its directory.
    ///   - environment: all environment variables.
    ///   - arguments: options of the form `--node-name n1`; see ``ConfigurationKey/option``.
    ///   - read: reads a file with topics, if the configuration names one.
    package init(
        parsing text: String, file: String, environment: [String: String] = [:], arguments: [String] = [],
        reading read: Reader
    ) throws(ConfigurationError) {
        let document = try ConfigurationDocument(parsing: text, file: file)
        let settings = try ConfigurationSettings(document: document, environment: environment, arguments: arguments)
        try self.init(settings, base: AgentSettings.directory(of: file), reading: read)
    }

    /// The most values in a request for topics: about sixty for each of the topics that members can agree on.
    private static let mostRequestValues: Int = 250_000

    /// Reads a request whose only key is `topics`.
    package static func topics(parsing text: String, file: String) throws(ConfigurationError) -> [TopicDeclaration] {
        try ConfigurationDocument.topics(parsing: text, file: file, mostValues: mostRequestValues)
    }

    init(
        _ given: ConfigurationSettings, base: String, reading read: Reader
    ) throws(ConfigurationError) {
        var settings = given
        // A relative path in the file starts at the file's directory, one from elsewhere at the working directory.
        func path(_ key: String) throws(ConfigurationError) -> String? {
            guard let text = try settings.text(key) else { return nil }
            guard case .file = settings.origin(key), !text.hasPrefix("/") else { return text }
            return base + text
        }
        try settings.checkComplete()
        guard let clusterName = try settings.text("cluster.name") else { throw settings.missing("cluster.name") }
        guard let name = try settings.text("node.name") else { throw settings.missing("node.name") }
        guard let bind = try settings.endpoint("node.bind") else { throw settings.missing("node.bind") }
        guard let state = try path("node.state_directory") else { throw settings.missing("node.state_directory") }
        guard let keyring = try path("security.keyring") else { throw settings.missing("security.keyring") }
        guard let socket = try path("api.socket") else { throw settings.missing("api.socket") }

        let topics: [TopicDeclaration]
        switch try settings.value("topics") {
        case .topics(let declared)?: topics = declared
        case .text?:
            let file = try path("topics") ?? ""
            topics = try ConfigurationDocument.topics(
                parsing: read(file, settings.origin("topics")), file: file)
            settings.include(topics)
        default: topics = []
        }

        var cluster = ClusterConfiguration()
        cluster.membership = try AgentSettings.membership(settings)
        cluster.attributes = NodeAttributes(
            domain: try settings.list("node.domain"), weight: UInt32(clamping: try settings.number("node.weight")),
            capacity: settings.isGiven("node.capacity") ? try settings.number("node.capacity") : nil,
            tags: try settings.labels("node.tags").map { .init(key: $0.key, value: $0.value) })
        cluster.attributes.brokerName = try settings.text("node.broker")
        cluster.voters = try settings.list("cluster.voters")
        cluster.topics = topics
        cluster.expectedMembers = try settings.integer("cluster.expected_members")
        cluster.gossipInterval = try settings.number("cluster.gossip_interval")
        cluster.act = try settings.text("placement.act").flatMap(ClusterConfiguration.Act.init) ?? cluster.act
        cluster.balance = try settings.text("placement.balance").flatMap(ClusterConfiguration.Balance.init) ?? .counts
        cluster.balanceAfter = try settings.number("placement.balance_after")
        cluster.unbalancedPatterns = try settings.list("placement.balance_except")
        cluster.recoverAfter = try settings.number("placement.recover_after")
        cluster.recoverConfirmations = try settings.integer("placement.recover_confirmations")
        cluster.massFailurePercent = try settings.integer("placement.mass_failure_percent")
        cluster.massFailureRacks = try settings.integer("placement.mass_failure_racks")
        cluster.minimumPresentPercent = try settings.integer("placement.minimum_present_percent")
        cluster.flapDepartures = try settings.integer("placement.flap_departures")
        cluster.flapWindow = try settings.number("placement.flap_window")
        cluster.flapQuiet = try settings.number("placement.flap_quiet")
        cluster.reportPatience = try settings.number("placement.report_patience")
        cluster.stabilize = try settings.number("placement.stabilize")
        cluster.maximumMoves = try settings.integer("placement.maximum_moves")
        cluster.maximumMovesIn = try settings.integer("placement.maximum_moves_in")
        cluster.maximumMovesOut = try settings.integer("placement.maximum_moves_out")
        cluster.maximumRackMovesIn = try settings.integer("placement.maximum_rack_moves_in")
        cluster.maximumRackMovesOut = try settings.integer("placement.maximum_rack_moves_out")
        cluster.maximumBytesPerSecond = try settings.number("placement.maximum_bytes_per_second")
        cluster.recoveryShare = try settings.integer("placement.recovery_share")
        cluster.stallAfter = try settings.number("placement.stall_after")
        cluster.renewInterval = try settings.number("placement.renew_interval")

        self.init(
            clusterName: clusterName, name: name, bind: bind, advertise: try settings.endpoint("node.advertise"),
            seeds: try AgentSettings.seeds(settings), keyringPath: keyring, stateDirectory: state, cluster: cluster,
            socketPath: socket, driver: nil, logLevel: try settings.text("log.level") ?? "info",
            warnings: settings.warnings, origin: Origin(settings: settings, base: base))
        driver = try AgentSettings.driver(settings, path: path)
        identities = try AgentSettings.identities(settings)
        identities?.tokenPath = try path("security.token_file")
        identities?.operatorKeyPath = try path("security.operator_key")
        listener = try AgentSettings.listener(settings, path: path)
        leavesOnTermination = try settings.text("node.on_sigterm") == "leave"
        logsJSON = try settings.text("log.format") == "json"
        recordingMemory = Int(clamping: try settings.number("log.recording"))
        self.cluster.managedPatterns = try AgentSettings.managedPatterns(settings, driver)
        self.cluster.brokerTopics = broker?.profile.topics
        try check(settings)
        warnings += doubts
    }

    /// Which operators admit members; nil: members need no admission.
    private static func identities(_ settings: ConfigurationSettings) throws(ConfigurationError) -> Identities? {
        guard let word = try settings.text("security.identities"), word != "none" else { return nil }
        let operators = try settings.list("security.operators")
        guard !operators.isEmpty else {
            throw settings.missing("security.operators", since: "security.identities", is: word)
        }
        return Identities(operators: operators, areRequired: word == "signed")
    }

    /// The patterns of the partitions to manage besides declared ones. With an adapter all are managed, because its
    /// broker takes no topics from Muster.
    private static func managedPatterns(
        _ settings: ConfigurationSettings, _ driver: Driver?
    ) throws(ConfigurationError) -> [String] {
        switch try settings.value("placement.manage") {
        case .list(let patterns)?: return patterns
        case .text(let word)?: return word == "reported" ? ["*"] : []
        default:
            if case .adapter? = driver { return ["*"] }
            return []
        }
    }

    private static func membership(
        _ settings: ConfigurationSettings
    ) throws(ConfigurationError) -> MembershipConfiguration {
        var membership = MembershipConfiguration()
        membership.probeInterval = try settings.number("membership.probe_interval")
        membership.probeTimeout = try settings.number("membership.probe_timeout")
        membership.indirectProbes = try settings.integer("membership.indirect_probes")
        membership.suspicionMultiplier = UInt64(try settings.integer("membership.suspicion_multiplier"))
        membership.suspicionSpread = UInt64(try settings.integer("membership.suspicion_spread"))
        membership.suspicionConfirmations = try settings.integer("membership.suspicion_confirmations")
        membership.localHealthLimit = try settings.integer("membership.local_health_limit")
        membership.retransmitMultiplier = try settings.integer("membership.retransmit_multiplier")
        membership.joinInterval = try settings.number("membership.join_interval")
        membership.joinBackoffLimit = try settings.number("membership.join_backoff_limit")
        membership.leaveDuration = try settings.number("membership.leave_duration")
        membership.retention = try settings.number("membership.retention")
        membership.maximumMembers = try settings.integer("membership.maximum_members")
        membership.maximumTombstones = try settings.integer("membership.maximum_tombstones")
        return membership
    }

    /// The directory part of a path with its final slash. Empty for a bare name, and for an open file that a shell
    /// passes with `<(…)`: paths are not meant relative to its directory.
    private static func directory(of file: String) -> String {
        if file.hasPrefix("/dev/fd/") || file == "/dev/stdin" { return "" }
        return file.lastIndex(of: "/").map { String(file[...$0]) } ?? ""
    }
}
