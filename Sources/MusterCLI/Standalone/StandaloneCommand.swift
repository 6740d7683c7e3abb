import ArgumentParser
import Cluster
import Foundation
import Muster
import MusterAPI
import Placement
import SWIM
import Sidecar
import SidecarConfiguration
import Synchronization
import SystemCalls

/// Checks, shows and carries out an operation on a Kafka cluster without agents.
struct StandaloneCommand {
    /// The status of a shell's command that Ctrl-C has ended.
    private static let interrupted: Int32 = 130

    let kafka: BootstrapOptions
    let options: RunOptions
    /// The patterns of the topics that stay in place.
    var excluded: [String] = []
    let isDryRun: Bool
    let isJSON: Bool
    let hasConsent: Bool
    /// The flags with which the operator accepts risks.
    var overrides: [RiskFlag] = []
    var balance: ClusterConfiguration.Balance?

    /// - Parameter operation: makes the operation, given the brokers that run.
    func run(_ operation: ([ClusterPoll.Broker]) throws -> ClusterOperation) throws {
        // Each plan has arrays with an element for every partition.
        Heap.returnLargeBlocks()
        let report: StandaloneReport = StandaloneReport(isJSON: isJSON)
        let (driver, defaults): (StandaloneDriver, ClusterConfiguration) = try kafka.connect(note: report.note)
        defer { driver.stop() }
        try report.endingAtFailure {
            var run: StandaloneRun
            do {
                run = try plan(operation, defaults, driver, report)
            } catch let refusal as CommandFailure {
                report.end("refused", refusal.message)
                throw refusal
            }
            guard !isDryRun else { return }
            var outcome = try carryOut(&run, driver, report)
            for (broker, disks) in outcome == .done ? run.drainedDisks : [] {
                let (steps, failure) = DiskOption.result(of: disks.map(DisksRecord.Disk.init), broker: broker)
                report.note(steps)
                if let failure { outcome = .failed(failure) }
            }
            try finish(outcome, report)
        }
    }

    /// Shows the plan, and throws unless it may start.
    private func plan(
        _ makeOperation: ([ClusterPoll.Broker]) throws -> ClusterOperation, _ defaults: ClusterConfiguration,
        _ driver: StandaloneDriver, _ report: StandaloneReport
    ) throws -> StandaloneRun {
        let first: ClusterPoll = try driver.poll()
        let (operation, traffic): (ClusterOperation, [PartitionID: UInt64]) = (
            try makeOperation(first.brokers), driver.traffic
        )
        let poll: ClusterPoll = try settled(first, for: operation, driver, report)
        var configuration: ClusterConfiguration = defaults
        configuration.balance = balance ?? defaults.balance
        configuration.maximumBytesPerSecond = options.maxRate ?? 0
        // A topic that is only left out of a rebalance still counts towards the load.
        if operation == .rebalance {
            configuration.unbalancedPatterns = excluded
        } else {
            configuration.managedPatterns += excluded.map { "!" + $0 }
        }
        let run: StandaloneRun = StandaloneRun(
            operation, after: poll, writes: traffic, configuration: configuration,
            maximumBytes: options.maxBytes, isForced: overrides.contains(.force), at: .now())
        // The question follows the plan.
        let record = PreflightRecord(run.preflight, despite: overrides + [.yes], mostMoves: .max)
        let open: [String] = run.newCordons(in: poll)
        let lifted: [String] = poll.brokers.filter(\.isDrained).map(\.name).filter(operation.uncordoned.contains)
        try report.show(StandalonePlan(run, record, traffic: traffic, cordons: open, uncordons: lifted))
        // A missing right explains what the plan lacks, so it comes first.
        try driver.check(rate: run.hasResult ? nil : options.maxRate, reopening: lifted)
        let refusals: [PreflightRecord.Finding] = record.findings.filter(\.refuses)
        if let first = refusals.first {
            let text: String = refusals.map(PreflightText.line).joined(separator: "\n  ")
            let isUnknown: Bool = [ObjectionCode.unknownNode, .unknownDisk].contains { $0.rawValue == first.rule }
            throw CommandFailure(
                text, status: isUnknown ? Exit.notFound : Exit.refused)
        }
        if let path = options.save {
            var saved: SavedPlan = run.savedPlan(cordons: open)
            saved.cordonedDirectories = try driver.cordonedDirectories(of: open)
                .merging(operation.plan?.cordonedDirectories ?? [:]) { present, _ in present }
            report.note(try saved.write(to: path, for: run))
        }
        let changesCordons: Bool = !(open + lifted).isEmpty || !(run.diskCordons.set + run.diskCordons.lifted).isEmpty
        if !isDryRun, !hasConsent, !run.moves.isEmpty || !run.hasResult || changesCordons {
            try Consent.ask()
        }
        return run
    }

