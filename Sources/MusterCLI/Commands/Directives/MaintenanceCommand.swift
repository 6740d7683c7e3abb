import ArgumentParser
import MusterAPI
import MusterClient

/// `muster maintenance`.
struct MaintenanceCommand: AsyncParsableCommand, WaitingCommand {
    static let waitSyntax = WaitSyntax.flag
    static let configuration = CommandConfiguration(
        commandName: "maintenance",
        abstract: "Put nodes in maintenance, so that their replicas stay in place while they are down.",
        discussion: """
            Leadership is transferred first. With --wait, the command returns once the node can stop, as reported by 'muster \
            ok-to-stop' with the same flags. With several nodes, it returns once all can be down together.

            When the --for window ends, a node that is still down is treated as failed since it went down. If that is longer ago \
            than 'placement.recover_after', its replicas are rebuilt immediately.

            'muster uncordon' ends maintenance early.

            EXAMPLES
              muster maintenance n3 --for 30m
              muster maintenance --rack eu-c --for 2h --wait 10m
              muster maintenance --self --for 30m --wait && systemctl restart kafka

            EXIT STATUS
              0 accepted; with --wait: the node can stop
              3 there is no such node or rack
              4 with --wait: the node cannot stop in time
              7 refused, or cancelled by another command; with --wait: a stop would make partitions unavailable, or lose messages
            """)

    @OptionGroup
    var choice: NodeChoice

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp("How long the node may be down, for example 30m.", valueName: "time"),
        transform: PlainNumber.read)
    var span: Span

    @OptionGroup
    var waiting: WaitOptions

    @OptionGroup
    var risks: RiskOptions

    @OptionGroup
    var preflight: PreflightOptions

    @OptionGroup
    var options: DirectiveOptions

    func validate() throws { try choice.require(at: options.place) }

    func run() async throws {
        try await options.place.withClient { client in
            var choice = choice
            var waiting = waiting
            try await choice.reclaimName(from: &waiting.flag, client)
            let names = try await choice.names(client, includingStopped: true)
            var question = StopQuestion(
                client: client, nodes: names, wait: nil, isTold: true, flags: risks.flags() + choice.stopFlags)
            // An unknown node is refused with the maintenance itself.
            let before =
                preflight.dryRun ? try await question.answers() : waiting.wait ? try? await question.answers() : nil
            let outages = before?.filter { !$0.outageFlags.isEmpty && $0.unavailable ?? $0.loses != nil } ?? []
            let requests = names.map { DirectiveRequest(.maintenance, node: $0, seconds: span.seconds) }
            if preflight.dryRun {
                let stops = (before ?? []).filter { $0.flags != nil }.map { record in
                    let rule =
                        record.outageFlags.isEmpty ? "not-seen" : record.loses == nil ? "stops-writes" : "only-copy"
                    return PreflightRecord.Finding(
                        rule: rule, text: StopText.line(record),
                        refuses: waiting.wait && !outages.isEmpty)
                }
                let request = PreflightRequest(directives: requests, flags: risks.flags())
                throw ExitCode(try await preflight.show(request, adding: stops, client, isJSON: options.isJSON))
            }
            if waiting.wait, let refused = outages.first {
                throw CommandFailure(StopText.outage(refused), status: Exit.refused)
            }
            let advice = await Self.advice(for: names, client)
            let start = ContinuousClock.now
            try await Directing.run(requests, client, options, waiting) {
                "\($0) is in maintenance for \(span); \(advice)"
            }
            guard waiting.wait else { return }
            question.wait = max(.zero, (waiting.limit ?? span).duration - (.now - start))
            let records = try await question.ask()
            if let no = records.first(where: \.isFinalNo) ?? records.first(where: { !$0.safe }) {
                throw CommandFailure(StopText.line(no), status: no.isFinalNo ? Exit.refused : Exit.timedOut)
            }
            for record in records { Terminal.say(StopText.line(record)) }
        }
    }

    private static func advice(for names: [String], _ client: MusterClient) async -> String {
        let question = "'muster ok-to-stop \(names.joined(separator: " "))'"
        guard names.count == 1 else { return "stop the nodes once \(question) allows it" }
        let leaders = (try? await client.member(names[0]))?.leaders ?? 0
        guard leaders > 0 else { return "it leads no partitions: stop it once \(question) allows it" }
        return "\(Units.count(leaders, "leader")) to transfer: stop the node once \(question) allows it"
    }
}
