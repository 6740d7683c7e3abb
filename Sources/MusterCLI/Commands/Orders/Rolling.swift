import ArgumentParser
import Cluster
import Foundation
import Glibc
import LocalCluster
import MusterAPI
import MusterClient
import SWIM
import Sidecar
import SystemCalls

/// Carries a rolling restart out. It tells the agent whose turn it is, and runs the operator's command when that allows it.
struct Rolling: Sendable {
    /// How long a stage lasts before the agent is asked what it waits for.
    private static let explanationPause = Duration.seconds(5)
    /// The status with which ssh exits if it loses its connection, or gets none.
    private static let disconnected = BoundedCommand.Failure.exited(status: 255)

    private let client: MusterClient
    private var conductor: RollConductor
    /// By node.
    private let commands: [String: String]
    /// The conductor's timeout, for messages.
    private let limit: Span
    private let isJSON: Bool

    private let began = ContinuousClock.now
    private var explainedAt = ContinuousClock.now
    /// The process of the operator's command, while it runs.
    private var restart: Int32?
    private var hasGiven = false
    private var agentOnly: Set<String> = []
    private var shown: RollRecord?
    private var reason: String?

    init(client: MusterClient, conductor: RollConductor, commands: [String: String], limit: Span, isJSON: Bool) {
        self.client = client
        self.conductor = conductor
        self.commands = commands
        self.limit = limit
        self.isJSON = isJSON
    }

    private var node: String { conductor.turn.node }
    private var elapsed: Nanoseconds { Nanoseconds(began.duration(to: .now) / .milliseconds(1)) * 1_000_000 }

