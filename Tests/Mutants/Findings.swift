import Foundation
import MutantSwitch

/// The file that says which scenario and seed find each seeded bug: one line with these three words for each.
struct Findings {
    private static let path = URL(filePath: #filePath).deletingLastPathComponent().path + "/findings.txt"

    private var findings: [String: MutantRow.Finding] = [:]

    init() throws {
        for line in try String(contentsOfFile: Self.path, encoding: .utf8).split(separator: "\n") {
            let words = line.split(separator: " ").map(String.init)
            guard words.count == 3, let seed = UInt64(words[2]) else {
                throw MusterMutants.Failure("\(Self.path): expected a bug, a scenario and a seed: \(line)")
            }
            findings[words[0]] = MutantRow.Finding(scenario: words[1], seed: seed, expectation: "")
        }
    }

    subscript(mutant: String) -> MutantRow.Finding? { findings[mutant] }

    /// Stores a finding. Returns whether it is new.
    mutating func store(_ finding: MutantRow.Finding, for mutant: String) throws -> Bool {
        guard self[mutant]?.scenario != finding.scenario || self[mutant]?.seed != finding.seed else { return false }
        findings[mutant] = finding
        let lines = Mutant.names.compactMap { mutant in
            self[mutant].map { "\(mutant) \($0.scenario) \($0.seed)\n" }
        }
        try lines.sorted().joined().write(toFile: Self.path, atomically: true, encoding: .utf8)
        return true
    }
}
