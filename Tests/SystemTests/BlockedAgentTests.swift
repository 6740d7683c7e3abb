import Foundation
import Glibc
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

/// Separate from the other system tests: it watches a few agents for some seconds, most of them with something that
/// hangs.
@Suite(.realTime) struct BlockedAgentTests {
    /// The first agent's disk hangs. The second one's log is not read. The third one's program never ends. Clients that
    /// never read take all connections of the fourth. This lasts longer than it takes to find a member dead, but no
    /// agent is declared dead.
    @Test func nobodyDiesOfWhatHangsBesideIt() async throws {
        let directory = try LocalDirectory(prefix: "muster-system")
        let wrapper = directory.path + "/muster"
        let text = "#!/bin/sh\nulimit -n 64\nexec \"\(Program.path)\" \"$@\"\n"
        try await Program.writeScript(text, to: wrapper)
        try await LocalCluster.with(executable: wrapper) { cluster in
            let names = ["watching", "disk", "log", "program", "clients"]
            let log = try FullPipe(at: cluster.path("log.log"))
            try cluster.start(names.map { ($0, "rack-\($0)") }, cluster: "blocked") { agent in
                agent.voters = ["disk", "log", "watching"]
                guard agent.name == "program" else { return }
                agent.more = "driver: {kind: exec, exec: {command: [/bin/sleep, \"1000\"], interval: 100ms}}\n"
            }
            try await cluster.wait(for: "all agents to know each other", within: .seconds(30)) {
                await cluster.all(names, see: names, .alive)
            }
            let events = EventLog()
            let watcher = cluster.agent("watching").client
            let following = Task { try await events.follow(watcher) }
            defer { following.cancel() }

            for file in ["promises", "directives", "memory", "peers"] {
                try #require(mkfifo(cluster.path("disk.state/\(file).new"), 0o600) == 0)
            }
            // This makes the agent write something.
            try await watcher.direct(DirectiveRequest(.cordon, node: "watching"))
            let clients = (0..<90).map { _ in SilentClient(of: cluster.path("clients.sock")) }
            try await Task.sleep(for: .seconds(12))
            let died = await events.records.filter { $0.change == .died }
            #expect(died.isEmpty, "\(died)")
            #expect(await cluster.all(["watching"], see: names, .alive))

            // It ends when it is told to, although no line of its log was read.
            let unread = cluster.agent("log").process
            unread.send(SIGTERM)
            #expect(await eventually(within: .seconds(10)) { !unread.isRunning })
            withExtendedLifetime(log) {}
            for client in clients { client.hangUp() }
            try await cluster.wait(for: "an answer", within: .seconds(10)) {
                (try? await cluster.agent("clients").client.status()) != nil
            }
        }
    }
}

/// A pipe instead of a file. It is full, and never read.
private final class FullPipe: Sendable {
    private let descriptor: Int32

    init(at path: String) throws {
        try #require(mkfifo(path, 0o600) == 0)
        descriptor = open(path, O_RDWR | O_NONBLOCK | O_CLOEXEC)
        try #require(descriptor >= 0)
        let bytes = [UInt8](repeating: 0, count: 4096)
        while write(descriptor, bytes, bytes.count) > 0 {}
    }

    deinit { close(descriptor) }
}

/// Subscribes to all events, and reads nothing.
private struct SilentClient {
    private let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue) | Int32(SOCK_CLOEXEC.rawValue), 0)

    init(of path: String) {
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        _ = fcntl(descriptor, F_SETFL, O_NONBLOCK)
        _ = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        let request = Array("GET /v1/events HTTP/1.1\r\nHost: x\r\n\r\n".utf8)
        _ = Glibc.send(descriptor, request, request.count, Int32(MSG_NOSIGNAL))
    }

    func hangUp() { close(descriptor) }
}
