import ArgumentParser
import MusterAPI
import MusterClient

/// `muster reload`.
struct ReloadCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reload",
        abstract: "Reload the local agent's configuration, keys, tokens and certificate.",
        discussion: """
            Prints which settings changed, and which need a restart. Nothing changes if a setting or file is invalid, or if the \
            broker rejects the new credentials while the current ones work. The running adapter polls until a new one has responded.

            EXAMPLES
              muster reload
              muster reload --json | jq -r '.needRestart[]'

            EXIT STATUS
              0 reloaded
              1 the new adapter has not started within 75 s, and nothing has changed
              2 a file is invalid, and nothing has changed
            """)

    @OptionGroup
    var agent: SocketOptions

    @OptionGroup
    var output: OutputOptions

    func run() async throws {
        let record: ReloadRecord
        do {
            record = try await agent.withClient { try await $0.reload() }
        } catch MusterClientError.refused(let problem) where problem.type == "bad-configuration" {
            throw CommandFailure("nothing has changed: \(problem)", status: Exit.usage)
        }
        guard !output.isJSON else { return Terminal.print(try OutputFormat.json(record)) }
        for line in ReloadCommand.lines(record) { Terminal.print(line) }
        for warning in record.warnings { Terminal.say("warning: \(warning)") }
    }

    /// The result for people.
    static func lines(_ record: ReloadRecord) -> [String] {
        var lines: [String] = []
        if !record.applied.isEmpty { lines.append("changed: \(record.applied.joined(separator: ", "))") }
        if !record.needRestart.isEmpty {
            lines.append("needs a restart: \(record.needRestart.joined(separator: ", "))")
        }
        guard record.restartsAdapter == true else { return lines.isEmpty ? ["nothing has changed"] : lines }
        return (lines.isEmpty ? ["no setting has changed"] : lines)
            + ["the adapter is reconnecting to the broker; 'muster status' shows whether that works"]
    }
}
