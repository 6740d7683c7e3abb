import Foundation
import Glibc
import Muster
import Synchronization
import SystemCalls
import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct FilesTests {
    /// Calls a function with the path of a pipe that contains some bytes, as with `<(…)` in a shell.
    static func withPipe<Result>(holding text: String, _ body: (String) throws -> Result) throws -> Result {
        var ends: [Int32] = [-1, -1]
        try #require(pipe(&ends) == 0)
        defer { close(ends[0]) }
        try #require(write(ends[1], text, text.utf8.count) == text.utf8.count)
        close(ends[1])
        return try body("/dev/fd/\(ends[0])")
    }

    @Test func aPipeIsReadToItsEnd() throws {
        let text = String(repeating: "x", count: 40_000)
        #expect(try Self.withPipe(holding: text) { try Files.read($0, limit: 40_000) } == Array(text.utf8))
        _ = try Self.withPipe(holding: text) { path in
            #expect(throws: FileError("read", path, code: EFBIG)) { try Files.read(path, limit: 39_999) }
        }
    }

    @Test func theConfigurationMayComeFromAPipe() throws {
        let text = """
            cluster: {name: c}
            node: {name: n1, bind: "127.0.0.1:7946", state_directory: s}
            security: {keyring: /k.json}
            """
        let node = try Self.withPipe(holding: text) { try AgentConfiguration(contentsOf: $0).node }
        // Without a file there is no directory that relative paths could start at.
        #expect(node.clusterName == "c" && node.stateDirectory == "s" && node.keyringPath == "/k.json")
    }

    /// If a directory is lost in a crash, its files are lost, too.
    @Test func newDirectoriesAreMadeDurableFromAbove() throws {
        let directory = try DirectoryBrokerTests.Directory()
        let root = directory.path
        let synchronized = Mutex<[String]>([])
        for _ in 0..<2 {
            try Files.createDirectory(root + "/n1/t/0") { path in synchronized.withLock { $0.append(path) } }
        }
        #expect(synchronized.withLock { $0 } == [root, root + "/n1", root + "/n1/t"])
    }
}
