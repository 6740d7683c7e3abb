import Cluster
import Foundation
import TestSupport
import Testing

@testable import SidecarConfiguration

/// Configuration files on disk.
@Suite struct ConfigurationFileTests {
    private func read(_ content: Data) throws -> AgentSettings {
        let topics = FileManager.default.temporaryDirectory.appendingPathComponent("topics-\(UUID().uuidString).yaml")
        defer { try? FileManager.default.removeItem(at: topics) }
        try content.write(to: topics)
        return try AgentSettings(
            parsing: ConfigurationStrictnessTests.with("topics: \(topics.path)"), file: "m.yaml",
            reading: AgentSettings.read)
    }

    private func refusal(_ content: Data) -> String {
        let error = #expect(throws: ConfigurationError.self) { try read(content) }
        return error?.description.replacing(/\/.*\.yaml/, with: "t.yaml") ?? ""
    }

    /// Twenty thousand topics are not many.
    @Test(.long) func largeFilesAreRead() throws {
        let topics = (0..<20_000).map {
            "  - {name: a-topic-with-a-usual-name-\($0), partitions: 1, replication_factor: 3}\n"
        }
        let content = Data(("topics:\n" + topics.joined()).utf8)
        #expect(content.count > 1 << 20)
        #expect(try read(content).cluster.topics.count == 20_000)
        #expect(
            refusal(Data(count: (16 << 20) + 1)) == "m.yaml:4:9: cannot read t.yaml: it is larger than 16 MiB")
    }

    @Test func whatIsNotUTF8IsNamedWithItsPlace() throws {
        let text = "topics:\n# für alle\n- {name: a, partitions: 1, replication_factor: 1}\n"
        #expect(try read(Data(text.utf8)).cluster.topics.count == 1)
        let latin = try #require(text.data(using: .isoLatin1))
        #expect(refusal(latin) == "t.yaml:2:4: this is not UTF-8 text; expected a file that is saved as UTF-8")
        let wide = try #require(text.data(using: .utf16LittleEndian))
        #expect(try read([0xFF, 0xFE] + wide).cluster.topics.count == 1)
        #expect(refusal(wide).hasPrefix("t.yaml:1:1: this looks like UTF-16 without a byte-order mark; expected"))
    }

    /// Whatever text a message quotes, it fits on a screen and cannot control the terminal.
    @Test func messagesAreLegible() {
        let long = String(repeating: "x", count: 1_000_000)
        let message = refusal(
            Data("topics:\n- {name: \"\\e[31m\(long)\", partitions: 1, replication_factor: 1}\n".utf8))
        #expect(message.hasPrefix("t.yaml:2:10: a topic's name cannot be \"?[31mxxx"))
        #expect(message.count < 1_000 && message.hasSuffix("xxx\"; expected \(ConfigurationStrictnessTests.names)"))
    }
}
