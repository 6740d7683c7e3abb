import ArgumentParser
import Cluster
import MusterAPI
import MusterClient

/// `muster replace`.
struct ReplaceCommand: AsyncParsableCommand, WaitingCommand {
    static let waitSyntax = WaitSyntax.flag
    static let configuration = CommandConfiguration(
        commandName: "replace",
        abstract: "Move all replicas from one node to its replacement.",
        discussion: """
            The old node may be alive or dead. It gets no replicas until 'muster uncordon'.

            A replica goes to another node instead if its topic's constraints exclude the new node, or if it would needlessly \
            share a failure domain with another replica. Afterwards Muster rebalances, which may move any excess off the new node.

            The command is refused if some replicas cannot be placed at all, or if Muster's voters would lose quorum without the \
            old node. --force overrides both, and moves the replicas that can be placed.

            EXAMPLES
              muster replace n3 n7
              muster replace n3 n7 --wait --timeout 2h
              muster replace 3 7 --bootstrap-server k1:9092

            EXIT STATUS
              0 accepted; with --wait or --bootstrap-server: done
              3 there is no such node
              4 not done within --timeout
              7 refused, impossible, or cancelled by another command
            """)

    @Argument(help: "The old node.")
    var node: String

    @Argument(help: "The new node.")
    var successor: String

    @OptionGroup
    var waiting: WaitOptions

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
        try standalone.validate(options.place, forAgents: ["a time limit": waiting.limit != nil])
    }

    func run() async throws {
        if standalone.isGiven {
            return try StandaloneCommand(
                options: standalone, isDryRun: preflight.dryRun, isJSON: options.isJSON,
                hasConsent: consent.yes, overrides: risks.overrides(force: insistence.force)
            ).run { _ in .replace(node, by: successor) }
        }
        try await options.place.withClient { client in
            let request = DirectiveRequest(
                .replace, node: node, successor: successor, force: insistence.word)
            let flags = risks.flags(force: insistence.force)
            try await preflight.check(
                PreflightRequest(directives: [request], flags: flags), client, isJSON: options.isJSON)
            try await Directing(client: client, request: request, flags: flags).run(
                options, waiting,
                next:
                    "\(successor) is replacing \(node); 'muster plan show' shows progress, 'muster uncordon \(node)' "
                    + "cancels it")
        }
    }
}
