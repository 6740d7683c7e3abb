import ArgumentParser
import Cluster
import MusterAPI
import MusterClient

/// `muster remove`.
struct RemoveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "remove",
        abstract: "Remove dead nodes that will not return.",
        discussion: """
            This drops a node from the member list, usually after 'muster plan confirm' has rebuilt its replicas. Any that it still \
            has are rebuilt without the recovery delay, if their partitions have a quorum and another node has capacity.

            To remove a live node, run 'muster leave' on it instead. --force removes a live node too, but its agent rejoins automatically.

            Several nodes are all checked first, then removed one by one. --dry-run shows each removal separately.

            With --bootstrap-server, this command rebuilds the replicas of dead Kafka brokers by itself, and waits until that is done.

            EXAMPLES
              muster remove n3
              muster remove --rack eu-c && muster plan wait
              muster remove 3 --bootstrap-server k1:9092

            EXIT STATUS
              0 removed
              3 there is no such node
              7 the node is alive, or the voters need it
            """)

    @OptionGroup
    var choice: NodeChoice

    @Flag(help: "Remove the node even if it is alive, or if Muster's voters would lose quorum.")
    var force = false

    @OptionGroup
    var risks: RiskOptions

    @OptionGroup
    var preflight: PreflightOptions

    @OptionGroup
    var agent: SocketOptions

    @OptionGroup
    var output: OutputOptions

    @OptionGroup(title: "Kafka without agents")
    var standalone: StandaloneOptions

    @OptionGroup(title: "Kafka without agents")
    var consent: ConsentOption

    func validate() throws {
        try choice.require(at: agent.place)
        if !standalone.isGiven { try preflight.requireDryRun(for: output) }
        // Kafka does not report the rack of a dead broker.
        try standalone.validate(agent.place, forAgents: ["--self": choice.isSelf, "--rack": !choice.rack.isEmpty])
    }

    func run() async throws {
        if standalone.isGiven {
            return try StandaloneCommand(
                options: standalone, isDryRun: preflight.dryRun, isJSON: output.isJSON,
                hasConsent: consent.yes, overrides: risks.overrides(force: force)
            ).run { .remove(try choice.names(among: $0)) }
        }
        try await agent.withClient { client in
            let names = try await choice.names(client, includingStopped: true)
            if preflight.dryRun { return try await showPreflights(of: names, client) }
            var invalid: [String] = []
            for name in names where try await preflight.check(request(name), client).findings.contains(where: \.refuses)
            {
                invalid.append(name)
            }
            // The agent rejects an invalid name with its exit status, before any other node is removed.
            for name in invalid + names.filter({ !invalid.contains($0) }) {
                try await MusterClient.ordering { try await client.remove(name, flags: risks.flags(force: force)) }
                Terminal.say("\(name) was removed")
            }
            Terminal.say(RepairText.outlook(try? await client.status()))
        }
    }

    private func request(_ name: String) -> PreflightRequest {
        PreflightRequest(remove: name, flags: risks.flags(force: force))
    }

    private func showPreflights(of names: [String], _ client: MusterClient) async throws {
        var status: Int32 = 0
        for name in names {
            if names.count > 1, !output.isJSON { Terminal.print("\(name):") }
            status = max(status, try await preflight.show(request(name), client, isJSON: output.isJSON))
        }
        if status != 0 { throw ExitCode(status) }
    }
}
