import ArgumentParser
import Foundation
import MusterAPI
import Simulator

extension SimExplore {
    /// Runs scenarios that seeds draw, from `first` on, and reports each kind of failure once.
    func exploreDrawn(from first: UInt64, isOver: @escaping @Sendable () -> Bool) async throws -> End {
        let store = try ExplorationStore(directory: corpus, scenario: "drawn")
        let (isSealed, limit) = (sealed, runs ?? .max)
        var failures: [Exploration.Failure] = []
        var ended = 0
        try await withThrowingTaskGroup(of: (Int, Exploration.Failure?).self) { tasks in
            var begun = 0
            var outcomes: [Int: Exploration.Failure?] = [:]
            func begin() {
                guard begun < limit, !isOver() else { return }
                let (number, seed) = (begun, first &+ UInt64(begun))
                tasks.addTask {
                    let drawn = try Exploration(ScenarioDraw.text(seed: seed), file: "drawn", isSealed: isSealed)
                    guard !Simulation.run(drawn.scenario, seed: seed).passed else { return (number, nil) }
                    // Ctrl-C only cuts short the search for the faults that the failure needs.
                    return (number, drawn.failure(on: Course(seed: seed), isCancelled: isOver))
                }
                begun += 1
            }
            for _ in 0..<(jobs ?? ProcessInfo.processInfo.activeProcessorCount) { begin() }
            while let (number, outcome) = try await tasks.next() {
                outcomes[number] = .some(outcome)
                // In the order in which the runs began, so that the same seed reports the same failures.
                while let outcome = outcomes.removeValue(forKey: ended) {
                    ended += 1
                    guard let failure = outcome, !failures.contains(where: failure.isSame) else { continue }
                    failures.append(failure)
                    try report(failure, path: store.write(failure))
                }
                if Terminal.isTerminal(2) {
                    Terminal.write("\r\u{1B}[K\(Units.count(ended, "run"))\r", to: 2, isEssential: false)
                }
                begin()
            }
        }
        if Terminal.isTerminal(2) { Terminal.write("\u{1B}[K", to: 2, isEssential: false) }
        return End(summary: "drawn", firstSeed: first, runs: ended, failures: failures.count)
    }
}
