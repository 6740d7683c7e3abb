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

    let client: MusterClient
    var conductor: RollConductor
    /// By node.
    let commands: [String: String]
    /// How long a node may take before its restart, and after it.
    let limit: Span
    let isJSON: Bool

    private let began = ContinuousClock.now
    /// When the present wait began.
    private var since = ContinuousClock.now
    private var explainedAt = ContinuousClock.now
    /// The process of the operator's command, while it runs.
    private var restart: Int32?
    private var shown: RollRecord?
    private var reason: String?

    init(client: MusterClient, conductor: RollConductor, commands: [String: String], limit: Span, isJSON: Bool) {
        (self.client, self.conductor, self.commands, self.limit, self.isJSON) = (
            client, conductor, commands, limit, isJSON
        )
    }

    private var node: String { conductor.turn.node }
    private var elapsed: Nanoseconds { Nanoseconds(began.duration(to: .now) / .milliseconds(1)) * 1_000_000 }

    /// Returns once all nodes are back. However it ends, the agent is told, so that the next roll need not wait.
    func run() async throws {
        do {
            try await Interruption.ending { [self] in
                var rolling = self
                do {
                    try await rolling.conduct()
                } catch {
                    // A task of its own, because this one may be cancelled.
                    await Task { [rolling] in await rolling.giveUp() }.value
                    throw error
                }
            }
        } catch let interruption as Interruption {
            throw ExitCode(interruption.exitStatus)
        }
    }

    private mutating func conduct() async throws {
        while true {
            try noteEndOfRestart()
            let record = try await MusterClient.unlessAway { [client] in try await client.roll() } ?? nil
            let stage = record?.stage.flatMap(RollView.Stage.init)
            let turn = record.flatMap(Roll.init).flatMap { turn in stage.map { (turn: turn, stage: $0) } }
            if turn?.turn == conductor.turn, let record { try await show(record) }
            let former = node
            switch conductor.next(after: turn, at: elapsed) {
            case .give: try await give()
            case .restart: try startRestart()
            case .wait: break
            case .end:
                // Otherwise the turn lapses.
                try? await client.endRoll(token: RollRecord(conductor.turn).token, isFinished: true)
                return
            }
            if node != former { since = .now }
            guard restart != nil || since.duration(to: .now) < limit.duration else {
                let what = conductor.turn.isRestarted ? "is not back" : "cannot stop"
                throw CommandFailure(
                    "\(node) \(what) after \(limit)" + (reason.map { ": \($0)" } ?? ""), status: Exit.timedOut)
            }
            try await Task.sleep(for: Directing.interval)
        }
    }

    private mutating func give() async throws {
        let (client, record) = (client, RollRecord(conductor.turn))
        let isGiven = try await MusterClient.ordering {
            try await MusterClient.unlessAway { try await client.give(record) } != nil
        }
        if isGiven { conductor.noteGiven(at: elapsed) }
    }

    /// Lets a restart under way end, notes how far the roll has come, and ends it.
    private func giveUp() async {
        if let restart {
            Terminal.say("waiting for the end of the command for \(node); another Ctrl-C ends it")
            do {
                try await Interruption.ending { [self] in
                    var rolling = self
                    try await rolling.awaitRestart()
                }
            } catch is Interruption {
                kill(restart, SIGTERM)
            } catch {
                Terminal.say("muster: \(error)")
            }
        }
        let own = RollRecord(conductor.turn)
        guard (try? await client.roll())?.token == own.token else { return }
        try? await client.endRoll(token: own.token, isFinished: false)
        Terminal.say("the roll has stopped at \(node); the same command with --resume goes on from there")
    }

    /// Keeps the turn until the operator's command has ended, and tells the agent of that end.
    private mutating func awaitRestart() async throws {
        while restart != nil {
            try await Task.sleep(for: Directing.interval)
            try noteEndOfRestart()
            if conductor.next(after: nil, at: elapsed) == .give { try? await give() }
        }
    }

    // MARK: - The operator's command

    private mutating func startRestart() throws {
        guard let command = commands[node] else { return }
        if !isJSON { Terminal.say("\(node): \(command)") }
        // It stays in this group of processes, so that it can ask for a password. Ctrl-C must not leave a broker half
        // restarted. Standard output is for records.
        restart = try ProcessGroup.start(
            "/bin/sh", arguments: ["-c", "trap '' INT\n" + command], environment: ProcessInfo.processInfo.environment,
            group: getpgrp()
        ) { posix_spawn_file_actions_adddup2(&$0, STDERR_FILENO, STDOUT_FILENO) }
    }

    private mutating func noteEndOfRestart() throws(CommandFailure) {
        guard let status = restart.flatMap({ Children.reap($0, waits: false) }) else { return }
        restart = nil
        if let failure = BoundedCommand.Failure(status: status) {
            throw CommandFailure("the restart of \(node) has failed: \(failure)")
        }
        conductor.noteRestarted()
        since = .now
    }

    // MARK: - Progress

    /// Prints each new stage, and what it waits for if it lasts.
    private mutating func show(_ record: RollRecord) async throws {
        let stage = record.stage.flatMap(RollView.Stage.init)
        if record != shown {
            (shown, reason, explainedAt) = (record, nil, .now)
            if isJSON { return Terminal.print(try OutputFormat.json(record, isPretty: false)) }
            if let text = stage.flatMap(Self.text) { Terminal.say("\(node): \(text)") }
        }
        guard restart == nil, explainedAt.duration(to: .now) >= Self.explanationPause else { return }
        let latest = try await stage == .handingOver ? objectionToStop() : fault()
        if let latest, latest != reason { Terminal.say("\(node): waits: \(latest)") }
        (reason, explainedAt) = (latest ?? reason, .now)
    }

    private static func text(of stage: RollView.Stage) -> String? {
        switch stage {
        case .handingOver: "hands its leaders over"
        case .recovering: "waits until its broker is in sync"
        case .returning: "takes its leaders back"
        case .done: "is back"
        case .mayRestart, .over, .finished: nil
        }
    }

    private func objectionToStop() async throws(CommandFailure) -> String? {
        guard let record = try? await client.stopRecord(of: node), !record.safe else { return await fault() }
        // Such a group has come since the roll began.
        guard record.onlyStalls != true || conductor.turn.acceptsStalls else {
            throw CommandFailure(StopText.line(record), status: Exit.refused)
        }
        return record.reason
    }

    private func fault() async -> String? {
        guard let status = try? await client.status() else { return "the agent does not answer" }
        return status.knownFaults.first?.text ?? status.coordination.holds.first?.text
    }
}
