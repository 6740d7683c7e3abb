import Foundation
import LocalCluster

/// The built program `muster`, in the same directory as the test bundle.
enum Program {
    static let path: String = {
        // The tests run inside the bundle, or inside a helper that got the bundle's path.
        let bundles = CommandLine.arguments.filter { $0.hasSuffix(".xctest") }
        let candidates = ([ChildProcess.ownExecutable ?? CommandLine.arguments[0]] + bundles).map {
            URL(fileURLWithPath: $0).deletingLastPathComponent().appendingPathComponent("muster").path
        }
        return candidates.first { FileManager.default.isExecutableFile(atPath: $0) } ?? candidates[0]
    }()

    #if TLS
        static let hasTLS = true
    #else
        static let hasTLS = false
    #endif

    /// Writes an executable script.
    ///
    /// Another process writes the file. Otherwise a program that another test starts at the same time could inherit the open file, and
    /// then the script could not be executed.
    static func writeScript(_ text: String, to path: String) async throws {
        let writer = try ChildProcess(
            "/bin/sh", arguments: ["-c", #"printf %s "$2" > "$1" && chmod 700 "$1""#, "sh", path, text],
            output: "/dev/null", errors: "/dev/null")
        guard await eventually(within: .seconds(10), { !writer.isRunning }), writer.status == 0 else {
            throw LocalClusterError("cannot write \(path)")
        }
    }

    /// The result of a run.
    struct Result: Sendable {
        /// The exit status; nil if the program took too long.
        var status: Int32?
        var output: String
        var errors: String
    }

    /// Runs the program until it ends. If it takes longer than 20 s, it is killed.
    static func run(_ arguments: String..., environment: [String: String] = [:]) async throws -> Result {
        try await run(arguments, environment: environment)
    }

    /// Runs the program until it ends. If it takes longer than 20 s, it is killed.
    static func run(_ arguments: [String], environment: [String: String] = [:]) async throws -> Result {
        try await run(executable: path, arguments, environment: environment)
    }

    /// The same for another program.
    static func run(executable path: String, _ arguments: [String], environment: [String: String] = [:]) async throws
        -> Result
    {
        let directory = try LocalDirectory(prefix: "muster-run")
        let (output, errors) = (directory.path + "/out", directory.path + "/err")
        let child = try ChildProcess(
            path, arguments: arguments, output: output, errors: errors, environment: environment)
        let ended = await eventually(within: .seconds(20)) { !child.isRunning }
        child.killAndReap()
        let read = { (path: String) in (try? String(contentsOfFile: path, encoding: .utf8)) ?? "" }
        return Result(status: ended ? child.status : nil, output: read(output), errors: read(errors))
    }
}

/// Checks a condition repeatedly until it holds. Returns whether it did in time.
///
/// - Parameter limit: how long to wait at most on an idle host. A busy host gets ten times as long.
func eventually(
    within limit: Duration, _ condition: () async throws -> Bool
) async rethrows -> Bool {
    let deadline = ContinuousClock().now + limit * 10
    while true {
        if try await condition() { return true }
        if ContinuousClock().now >= deadline { return false }
        try? await Task.sleep(for: .milliseconds(30))
    }
}
