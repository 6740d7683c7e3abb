import ArgumentParser
import MusterAPI
import MusterClient

/// `muster ok-to-stop`.
struct OkToStopCommand: AsyncParsableCommand, WaitingCommand {
    static let waitSyntax = WaitSyntax.option
    static let configuration = CommandConfiguration(
        commandName: "ok-to-stop",
        abstract: "Say whether a node can stop without a partition losing its leader or its majority.",
        discussion: """
            A node can stop once it leads nothing, and every partition that it holds has a majority in sync without it. A partition with \
            one replica on disk is named, but the command does not wait for it. A group that needs all its members, or that is only in \
            this node's memory, needs --accept-stalls.

            Several nodes are checked together: each gets a line, which counts the others as stopped.

            With an adapter, a yes rests on a look at the broker that began after the question. The answer is no while the \
            node has groups that Muster cannot see, or while no agent can ask a broker. The broker's own quorum and its \
            minimum of replicas in sync count, too.

            --hand-over announces that this host's node is about to stop. Its leaders move off. It gets no new ones until its broker has \
            restarted, or for 15 minutes. If several nodes are about to stop, they take turns.

            EXAMPLES
              muster ok-to-stop n3
              muster ok-to-stop --rack eu-c --json
              muster ok-to-stop --self --hand-over --wait 10m && systemctl restart kafka
              muster ok-to-stop --self --cancel     its leaders come back

            EXIT STATUS
              0 the node can stop
              1 the agent does not answer
              3 there is no such node or rack
              4 the node cannot stop within --wait
              5 the node cannot stop now
            """)

    @OptionGroup
    var choice: NodeChoice

    @Flag(help: "Move the node's leaders off, because it is about to stop. Needs --self.")
    var handOver = false

    @Flag(help: "Let the node lead again: it has restarted, or does not stop after all. Needs --self.")
    var cancel = false

    @Flag(help: "Say yes although groups will refuse writes, or lose messages that are only in memory.")
    var acceptStalls = false

    @Option(
        help: ArgumentHelp("Wait until the node can stop, at most this long. The time is optional.", valueName: "time"),
        transform: PlainNumber.read)
    var wait: Span?

    @Flag(name: [.short, .long], help: "Print nothing.")
    var quiet = false

    @OptionGroup
    var agent: SocketOptions

    @OptionGroup
    var output: OutputOptions

    func validate() throws {
        try choice.require()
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
        let records = try await agent.withClient { client in
            let nodes = handOver ? nil : try await choice.names(client, includingStopped: true)
            return try await StopQuestion(
                client: client, nodes: nodes, wait: wait?.duration, isTold: !quiet, acceptsStalls: acceptStalls
            ).ask()
        }
        for record in records where !quiet {
            Terminal.print(output.isJSON ? try OutputFormat.json(record, isPretty: false) : StopText.line(record))
        }
        guard !records.allSatisfy(\.safe) else { return }
        throw ExitCode(wait == nil || records.contains(where: \.isFinalNo) ? Exit.unhealthy : Exit.timedOut)
    }
}
