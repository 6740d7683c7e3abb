import ArgumentParser
import Foundation
import Testing

@testable import MusterCLI

/// Every released command line is still accepted.
@Suite struct CommandTests {
    /// A command in the program's own description.
    private struct Command: Decodable {
        struct Argument: Decodable {
            struct Name: Decodable {
                var kind: String
                var name: String
            }

            var kind: String
            var isOptional: Bool
            var isRepeating: Bool
            var names: [Name]?
            var allValues: [String]?
        }

        var commandName: String
        var defaultSubcommand: String?
        var subcommands: [Command]?
        var arguments: [Argument]?
    }

    private struct Tool: Decodable {
        var command: Command
    }

    /// One line for each option or argument, after the command that it belongs to: `--wait` or `--timeout VALUE`,
    /// `--output json` if only some values are allowed, `#1` for the first argument without a name. `must have` marks
    /// those that are required.
    private static func lines(_ command: Command, in parent: String = "") -> [String] {
        let path = parent + command.commandName
        var lines = [path]
        if let name = command.defaultSubcommand { lines.append("\(path) is \(path) \(name)") }
        var position = 0
        for argument in command.arguments ?? [] {
            var names = (argument.names ?? []).map { ($0.kind == "long" ? "--" : "-") + $0.name }
            if argument.kind == "positional" {
                position += 1
                names = ["#\(position)"]
            }
            for name in names {
                let value = argument.kind == "option" ? " VALUE" : ""
                lines.append("\(path) \(name)\(value)")
                if argument.isRepeating { lines.append("\(path) \(name)\(value), again") }
                lines += (argument.allValues ?? []).map { "\(path) \(name) \($0)" }
            }
            if !argument.isOptional, let name = names.last { lines.append("\(path) must have \(name)") }
        }
        return lines + (command.subcommands ?? []).flatMap { Self.lines($0, in: path + " ") }
    }

    @Test func everyCommandAndOptionIsThere() throws {
        let dump = Data(MusterCommand._dumpHelp().utf8)
        let today = Self.lines(try JSONDecoder().decode(Tool.self, from: dump).command)
        let recorded = try Recorded.lines("commands/tree.txt")
        let isDemand = { (line: String) in line.contains(" must have ") }
        for line in recorded where !isDemand(line) { #expect(today.contains(line)) }
        // Optional options and arguments are still optional.
        for line in today where isDemand(line) && !recorded.contains(line) {
            let command = line[..<(line.range(of: " must have ")!.lowerBound)]
            #expect(!recorded.contains(String(command)), "\(line)")
        }
    }

    @Test func everyCommandLineIsTaken() throws {
        for line in try Recorded.lines("commands/lines.txt") {
            // The upgrade guide's step for times without a unit.
            let upgraded = line.replacing(/(--timeout|--wait) [\d.]+(?= |$)/) { "\($0.output.0)s" }
            #expect(throws: Never.self, "muster \(line)") {
                _ = try MusterCommand.read(upgraded.split(separator: " ").map(String.init))
            }
        }
    }
}