    /// A poll by which the use of the disks can be trusted.
    private func settled(
        _ first: ClusterPoll, for operation: ClusterOperation, _ driver: StandaloneDriver, _ report: StandaloneReport
    ) throws -> ClusterPoll {
        guard let time = StandaloneRun.settlingTime(of: operation, after: first) else { return first }
        report.note(
            "a disk has data that belongs to no replica: waiting up to \(Units.duration(Double(time / .seconds(1)))), "
                + "in case Kafka is about to delete it")
        let deadline: Instant = Instant.now() + time
        var poll: ClusterPoll = first
        repeat {
            sleep(1)
            poll = poll.applying(try driver.changes(since: poll.look))
        } while Instant.now() < deadline && StandaloneRun.settlingTime(of: operation, after: poll) != nil
        return poll
    }

    private func carryOut(
        _ run: inout StandaloneRun, _ driver: StandaloneDriver, _ report: StandaloneReport
    ) throws -> StandaloneRun.Outcome {
        let signals: SignalCount = SignalCount()
        let interrupt: Interrupt = Interrupt {
            if signals.received.add(1, ordering: .relaxed).newValue > 2 { Foundation.exit(Self.interrupted) }
        }
        // A terminal and its shell may both send this signal, which must not cancel the copies.
        let hangUp: Interrupt = Interrupt.atHangUp {
            _ = signals.received.compareExchange(expected: 0, desired: 1, ordering: .relaxed)
        }
        defer { for each in [interrupt, hangUp] { each.cancel() } }
        var taken: Int = 0
        return try driver.carryOut(
            &run,
            takeInterrupt: {
                guard taken < signals.received.load(ordering: .relaxed) else { return false }
                taken += 1
                report.note(
                    taken == 1
                        ? "waiting for the running reassignments; press Ctrl-C again to cancel them"
                        : "cancelling the running reassignments")
                return true
            }, report: report.show)
    }

    private func finish(_ outcome: StandaloneRun.Outcome, _ report: StandaloneReport) throws {
        switch outcome {
        case .done: report.end("done", nil)
        case .interrupted:
            report.end("interrupted", nil)
            throw CommandFailure("interrupted; run the same command to continue", status: Self.interrupted)
        case .failed(let cause):
            report.end("failed", cause)
            throw CommandFailure(cause, status: Exit.refused)
        }
    }
}

extension StandaloneCommand {
    init(
        options: StandaloneOptions, isDryRun: Bool, isJSON: Bool, hasConsent: Bool,
        overrides: [RiskFlag] = [], balance: ClusterConfiguration.Balance? = nil
    ) {
        self.init(
            kafka: options.kafka, options: options.run, excluded: options.excludeTopics.splitAtCommas,
            isDryRun: isDryRun, isJSON: isJSON, hasConsent: hasConsent, overrides: overrides, balance: balance)
    }
}

private final class SignalCount: Sendable {
    let received: Atomic<Int> = Atomic(0)
}

/// The question before an operation starts.
enum Consent {
    /// Throws unless the operator agrees.
    static func ask() throws {
        guard Terminal.isTerminal(STDIN_FILENO) else {
            throw CommandFailure("nothing has changed: without a terminal, specify --yes", status: Exit.usage)
        }
        Terminal.write("Proceed? [y/N] ", to: STDERR_FILENO, isEssential: false)
        guard ["y", "yes"].contains(readLine()?.trimmingCharacters(in: .whitespaces).lowercased()) else {
            throw CommandFailure("nothing has changed", status: Exit.refused)
        }
    }
}