    /// Returns once all nodes are back. However it ends, the agent is told, so that the next roll need not wait.
    ///
    /// - Returns: the nodes on which only the agent has restarted.
    func run() async throws -> Set<String> {
        do {
            return try await Interruption.ending { [self] in
                var rolling = self
                do {
                    try await rolling.conduct()
                    return rolling.agentOnly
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
        await insist { try await client.endRoll(token: RollRecord(conductor.turn).token, isFinished: true) }
    }

    /// Asks an agent, and does what is due. Returns false once all nodes are back.
    private mutating func advance() async throws -> Bool {
        try noteEndOfRestart()
        let record = try await MusterClient.unlessAway { [client] in try await client.roll() } ?? nil
        let stage = record?.stage.flatMap(RollView.Stage.init)
        let turn = record.flatMap(Roll.init).flatMap { turn in stage.map { (turn: turn, stage: $0) } }
        if turn?.turn == conductor.turn, let record { try show(record) }
        switch conductor.next(after: turn, at: elapsed) {
        case .give: try await give()
        case .restart: try startRestart()
        case .wait: break
        case .end: return false
        case .fail(let failure):
            killRestart()
            throw error(for: failure)
        }
        try await explain(stage)
        return true
    }

    private mutating func give() async throws {
        let (client, record) = (client, RollRecord(conductor.turn))
        let isGiven = try await MusterClient.ordering {
            try await MusterClient.unlessAway { try await client.give(record) } != nil
        }
        guard isGiven else { return }
        hasGiven = true
        conductor.noteGiven(at: elapsed)
    }

    /// Repeats one of the last requests for a moment while no agent answers. Without them the turn lapses.
    private func insist(_ request: () async throws -> Void) async {
        let deadline = ContinuousClock.now + .seconds(3)
        do {
            while try await MusterClient.unlessAway(request) == nil, ContinuousClock.now < deadline {
                try await Task.sleep(for: Directing.interval)
            }
        } catch {
            // A refusal means that the turn is not this roll's any more.
        }
    }

    /// Lets a restart that has begun take place, notes how far the roll has come, and ends it.
    private func giveUp(isInterrupted: Bool) async {
        if restart != nil {
            Terminal.say("waiting for the command for \(node) to finish; press Ctrl-C again to kill it")
        } else if isInterrupted, conductor.isRestarting {
            Terminal.say("waiting for \(node) to restart; press Ctrl-C again to stop waiting")
        } else {
            return await endEarly()
        }
        try? await Interruption.ending { [self] in
            var rolling = self
            await rolling.awaitRestart()
            await Task { [rolling] in await rolling.endEarly() }.value
        }
    }

    /// Keeps the turn until the operator's command has ended and the node is back.
    /// Ends that command if the task is cancelled.
    private mutating func awaitRestart() async {
        conductor.interrupt()
        do {
            while try await advance() {
                try await Task.sleep(for: Directing.interval)
            }
        } catch {
            if !Task.isCancelled { Terminal.say("muster: \(error)") }
            killRestart()
        }
    }

    private func endEarly() async {
        let own = RollRecord(conductor.turn)
        if hasGiven { await insist { try await client.give(own) } }
        await insist { try await client.endRoll(token: own.token, isFinished: false) }
        guard hasGiven else { return }
        let next = own.restarted ? "waits for it and continues" : "restarts it and continues"
        Terminal.say("the roll stopped at \(node); the same command with --resume \(next)")
    }

    private func error(for failure: RollConductor.Failure) -> CommandFailure {
        let why = reason.map { ": \($0)" } ?? ""
        return switch failure {
        case .cannotStop: CommandFailure("\(node) cannot stop after \(limit)\(why)", status: Exit.timedOut)
        case .restartedEarly: CommandFailure("\(node) restarted before its command was run")
        case .commandHangs:
            CommandFailure(
                "the command for \(node) timed out after \(limit) and was killed", status: Exit.timedOut)
        case .commandFailed: CommandFailure("the restart of \(node) failed: \(Self.disconnected)")
        case .notRestarted:
            CommandFailure(
                "\(node) did not restart within \(limit) of its command; if a reboot is still scheduled there, cancel it",
                status: Exit.timedOut)
        case .notBack: CommandFailure("\(node) has not recovered after \(limit)\(why)", status: Exit.timedOut)
        }
    }

    // MARK: - The operator's command

    private mutating func startRestart() throws {
        guard let command = commands[node] else { return }
        if !isJSON { Terminal.say("\(node): \(command)") }
        let environment = ProcessInfo.processInfo.environment.filter { $0.key != RemoteOptions.tokenVariable }
        // It stays in this group of processes, so that it can ask for a password. Ctrl-C must not leave a broker half
        // restarted. Standard output is for records.
        restart = try ProcessGroup.start(
            "/bin/sh", arguments: ["-c", "trap '' INT\n" + command], environment: environment,
            group: getpgrp()
        ) { posix_spawn_file_actions_adddup2(&$0, STDERR_FILENO, STDOUT_FILENO) }
    }

    private mutating func noteEndOfRestart() throws(CommandFailure) {
        guard let status = restart.flatMap({ Children.reap($0, waits: false) }) else { return }
        restart = nil
        guard let failure = BoundedCommand.Failure(status: status) else {
            return conductor.noteCommandEnded(at: elapsed)
        }
        guard failure == Self.disconnected else {
            throw CommandFailure("the restart of \(node) failed: \(failure)")
        }
        Terminal.say("\(node): the command exited with 255, as ssh does if the host reboots")
        conductor.noteCommandEnded(isInDoubt: true, at: elapsed)
    }

    private mutating func killRestart() {
        guard let process = restart.take() else { return }
        ProcessTree.end(process)
        conductor.noteCommandKilled()
    }

    // MARK: - Progress

    /// Prints each new stage.
    private mutating func show(_ record: RollRecord) throws {
        guard record != shown else { return }
        shown = record
        reason = nil
        explainedAt = .now
        if record.agentOnly == true, agentOnly.insert(node).inserted {
            Terminal.say("\(node): only its agent has restarted; if its broker has yet to go down, press Ctrl-C now")
        }
        if isJSON { return Terminal.print(try OutputFormat.json(record, isPretty: false)) }
        guard restart == nil, let text = Self.text(of: record) else { return }
        Terminal.say("\(node): \(text)")
    }

    /// Prints what a stage waits for, if it lasts.
    private mutating func explain(_ stage: RollView.Stage?) async throws {
        guard restart == nil, explainedAt.duration(to: .now) >= Self.explanationPause else { return }
        let latest = try await stage == .handingOver ? objectionToStop() : fault()
        if let latest, latest != reason { Terminal.say("\(node): waiting: \(latest)") }
        reason = latest ?? reason
        explainedAt = .now
    }

    private static func text(of record: RollRecord) -> String? {
        switch record.stage.flatMap(RollView.Stage.init) {
        case .handingOver: "transferring leadership"
        case .awaitingRestart where record.shutdownScheduled == true: "waiting for the scheduled shutdown of its host"
        case .awaitingRestart where record.reboot == true: "waiting for its host to reboot"
        case .awaitingRestart: "waiting for its broker or agent to restart"
        case .recovering: "waiting for its broker to catch up"
        case .returning: "restoring leadership"
        case .done: "is back"
        case .mayRestart, .over, .finished, nil: nil
        }
    }

    private func objectionToStop() async throws(CommandFailure) -> String? {
        let flags = conductor.turn.accepted.map(\.rawValue)
        guard let record = try? await client.stopRecord(of: node, with: [], flags: flags) else { return await fault() }
        if let obstacle = record.rollObstacle { return obstacle }
        if let other = record.alsoStopping { return "\(other) is about to stop, or has a shutdown scheduled" }
        guard !record.safe else { return await fault() }
        // Such a group has come since the roll began.
        guard !record.isFinalNo else { throw CommandFailure(StopText.line(record), status: Exit.refused) }
        return record.reason.map { $0 + StopText.flags(record) }
    }

    private func fault() async -> String? {
        guard let status = try? await client.status() else { return "the agent is not responding" }
        return status.knownFaults.first?.text ?? status.coordination.holds.first?.text
    }
}
