import Foundation
import Glibc
import SystemCalls

/// The folder that the agents of `muster agent --dev` share. Only their user can enter it.
///
/// Each agent holds the lock of one seat, `n1.lock`, and has its port in `n1.port`. So the locks tell which agents run, also
/// after one was killed.
package struct DevelopmentFolder: Sendable {
    /// The names of the agents, in the order in which they are given out.
    package static let seats: [String] = (1...64).map { "n\($0)" }

    package let path: String

    package init() { self.init(environment: ProcessInfo.processInfo.environment) }

    package init(environment: [String: String]) {
        let parent = environment["TMPDIR"].flatMap { $0.hasPrefix("/") ? $0 : nil } ?? "/tmp"
        path = URL(filePath: parent).appending(path: "muster-dev-\(geteuid())").path
    }

    /// Whether it exists, and no other user can have put anything into it.
    package var isPrivate: Bool {
        FileStatus(of: path, followingLinks: false).map { $0.kind == .directory && $0.isPrivate } ?? false
    }

    /// The seats whose agents run.
    package var takenSeats: [String] { isPrivate ? Self.seats.filter { FileLock.isHeld(file($0, "lock")) } : [] }

    /// The sockets of the agents that run.
    package var sockets: [String] { takenSeats.map { file($0, "sock") } }

    package var keyring: String { "\(path)/keyring.json" }

    package func file(_ seat: String, _ kind: String) -> String { "\(path)/\(seat).\(kind)" }
}
