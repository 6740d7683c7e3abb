import ArgumentParser
import MusterAPI
import MusterClient

/// `muster maintenance`.
struct MaintenanceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "maintenance",
        abstract: "Announce that a node will be away: its replicas stay where they are.",
        discussion: """
            The node's leaders move off first. With --wait the command ends once the node can stop, as 'muster ok-to-stop' says.

            After the time given by --for, Muster treats the absence like any other, and counts it from its beginning. If the node has \
            been away for longer than 'placement.recover_after' by then, its replicas are replaced at once.

            'muster uncordon' ends maintenance earlier.

            EXAMPLES
              muster maintenance n3 --for 30m
              muster maintenance --self --for 30m --wait && systemctl restart kafka

            EXIT STATUS
              0 accepted; with --wait: the node can stop
              4 with --wait: the node cannot stop in time
              7 refused, or ended by another command; with --wait: a stop would lose messages
            """)

    @OptionGroup
    var node: NodeArgument

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp("How long the node may be away, for example 30m.", valueName: "time"),
        transform: PlainNumber.read)
    var span: Span

    @OptionGroup
    var waiting: WaitOptions

    @OptionGroup
    var options: DirectiveOptions

    func run() async throws {
        try await options.place.withClient { client in
            let name = try await node.name(client)
            let leaders = (try? await client.member(name))?.leaders ?? 0
            let advice =
                leaders == 0
                ? "it leads no partition, and can stop"
                : "\(Units.count(leaders, "leader")) to move off: stop the node once 'muster ok-to-stop \(name)' says that it can"
            let request = DirectiveRequest(.maintenance, node: name, seconds: span.seconds)
            let start = ContinuousClock.now
            try await Directing(client: client, request: request).run(
                options, waiting, next: "\(name) is in maintenance for \(span); \(advice)")
            guard waiting.wait else { return }
            let rest = max(.zero, (waiting.timeout ?? span).duration - (.now - start))
            try await waitUntilSafe(name, client, atMost: rest)
        }
    }

    /// Waits until no partition needs the node's replicas. The node already leads nothing.
    private func waitUntilSafe(_ name: String, _ client: MusterClient, atMost limit: Duration) async throws {
        let record: StopRecord
        do {
            record = try await StopQuestion(client: client, node: name, wait: limit, isTold: true, acceptsStalls: true)
                .ask()
        } catch MusterClientError.refused(let problem) where problem.status == 404 {
            // An older agent does not know this question.
            return
        }
        if record.safe, let lost = record.loses {
            throw CommandFailure(
                "a stop of \(name) loses the messages of \(lost); to accept that, ask 'muster ok-to-stop \(name) --accept-stalls'",
                status: Exit.refused)
        }
        if record.onlyStalls == true { Terminal.say(StopText.line(record)) }
        guard record.safe else { throw CommandFailure(StopText.line(record), status: Exit.timedOut) }
    }
}
