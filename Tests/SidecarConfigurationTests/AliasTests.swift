import Cluster
import Placement
import Testing

@testable import SidecarConfiguration

/// Aliases and merge keys are read. Aliases of aliases, which would expand for hours, are refused.
@Suite struct AliasTests {
    private func bomb(_ last: String) -> String {
        var text = "a: &a0 x\n"
        for level in 1...8 {
            let alias = "*a\(level - 1)"
            text += "b\(level): &a\(level) [\(Array(repeating: alias, count: 10).joined(separator: ", "))]\n"
        }
        return text + last
    }

    private let message = "m.yaml:8:10: more than 2000000 values, counting those behind aliases"

    @Test(arguments: ["c: *a8\n", "? *a8\n: x\n", "c: {*a8 : x}\n"]) func areRefusedUnread(last: String) {
        do throws(ConfigurationError) {
            _ = try AgentSettings(parsing: bomb(last), file: "m.yaml", reading: readNothing)
            Issue.record("accepted")
        } catch {
            #expect(error.description == message)
        }
        do throws(ConfigurationError) {
            _ = try AgentSettings.topics(parsing: bomb(last), file: "m.yaml")
            Issue.record("accepted")
        } catch {
            #expect(error.description == message)
        }
    }

    /// As deep as the library allows, and deeper.
    @Test(arguments: ["[", "{a: ", "- ", "? "]) func nestingIsBounded(piece: String) {
        let text = String(repeating: piece, count: 20_000)
        #expect(throws: ConfigurationError.self) {
            _ = try AgentSettings(parsing: text, file: "m.yaml", reading: readNothing)
        }
    }

    @Test(arguments: [20, 2_000]) func manyTopicsMayShareOne(count: Int) throws {
        let text =
            "defaults: &usual {partitions: 6, replication_factor: 3, constraints: {exclude: [b2]}}\ntopics:\n"
            + (1..<count).map { "  - {<<: *usual, name: t\($0)}\n" }.joined()
            + "  - {name: big, partitions: 60, <<: *usual}\n"
        let topics = try AgentSettings.topics(parsing: text, file: "t.yaml")
        #expect(topics.map(\.partitions) == Array(repeating: 6, count: count - 1) + [60])
        #expect(topics.allSatisfy { $0.replicationFactor == 3 && $0.constraints == [.exclude([.node("b2")])] })
    }

    @Test func aFewAreWelcome() throws {
        let settings = try AgentSettings(
            parsing: """
                cluster: {name: &name c}
                node: {name: *name, bind: "127.0.0.1:7946", state_directory: s}
                security: {keyring: k.json}
                """, file: "m.yaml", reading: readNothing)
        #expect(settings.name == "c")
    }
}
