import Foundation
import LocalCluster

/// A run of a program that is not Muster, such as one to compare with.
struct OtherProgram {
    let status: Int32?
    let output: Data
    /// The last line of its standard error.
    let complaint: String

    /// The folder `Tests`.
    static let tests: URL = URL(fileURLWithPath: #filePath).appendingPathComponent("../../..").standardized

    /// Runs a command, and waits for its end.
    init(_ command: [String], in directory: LocalDirectory, environment: [String: String] = [:]) throws {
        let (outputFile, errorFile) = ("\(directory.path)/output", "\(directory.path)/errors")
        let child = try ChildProcess(
            "/usr/bin/env", arguments: command, output: outputFile, errors: errorFile, environment: environment)
        while child.isRunning { Thread.sleep(forTimeInterval: 0.05) }
        status = child.status
        output = FileManager.default.contents(atPath: outputFile) ?? Data()
        let errors = String(decoding: FileManager.default.contents(atPath: errorFile) ?? Data(), as: UTF8.self)
        complaint = String(errors.split(separator: "\n").last ?? "")
    }

    /// Runs a command that must succeed, and returns its trimmed output.
    @discardableResult
    static func output(of command: [String], environment: [String: String] = [:]) throws -> String {
        let directory = try LocalDirectory(prefix: "muster-run")
        defer { directory.remove() }
        let run = try OtherProgram(command, in: directory, environment: environment)
        guard run.status == 0 else {
            throw LocalClusterError("\(command.joined(separator: " ")) has failed: \(run.complaint)")
        }
        return String(decoding: run.output, as: UTF8.self).trimmingCharacters(in: .whitespacesAndNewlines)
    }
}
