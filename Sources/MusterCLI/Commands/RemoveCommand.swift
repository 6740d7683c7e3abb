import ArgumentParser
import MusterAPI
import MusterClient

/// `muster remove`.
struct RemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Forget a dead node that will not return.",
        discussion: """
            Other nodes get its replicas at once. The command refuses a live node: run 'muster leave' on that node. With --force a live \
            node is removed, too, but its agent joins again by itself.

            EXAMPLES
              muster remove n3
              muster remove n3 && muster plan wait

            EXIT STATUS
              0 the node is forgotten
              3 there is no such node
              7 the node is alive, or the voters need it
            """)

    @Argument(help: "The node's name.")
    var node: String

    @Flag(help: "Remove the node even if it is alive, or if the voters have no majority without it.")
    var force = false

    @OptionGroup
    var preflight: PreflightOptions

    @OptionGroup
    var agent: SocketOptions

    func run() async throws {
        try await agent.withClient { client in
            try await preflight.check(PreflightRequest(remove: node, flags: force ? ["force"] : []), client)
            try await MusterClient.ordering { try await client.remove(node, force: force) }
        }
        Terminal.say("\(node) is forgotten; other nodes get its replicas")
    }
}
