import Dispatch
import Simulator
import Synchronization

/// Runs the seeds of several scenarios on several threads, and hands out their reports in order.
///
/// A thread that finds no seed of one scenario left begins with the next scenario. So all cores work even if each scenario has one seed.
final class RunQueue: Sendable {
    /// A scenario, and the seeds to run it with.
    struct Batch: Sendable {
        var scenario: Scenario
        var seeds: [UInt64]
    }

    /// A run that has ended.
    struct Run: Sendable {
        var report: SimulationReport
        var start: ContinuousClock.Instant
        var end: ContinuousClock.Instant
    }

    /// A run that a thread has taken. `number` counts the runs of all batches.
    private struct Ticket {
        var number = 0
        var batch = 0
        var seed = 0
    }

    private let batches: [Batch]
    private let jobs: Int
    private let showsProgress: Bool
    private let upcoming = Mutex(Ticket())
    private let finished = Mutex<[Int: Run]>([:])
    private let hasFinished = DispatchSemaphore(value: 0)
    private let handedOut = Mutex(0)

    /// Starts the runs. With one job, ``next()`` makes each run in the thread that calls it.
    init(_ batches: [Batch], jobs: Int, showsProgress: Bool = false) {
        self.batches = batches.filter { !$0.seeds.isEmpty }
        self.jobs = jobs
        self.showsProgress = showsProgress
        guard jobs > 1 else { return }
        for _ in 0..<jobs {
            DispatchQueue.global().async { while self.runOne() {} }
        }
    }

    /// Waits for the next run, in the order of the batches and their seeds. Call it at most once for each seed.
    func next() -> Run {
        let number = handedOut.withLock { count in
            defer { count += 1 }
            return count
        }
        if jobs <= 1 { _ = runOne() }
        while true {
            if let run = finished.withLock({ $0.removeValue(forKey: number) }) { return run }
            hasFinished.wait()
        }
    }

    /// Starts no further run.
    func cancel() { upcoming.withLock { $0.batch = batches.count } }

    /// Makes the first run that no thread has taken. Returns false if there is none.
    private func runOne() -> Bool {
        let ticket = upcoming.withLock { next -> Ticket? in
            guard next.batch < batches.count else { return nil }
            let ticket = next
            next.number += 1
            next.seed += 1
            if next.seed == batches[next.batch].seeds.count { (next.batch, next.seed) = (next.batch + 1, 0) }
            return ticket
        }
        guard let ticket else { return false }
        let run = make(ticket)
        finished.withLock { $0[ticket.number] = run }
        hasFinished.signal()
        return true
    }

    private func make(_ ticket: Ticket) -> Run {
        let batch = batches[ticket.batch]
        let start = ContinuousClock.now
        let total = batches.reduce(0) { $0 + $1.seeds.count }
        let title = batch.scenario.name + (total > 1 ? ", run \(ticket.number + 1) of \(total)" : "")
        var line = RunProgress(title: title, isTerminal: Terminal.isTerminal(2))
        let show = { (progress: Simulation.Progress) in
            // Only the run that `next()` waits for, so that no line interrupts a report.
            guard self.handedOut.withLock({ $0 }) == ticket.number + 1 else { return }
            guard let text = line.text(for: progress, after: .now - start) else { return }
            Terminal.write(text, to: 2, isEssential: false)
        }
        let report = Simulation.run(
            batch.scenario, seed: batch.seeds[ticket.seed], progress: showsProgress ? show : nil,
            elapsed: Simulation.measure)
        return Run(report: report, start: start, end: .now)
    }
}
