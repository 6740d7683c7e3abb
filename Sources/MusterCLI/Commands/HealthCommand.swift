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

            EXAMPLES
              muster health || mail -s "muster on $(hostname)" ops@example.com
              muster health --quiet --wait 5m && ./next-host

            EXIT STATUS
              0 healthy
              1 the agent did not respond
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

    private struct Record: Encodable {
        var healthy: Bool
        var headline: String
    }

    func run() async throws {
        let deadline = ContinuousClock().now + (wait?.duration ?? .zero)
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
        let line = StatusTable.headlineAlone(status)
        let text =
            output.isJSON
            ? try OutputFormat.json(Record(healthy: status.isHealthy, headline: line.text), isPretty: false)
            : line.style.apply(line.text, Terminal.hasColour(STDOUT_FILENO))
        if !quiet { Terminal.print(text) }
        if !status.isHealthy { throw ExitCode(wait == nil ? Exit.unhealthy : Exit.timedOut) }
    }
}
