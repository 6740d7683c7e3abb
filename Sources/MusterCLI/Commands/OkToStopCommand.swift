import ArgumentParser
import MusterAPI
import MusterClient

/// `muster ok-to-stop`.
struct OkToStopCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ok-to-stop",
        abstract: "Say whether a node can stop without a partition losing its leader or its majority.",
        discussion: """
            A node can stop once it leads nothing, and every partition that it holds has a majority in sync without it. A partition with \
            one replica on disk is named, but the command does not wait for it. A group that needs all its members, or that is only in \
            this node's memory, needs --accept-stalls.

            With an adapter, a yes rests on a look at the broker that began after the question. The answer is no while the \
            node has groups that Muster cannot see, or while no agent can ask a broker. The broker's own quorum and its \
            minimum of replicas in sync count, too.

            --hand-over announces that this host's node is about to stop. Its leaders move off. It gets no new ones until its broker has \
            restarted, or for 15 minutes. If several nodes are about to stop, they take turns.

            EXAMPLES
              muster ok-to-stop n3
              muster ok-to-stop --self --hand-over --wait 10m && systemctl restart kafka
              muster ok-to-stop --self --cancel     its leaders come back

            EXIT STATUS
              0 the node can stop
              1 the agent does not answer
              4 the node cannot stop within --wait
              5 the node cannot stop now
            """)

    @OptionGroup
    var node: NodeArgument

    @Flag(help: "Move the node's leaders off, because it is about to stop. Needs --self.")
    var handOver = false

    @Flag(help: "Let the node lead again: it has restarted, or does not stop after all. Needs --self.")
    var cancel = false

    @Flag(help: "Say yes although groups will refuse writes, or lose messages that are only in memory.")
    var acceptStalls = false

    @Option(
        help: ArgumentHelp("Wait until the node can stop, at most this long, for example 10m.", valueName: "time"),
        transform: PlainNumber.read)
    var wait: Span?

    @Flag(name: [.short, .long], help: "Print nothing.")
    var quiet = false

    @OptionGroup
    var agent: SocketOptions

    func validate() throws {
        if cancel, !node.isSelf || handOver || wait != nil {
            throw ValidationError("--cancel needs --self, and no other option")
        }
        if handOver, !node.isSelf {
            throw ValidationError("--hand-over needs --self: run it on the node that is about to stop")
        }
    }

    func run() async throws {
        guard !cancel else { return try await agent.withClient { try await $0.cancelStop() } }
        let record = try await agent.withClient { client in
            let node = handOver ? nil : try await node.name(client)
            return try await StopQuestion(
                client: client, node: node, wait: wait?.duration, isTold: !quiet, acceptsStalls: acceptStalls
            ).ask()
        }
        if !quiet { Terminal.print(StopText.line(record)) }
        if !record.safe { throw ExitCode(wait == nil || record.onlyStalls == true ? Exit.unhealthy : Exit.timedOut) }
    }
}
