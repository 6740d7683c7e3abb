import ArgumentParser
import MusterAPI
import MusterClient

/// `muster reload`.
struct ReloadCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reload",
        abstract: "Make this host's agent read its settings, keys and credentials again.",
        discussion: """
            Prints which settings have changed, and which change only after a restart. If a setting or a key is wrong, nothing changes. \
            The same applies if the broker rejects the new credentials while the present ones work.

            EXAMPLES
              muster reload
              muster reload --json | jq -r '.needRestart[]'

            EXIT STATUS
              0 the configuration was read
              2 a file is wrong, and nothing has changed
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
            lines.append("changed after a restart: \(record.needRestart.joined(separator: ", "))")
        }
        guard record.restartsAdapter == true else { return lines.isEmpty ? ["nothing has changed"] : lines }
        return (lines.isEmpty ? ["no setting has changed"] : lines)
            + ["the adapter logs in to the broker again; 'muster status' shows whether that works"]
    }
}
