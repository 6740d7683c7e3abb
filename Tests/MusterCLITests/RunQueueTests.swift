import Simulator
import TestSupport
import Testing

@testable import MusterCLI

@Suite struct RunQueueTests {
    /// The first run takes longest, so later ones end before it.
    @Test(.long, arguments: [1, 3])
    func reportsComeInOrder(jobs: Int) throws {
        let batches = try [(40, [5]), (3, []), (2, [9, 1, 4]), (4, [2])].map { (nodes: Int, seeds: [UInt64]) in
            let text = """
                format: 1
                name: of-\(nodes)
                run: {warmup: 5s, until: 20s}
                nodes: {count: \(nodes)}
                expect: {never: [{member: all, is: dead}]}
                """
            return RunQueue.Batch(scenario: try Scenario(parsing: text, file: "s.yaml"), seeds: seeds)
        }
        let queue = RunQueue(batches, jobs: jobs)
        for batch in batches {
            for seed in batch.seeds {
                let report = queue.next().report
                #expect(report.seed == seed && report.traceHash == Simulation.run(batch.scenario, seed: seed).traceHash)
            }
        }
    }
}
