import ArgumentParser
import MusterAPI
import MusterClient

/// `muster replace`.
struct ReplaceCommand: AsyncParsableCommand, WaitingCommand {
    static let waitSyntax = WaitSyntax.flag
    static let configuration = CommandConfiguration(
        commandName: "replace",
        abstract: "Move everything that one node holds to another.",
        discussion: """
            The old node may be alive or dead. It gets no replicas until 'muster uncordon'.

            Replicas that may not be on the new node go to other nodes: those that a topic's constraints forbid there, and those that \
            would share a failure domain with another replica although another domain has room. Once the new node has everything, Muster \
            balances the cluster, and replicas beyond the new node's share move on.

            If some replicas have no other place at all, the command is refused and nothing moves. With --force the others move. It is \
            also refused, except with --force, if Muster's voters would have no majority without the old node.

            EXAMPLES
              muster replace n3 n7
              muster replace n3 n7 --wait --timeout 2h

            EXIT STATUS
              0 accepted; with --wait: done
              4 not done within --timeout
              7 refused, impossible, or ended by another command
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
    var preflight: PreflightOptions

    @OptionGroup
    var options: DirectiveOptions

    func run() async throws {
        try await options.place.withClient { client in
            let request = DirectiveRequest(
                .replace, node: node, successor: successor, force: insistence.word)
            try await preflight.check(PreflightRequest(directives: [request]), client, isJSON: options.isJSON)
            try await Directing(client: client, request: request).run(
                options, waiting,
                next:
                    "\(successor) gets what \(node) holds; 'muster plan show' shows the progress, 'muster uncordon \(node)' "
                    + "ends it")
        }
    }
}
