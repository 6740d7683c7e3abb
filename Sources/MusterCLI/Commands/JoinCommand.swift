import ArgumentParser
import MusterAPI
import MusterClient

/// `muster join`.
struct JoinCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "join",
        abstract: "Introduce the running agent to other members.",
        discussion: """
            The members need the same cluster name and key. One of them is enough, because gossip brings the others. The agent \
            remembers its peers over a restart. The command warns if the members have other voters, topics or placement settings.

            EXAMPLES
              muster join n1 n2
              muster join 192.0.2.11:7946 --timeout 2m

            EXIT STATUS
              0 the agent has met at least one of them
              1 no agent is listening
              2 invalid address
              4 it has met none within --timeout
            """)

    @Argument(
        help: ArgumentHelp(
            "Gossip addresses, separated by spaces or commas. The default port is the agent's own.",
            valueName: "host:port"))
    var members: [String]

    @Option(
        help: ArgumentHelp("How long to keep trying; each attempt takes up to 3s. (default: 10s)", valueName: "time"),
        transform: PlainNumber.read)
    var timeout = Span(argument: "10s")!

    @OptionGroup
    var place: SocketPath

    @OptionGroup
    var output: OutputOptions

    func run() async throws {
        try await place.withClient { client in
            let names = try await join(client)
            Terminal.print(output.isJSON ? try OutputFormat.json(names) : "joined \(names.joined(separator: ", "))")
            for warning in try await differences(from: names, client) { Terminal.say("warning: \(warning.text)") }
        }
    }

    /// The settings in which the members differ. Waits up to 5 s for those that were met to publish theirs.
    private func differences(from names: [String], _ client: MusterClient) async throws -> [ReasonRecord] {
        for _ in 0..<25 {
            let members: [MemberRecord] = (try? await client.members()) ?? []
            if members.allSatisfy({ !names.contains($0.name) || $0.version != nil }) { break }
            try await Task.sleep(for: .milliseconds(200))
        }
        let rules: [String] = ["voters-differ", "topics-differ", "placement-differs"]
        return (try? await client.status().warnings.filter { rules.contains($0.rule) }) ?? []
    }

    private func join(_ client: MusterClient) async throws -> [String] {
        let deadline = ContinuousClock.now + timeout.duration
        while true {
            do throws(MusterClientError) {
                return try await client.join(members.splitAtCommas)
            } catch {
                guard case .refused(let problem) = error, [400, 409, 503].contains(problem.status) else { throw error }
                if problem.status == 400 { throw CommandFailure(problem.description, status: Exit.usage) }
                guard .now < deadline else { throw CommandFailure(problem.description, status: Exit.timedOut) }
            }
            try await Task.sleep(for: .milliseconds(500))
        }
    }
}
