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
        /// ``noteCommandEnded(isInDoubt:at:)`` unless one has failed.
        case restart
        case wait
        /// All nodes are back, or the present ones after ``interrupt()``.
        case end
        /// It ends the restart commands that still run, gives ``turn`` a last time, and ends the roll.
        case fail(Failure)
    }

    package enum Failure: Hashable, Sendable {
        case cannotStop
        /// Something else has restarted the node, so the command's restart could not be told from that one.
        case restartedEarly
        case commandHangs
        /// The command has lost its connection, and the broker runs as before.
        case commandFailed
        /// The command has succeeded, and the broker runs as before.
        case notRestarted
        case notBack
    }

    private enum Phase: Equatable {
        case handingOver
        case running
        case verifying(isInDoubt: Bool)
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
        noteCommandEnded(at: 0)
        firstWhole.round = 1
    }

    /// - Parameters:
    ///   - shown: the turn that an agent shows, and its stage; nil if no agent answers.
    ///   - now: the time since the command began.
    package mutating func next(after shown: (turn: Roll, stage: RollView.Stage)?, at now: Nanoseconds) -> Next {
        stage = shown?.turn == turn ? shown?.stage : nil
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
        if let failure = failure(at: now) {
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

    /// - Parameter isInDoubt: whether the command has lost its connection, as it does if the host reboots.
    package mutating func noteCommandEnded(isInDoubt: Bool = false, at now: Nanoseconds) {
        turn.isRestarted = true
        givenAt = nil
        begin(.verifying(isInDoubt: isInDoubt), at: now)
    }

    /// A restart command was killed. If it was the only one and has worked, a resumed roll does not run it again.
    package mutating func noteCommandKilled() { turn.isRestarted = stage == .recovering && turn.nodes.count == 1 }

    /// A command has failed, although others of its round have not. A resumed roll runs all of them again.
    package mutating func noteCommandFailed() { turn.isRestarted = false }

    /// The nodes whose commands have lost their connections have gone down. The others may take their time.
    package mutating func endDoubt() {
        if phase == .verifying(isInDoubt: true) { phase = .verifying(isInDoubt: false) }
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

    private func failure(at now: Nanoseconds) -> Failure? {
        let waited = now - phaseBeganAt
        if phase == .verifying(isInDoubt: true), stage == .awaitingRestart, waited >= min(timeout, Self.shutdownTime) {
            return .commandFailed
        }
        guard waited >= timeout else { return nil }
        switch phase {
        case .handingOver: return .cannotStop
        case .running: return .commandHangs
        case .verifying: return stage == .awaitingRestart ? .notRestarted : .notBack
        }
    }
}
