import ArgumentParser
import Foundation
import Glibc
import LocalCluster
import Muster
import MusterClient
import PacketSecurity
import SWIM
import Sidecar
import SidecarConfiguration
import SystemCalls

/// The place of one `muster agent --dev` among the others of its user: its name, its port and its seeds.
struct DevelopmentSeat {
    /// The settings that keep the agent on loopback, and apart from any real cluster.
    private static let fixed = [
        "cluster.name", "node.bind", "node.advertise", "node.seeds", "node.state_directory", "security.keyring",
        "api.socket", "discovery.method",
    ]

    private let folder: DevelopmentFolder
    private let name: String
    private let lock: FileLock
    private let port: UInt16
    private let seeds: [UInt16]

    /// Nil if the agents only keep a member list.
    let playground: Playground?

    /// Takes the first free seat. The first agent makes a new key, and decides whether this is a playground.
    init(in folder: DevelopmentFolder, wantsPlayground: Bool) throws {
        mkdir(folder.path, 0o700)
        guard folder.isPrivate else {
            throw CommandFailure("\(folder.path) is not a private directory: remove it, or set TMPDIR")
        }
        let turn = try Self.takeTurn(in: folder)
        defer { turn?.release() }
        let taken = folder.takenSeats
        let playground = Playground(folder: folder)
        if taken.isEmpty {
            try Self.clear(folder)
            try Keyring.generate(at: folder.keyring)
            if wantsPlayground { try playground.create() }
        }
        if wantsPlayground, !playground.exists {
            throw CommandFailure(
                "first stop the agents that are running without --playground: \(taken.joined(separator: ", "))",
                status: Exit.usage)
        }
        self.playground = playground.exists ? playground : nil
        // A command that looks for agents holds a free lock for a moment, so this waits.
        guard let name = DevelopmentFolder.seats.first(where: { !taken.contains($0) }),
            let lock = try FileLock.exclusive(folder.file(name, "lock"), wait: true)
        else { throw CommandFailure("\(taken.count) agents are running with --dev, which is the limit") }
        (self.folder, self.name, self.lock) = (folder, name, lock)
        seeds = taken.compactMap { Self.port(of: $0, in: folder) }
        // An agent that restarts keeps its address, if it can.
        let former = Self.port(of: name, in: folder).flatMap { try? LoopbackSocket(port: $0).port }
        port = try former ?? LoopbackSocket.freePorts(1)[0]
        try Data("\(port)".utf8).write(to: URL(filePath: folder.file(name, "port")))
    }

    /// Refuses options for settings that the seat decides.
    static func check(_ settings: [String]) throws {
        let given = try ConfigurationDraft(arguments: settings)
        guard let key = ConfigurationKey.all.first(where: { fixed.contains($0.path) && given.has($0.path) }) else {
            return
        }
        throw ValidationError("--dev uses only loopback, and cannot be combined with \(key.option)")
    }

    /// The agent's configuration. Variables do not count, because they may be meant for a real agent.
    func configuration(settings: [String]) throws -> AgentConfiguration {
        var draft = try ConfigurationDraft(
            arguments: InitCommand.absolute(settings, in: FileManager.default.currentDirectoryPath))
        let state = folder.file(draft.value("node.name") ?? name, "state")
        for (path, text) in [
            ("cluster.name", "dev"), ("node.name", name), ("node.bind", "127.0.0.1:\(port)"),
            ("node.seeds", seeds.map { "127.0.0.1:\($0)" }.joined(separator: ",")), ("node.state_directory", state),
            ("security.keyring", folder.keyring), ("api.socket", folder.file(name, "sock")),
        ] where !text.isEmpty {
            draft.propose(path, text, "")
        }
        var configuration =
            try playground?.configuration(draft, seat: name, port: port)
            ?? InitCommand.parse(draft, file: "the options")
        if configuration.listenAddress?.isLoopback == false {
            throw ValidationError(
                "--dev uses only loopback: give --api-listen a loopback address, such as 127.0.0.1:7947")
        }
        configuration.openForDevelopment()
        return configuration
    }

    /// Frees the seat. The last agent removes the key and all state.
    func leave() {
        let turn = try? Self.takeTurn(in: folder)
        defer { turn?.release() }
        lock.release()
        if folder.takenSeats.isEmpty { try? Self.clear(folder) }
    }

    private static let turnFile = "turn.lock"

    /// Agents come and go one at a time.
    private static func takeTurn(in folder: DevelopmentFolder) throws -> FileLock? {
        try FileLock.exclusive("\(folder.path)/\(turnFile)", wait: true)
    }

    private static func clear(_ folder: DevelopmentFolder) throws {
        for name in try Files.names(in: folder.path) where name != turnFile {
            try FileManager.default.removeItem(atPath: "\(folder.path)/\(name)")
        }
    }

    private static func port(of seat: String, in folder: DevelopmentFolder) -> UInt16? {
        (try? Files.read(folder.file(seat, "port"), limit: 16)).flatMap { UInt16(String(decoding: $0, as: UTF8.self)) }
    }
}
