import ArgumentParser
import Foundation
import Testing

@testable import MusterCLI

@Suite struct ShortHelpTests {
    /// What the program prints for a command line that runs no command.
    private func output(_ line: String) -> String {
        let words: [String] = line.split(separator: " ").map(String.init)
        do {
            var command: any ParsableCommand = try MusterCommand.read(words)
            try command.run()
            return ""
        } catch {
            return ShortHelp.text(for: error, arguments: words) ?? MusterCommand.fullMessage(for: error)
        }
    }

    @Test(arguments: ["", "-h", "--help"])
    func theOverviewFitsOneScreen(line: String) {
        let lines: [String] = output(line).components(separatedBy: "\n")
        let width: Int = lines.map { $0.count }.max() ?? 0
        #expect(lines.count <= 28)
        #expect(width <= 80)
        #expect(lines.last?.hasPrefix("'muster help' lists all commands") == true)
    }

    @Test func theOverviewListsOnlyRealCommands() {
        let names: [String] = MusterCommand.configuration.subcommands.map { $0._commandName }
        let rows: [String] = ShortHelp.overview.components(separatedBy: "\n").filter { $0.hasPrefix("  ") }
        #expect(!rows.isEmpty)
        for row in rows {
            let name: String = String(row.split(separator: " ")[0])
            #expect(names.contains(name))
        }
    }

    @Test func theFullHelpListsEveryCommand() {
        let help: String = output("help")
        let names: [String] = MusterCommand.configuration.subcommands.map { $0._commandName }
        for name in names { #expect(help.contains("\n  \(name) ")) }
    }

    @Test(arguments: ["drain", "plan confirm"])
    func connectionOptionsAreOnlyInTheFullHelp(command: String) {
        let short: String = output("\(command) --help")
        #expect(short.contains("\n  --dry-run"))
        #expect(!short.contains("--token-file"))
        #expect(short.contains("'muster help \(command)'"))
        #expect(output("help \(command)").contains("--token-file"))
    }

    @Test func theFooterNamesADefaultSubcommand() {
        #expect(output("topics --json --help").contains("'muster help topics list'"))
    }

    @Test func advancedOptionsAreSuggested() {
        #expect(output("status --adress n1").contains("Did you mean '--address'?"))
    }

    @Test func completionKnowsWhatTheShortHelpOmits() {
        let script: String = output("--generate-completion-script zsh")
        for word in ["--token-file", "--wave-size", "identity"] { #expect(script.contains(word)) }
    }
}
