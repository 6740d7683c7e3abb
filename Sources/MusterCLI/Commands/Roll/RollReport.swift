import Cluster
import MusterAPI
import SWIM
import Sidecar

/// Tells the operator how far a rolling restart is, what it waits for, and why it has stopped.
struct RollReport: Sendable {
    /// The line of JSON at the start of a round.
    private struct Round: Encodable {
        var round: Int
        var rounds: Int
        var rack: String?
        var secondsLeft: UInt64?
    }

    /// How long a stage lasts before the cluster is asked what it waits for.
    private static let explanationPause: Duration = .seconds(5)

    private let cluster: any RolledCluster
    private let limit: Span
    private let isByRack: Bool
    private let isJSON: Bool

    /// The nodes on which only the agent has restarted.
    private(set) var agentOnly: Set<String> = []
    private var round: Int?
    private var shown: RollRecord?
    /// The last stage that was printed, by node.
    private var told: [String: String] = [:]
    private var reason: String?
    private var explainedAt: ContinuousClock.Instant = .now

    init(cluster: any RolledCluster, limit: Span, isByRack: Bool, isJSON: Bool) {
        (self.cluster, self.limit, self.isByRack, self.isJSON) = (cluster, limit, isByRack, isJSON)
    }

    func titles(of nodes: [String]) -> String { nodes.map(cluster.title).joined(separator: ", ") }

    // MARK: - Progress

    /// Prints each new round.
    mutating func showRound(of conductor: RollConductor, at now: Nanoseconds) throws {
        guard isByRack, round != conductor.round else { return }
        round = conductor.round
        let seconds = conductor.timeLeft(at: now).map { $0 / .seconds(1) }
        guard isJSON else {
            let left = seconds.map { "; about \(Units.duration(Double($0))) left" } ?? ""
            return Terminal.say(
                "\(conductor.heading(ofRound: conductor.round)): \(titles(of: conductor.turn.nodes))\(left)")
        }
        let line = Round(
            round: conductor.round + 1, rounds: conductor.rounds.count, rack: conductor.rounds[conductor.round].rack,
            secondsLeft: seconds)
        Terminal.print(try OutputFormat.json(line, isPretty: false))
    }

    func showCommand(_ command: String, for node: String) {
        if !isJSON { Terminal.say("\(cluster.title(of: node)): \(command)") }
    }

    /// Prints each new stage.
    mutating func show(_ record: RollRecord, areCommandsRunning: Bool) throws {
        guard record != shown else { return }
        (shown, reason, explainedAt) = (record, nil, .now)
        if isJSON { Terminal.print(try OutputFormat.json(record, isPretty: false)) }
        for node in record.allNodes {
            let title = cluster.title(of: node.name)
            if node.agentOnly == true, agentOnly.insert(node.name).inserted {
                Terminal.say(
                    "\(title): only its agent has restarted; if its broker has yet to go down, press Ctrl-C now")
            }
            // A node that is away looks like one whose turn has not begun, until the commands have ended.
            let isKnown = !areCommandsRunning || isByRack && node.stage == RollView.Stage.recovering.rawValue
            guard !isJSON, isKnown, let text = text(of: node, needsReboot: record.reboot == true),
                told.updateValue(text, forKey: node.name) != text
            else { continue }
            Terminal.say("\(title): \(text)")
        }
    }

    private func text(of node: RollRecord.Node, needsReboot: Bool) -> String? {
        switch node.stage.flatMap(RollView.Stage.init) {
        case .handingOver: cluster.hasAgents ? "transferring leadership" : "checking that it can stop"
        case .awaitingRestart where node.shutdownScheduled == true: "waiting for the scheduled shutdown of its host"
        case .awaitingRestart where needsReboot: "waiting for its host to reboot"
        case .awaitingRestart:
            cluster.hasAgents ? "waiting for its broker or agent to restart" : "waiting for its restart"
        case .recovering: cluster.hasAgents ? "waiting for its broker to catch up" : "waiting for it to catch up"
        case .returning: "restoring leadership"
        case .done: "is back"
        case .mayRestart, .over, .finished, nil: nil
        }
    }

