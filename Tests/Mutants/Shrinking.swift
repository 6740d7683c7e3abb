import Foundation
import MutantSwitch
import Simulator

/// Reduces a large scenario that fails because of a seeded bug to the smallest one that still fails.
struct Shrinking {
    private let text: String
    private let file: String
    private let scenario: Scenario

    init(file: String) throws {
        text = try String(contentsOfFile: file, encoding: .utf8)
        scenario = try Scenario(parsing: text, file: file)
        self.file = file
    }

    /// Searches for a seed that fails only with the bug, and shrinks that run. Returns nil if there is none.
    func smallest(with mutant: String, seeds: UInt64) throws -> Shrinker? {
        defer { Mutant.active = nil }
        for seed in 1...max(1, seeds) {
            Mutant.active = mutant
            guard !Simulation.run(scenario, seed: seed).passed else { continue }
            Mutant.active = nil
            guard Simulation.run(scenario, seed: seed).passed else { continue }
            Mutant.active = mutant
            guard var shrinker = try Shrinker(text, file: file, seed: seed) else { continue }
            shrinker.run()
            return shrinker
        }
        return nil
    }

    /// One line about the result, and the smallest scenario.
    static func describe(_ shrinker: Shrinker, _ mutant: String) throws -> String {
        let (before, after) = (shrinker.original, shrinker.progress)
        let needsBug = try Simulation.run(Scenario(parsing: shrinker.text, file: "-"), seed: shrinker.seed).passed
        return """
            == \(mutant): faults \(before.faults) -> \(after.faults), nodes \(before.nodes) -> \
            \(after.nodes), partitions \(before.partitions) -> \(after.partitions), seconds \
            \(Int(before.seconds)) -> \(Int(after.seconds)), runs \(after.runs)\
            \(needsBug ? "" : "; FAILS WITHOUT THE BUG TOO")

            \(shrinker.text)
            """
    }
}
