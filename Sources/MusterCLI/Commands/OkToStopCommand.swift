import ArgumentParser
import MusterAPI
import MusterClient

/// `muster ok-to-stop`.
struct OkToStopCommand: AsyncParsableCommand, WaitingCommand {
    static let waitSyntax = WaitSyntax.option
    static let configuration = CommandConfiguration(
        commandName: "ok-to-stop",
        abstract: "Check whether a node can stop without making any partition unavailable.",
        discussion: """
            A node can stop once it leads no partitions, and each of its partitions keeps its quorum or min ISR without it. \
            Partitions that have a single replica, or need all their replicas, require --accept-stalls. Those that exist only in \
            this node's memory require --accept-data-loss. No flag skips the wait for replicas that are out of sync.

            Several nodes are checked together: each gets a line, which assumes that the others are stopped.

            With an adapter, a yes is based on a fresh poll of the broker. The answer is no while the node has partitions that \
            Muster cannot see, or while no agent can reach a broker, unless you add --accept-unseen. The broker's metadata quorum \
            is checked too. With --rack, Muster has to know the rack of each of its members.

            --hand-over transfers the local node's leadership before a stop. The node gets no new leaders until its broker has \
            restarted, or for 15 minutes. If several nodes are about to stop, they take turns.

            With --bootstrap-server, this command checks Kafka brokers and the controller quorum by itself. Leaders do not \
            block a stop, because Kafka's controlled shutdown transfers them. It reserves nothing, so two callers can both \
            get a yes.

            EXAMPLES
              muster ok-to-stop n3
              muster ok-to-stop --rack eu-c --json
              muster ok-to-stop --self --hand-over --wait 10m && systemctl restart kafka
              muster ok-to-stop --self --cancel     restores its leaders
              muster ok-to-stop 3 --bootstrap-server k1:9092 --wait 10m

            EXIT STATUS
              0 the node can stop
              1 the agent or Kafka did not respond
              3 there is no such node or rack
              4 the node cannot stop within --wait
              5 the node cannot stop now
            """)

    @OptionGroup
    var choice: NodeChoice

    @Flag(help: "Transfer the node's leadership before a stop. Requires --self.")
    var handOver = false

    @Flag(help: "Restore the node's leaders after a restart or a cancelled stop. Requires --self.")
    var cancel = false

    @OptionGroup
    var risks: RiskOptions

    @Option(
        help: ArgumentHelp("Wait until the node can stop, optionally with a time limit.", valueName: "time"),
        transform: PlainNumber.read)
    var wait: Span?

    @Flag(name: [.short, .long], help: "Print nothing.")
    var quiet = false

    @OptionGroup
    var agent: SocketOptions

    @OptionGroup
    var output: OutputOptions

    @OptionGroup(title: "Kafka without agents")
    var kafka: BootstrapOptions

    func validate() throws {
        try choice.require(at: agent.place)
        try kafka.validate(
            agent.place,
            forAgents: [
                "--self": choice.isSelf, "--hand-over": handOver, "--cancel": cancel,
                "--timeout without --wait": agent.answer.timeout != nil && wait == nil,
            ])
        let isOnlySelf = choice.isSelf && choice.namesOneNode
        if cancel, !isOnlySelf || handOver || wait != nil {
            throw ValidationError("--cancel needs --self, and no other option")
        }
        if handOver, !isOnlySelf {
            throw ValidationError("--hand-over needs --self: run it on the node that is about to stop")
        }
    }

    func run() async throws {
        guard !cancel else { return try await agent.withClient { try await $0.cancelStop() } }
        let records = try await ask()
        for record in records where !quiet {
            let withNextStep = { (record: StopRecord) in StopText.lineWithNextStep(record, given: risks.flags()) }
            let line = kafka.isGiven ? StandaloneStop.line : handOver ? StopText.line : withNextStep
            Terminal.print(output.isJSON ? try OutputFormat.json(record, isPretty: false) : line(record))
        }
        guard !records.allSatisfy(\.safe) else { return }
        throw ExitCode(wait == nil || records.contains(where: \.isFinalNo) ? Exit.unhealthy : Exit.timedOut)
    }

    private func ask() async throws -> [StopRecord] {
        if kafka.isGiven {
            return try await StandaloneStop(choice, accepting: risks.overrides(), in: kafka)
                .ask(wait: wait?.duration, isTold: !quiet)
        }
        return try await agent.withClient { client in
            let nodes = handOver ? nil : try await choice.names(client, includingStopped: true)
            return try await StopQuestion(
                client: client, nodes: nodes, wait: wait?.duration, isTold: !quiet,
                flags: risks.flags() + choice.stopFlags
            ).ask()
        }
    }
}
