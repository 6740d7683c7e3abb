import ArgumentParser
import MusterAPI
import MusterClient

/// `muster maintenance`.
struct MaintenanceCommand: AsyncParsableCommand, WaitingCommand {
    static let waitSyntax = WaitSyntax.flag
    static let configuration = CommandConfiguration(
        commandName: "maintenance",
        abstract: "Announce that nodes will be away: their replicas stay where they are.",
        discussion: """
            The node's leaders move off first. With --wait the command ends once the node can stop, as 'muster ok-to-stop' says. \
            With several nodes it ends once all can be down at the same time.

            After the time given by --for, Muster treats the absence like any other, and counts it from its beginning. If the node has \
            been away for longer than 'placement.recover_after' by then, its replicas are replaced at once.

            'muster uncordon' ends maintenance earlier.

            EXAMPLES
              muster maintenance n3 --for 30m
              muster maintenance --rack eu-c --for 2h --wait 10m
              muster maintenance --self --for 30m --wait && systemctl restart kafka

            EXIT STATUS
              0 accepted; with --wait: the node can stop
              4 with --wait: the node cannot stop in time
              7 refused, or ended by another command; with --wait: a stop would lose messages
            """)

    @OptionGroup
    var choice: NodeChoice

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp("How long the node may be away, for example 30m.", valueName: "time"),
        transform: PlainNumber.read)
    var span: Span

    @OptionGroup
    var waiting: WaitOptions

    @OptionGroup
    var options: DirectiveOptions

    func validate() throws { try choice.require() }

    func run() async throws {
        try await options.place.withClient { client in
            var choice = choice
            var waiting = waiting
            try await choice.reclaimName(from: &waiting.flag, client)
            let names = try await choice.names(client, includingStopped: true)
            let advice = await Self.advice(for: names, client)
            let requests = names.map { DirectiveRequest(.maintenance, node: $0, seconds: span.seconds) }
            let start = ContinuousClock.now
            try await Directing.run(requests, client, options, waiting) {
                "\($0) is in maintenance for \(span); \(advice)"
            }
            guard waiting.wait else { return }
            let rest = max(.zero, (waiting.limit ?? span).duration - (.now - start))
            try await waitUntilSafe(names, client, atMost: rest)
        }
    }

    private static func advice(for names: [String], _ client: MusterClient) async -> String {
        let question = "'muster ok-to-stop \(names.joined(separator: " "))'"
        guard names.count == 1 else { return "stop the nodes once \(question) says that they can" }
        let leaders = (try? await client.member(names[0]))?.leaders ?? 0
        guard leaders > 0 else { return "it leads no partition, and can stop" }
        return "\(Units.count(leaders, "leader")) to move off: stop the node once \(question) says that it can"
    }

    /// Waits until no partition needs the nodes' replicas. The nodes already lead nothing.
    private func waitUntilSafe(_ names: [String], _ client: MusterClient, atMost limit: Duration) async throws {
        let question = StopQuestion(client: client, nodes: names, wait: limit, isTold: true, acceptsStalls: true)
        do {
            for record in try await question.ask() { try Self.check(record) }
        } catch MusterClientError.refused(let problem) where problem.status == 404 && names.count == 1 {
            // An older agent does not know this question.
        }
    }

    private static func check(_ record: StopRecord) throws {
        let name = record.node
        if record.safe, let lost = record.loses {
            throw CommandFailure(
                "a stop of \(name) loses the messages of \(lost); to accept that, ask 'muster ok-to-stop \(name) --accept-stalls'",
                status: Exit.refused)
        }
        if record.onlyStalls == true { Terminal.say(StopText.line(record)) }
        guard record.safe else { throw CommandFailure(StopText.line(record), status: Exit.timedOut) }
    }
}
