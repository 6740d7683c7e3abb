import MutantSwitch
import Simulator

/// Looks for runs that fail with a seeded bug, and pass without it.
struct Hunt {
    /// How many runs are made before their results are checked.
    private static let waveSize = 8

    private typealias Run = (scenario: Scenario, seed: UInt64)

    /// The cheapest first, because many of them find most bugs.
    private let scenarios: [Scenario]
    /// How long the searches through all scenarios may still take, for all bugs together.
    private var timeLeft: Duration = .seconds(240)

    init(scenarios: [Scenario]) {
        self.scenarios = scenarios.sorted { UInt64($0.nodes.count) * $0.until < UInt64($1.nodes.count) * $1.until }
    }

    /// Tries the stored run, then the other seeds of its scenario, and then all scenarios while time is left.
    mutating func row(of mutant: String, stored: MutantRow.Finding?, seeds: UInt64) async -> MutantRow {
        var row = MutantRow(mutant: mutant)
        if let stored, let scenario = scenarios.first(where: { $0.name == stored.scenario }) {
            await search([(scenario, stored.seed)], &row)
            await search((1...seeds).map { (scenario, $0) }, &row)
        }
        guard row.finding == nil else { return row }
        let deadline: ContinuousClock.Instant = .now + timeLeft
        await search((1...seeds).flatMap { seed in scenarios.map { ($0, seed) } }, &row, until: deadline)
        timeLeft = deadline - .now
        return row
    }

    private func search(_ runs: [Run], _ row: inout MutantRow, until deadline: ContinuousClock.Instant? = nil) async {
        var rest = runs[...]
        while row.finding == nil, !rest.isEmpty, deadline.map({ .now < $0 }) ?? true {
            let wave = rest.prefix(Hunt.waveSize)
            rest = rest.dropFirst(Hunt.waveSize)
            Mutant.active = row.mutant
            let reports = await Hunt.run(wave)
            Mutant.active = nil
            row.runs += reports.count
            let found = zip(wave, reports).first { !$1.passed && Simulation.run($0.scenario, seed: $0.seed).passed }
            guard let (run, report) = found else { continue }
            let broken = report.expectations.first { !$0.passed }?.name ?? ""
            row.finding = MutantRow.Finding(scenario: run.scenario.name, seed: run.seed, expectation: broken)
        }
    }

    /// Makes runs on all cores. The reports have their order.
    private static func run(_ runs: ArraySlice<Run>) async -> [SimulationReport] {
        await withTaskGroup(of: (Int, SimulationReport).self) { group in
            for (index, run) in runs.enumerated() {
                group.addTask { (index, Simulation.run(run.scenario, seed: run.seed)) }
            }
            var reports: [(Int, SimulationReport)] = []
            for await report in group { reports.append(report) }
            return reports.sorted { $0.0 < $1.0 }.map(\.1)
        }
    }
}
