import ArgumentParser
import Glibc
import MusterAPI
import MusterClient

/// `muster health`.
struct HealthCommand: AsyncParsableCommand, WaitingCommand {
    static let waitSyntax = WaitSyntax.option
    static let configuration = CommandConfiguration(
        commandName: "health",
        abstract: "Check cluster health, with one line of output and an exit status.",
        discussion: """
            For scripts: prints the first line of 'muster status'. With --wait, it returns as soon as the cluster is healthy.

            With --bootstrap-server, it judges a Kafka cluster without agents by the same rules.

            EXAMPLES
              muster health || mail -s "muster on $(hostname)" ops@example.com
              muster health --quiet --wait 5m && ./next-host
              muster health --bootstrap-server k1:9092

            EXIT STATUS
              0 healthy
              1 the agent or Kafka did not respond
              4 not healthy within --wait
              5 not healthy
            """)

    @OptionGroup
    var agent: SocketOptions

    @Option(
        help: ArgumentHelp(
            "Wait until the cluster is healthy, optionally with a time limit.", valueName: "time"),
        transform: PlainNumber.read)
    var wait: Span?

    @Flag(name: [.short, .long], help: "Print nothing.")
    var quiet = false

    @OptionGroup
    var output: OutputOptions

    @OptionGroup(title: "Kafka without agents")
    var kafka: BootstrapOptions

    private struct Record: Encodable {
        var healthy: Bool
        var headline: String
    }

    func validate() throws {
        try kafka.validate(agent.place, forAgents: ["--timeout": agent.answer.timeout != nil])
    }

    func run() async throws {
        let deadline = ContinuousClock().now + (wait?.duration ?? .zero)
        guard !kafka.isGiven else {
            let verdict = try await StandaloneHealth.ask(kafka, until: deadline)
            return try report(.init(verdict.headline, verdict.isHealthy ? .green : .red), isHealthy: verdict.isHealthy)
        }
        let status = try await agent.withClient { (client: MusterClient) async throws -> Status in
            while true {
                let isLate = wait == nil || ContinuousClock().now >= deadline
                do throws(MusterClientError) {
                    let status = try await client.status()
                    if status.isHealthy || isLate { return status }
                } catch {
                    // The agent may have been started a moment ago.
                    guard !isLate, error.isTemporary else { throw error }
                }
                try await Task.sleep(for: .milliseconds(250))
            }
        }
        try report(StatusTable.headlineAlone(status), isHealthy: status.isHealthy)
    }

    private func report(_ line: Table.Cell, isHealthy: Bool) throws {
        let text =
            output.isJSON
            ? try OutputFormat.json(Record(healthy: isHealthy, headline: line.text), isPretty: false)
            : line.style.apply(line.text, Terminal.hasColour(STDOUT_FILENO))
        if !quiet { Terminal.print(text) }
        if !isHealthy { throw ExitCode(wait == nil ? Exit.unhealthy : Exit.timedOut) }
    }
}
