import Foundation
import LocalCluster
import TestSupport
import Testing

/// Runs the commands of the README that follow a `$`, and looks for the lines that it shows below them.
@Suite(.realTime) struct ReadmeTests {
    private struct Example {
        var command: String
        /// Without the places where lines are left out.
        var lines: [String] = []
    }

    private static func examples() throws -> [Example] {
        var (examples, isInside): ([Example], Bool) = ([], false)
        for line in try String(contentsOfFile: Repository.path("README.md"), encoding: .utf8).components(
            separatedBy: "\n")
        {
            if line.hasPrefix("    $ ") {
                examples.append(Example(command: String(line.dropFirst(6))))
                isInside = true
            } else if !line.hasPrefix("    ") {
                isInside = false
            } else if isInside, line != "    …" {
                examples[examples.count - 1].lines.append(shape(of: line, from: examples[examples.count - 1].command))
            }
        }
        return examples
    }

    /// A line without what differs between runs: times, ports and other numbers, and the spaces that align them.
    /// A simulation gives the same numbers in each run.
    private static func shape(of line: String, from command: String) -> String {
        let steady = command.hasPrefix("muster sim ") ? line : line.replacing(/[0-9][0-9.]*(m?s\b)?/, with: "0")
        return steady.split(separator: " ").joined(separator: " ")
    }

    @Test func theFourUsesWorkAsShown() async throws {
        let directory = try LocalDirectory(prefix: "muster-readme")
        let programs = URL(filePath: Program.path).deletingLastPathComponent().path
        try FileManager.default.createSymbolicLink(
            atPath: directory.path + "/Simulations", withDestinationPath: Repository.path("Simulations"))
        var environment = ["PATH": "\(programs):/usr/bin:/bin", "TMPDIR": directory.path]
        // Commands prefer the agent of a host that has one.
        if ["/etc/muster/muster.yaml", "/run/muster/api.sock"].contains(where: FileManager.default.fileExists) {
            environment["MUSTER_SOCKET"] = "\(directory.path)/muster-dev-\(geteuid())/n1.sock"
        }
        var children: [ChildProcess] = []
        defer { for child in children { child.killAndReap() } }
        func start(_ command: String) throws -> (child: ChildProcess, output: String) {
            let output = "\(directory.path)/\(children.count).out"
            children.append(
                try ChildProcess(
                    "/bin/sh", arguments: ["-c", "cd \"$TMPDIR\" && exec \(command)"], output: output,
                    environment: environment))
            return (children[children.count - 1], output)
        }

        let examples = try Self.examples()
        #expect(
            Set(examples.map { $0.command.split(separator: " ")[1] }) == ["demo", "agent", "members", "events", "sim"])
        for example in examples {
            let command = example.command.components(separatedBy: " &")[0]
            #expect(!example.command.hasSuffix("&"), "in a pasted block, the next command would not wait for this one")
            var (child, output) = try start(command)
            var text = ""
            var missing = example.lines[...]
            _ = try await eventually(within: .seconds(30)) {
                let hasEnded = !child.isRunning
                text = (try? String(contentsOfFile: output, encoding: .utf8)) ?? ""
                missing = example.lines[...]
                for line in text.components(separatedBy: "\n")
                where Self.shape(of: line, from: command) == missing.first {
                    missing.removeFirst()
                }
                guard hasEnded, !missing.isEmpty, command == "muster members" else {
                    return hasEnded || missing.isEmpty
                }
                // The agents were too young for the question.
                (child, output) = try start(command)
                return false
            }
            #expect(missing.isEmpty, "\(command): \(text)")
            // The first agent has to be n1.
            if command.contains("--dev") {
                let seat = "\(directory.path)/muster-dev-\(geteuid())/n1.sock"
                try #require(await eventually(within: .seconds(10)) { FileManager.default.fileExists(atPath: seat) })
            }
        }
    }
}
