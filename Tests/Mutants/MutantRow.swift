import Foundation

/// The result for one seeded bug, as a line of the table.
struct MutantRow: CustomStringConvertible {
    /// A run that failed because of the bug.
    struct Finding {
        /// The scenario's name in its file.
        var scenario: String
        /// The seed of the run.
        var seed: UInt64
        /// The expectation that did not hold.
        var expectation: String
    }

    /// The bug.
    var mutant: String
    /// The number of runs.
    var runs = 0
    /// The run that found the bug; nil if none did.
    var finding: Finding?

    /// The names of the columns.
    static let title = line("seeded bug", "seed", "scenario", "failed expectation")

    /// The row in columns.
    var description: String {
        guard let finding else { return MutantRow.line(mutant, "-", "SURVIVED", "\(runs) runs") }
        return MutantRow.line(mutant, "\(finding.seed)", finding.scenario, finding.expectation)
    }

    private static func line(_ name: String, _ seeds: String, _ scenario: String, _ expectation: String) -> String {
        func padded(_ text: String, _ width: Int) -> String {
            text.padding(toLength: max(width, text.count), withPad: " ", startingAt: 0)
        }
        let count = String(repeating: " ", count: max(0, 5 - seeds.count)) + seeds
        return "\(padded(name, 30)) \(count)  \(padded(scenario, 30)) \(expectation)"
    }
}
