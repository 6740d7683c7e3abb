import Foundation
import TestSupport
import Testing

@testable import MusterCLI

/// The output of commands for programs, apart from an agent's answers: every field is still there, and the exit status
/// is the same.
///
/// Each file contains a command line after `$ muster`, the exit status, and the output.
@Suite struct ProgramTests {
    /// The built program, in the same directory as the tests.
    static let program: String = {
        let own = (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? ""
        let bundles = CommandLine.arguments.filter { $0.hasSuffix(".xctest") }
        let places = ([own, CommandLine.arguments[0]] + bundles).map {
            URL(filePath: $0).deletingLastPathComponent().appending(path: "muster").path
        }
        return places.first { FileManager.default.isExecutableFile(atPath: $0) } ?? "muster"
    }()

    /// The fields of one JSON value, or of one value per line.
    private static func fields(_ output: Data) throws -> Set<String> {
        if let value = try? JSONValue(output) { return value.fields }
        return try output.split(separator: UInt8(ascii: "\n")).reduce(into: []) {
            $0.formUnion(try JSONValue($1).fields)
        }
    }

    @Test(.long, arguments: try Recorded.names(in: "commands/outputs"))
    func everyFieldIsPrinted(file: String) throws {
        let parts = try Recorded.text("commands/outputs/\(file)").split(separator: "\n", maxSplits: 2)
        let keyring = try RecordedCopy("state/rotation.json")
        defer { keyring.remove() }
        let arguments = parts[0].split(separator: " ").dropFirst(2)
            .map { $0 == "keyring.json" ? keyring.path : String($0) }
        let process = Process()
        process.executableURL = URL(filePath: Self.program)
        process.currentDirectoryURL = URL(filePath: Recorded.path(""))
        process.arguments = Array(arguments)
        let output = Pipe()
        (process.standardOutput, process.standardError) = (output, FileHandle.nullDevice)
        try process.run()
        let printed = output.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        #expect("\(process.terminationStatus)" == parts[1])
        #expect(try Self.fields(Data(parts[2].utf8)).subtracting(try Self.fields(printed)) == [])
    }

    /// The last line of `muster demo --json`.
    @Test func theDemonstrationReportsWhatItReported() throws {
        let report = DemoReport(
            members: 5, killed: "n1", firstSuspectedSeconds: 1.5, allKnowSeconds: 2.5, moves: 9, underReplicated: 0,
            rackViolations: 0, checksumsOk: true)
        let recorded = try JSONValue(
            """
            {"all_know_seconds":2.5,"checksums_ok":true,"first_suspected_seconds":1.5,"killed":"n1","members":5,"moves":9,
            "rack_violations":0,"under_replicated":0}
            """)
        #expect(recorded.losses(in: try JSONValue(try OutputFormat.json(report))) == [])
    }
}
