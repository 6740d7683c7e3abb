import ArgumentParser
import Foundation
import MusterAPI
import Simulator

extension SimExplore {
    /// Runs the operations that seeds draw in both modes, from `first` on, and prints each kind of difference or failure.
    func compareModes(from first: UInt64, isOver: @escaping @Sendable () -> Bool) async throws -> End {
        let store = try ExplorationStore(directory: corpus, scenario: "operation")
        var tally = ModeTally()
        try await withThrowingTaskGroup(of: ModeComparison.self) { tasks in
            var begun = 0
            func begin() {
                guard begun < runs ?? .max, !isOver() else { return }
                let seed = first &+ UInt64(begun)
                tasks.addTask { try ModeComparison(seed: seed) }
                begun += 1
            }
            for _ in 0..<min(runs ?? .max, jobs ?? ProcessInfo.processInfo.activeProcessorCount) { begin() }
            while let comparison = try await tasks.next() {
                tally.add(comparison)
                if Terminal.isTerminal(2) {
                    Terminal.write("\r\u{1B}[K\(Units.count(tally.pairs, "run"))\r", to: 2, isEssential: false)
                }
                begin()
            }
        }
        if Terminal.isTerminal(2) { Terminal.write("\u{1B}[K", to: 2, isEssential: false) }
        for seed in tally.firstSeeds where corpus != nil {
            for mode in OperationDraw.Mode.allCases {
                _ = try store.write(OperationDraw(seed: seed).text(in: mode), as: "\(seed)-\(mode.rawValue)")
            }
        }
        for line in json ? try tally.jsonLines() : [tally.text] { Terminal.print(line) }
        return End(summary: "both modes", firstSeed: first, runs: tally.pairs, failures: tally.findings)
    }
}
