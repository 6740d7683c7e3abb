import Cluster
import MusterAPI
import Sidecar

/// A rolling restart of a Kafka cluster without agents. It carries out what a ``PolledRoll`` says.
actor StandaloneRoll: RolledCluster {
    /// The shortest pause between two probes. Each asks all brokers about all partitions, so a slow one has a longer pause.
    private static let pause: Duration = .milliseconds(700)

    nonisolated let hasAgents: Bool = false
    private let driver: StandaloneDriver
    private let isClaimed: Bool
    private var poll: ClusterPoll
    private var nextProbeAt: ContinuousClock.Instant = .now
    /// Why the last request has failed; nil if it has not.
    private var failure: String?
    private var isResumed: Bool = false
    /// Nil before the first turn.
    private var roll: PolledRoll?
    private var turn: Roll?

    /// Claims the cluster, so that no other roll changes it while this one is planned.
    init(_ kafka: BootstrapOptions, isDryRun: Bool) throws {
        let (driver, _) = try kafka.connect(note: Terminal.say)
        var status = Exit.failure
        do {
            poll = try driver.probe(stopping: [])
            if !isDryRun {
                status = Exit.refused
                try driver.claimForRoll()
                // Another roll may have ended meanwhile.
                poll = try driver.probe(stopping: [])
            }
        } catch {
            driver.stop()
            throw CommandFailure(error.text, status: status)
        }
        (self.driver, isClaimed) = (driver, !isDryRun)
    }

    /// Ends the claim and the adapter. This has to be the last call.
    func stop() {
        do {
            if isClaimed { try driver.endRoll() }
        } catch {
            Terminal.say("warning: the lease stays until the next command takes it over: \(error.text)")
        }
        driver.stop()
    }

    func list(_ choice: NodeChoice, isByRack: Bool, resumes: Bool, accepted: [RiskFlag]) throws -> RollList {
        let all = PolledRoll.brokers(in: poll)
        let brokers = all.map { name in
            poll.brokers.first { $0.name == name } ?? ClusterPoll.Broker(name: name, rules: nil, isDrained: false)
        }
        let names = choice.isEmpty ? all : try choice.names(among: brokers, includingStopped: true)
        if let unknown = names.first(where: { !all.contains($0) }) {
            throw CommandFailure(
                "there is no broker \(unknown), only \(all.joined(separator: ", "))", status: Exit.notFound)
        }
        try requireMarks(of: brokers.filter { names.contains($0.name) })
        var list = RollList(nodes: [], done: resumes ? poll.names(marked: .done) : [])
        for broker in brokers {
            if isByRack { list.racks[broker.name] = broker.rules?.rack }
            list.hosts[broker.name] = broker.host
        }
        list.nodes = Roll.order(
            names, racks: list.racks, last: choice.node.isEmpty ? PolledRoll.quorumLeader(in: poll) : nil)
        guard !resumes || !names.allSatisfy(list.done.contains) else { throw RollList.finished }
        isResumed = resumes
        return list
    }

    private func requireMarks(of brokers: [ClusterPoll.Broker]) throws(CommandFailure) {
        let down = PolledRoll.down(among: brokers.map(\.name), in: poll).map(title)
        guard down.isEmpty else {
            throw CommandFailure(
                "nothing was restarted, because these are down: \(down.joined(separator: ", ")); "
                    + "start them, or list the other brokers", status: Exit.unhealthy)
        }
        guard let silent = brokers.first(where: { $0.mark == nil }) else { return }
        throw CommandFailure(
            "a restart of \(title(of: silent.name)) cannot be verified: that needs its log levels, for which the user needs "
                + "DescribeConfigs on the cluster, and its logger 'kafka' must not be at TRACE or FATAL",
            status: Exit.refused)
    }

    func stopRecord(of node: String, with others: [String], accepted: [RiskFlag]) -> StopRecord {
        StopRecord(PolledStop(poll, countsRolls: false), of: node, with: others, terms: StopTerms(accepted: accepted))
    }

    func give(_ turn: Roll) throws -> Bool {
        if roll == nil {
            guard try perform([PolledRoll.unmarking(poll, keepsDone: isResumed)]) else { return false }
            roll = PolledRoll(after: poll)
        }
        self.turn = turn
        return true
    }

    func shownTurn() async throws -> RollRecord? {
        guard let turn else { return nil }
        try await Task.sleep(until: nextProbeAt)
        guard probe(stopping: turn.isRestarted ? [] : turn.nodes), var next = roll else { return nil }
        let answer = next.follow(turn, after: poll)
        // The restart is allowed only if the claim still holds, and the conductor hears of it.
        let isStart = answer.stage == .mayRestart && roll?.hasAllowed(turn) == false
        if isStart || !answer.actions.isEmpty, try !perform(answer.actions), isStart { return nil }
        roll = next
        return RollRecord(answer.view, stage: answer.stage)
    }

    func end(_ turn: Roll, isFinished: Bool) throws -> Bool {
        guard roll != nil else { return true }
        // The last probe may be from before the last mark.
        let isCurrent = probe(stopping: [])
        return try perform([PolledRoll.unmarking(poll, keepsDone: !isFinished)]) && isCurrent
    }

    func fault() -> String? {
        let laggards = roll?.newLaggards(in: poll).map { title(of: $0) } ?? []
        return failure ?? (laggards.isEmpty ? nil : "down or not in sync: \(laggards.joined(separator: ", "))")
    }

    /// Returns whether it has succeeded. A broker that is shutting down may give any error.
    private func probe(stopping: [String]) -> Bool {
        let began = ContinuousClock.now
        do {
            poll = try driver.probe(stopping: stopping)
            failure = nil
        } catch {
            failure = error.text
            roll?.noteFailedProbe()
        }
        nextProbeAt = .now + max(Self.pause, min(began.duration(to: .now), .seconds(5)))
        return failure == nil
    }

    /// Makes sure of the claim first. Returns false if a request has failed, and may succeed later.
    private func perform(_ actions: [PolledRoll.Action]) throws(CommandFailure) -> Bool {
        do {
            try driver.claimForRoll()
            for action in actions { try driver.perform(action, after: poll) }
            return true
        } catch {
            guard case .failed(let reason) = error else { throw CommandFailure(error.text, status: Exit.refused) }
            failure = reason
            return false
        }
    }
}
