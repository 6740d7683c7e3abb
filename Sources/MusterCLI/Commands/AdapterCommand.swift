import ArgumentParser
import Foundation
import Glibc
import Sidecar
import SystemCalls

/// `muster adapter`.
struct AdapterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "adapter", abstract: "Test a custom broker adapter.",
        subcommands: [Check.self])

    /// `muster adapter check`.
    struct Check: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Run the conformance tests on an adapter.",
            discussion: """
                Starts the adapter with this shell's environment and sends it an agent's requests. The broker is not modified, \
                because all changes refer to a group that does not exist.

                EXAMPLES
                  muster adapter check -- python3 adapter.py groups.json r1
                  muster adapter check -- /etc/muster/my-adapter mq1

                EXIT STATUS
                  0 all tests passed, although optional keys may be missing
                  5 a test failed
                """)

        @Option(
            help: ArgumentHelp("The timeout for each response. (default: 30s)", valueName: "time"),
            transform: PlainNumber.read)
        var timeout: Span?

        @Flag(help: "Only poll: request no changes or leadership transfers.")
        var looksOnly = false

        @OptionGroup
        var output: OutputOptions

        @Argument(parsing: .postTerminator, help: ArgumentHelp("The adapter and its arguments.", valueName: "command"))
        var command: [String] = []

        func validate() throws {
            guard !command.isEmpty else { throw ValidationError("specify the adapter's command after --") }
        }

        func run() async throws {
            let environment = ProcessInfo.processInfo.environment
            let trial = AdapterTrial(
                command: [Self.path(of: command[0], in: environment["PATH"] ?? "")] + command.dropFirst(),
                environment: environment, timeout: timeout?.duration ?? .seconds(30), asksForChanges: !looksOnly)
            let findings = await trial.run()
            Terminal.print(
                output.isJSON
                    ? try OutputFormat.json(findings)
                    : AdapterTable.render(findings, isColoured: Terminal.hasColour(STDOUT_FILENO)))
            if findings.contains(where: { $0.result == .wrong }) { throw ExitCode(Exit.unhealthy) }
        }

        /// Finds a program as a shell does.
        private static func path(of program: String, in folders: String) -> String {
            guard !program.contains("/") else { return program }
            let paths = folders.split(separator: ":").map { "\($0)/\(program)" }
            return paths.first { access($0, X_OK) == 0 && !Files.isDirectory($0) } ?? program
        }
    }
}
