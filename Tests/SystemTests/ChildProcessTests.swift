import Glibc
import TestSupport
import Testing

@Suite(.realTime) struct ChildProcessTests {
    @Test func aChildInheritsNoSocket() async throws {
        let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
        try #require(descriptor > STDERR_FILENO)
        defer { close(descriptor) }
        let result = try await Program.run(executable: "/bin/sh", ["-c", "test ! -S /proc/$$/fd/\(descriptor)"])
        #expect(result.status == 0)
    }
}
