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

    /// Otherwise `leave()` could go to another node than the requests before it.
    @Test func aClientFindsALaterAgentAndStaysWithIt() async throws {
        let client = MusterClient(discovery, timeout: .seconds(30))
        await #expect(throws: MusterClientError.noAgent(path: discovery.serviceSocket)) { try await client.members() }
        for name in ["n2", "n1"] {
            let seat = try FileLock.exclusive(folder.file(name, "lock"))
            defer { seat?.release() }
            await #expect(throws: MusterClientError.noAgent(path: folder.file("n2", "sock"))) {
                try await client.members()
            }
        }
    }
}
