package import SWIM

/// The operator's side of a rolling restart: whose turn it is, when the restart commands may run, and when to give up.
///
/// All that it knows of the cluster comes with each answer, so any agent can give the next one. Without agents, a
/// ``PolledRoll`` answers.
package struct RollConductor: Sendable {
    /// What the command does next.
    package enum Next: Hashable, Sendable {
        /// It gives ``turn`` to an agent, and calls ``noteGiven(at:)`` if that has taken it.
        case give
        /// It starts the restart command for each node of ``turn``. Once all have ended, it calls
        /// ``noteCommandsEnded(failed:disconnected:at:)``.
        case restart
        case wait
        /// All nodes are back, or the present ones after ``interrupt()``.
        case end
        /// It ends the restart commands that still run, gives ``lastTurn``, and ends the roll.
        case fail(Failure)
    }

    package enum Failure: Hashable, Sendable {
        case cannotStop
        /// Something else has restarted the node, so the command's restart could not be told from that one.
        case restartedEarly
        case commandHangs
        /// A command has failed. The other nodes of its round have gone down.
        case commandFailed
        /// The command has lost its connection, and the broker runs as before.
        case disconnected
        /// The command has succeeded, and the broker runs as before.
        case notRestarted
        case notBack
    }

    /// A turn, as an agent shows it.
    package struct Shown: Sendable {
        package let turn: Roll
        let stage: RollView.Stage
        /// The nodes that run as before, although their commands have ended.
        let awaited: [String]

        /// - Parameter stages: by node, in the order of ``Roll/nodes``.
        package init(_ turn: Roll, stage: RollView.Stage, stages: [RollView.Stage?]) {
            (self.turn, self.stage) = (turn, stage)
            awaited = zip(turn.nodes, stages).filter { $1 == .awaitingRestart }.map(\.0)
        }

        package init(_ view: RollView, stage: RollView.Stage) {
            self.init(view.roll, stage: stage, stages: view.nodes.map(\.stage))
        }
    }

    private enum Phase: Equatable {
        case handingOver
        case running
        /// With the nodes whose commands have failed, and those whose commands have lost their connections.
        case verifying(failed: [String], disconnected: [String])
    }

    /// Two renewals may fail before a turn lapses.
    private static let renewal: Nanoseconds = Roll.lease / 3
    /// How soon a turn is given again if the agent does not show it. The one that took it may have gone down with it.
    private static let repetition: Nanoseconds = .seconds(2)
    /// A host that has closed the command's connection in order to reboot is down within this time.
    private static let shutdownTime: Nanoseconds = .seconds(60)

    package private(set) var turn: Roll
    /// How long each phase may last.
    private let timeout: Nanoseconds
    package let rounds: [RollPlan.Round]
    /// The place of ``turn`` in ``rounds``.
    package private(set) var round: Int = 0
    private var roundBeganAt: Nanoseconds = 0
    /// The first round whose commands this roll runs, and when it began.
    private var firstWhole: (round: Int, at: Nanoseconds) = (0, 0)
    private var phase = Phase.handingOver
    private var phaseBeganAt: Nanoseconds = 0
    private var givenAt: Nanoseconds?
    /// The stage of ``turn`` in the last answer.
    private var stage: RollView.Stage?
    private var isInterrupted = false

    /// Nil without nodes.
    package init?(
        _ plan: RollPlan, token: UInt64, accepted: [RiskFlag] = [], needsReboot: Bool = false, timeout: Nanoseconds
    ) {
        guard let first = plan.rounds.first else { return nil }
        (self.timeout, rounds) = (timeout, plan.rounds)
        turn = Roll(token: token, list: plan.list, nodes: first.nodes, accepted: accepted)
        turn.needsReboot = needsReboot || plan.former?.needsReboot == true
        // A turn that began without the flag cannot prove a reboot, so it begins again.
        guard let former = plan.former, former.isRestarted, former.needsReboot == turn.needsReboot else { return }
        noteCommandsEnded(at: 0)
        firstWhole.round = 1
    }

    /// - Parameters:
    ///   - shown: nil if no agent answers.
    ///   - now: the time since the command began.
    package mutating func next(after shown: Shown?, at now: Nanoseconds) -> Next {
        let own = shown?.turn == turn ? shown : nil
        stage = own?.stage
        if hasFailedRoundEnded(awaiting: own?.awaited, at: now) { return .fail(.commandFailed) }
        if isInterrupted, !isRestarting { return .end }
        switch (phase, stage) {
        case (.handingOver, .mayRestart):
            begin(.running, at: now)
            return .restart
        case (.handingOver, .recovering):
            return .fail(.restartedEarly)
        case (.verifying, .done):
            guard round + 1 < rounds.count else { return .end }
            (round, roundBeganAt) = (round + 1, now)
            if round == firstWhole.round { firstWhole.at = now }
            turn.nodes = rounds[round].nodes
            turn.isRestarted = false
            givenAt = nil
            begin(.handingOver, at: now)
            return .give
        default:
            break
        }
        if let failure = failure(awaiting: own?.awaited ?? [], at: now) {
            // A resumed roll has to run the command again.
            if stage == .awaitingRestart { turn.isRestarted = false }
            return .fail(failure)
        }
        guard let givenAt else { return .give }
        return now - givenAt < (stage == nil ? Self.repetition : Self.renewal) ? .wait : .give
    }

    /// Whether the restart command has been started, and the node has not confirmed its return. A broker that does not
    /// respond may only hang, and still have its restart ahead.
    package var isRestarting: Bool { phase != .handingOver && stage != .returning && stage != .done }

    /// Ends the roll after the restart that has begun. Otherwise the node could get its leaders back before it goes down.
    package mutating func interrupt() { isInterrupted = true }

    package mutating func noteGiven(at now: Nanoseconds) { givenAt = now }

    /// - Parameters:
    ///   - failed: the nodes whose commands have failed.
    ///   - disconnected: those whose commands have lost their connections, as they do if the host reboots.
    package mutating func noteCommandsEnded(failed: [String] = [], disconnected: [String] = [], at now: Nanoseconds) {
        turn.isRestarted = true
        givenAt = nil
        begin(.verifying(failed: failed, disconnected: disconnected), at: now)
    }

    /// A restart command was killed. If it was the only one and has worked, a resumed roll does not run it again.
    package mutating func noteCommandKilled() { turn.isRestarted = stage == .recovering && turn.nodes.count == 1 }

    /// What the command gives last if the roll ends early. After a failed command, a resumed roll restarts the whole round.
    package var lastTurn: Roll {
        var last = turn
        if case .verifying(let failed, _) = phase, !failed.isEmpty { last.isRestarted = false }
        return last
    }

    /// How long the roll still takes, if each round is like the earlier ones; nil until there is one.
    package func timeLeft(at now: Nanoseconds) -> Nanoseconds? {
        guard round > firstWhole.round else { return nil }
        let usual = (roundBeganAt - firstWhole.at) / Nanoseconds(round - firstWhole.round)
        return usual * Nanoseconds(rounds.count - round) - min(usual, now - roundBeganAt)
    }

    private mutating func begin(_ next: Phase, at now: Nanoseconds) {
        phase = next
        phaseBeganAt = now
    }

    /// A command may return before its node goes down. So a round with a failed command keeps its turn until the other nodes have.
    ///
    /// - Parameter awaited: nil if no agent shows the turn.
    private func hasFailedRoundEnded(awaiting awaited: [String]?, at now: Nanoseconds) -> Bool {
        guard case .verifying(let failed, _) = phase, !failed.isEmpty else { return false }
        return (awaited ?? turn.nodes).allSatisfy(failed.contains) || now - phaseBeganAt >= timeout
    }

    private func failure(awaiting awaited: [String], at now: Nanoseconds) -> Failure? {
        let waited = now - phaseBeganAt
        if case .verifying(_, let disconnected) = phase, disconnected.contains(where: awaited.contains),
            waited >= min(timeout, Self.shutdownTime)
        {
            return .disconnected
        }
        guard waited >= timeout else { return nil }
        switch phase {
        case .handingOver: return .cannotStop
        case .running: return .commandHangs
        case .verifying: return stage == .awaitingRestart ? .notRestarted : .notBack
        }
    }
}
