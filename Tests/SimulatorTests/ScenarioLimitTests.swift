import TestSupport
import Testing

@testable import Simulator

/// A scenario's limits are tight enough to catch the fault that the scenario exists for.
@Suite struct ScenarioLimitTests {
    private func scenario(_ name: String, editing edit: (String) -> String) throws -> Scenario {
        let text = try ScenarioLibrary.text(of: name)
        let edited = edit(text)
        try #require(edited != text)
        return try Scenario(parsing: edited, file: name + ".yaml")
    }

    @Test(.long) func aDeafMemberThatDoesNotSlowDownIsCaught() throws {
        let broken = try scenario("deaf-talker") {
            $0.replacing("{count: 16}", with: "{count: 16, config: {without: [probe-awareness]}}")
        }
        var summary = ScenarioSummary(broken)
        for seed: UInt64 in 1...3 { summary.add(Simulation.run(broken, seed: seed)) }
        #expect(summary.failedSeeds == [1, 2, 3])
        #expect(summary.results.contains { !$0.passed && $0.name.hasPrefix("accusations_mean") })
    }

    @Test(.long) func aHalfConnectedMemberWithoutHelpersIsCaught() throws {
        let broken = try scenario("half-connected-member") {
            $0.replacing("{count: 32}", with: "{count: 32, config: {indirect: 0}}")
        }
        let report = Simulation.run(broken, seed: 1)
        #expect(report.expectations.contains { !$0.passed && $0.name.hasPrefix("messages_per_node_second") })
    }

    /// No limit sees a few answers, so this compares the same seed with and without the bytes.
    @Test func malformedDatagramsCauseNoMessage() throws {
        let quiet = try scenario("malformed-datagrams") { $0.replacing(/\n.*inject:.*/, with: "") }
        let rates = try [quiet, ScenarioLibrary.scenario("malformed-datagrams")].map { scenario in
            try #require(Simulation.run(scenario, seed: 1).expectations.first { $0.name.hasPrefix("messages_per") })
                .detail
        }
        #expect(rates[0] == rates[1] && Double(rates[0]) != nil)
    }
}
