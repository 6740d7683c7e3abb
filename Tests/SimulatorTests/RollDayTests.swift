import TestSupport
import Testing

@testable import Simulator

@Suite struct RollDayTests {
    @Test(.long, arguments: [true, false]) func rollsByRackPassRandomScenarios(hasAgents: Bool) throws {
        var runs = 0
        for seed in 1...400 as ClosedRange<UInt64> {
            guard var day = RollDay(seed: seed), day.hasAgents == hasAgents else { continue }
            let text = day.lines().joined(separator: "\n")
            let scenario = try Scenario(parsing: text, file: "drawn")
            #expect(Simulation.run(scenario, seed: seed).passed, "\(text)")
            runs += 1
        }
        #expect(runs > 15)
    }
}
