import ArgumentParser
import Testing

@testable import MusterCLI

@Suite struct PlainNumberTests {
    @Test func aNumberThatSomeTakeForEightIsNotRead() throws {
        #expect(try SocketOptions.parse(["--timeout", "10s"]).answer.duration() == .seconds(10))
        let error = #expect(throws: (any Error).self) { try SocketOptions.parse(["--timeout", "010s"]) }
        let message = SocketOptions.message(for: try #require(error))
        #expect(message == "The value '010s' is invalid for '--timeout <time>': write 10s")
        #expect(PartitionName(argument: "orders/010") == nil && PartitionName(argument: "010/0")?.topic == "010")
    }
}
