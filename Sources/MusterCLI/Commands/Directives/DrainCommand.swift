import ArgumentParser
import Cluster
import MusterAPI

/// `muster drain`.
struct DrainCommand: AsyncParsableCommand, WaitingCommand {
    static let waitSyntax = WaitSyntax.flag
    static let configuration = CommandConfiguration(
        commandName: "drain",
        abstract: "Move all leaders and replicas off the given nodes.",
        discussion: """
            If some replicas cannot be placed elsewhere or do not fit on the other disks, the drain is refused and nothing moves. \
            With --force, the rest move and 'muster status' lists those that stay. The command also lists data that Muster does \
            not move.

            Several nodes are drained in one plan, so no replica is copied twice. Replication factors do not change. A drain that \
            would make partitions unavailable for writes requires --accept-stalls.

            A drained node gets no replicas until 'muster uncordon'. The drain continues if this command or the agent stops.

            With --disk, only that disk of a Kafka broker is emptied: to the broker's other disks, or to other brokers if its \
            replicas do not fit. The replicas of a failed disk are rebuilt. A disk that holds a controller's metadata log \
            is never empty, so the command ends with the steps that keep the log.

            With --bootstrap-server, this command drains Kafka brokers by itself: it shows the plan, asks, and runs until Kafka \
            reports the result. It can be interrupted at any time, and continues when it is run again.

            EXAMPLES
              muster drain n3 --dry-run
              muster drain n3
              muster drain n3 --wait --timeout 1h
              muster drain --self --wait          this host's node
              muster drain n4,n5 --wait 2h
              muster drain --rack eu-c
              muster drain n3 --disk /data2 --wait
              muster drain 3 --bootstrap-server k1:9092

            EXIT STATUS
              0 accepted; with --wait or --bootstrap-server: the node or disk is empty
              3 there is no such node
              4 not done within --timeout
              7 refused, cancelled by another command, or not empty in the end
            """)

    @OptionGroup
    var choice: NodeChoice

    @OptionGroup
    var disks: DiskOption

    @OptionGroup
    var waiting: WaitOptions

    @Option(
        help: .advanced(
            "Warn in 'muster status' if the drain takes longer than this, for example 1h. The drain continues.",
            valueName: "time"),
        transform: PlainNumber.read)
    var within: Span?

    @OptionGroup
    var insistence: ForceOption

    @OptionGroup
    var risks: RiskOptions

    @OptionGroup
    var preflight: PreflightOptions

    @OptionGroup
    var options: DirectiveOptions

    @OptionGroup(title: "Kafka without agents")
    var standalone: StandaloneOptions

    @OptionGroup(title: "Kafka without agents")
    var consent: ConsentOption

    func validate() throws {
        try choice.require(at: options.place)
        try disks.validate(with: choice)
        if within != nil, !disks.paths.isEmpty { throw ValidationError("--within cannot be combined with --disk") }
        try standalone.validate(
            options.place,
            forAgents: ["--self": choice.isSelf, "--within": within != nil, "a time limit": waiting.limit != nil])
    }

    func run() async throws {
        if standalone.isGiven {
            return try StandaloneCommand(
                options: standalone, isDryRun: preflight.dryRun, isJSON: options.isJSON,
                hasConsent: consent.yes, overrides: risks.overrides(force: insistence.force)
            ).run { brokers in
                let names = try choice.names(among: brokers)
                return disks.paths.isEmpty ? .drain(names) : .drainDisks(names[0], paths: disks.paths)
            }
        }
        let flags = risks.flags(force: insistence.force)
        try await options.place.withClient { client in
            if !disks.paths.isEmpty {
                return try await disks.drain(
                    try await choice.names(client)[0], client, waiting, preflight, flags: flags, isJSON: options.isJSON)
            }
            var choice = choice
            var waiting = waiting
            try await choice.reclaimName(from: &waiting.flag, client)
            let requests = try await choice.names(client).map {
                DirectiveRequest(.drain, node: $0, seconds: within?.seconds, force: insistence.word)
            }
            try await preflight.check(
                PreflightRequest(directives: requests, flags: flags), client, isJSON: options.isJSON)
            try await Directing.run(requests, client, options, waiting, flags: flags) { name in
                "\(name) is being drained; 'muster plan show' shows progress, 'muster uncordon \(name)' cancels it"
            }
        }
    }
}
