import Foundation
import SystemCalls
import TestSupport
import Testing

@testable import MusterClient

@Suite(.realTime) final class SocketDiscoveryTests {
    private let root = NSTemporaryDirectory() + "muster-\(UInt32.random(in: 0...(.max)))"
    private var discovery = SocketDiscovery()
    private let folder: DevelopmentFolder

    init() throws {
        folder = DevelopmentFolder(environment: ["TMPDIR": root])
        discovery.environment = ["TMPDIR": root]
        discovery.serviceSocket = root + "/api.sock"
        discovery.serviceConfiguration = root + "/muster.yaml"
        try FileManager.default.createDirectory(
            atPath: folder.path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    }

    deinit { try? FileManager.default.removeItem(atPath: root) }

    @Test func theVariableComesFirstThenTheServiceThenDevelopment() throws {
        let seat = try FileLock.exclusive(folder.file("n2", "lock"))
        defer { seat?.release() }
        #expect(discovery.path == folder.file("n2", "sock"))
        try Data().write(to: URL(filePath: discovery.serviceConfiguration))
        discovery.environment["MUSTER_SOCKET"] = ""
        #expect(discovery.path == discovery.serviceSocket)
        discovery.environment["MUSTER_SOCKET"] = root + "/named.sock"
        #expect(discovery.path == root + "/named.sock")
    }

    @Test func aClientFindsALaterAgentAndStaysWithItWhileItRuns() async throws {
        let client = MusterClient(discovery, timeout: .seconds(30))
        let steps: [(running: [String], asked: String?)] = [
            ([], nil), (["n2"], "n2"), (["n1", "n2"], "n2"), (["n1"], "n1"), ([], "n1"),
        ]
        for step in steps {
            let seats = try step.running.compactMap { try FileLock.exclusive(folder.file($0, "lock")) }
            defer { for seat in seats { seat.release() } }
            let path = step.asked.map { folder.file($0, "sock") } ?? discovery.serviceSocket
            await #expect(throws: MusterClientError.noAgent(path: path)) { try await client.members() }
        }
    }
}
