// swift-format-ignore-file

import Simulator

/// The example in Simulator.md of 0.8.0.
func simulate(text: String) throws {
    let scenario = try Scenario(parsing: text, file: "Simulations/single-crash.yaml")
    let report = Simulation.run(scenario, seed: 7)
    print(report.passed, report.traceHash)
}
