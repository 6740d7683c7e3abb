import Cluster
import Placement
import SWIM

/// What a command has shown before it started. It binds the command until something new happens.
struct CommandPromise {
    /// By group: its members in the end, sorted.
    var members: [[String]]
    var estimate: UInt64
    /// How many bytes had been copied at some recent times, the oldest first.
    var copied: [(at: UInt64, bytes: UInt64)]
}

/// Checks that the plan that a command shows is the plan that runs, and that the advice of a refusal works.
extension Engine {
    /// A rate is measured over this time, in nanoseconds.
    private static let rateWindow: UInt64 = 30_000_000_000

    /// Nil if a broker has a fault that the first poll may not show.
    func promise(of run: StandaloneRun) -> CommandPromise? {
        let isKnown: Bool = brokers.processes.allSatisfy { process in
            process.faults.allSatisfy { $0 == .diskFails || $0 == .diskFills } && process.delays == AdapterDelays()
                && process.slowness <= 1_000 && !process.disks.futures.contains(where: \.hasFailed)
        }
        guard isKnown, network.isQuiet, now - promises.faultLineAt > scenario.brokers.notice + reactionTime else {
            return nil
        }
        let members: [[String]] = brokers.groups.map { group in
            let heading: [MemberID] = group.upcoming.isEmpty ? group.configuration.voters : group.upcoming
            let names: [String] = brokers.nodes(of: heading).map { hosts[$0].name }
            guard let move = run.moves.first(where: { $0.partition == group.partition }) else { return names.sorted() }
            return (names.filter { !move.remove.contains($0) && !move.add.contains($0) } + move.add).sorted()
        }
        return CommandPromise(members: members, estimate: run.progress.timeLeft, copied: [(now, brokers.copiedBytes)])
    }

    mutating func watchRate(of command: inout SimulatedCommand) {
        let rate: UInt64 = scenario.configuration.maximumBytesPerSecond
        guard rate > 0, var copied = command.promise?.copied else { return }
        while copied.count > 1, now - copied[1].at >= Engine.rateWindow { copied.removeFirst() }
        command.promise?.copied = copied + [(now, brokers.copiedBytes)]
        let milliseconds: UInt64 = max(Engine.rateWindow, now - copied[0].at) / 1_000_000
        let achieved: UInt64 = (brokers.copiedBytes - copied[0].bytes).multipliedSaturating(by: 1_000) / milliseconds
        guard achieved > rate + rate / 5 else { return }
        observer.violate(.planIsKept, "the command copies \(achieved) B/s, but its limit is \(rate)", at: now)
    }

    mutating func watchPromise(of command: SimulatedCommand, endingAs outcome: StandaloneRun.Outcome) {
        guard let promise = command.promise, let breach = breach(of: promise, by: command, outcome) else { return }
        observer.violate(.planIsKept, "nothing has happened since the plan was shown, but \(breach)", at: now)
    }

    private func breach(of promise: CommandPromise, by command: SimulatedCommand, _ outcome: StandaloneRun.Outcome)
        -> String?
    {
        let isPartial = command.run.preflight.findings.contains { $0.reason.rule == "partial-plan" }
        let isFailureShown = !command.run.preflight.skipped.isEmpty || command.operation.plan != nil && isPartial
        if case .failed(let cause) = outcome, !isFailureShown { return "the command fails: \(cause)" }
        for (group, planned) in zip(brokers.groups, promise.members) where group.exists && group.upcoming.isEmpty {
            let members: [String] = brokers.nodes(of: group.configuration.voters).map { hosts[$0].name }.sorted()
            if members != planned { return "\(group.partition) is on \(members), and not on \(planned)" }
        }
        for plan in command.run.diskPlans {
            guard
                let move = plan.moves.first(where: { command.run.disk(of: $0.partition, on: plan.broker) != $0.target })
            else { continue }
            return "\(move.partition) is not on \(move.target) of \(plan.broker)"
        }
        // No poll tells how fast a link is.
        let rate: UInt64 = scenario.configuration.maximumBytesPerSecond
        guard brokers.model.spare == nil, brokers.model.bandwidth >= (rate > 0 ? rate : 3 * MoveTime.firstRate),
            now - command.startedAt > promise.estimate / 2 * 3 + 10_000_000_000
        else { return nil }
        return "it takes \(Quantity.seconds(now - command.startedAt)) instead of \(Quantity.seconds(promise.estimate))"
    }

    /// Tries the commands that a refusal names, as a dry run.
    mutating func watchAdvice(in refusal: String, after poll: ClusterPoll, at time: Instant) {
        for text in refusal.split(separator: "'") where text.hasPrefix("muster ") {
            guard let operation = ClusterOperation(advice: text.split(separator: " ").dropFirst().map(String.init))
            else { continue }
            let run: StandaloneRun = plan(operation, after: poll, at: time)
            guard let finding = run.preflight.objectionToCommand else { continue }
            observer.violate(.remediesWork, "a refusal names '\(text)', but: \(finding.reason.text)", at: now)
        }
    }
}

extension ClusterOperation {
    /// Nil if the words are no command that moves replicas.
    fileprivate init?(advice words: [String]) {
        switch words.first {
        case "drain"? where words.count == 4 && words[2] == "--disk": self = .drainDisks(words[1], paths: [words[3]])
        case "drain"?: self = .drain(Array(words.dropFirst()))
        case "remove"?: self = .remove(Array(words.dropFirst()))
        case "topics"? where words.count >= 5:
            let resize = Resize(pattern: words[2], replicas: Int(words[4]) ?? 0, mayLower: words.contains("--yes"))
            self = .order(.resize(resize))
        default: return nil
        }
    }
}
