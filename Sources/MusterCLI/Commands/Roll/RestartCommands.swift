import Cluster
import Foundation
import Glibc
import MusterClient
import Sidecar
import SystemCalls

/// The operator's command for each node of a roll, and the processes that run them.
struct RestartCommands: Sendable {
    /// The status with which ssh exits if it loses its connection, or gets none.
    static let disconnected: BoundedCommand.Failure = .exited(status: 255)

    private var texts: [String: String] = [:]
    private var processes: [(node: String, identifier: Int32)] = []

    /// - Parameter hosts: by node.
    init(_ template: String, for nodes: [String], hosts: [String: String]) throws(CommandFailure) {
        var owners: [String: String] = [:]
        for node in nodes {
            let text = try Self.text(template, for: node, host: hosts[node])
            if let other = owners.updateValue(node, forKey: text) {
                throw CommandFailure(
                    "\(other) and \(node) have the same host, so --exec must contain {node}", status: Exit.refused)
            }
            texts[node] = text
        }
    }

    /// Whether a command differs from node to node.
    static func hasPlaceholder(_ template: String) -> Bool {
        template.matches(of: placeholder).contains { $0.output.first != "$" }
    }

    /// `${host}` is the shell's own.
    private static var placeholder: Regex<Substring> { /\{node\}|\$?\{host\}/ }

    /// The shell reads each value as one word.
    private static func text(_ template: String, for node: String, host: String?) throws(CommandFailure) -> String {
        var (text, rest) = ("", template[...])
        while let match = rest.firstMatch(of: placeholder) {
            text += rest[..<match.range.lowerBound]
            rest = rest[match.range.upperBound...]
            guard match.output.first != "$" else {
                text += match.output
                continue
            }
            guard let value = match.output == "{node}" ? node : host else {
                throw CommandFailure("the host of \(node) is not known", status: Exit.refused)
            }
            guard value.first != "-" else {
                throw CommandFailure("the name \(value) could be mistaken for an option", status: Exit.refused)
            }
            text += ShellWord.quoted(value)
        }
        return text + rest
    }

    subscript(node: String) -> String { texts[node] ?? "" }

    /// The nodes whose commands have not ended.
    var running: [String] { processes.map(\.node) }

    mutating func start(for node: String) throws {
        let environment = ProcessInfo.processInfo.environment.filter { $0.key != RemoteOptions.tokenVariable }
        // It stays in this group of processes, so that it can ask for a password. Ctrl-C must not leave a broker half
        // restarted. Standard output is for records.
        let identifier = try ProcessGroup.start(
            "/bin/sh", arguments: ["-c", "trap '' INT\n" + self[node]], environment: environment, group: getpgrp()
        ) { posix_spawn_file_actions_adddup2(&$0, STDERR_FILENO, STDOUT_FILENO) }
        processes.append((node, identifier))
    }

    /// The commands that have ended since the last call.
    mutating func takeEnded() -> [(node: String, failure: BoundedCommand.Failure?)] {
        let ended = processes.compactMap { process in
            Children.reap(process.identifier, waits: false).map {
                (node: process.node, failure: BoundedCommand.Failure(status: $0))
            }
        }
        processes.removeAll { process in ended.contains { $0.node == process.node } }
        return ended
    }

    mutating func kill() {
        for process in processes { ProcessTree.end(process.identifier) }
        processes = []
    }
}
