import Testing

@testable import SidecarConfiguration

/// Files in which every number is within its limit, and the sum is not.
@Suite struct TopicTotalFileTests {
    private func topics(_ count: Int, replicas: Int = 1) -> String {
        "topics:\n"
            + (0..<count).map { "  - {name: t\($0), partitions: 100000, replication_factor: \(replicas)}\n" }.joined()
    }

    private func refusal(ofRequest text: String) -> String? {
        #expect(throws: ConfigurationError.self) { try AgentSettings.topics(parsing: text, file: "t.yaml") }?
            .description
    }

    @Test func aRequestIsRefusedAboveEitherSum() throws {
        #expect(try AgentSettings.topics(parsing: topics(4, replicas: 8), file: "t.yaml").count == 4)
        #expect(
            refusal(ofRequest: topics(200))
                == "t.yaml:2:3: the topics have 20000000 partitions in total, but the limit is 400000")
        #expect(
            refusal(ofRequest: topics(2, replicas: 17))?.hasSuffix(
                "3400000 replicas in total, but the limit is 3200000") == true)
    }

    @Test func anAgentsFileIsRefused() {
        let error = #expect(throws: ConfigurationError.self) {
            try AgentSettings(parsing: topics(5), file: "m.yaml", reading: readNothing)
        }
        #expect(error?.description == "m.yaml:2:3: the topics have 500000 partitions in total, but the limit is 400000")
    }

    @Test func aRequestWithTooManyValuesIsNotLoaded() {
        #expect(
            refusal(ofRequest: String(repeating: "- a\n", count: 250_000)) == "t.yaml:250000:3: more than 250000 values"
        )
    }
}
