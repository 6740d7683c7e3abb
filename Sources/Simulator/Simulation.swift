import MusterText

/// Runs scenarios.
public enum Simulation {
    /// Runs a scenario once.
    ///
    /// The run depends only on the scenario and the seed: it is identical in every process and on every machine. The
    /// real clock only measures how long it takes. A run uses one thread. To run several seeds concurrently, use a task
    /// for each.
    ///
    /// - Parameters:
    ///   - scenario: The scenario to run.
    ///   - seed: Determines everything random.
    ///   - elapsed: Calls a function and returns how many seconds it took. The default uses the system's steady clock.
    public static func run(
        _ scenario: Scenario, seed: UInt64, elapsed: (() -> Void) -> Double = Simulation.measure
    ) -> SimulationReport {
        run(scenario, seed: seed, progress: nil, elapsed: elapsed)
    }

    /// How far a run has come.
    package struct Progress: Sendable {
        /// The simulated time, including copies that were fast-forwarded.
        package var seconds: Double
        package var copiedBytes: UInt64
    }

    /// The same run, with a call after each simulated second.
    package static func run(
        _ scenario: Scenario, seed: UInt64, progress: ((Progress) -> Void)?, elapsed: (() -> Void) -> Double
    ) -> SimulationReport {
        var engine = Engine(scenario, seed: seed)
        var report: SimulationReport?
        let seconds = elapsed {
            let second: UInt64 = 1_000_000_000
            while let progress, min(scenario.until, engine.settling.endedAt) - engine.now > second {
                engine.run(until: engine.now + second)
                progress(Progress(seconds: Double(engine.rehearsedTime) / 1e9, copiedBytes: engine.brokers.copiedBytes))
            }
            engine.run(until: scenario.until)
            report = engine.report()
        }
        var result = report ?? engine.report()
        result.wallSeconds = seconds
        return result
    }

    /// Calls a function and returns how long it took in seconds, by the system's steady clock.
    public static func measure(_ body: () -> Void) -> Double {
        let duration = ContinuousClock().measure(body)
        return Double(duration.components.seconds) + Double(duration.components.attoseconds) / 1e18
    }

    static func hexadecimal(_ word: UInt64) -> String { Hexadecimal.text(word, digits: 16) }
}

extension Engine {
    /// The report of a finished run. Call once.
    mutating func report() -> SimulationReport {
        let results = finish()
        return SimulationReport(
            scenario: scenario.name, seed: seed, traceHash: Simulation.hexadecimal(trace.value), events: events,
            simulatedSeconds: Double(min(scenario.until, settling.endedAt)) / 1e9, wallSeconds: 0,
            passed: results.allSatisfy(\.passed),
            expectations: results, faults: faultImpacts, secondHashes: secondHashes, evidence: observer.evidence,
            breaches: observer.breaches, idleRun: idleRun, answers: operations.answers)
    }
}
