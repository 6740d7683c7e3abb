import TestSupport
import Testing

@testable import Simulator

/// Scenario files of format 1 are read, and run to their end.
@Suite struct ScenarioTests {
    @Test(.long, arguments: try Recorded.names(in: "scenarios"))
    func isReadAndRuns(file: String) throws {
        let scenario = try Scenario(parsing: try Recorded.text("scenarios/\(file)"), file: file)
        #expect("\(scenario.name).yaml" == file)
        let report = Simulation.run(scenario, seed: scenario.seeds[0])
        #expect(report.passed, "\(report)")
        // Some expectations are judged over all runs.
        var summary = ScenarioSummary(scenario)
        summary.add(report)
        #expect(report.expectations.count + summary.results.count == scenario.expectations.count)
    }
}
