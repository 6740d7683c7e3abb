import Placement
import SWIM

/// This node's own turn in a rolling restart.
struct RollTurn: Codable {
    /// How often the node checks how far it is.
    fileprivate static let interval: Nanoseconds = .milliseconds(500)
    /// How long a broker must keep answering a new agent. If both were told to restart, the agent is back first.
    fileprivate static let shutdownTime: Nanoseconds = .seconds(10)

    fileprivate let token: UInt64
    /// When it checks next.
    fileprivate(set) var checkAt: Instant
    /// When it last judged its stop.
    fileprivate var judgedAt: Instant?
    /// Since when nothing is known against its stop. A look that begins later has to confirm that.
    fileprivate var clearSince: Instant?
    /// Since when only its agent has been known to have restarted.
    fileprivate var newAgentSince: Instant?
    /// Since when it has known of both its restart and the end of the command.
    fileprivate var restartedAt: Instant?
    fileprivate(set) var state: RollProgress.State?
}

/// A rolling restart. Each node judges its own stop, because only its own look is sure to show all its groups.
extension ClusterNode {
    /// Begins, advances or ends this node's turn.
    ///
    /// - Parameter hasLooked: whether a look at the broker has just ended.
    mutating func followRoll(hasLooked: Bool = false, at now: Instant) {
        guard !isSilent else { return }
        let present = orders.directives.presentRoll(at: now)
        if let present { improveEvidence(during: present, at: now) }
        guard let roll = present, roll.nodes.contains(membership.localMember.name) else {
            guard rollTurn.take() != nil else { return }
            endStopRequest(at: now)
            return describeItself(at: now) { $0.rolling = nil }
        }
        var turn = rollTurn.flatMap { $0.token == roll.token ? $0 : nil } ?? RollTurn(token: roll.token, checkAt: now)
        turn.checkAt = now + RollTurn.interval
        let hasRestarted = verifyRestart(&turn, of: roll, at: now)
        if roll.isRestarted, host.stopStage != nil {
            // Whatever has restarted so far, the host is still to go down.
            requestStop(at: now)
            stopRequest?.stage = .agreed
            (turn.state, turn.restartedAt) = (.shutdownScheduled, nil)
        } else if roll.isRestarted, hasRestarted {
            awaitReturn(&turn, at: now)
        } else {
            requestStop(at: now)
            if hasRestarted {
                turn.state = .restarted
            } else if roll.isRestarted {
                // It may go down at any moment.
                stopRequest?.stage = .agreed
                turn.state = isBrokerAnswering && turn.newAgentSince == nil ? .ready : nil
            } else if hasLooked || polledBroker == nil {
                judgeStop(&turn, of: roll, at: now)
            }
        }
        rollTurn = turn
        describeItself(at: now) { [stopStage] attributes in
            attributes.stopping = stopStage
            attributes.rolling = turn.state.map { RollProgress(token: roll.token, state: $0) }
        }
    }

    /// Whether the turn waits for a look at all groups that keeps nothing from earlier looks.
    var needsFreshLook: Bool {
        guard let turn = rollTurn, let since = turn.restartedAt ?? turn.clearSince else { return false }
        return polledBroker?.hasLooked(since: since) == false
    }

    private mutating func judgeStop(_ turn: inout RollTurn, of roll: Roll, at now: Instant) {
        let isAwaited = turn.state == nil && turn.clearSince != nil
        guard isAwaited || turn.judgedAt.map({ now - $0 >= RollTurn.interval }) ?? true else { return }
        let peers = roll.nodes.compactMap { membership.presentMember(named: $0) }.filter { $0 != local }
        let answer = stopAnswer(
            for: local, with: peers, terms: StopTerms(accepted: roll.accepted), askedAt: turn.clearSince, at: now)
        let isClear = turn.newAgentSince == nil && allows(roll, answer)
        turn.judgedAt = now
        turn.clearSince = isClear ? turn.clearSince ?? now : nil
        turn.state = isClear && !answer.needsLook ? .ready : nil
        guard turn.state == .ready else { return }
        stopRequest?.stage = .agreed
        if ownRestart?.token != roll.token { beginRestartRecord(for: roll, at: now) }
    }

    private func allows(_ roll: Roll, _ answer: StopAnswer) -> Bool {
        guard !roll.needsReboot || host.boot != nil else { return false }
        guard answer.isClear, answer.missingFlags.isEmpty else { return false }
        guard !answer.worsensFault else { return false }
        // Replicas may have moved since the rounds were planned.
        guard answer.conflict == nil else { return false }
        // Whatever the groups allow, a roll takes one round at a time. So no further agent may be missing.
        let missing = missing.count { id in membership.member(id).map { $0.state != .alive } ?? false }
        return answer.first == nil && earlierRestarts(of: roll.token).allSatisfy { missing <= $0.faults.missingMembers }
    }

    /// Whether the node has restarted in this turn, or in the one that it resumes.
    private mutating func verifyRestart(_ turn: inout RollTurn, of roll: Roll, at now: Instant) -> Bool {
        guard roll.isRestarted || ownRestart?.token == roll.token else { return false }
        // Without a record the turn was begun by an agent whose state is lost.
        var record = ownRestart ?? RestartRecord(node: membership.localMember.name, token: roll.token, bootEpoch: .max)
        if roll.needsReboot, record.hostBoot == nil { return false }
        guard !record.evidence.showsRestart else { return true }
        record.evidence = evidence(since: record)
        turn.newAgentSince = record.evidence == .newAgent ? turn.newAgentSince ?? now : nil
        guard record.evidence.showsRestart else { return false }
        if let since = turn.newAgentSince, polledBroker?.hasLooked(since: since + RollTurn.shutdownTime) == false {
            return false
        }
        keep(record, at: now)
        return true
    }

    private mutating func awaitReturn(_ turn: inout RollTurn, at now: Instant) {
        guard turn.state != .back else { return }
        let since = turn.restartedAt ?? now
        turn.restartedAt = since
        turn.state = .restarted
        guard isBrokerWell(since: since, at: now) else { return }
        endStopRequest(at: now)
        turn.state = .back
    }

    /// Whether news from after a time shows the broker with all its replicas in sync.
    private func isBrokerWell(since: Instant, at now: Instant) -> Bool {
        guard let polledBroker else {
            return now - since >= configuration.stabilize && nodeStandings.standing(of: local).isSpeaking
        }
        guard polledBroker.isAnswering, polledBroker.hasLooked(since: since), let look = polledBroker.look else {
            return false
        }
        let isWell = { (members: [Look.Member]) in !members.contains { $0.name == look.heading.node && $0.lag != 0 } }
        return look.groups.allSatisfy { isWell($0.members) } && look.watched.allSatisfy { isWell($0.members) }
    }
}
