import TestSupport
import Testing

@testable import Simulator

@Suite struct StandaloneDayTests {
    @Test(.long) func commandsWithoutAgentsPassRandomScenarios() throws {
        var runs = 0
        for seed in 1...1_600 as ClosedRange<UInt64> {
            guard var day = StandaloneDay(seed: seed) else { continue }
            let text = day.lines().joined(separator: "\n")
            let scenario = try Scenario(parsing: text, file: "drawn")
            #expect(Simulation.run(scenario, seed: seed).passed, "\(text)")
            runs += 1
        }
        #expect(runs > 150)
    }

    @Test(arguments: [
        ("agentless: all", "direct: {drain: n1}", "direct needs agents"),
        ("agentless: n1", "command: rebalance", "command needs a Kafka without agents"),
        ("agentless: all", "command: {drain: n1, by: n2}", "command must be"),
    ])
    func aLineWithoutEffectIsRejected(brokers: String, line: String, message: String) {
        let text = """
            format: 1
            name: rejected
            run: {until: 60s}
            nodes: {count: 4}
            topics: |
              orders/0 1MB n1 n2 n3
            brokers: {like: kafka, \(brokers)}
            timeline:
              - {at: 30s, \(line)}
            """
        let error = #expect(throws: ScenarioError.self) { try Scenario(parsing: text, file: "rejected") }
        #expect(error.map { "\($0)" }?.contains(message) == true)
    }
}
