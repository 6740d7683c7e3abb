import ArgumentParser
import Cluster
import LocalCluster
import MusterAPI
import SWIM
import Sidecar

/// Carries a rolling restart out. It tells the cluster whose turn it is, and runs the operator's command when that allows it.
struct Rolling: Sendable {
    private let cluster: any RolledCluster
    private var conductor: RollConductor
    private var commands: RestartCommands
    private var report: RollReport

    private let began = ContinuousClock.now
    private var hasGiven = false
    /// The first command of this round that has failed. The other nodes still restart.
    private var failure: CommandFailure?
    /// The nodes of this round whose commands have failed, and those whose commands have lost their connections.
    private var failed: [String] = []
    private var disconnected: [String] = []

    /// - Parameter limit: the conductor's timeout, for messages.
    init(
        cluster: any RolledCluster, conductor: RollConductor, commands: RestartCommands, limit: Span, isByRack: Bool,
        isJSON: Bool
    ) {
        (self.cluster, self.conductor, self.commands) = (cluster, conductor, commands)
        report = RollReport(cluster: cluster, limit: limit, isByRack: isByRack, isJSON: isJSON)
    }

    private var elapsed: Nanoseconds { Nanoseconds(began.duration(to: .now) / .milliseconds(1)) * 1_000_000 }

    /// Returns once all nodes are back. However it ends, the cluster is told, so that the next roll need not wait.
    ///
    /// - Returns: the nodes on which only the agent has restarted.
    func run() async throws -> Set<String> {
        do {
            return try await Interruption.ending { [self] in
                var rolling = self
                do {
                    try await rolling.conduct()
                    return rolling.report.agentOnly
                } catch {
                    // A task of its own, because this one may be cancelled.
                    let isInterrupted = Task.isCancelled
                    await Task { [rolling] in await rolling.giveUp(isInterrupted: isInterrupted) }.value
                    throw error
                }
            }
        } catch let interruption as Interruption {
            throw ExitCode(interruption.exitStatus)
        }
    }

    private mutating func conduct() async throws {
        while try await advance() {
            try await Task.sleep(for: Directing.interval)
        }
        await insist { try await cluster.end(conductor.turn, isFinished: true) }
    }

    /// Asks the cluster, and does what is due. Returns false once all nodes are back.
    private mutating func advance() async throws -> Bool {
        noteEndedCommands()
        try report.showRound(of: conductor, at: elapsed)
        let record = try await cluster.shownTurn()
        let stage = record?.stage.flatMap(RollView.Stage.init)
        var shown: RollConductor.Shown?
        if let record, let stage, let turn = Roll(record) {
            let stages = record.allNodes.map { $0.stage.flatMap(RollView.Stage.init) }
            shown = RollConductor.Shown(turn, stage: stage, stages: stages)
            if turn == conductor.turn { try report.show(record, areCommandsRunning: !commands.running.isEmpty) }
        }
        switch conductor.next(after: shown, at: elapsed) {
        case .give: try await give()
        case .restart: try startCommands()
        case .wait: break
        case .end: return false
        case .fail(let cause):
            let error = failure ?? report.error(for: cause, in: conductor.turn, running: commands.running)
            killCommands()
            throw error
        }
        if commands.running.isEmpty { try await report.explain(stage, of: conductor.turn) }
        return true
    }

    private mutating func give() async throws {
        guard try await cluster.give(conductor.turn) else { return }
        hasGiven = true
        conductor.noteGiven(at: elapsed)
    }

    /// Repeats one of the last requests for a moment while there is no answer. Without them the turn lapses.
    private func insist(_ request: () async throws -> Bool) async {
        let deadline = ContinuousClock.now + .seconds(3)
        do {
            while try await !request(), ContinuousClock.now < deadline {
                try await Task.sleep(for: Directing.interval)
            }
        } catch {
            // A refusal means that the turn is not this roll's any more.
        }
    }

    /// Lets the restarts that have begun take place, notes how far the roll has come, and ends it.
    private func giveUp(isInterrupted: Bool) async {
        if !commands.running.isEmpty {
            let names = report.titles(of: commands.running)
            Terminal.say("waiting for the command for \(names) to finish; press Ctrl-C again to kill it")
        } else if isInterrupted, conductor.isRestarting {
            let names = report.titles(of: conductor.turn.nodes)
            Terminal.say("waiting for \(names) to restart; press Ctrl-C again to stop waiting")
        } else {
            return await endEarly()
        }
        try? await Interruption.ending { [self] in
            var rolling = self
            await rolling.awaitRestart()
            await Task { [rolling] in await rolling.endEarly() }.value
        }
    }

    /// Keeps the turn until the operator's commands have ended and the nodes are back.
    /// Ends these commands if the task is cancelled.
    private mutating func awaitRestart() async {
        conductor.interrupt()
        do {
            while try await advance() {
                try await Task.sleep(for: Directing.interval)
            }
        } catch {
            if !Task.isCancelled { Terminal.say("muster: \(error)") }
            // A command that is killed halfway may leave its broker stopped.
            while !commands.running.isEmpty, (try? await Task.sleep(for: Directing.interval)) != nil {
                _ = commands.takeEnded()
            }
            killCommands()
        }
    }

    private func endEarly() async {
        let turn = conductor.lastTurn
        if hasGiven { await insist { try await cluster.give(turn) } }
        await insist { try await cluster.end(turn, isFinished: false) }
        if hasGiven { report.showStop(at: turn) }
    }

    // MARK: - The operator's command

    private mutating func startCommands() throws {
        (failed, disconnected) = ([], [])
        for node in conductor.turn.nodes {
            report.showCommand(commands[node], for: node)
            do {
                try commands.start(for: node)
            } catch {
                let cause = CommandFailure("the restart of \(cluster.title(of: node)) failed: \(error)")
                (failure, failed) = (cause, conductor.turn.nodes.filter { !commands.running.contains($0) })
                throw cause
            }
        }
    }

    private mutating func noteEndedCommands() {
        let ended = commands.takeEnded()
        for (node, cause) in ended {
            let title = cluster.title(of: node)
            switch cause {
            case nil:
                break
            case RestartCommands.disconnected?:
                Terminal.say("\(title): the command exited with 255, as ssh does if the host reboots")
                disconnected.append(node)
            case let cause?:
                if conductor.turn.nodes.count > 1 { Terminal.say("\(title): the command failed: \(cause)") }
                failed.append(node)
                failure = failure ?? CommandFailure("the restart of \(title) failed: \(cause)")
            }
        }
        guard !ended.isEmpty, commands.running.isEmpty else { return }
        conductor.noteCommandsEnded(failed: failed, disconnected: disconnected, at: elapsed)
    }

    private mutating func killCommands() {
        guard !commands.running.isEmpty else { return }
        commands.kill()
        conductor.noteCommandKilled()
    }
}
