import Foundation
import TestSupport
import Testing

@testable import MusterCLI

@Suite struct PortableCopyTests {
    @Test(.needsRoot) func aUserCopiesNestedDirectoriesOfRoot() throws {
        let files = FileManager.default
        let root = "/tmp/muster-copy-\(UUID().uuidString)"
        defer { try? files.removeItem(atPath: root) }
        try files.createDirectory(atPath: root + "/erlang/asks", withIntermediateDirectories: true)
        try Data("text".utf8).write(to: URL(filePath: root + "/erlang/asks/poll.erl"))
        for path in ["", "/erlang", "/erlang/asks", "/erlang/asks/poll.erl"] {
            try files.setAttributes([.posixPermissions: 0o777], ofItemAtPath: root + path)
        }
        withoutRootsAccessToFiles {
            #expect(throws: Never.self) { try PortableCopy.copyTree(root + "/erlang", to: root + "/copy") }
        }
        #expect(files.contents(atPath: root + "/copy/asks/poll.erl") == Data("text".utf8))
    }
}
