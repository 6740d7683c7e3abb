import ArgumentParser
import MusterAPI
import MusterClient

/// `muster remove`.
struct RemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Forget dead nodes that will not return.",
        discussion: """
            Other nodes get its replicas at once. The command refuses a live node: run 'muster leave' on that node. With --force a live \
            node is removed, too, but its agent joins again by itself.

            Several nodes are each checked first, and then removed one by one. --dry-run shows each removal by itself.

            EXAMPLES
              muster remove n3
              muster remove --rack eu-c && muster plan wait

            EXIT STATUS
              0 the node is forgotten
              3 there is no such node
              7 the node is alive, or the voters need it
            """)

    @OptionGroup
    var choice: NodeChoice

    @Flag(help: "Remove the node even if it is alive, or if the voters have no majority without it.")
    var force = false

    @OptionGroup
    var preflight: PreflightOptions

    @OptionGroup
    var agent: SocketOptions

    @OptionGroup
    var output: OutputOptions

    func validate() throws {
        try choice.require()
        try preflight.requireDryRun(for: output)
    }

    func run() async throws {
        try await agent.withClient { client in
            let names = try await choice.names(client, includingStopped: true)
            if preflight.dryRun { return try await showPreflights(of: names, client) }
            var invalid: [String] = []
            for name in names where try await preflight.check(request(name), client).contains(where: \.refuses) {
                invalid.append(name)
            }
            // The agent rejects an invalid name with its exit status, before any other node is removed.
            for name in invalid + names.filter({ !invalid.contains($0) }) {
                try await MusterClient.ordering { try await client.remove(name, force: force) }
                Terminal.say("\(name) is forgotten; other nodes get its replicas")
            }
        }
    }

    private func request(_ name: String) -> PreflightRequest {
        PreflightRequest(remove: name, flags: force ? ["force"] : [])
    }

    private func showPreflights(of names: [String], _ client: MusterClient) async throws {
        var isRefused = false
        for name in names {
            if names.count > 1, !output.isJSON { Terminal.print("\(name):") }
            if try await !preflight.show(request(name), client, isJSON: output.isJSON) { isRefused = true }
        }
        if isRefused { throw ExitCode(Exit.refused) }
    }
}
