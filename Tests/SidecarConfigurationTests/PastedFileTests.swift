import Cluster
import Testing

@testable import SidecarConfiguration

/// Files from templates, and files that people copy from web pages.
@Suite struct PastedFileTests {
    private func settings(_ lines: String) throws(ConfigurationError) -> AgentSettings {
        try AgentSettings(parsing: ConfigurationStrictnessTests.with(lines), file: "m.yaml", reading: readNothing)
    }

    @Test func numbersMayStandInQuotes() throws {
        let settings = try settings(
            """
            topics: [{name: a, partitions: "6", replication_factor: '2'}]
            placement: {maximum_moves: "7"}
            """)
        #expect(settings.cluster.topics.map(\.partitions) == [6] && settings.cluster.topics[0].replicationFactor == 2)
        #expect(settings.cluster.maximumMoves == 7)
    }

    @Test(arguments: [
        (
            "topics: [{name: a, partitions: \"six\", replication_factor: 2}]",
            "m.yaml:4:32: \"partitions\" cannot be \"six\""
        ),
        ("topics: [{name: a, partitions: \"\", replication_factor: 2}]", "m.yaml:4:32: \"partitions\" cannot be \"\""),
        ("placement: {maximum_moves: \"07\"}", "m.yaml:4:28: \"placement.maximum_moves\" is the string \"07\""),
        (
            "log:\n  level:\u{A0}info",
            "m.yaml:5:9: this is a no-break space (U+00A0), which YAML reads as a letter; expected an ordinary"
        ),
    ])
    func whatIsNoneIsNamed(lines: String, message: String) {
        let error = #expect(throws: ConfigurationError.self) { try settings(lines) }
        #expect(error?.description.hasPrefix(message) == true, "\(String(describing: error))")
    }
}