    /// Prints what a stage waits for, if it lasts.
    mutating func explain(_ stage: RollView.Stage?, of turn: Roll) async throws {
        guard explainedAt.duration(to: .now) >= Self.explanationPause else { return }
        let nodes = nodes(of: turn, at: stage)
        let latest = try await stage == .handingOver ? objection(toStopping: nodes[0], in: turn) : cluster.fault()
        // A reason is not new because its age is.
        let isNew = latest?.replacing(/for [\d.smh ]+/, with: "") != reason?.replacing(/for [\d.smh ]+/, with: "")
        if let latest, isNew { Terminal.say("\(titles(of: nodes)): waiting: \(Self.progress(latest, at: stage))") }
        reason = latest ?? reason
        explainedAt = .now
    }

    /// A reason as a line of progress. A restarting broker is silent, so only a roll that fails advises to start it.
    static func progress(_ reason: String, at stage: RollView.Stage?) -> String {
        stage == .handingOver ? reason : reason.replacing(/(is not responding to polls): .*/) { $0.1 }
    }

    private func objection(toStopping node: String, in turn: Roll) async throws(CommandFailure) -> String? {
        let others = turn.nodes.filter { $0 != node }
        guard let record = try? await cluster.stopRecord(of: node, with: others, accepted: turn.accepted) else {
            return await cluster.fault()
        }
        if let obstacle = record.rollObstacle { return obstacle }
        // Replicas or voters have moved since the rounds were planned. A resumed roll plans them again.
        if let conflict = record.rollConflict {
            throw CommandFailure(
                "\(titles(of: turn.nodes)) can no longer restart together: \(conflict)", status: Exit.refused)
        }
        if let other = record.alsoStopping { return "\(other) is about to stop, or has a shutdown scheduled" }
        guard !record.safe else { return await cluster.fault() }
        // Such a group has come since the roll began.
        guard !record.isFinalNo else { throw CommandFailure(StopText.line(record), status: Exit.refused) }
        return record.reason.map { $0 + StopText.flags(record) }
    }

    /// The nodes that were last shown at one of some stages; all of the turn if there are none.
    private func nodes(of turn: Roll, at stages: RollView.Stage?...) -> [String] {
        let found = (shown?.allNodes ?? []).filter { stages.contains($0.stage.flatMap(RollView.Stage.init)) }
        let names = found.map(\.name).filter(turn.nodes.contains)
        return names.isEmpty ? turn.nodes : names
    }

    // MARK: - The end

    /// - Parameter running: the nodes whose commands have not ended.
    func error(for failure: RollConductor.Failure, in turn: Roll, running: [String]) -> CommandFailure {
        let why = reason.map { ": \($0)" } ?? ""
        let unchanged = titles(of: nodes(of: turn, at: .awaitingRestart))
        let behind = nodes(of: turn, at: .recovering, .returning)
        let text =
            switch failure {
            case .cannotStop: "\(titles(of: nodes(of: turn, at: .handingOver))) cannot stop after \(limit)\(why)"
            case .restartedEarly: "\(titles(of: nodes(of: turn, at: .recovering))) restarted before its command was run"
            case .commandHangs: "the command for \(titles(of: running)) timed out after \(limit) and was killed"
            case .commandFailed: "a restart command has failed"
            case .disconnected: "the restart of \(unchanged) failed: \(RestartCommands.disconnected)"
            case .notRestarted:
                "\(unchanged) did not restart within \(limit) of its command; if a reboot is still scheduled there, cancel it"
            case .notBack:
                "\(titles(of: behind)) \(behind.count == 1 ? "has" : "have") not recovered after \(limit)\(why)"
            }
        let isLate = ![.restartedEarly, .commandFailed, .disconnected].contains(failure)
        return CommandFailure(text, status: isLate ? Exit.timedOut : Exit.failure)
    }

    func showStop(at turn: Roll) {
        let object = turn.nodes.count == 1 ? "it" : "them"
        // Without agents, a broker that is down cannot remember that its command has run.
        let next =
            !cluster.hasAgents
            ? "restarts each broker that was not back"
            : turn.isRestarted ? "waits for \(object) and continues" : "restarts \(object) and continues"
        Terminal.say("the roll stopped at \(titles(of: turn.nodes)); the same command with --resume \(next)")
    }
}
