import Placement
import SWIM

/// This node's own turn in a rolling restart.
struct RollTurn: Codable {
    /// How often the node checks how far it is.
    fileprivate static let interval: Nanoseconds = .milliseconds(500)

    fileprivate let token: UInt64
    /// When it checks next.
    fileprivate(set) var checkAt: Instant
    /// When it last judged its stop.
    fileprivate var judgedAt: Instant?
    /// Since when nothing is known against its stop. A look that begins later has to confirm that.
    fileprivate var clearSince: Instant?
    /// When it heard that its restart has ended.
    fileprivate var restartedAt: Instant?
    fileprivate var progress: RollProgress?
}

/// A rolling restart. Each node judges its own stop, because only its own look is sure to show all its groups.
extension ClusterNode {
    /// The turn that lasts; nil if there is none.
    private func presentRoll(at now: Instant) -> Roll? {
        orders.directives.active(.roll).flatMap { $0.isLapsed(at: now) ? nil : $0.roll }
    }

    /// Begins, advances or ends this node's turn.
    ///
    /// - Parameter hasLooked: whether a look at the broker has just ended.
    mutating func followRoll(hasLooked: Bool = false, at now: Instant) {
        guard !isSilent else { return }
        guard let roll = presentRoll(at: now), roll.node == membership.localMember.name else {
            guard rollTurn.take() != nil else { return }
            endStopRequest(at: now)
            return describeItself(at: now) { $0.rolling = nil }
        }
        var turn = rollTurn.flatMap { $0.token == roll.token ? $0 : nil } ?? RollTurn(token: roll.token, checkAt: now)
        turn.checkAt = now + RollTurn.interval
        if roll.isRestarted {
            awaitReturn(&turn, at: now)
        } else {
            requestStop(at: now)
            if hasLooked || foreign == nil { judgeStop(&turn, of: roll, at: now) }
        }
        rollTurn = turn
        describeItself(at: now) { [stopRequest] in ($0.stopping, $0.rolling) = (stopRequest?.stage, turn.progress) }
    }

    /// Whether the turn waits for a look at all groups that keeps nothing from earlier looks.
    var needsFreshLook: Bool {
        guard let turn = rollTurn, let since = turn.restartedAt ?? turn.clearSince else { return false }
        return foreign?.hasLooked(since: since) == false
    }

    private mutating func judgeStop(_ turn: inout RollTurn, of roll: Roll, at now: Instant) {
        let isAwaited = turn.progress == nil && turn.clearSince != nil
        guard isAwaited || turn.judgedAt.map({ now - $0 >= RollTurn.interval }) ?? true else { return }
        let answer = stopAnswer(for: local, askedAt: turn.clearSince, at: now)
        // Whatever the groups allow, a roll takes one node at a time.
        let isAlone = answer.isFirst && missing.isEmpty || Mutant.rollsTogether.isActive
        let isClear = isAlone && answer.isClear && (roll.acceptsStalls || !answer.needsConsent)
        (turn.judgedAt, turn.clearSince) = (now, isClear ? turn.clearSince ?? now : nil)
        turn.progress = isClear && !answer.needsLook ? RollProgress(token: roll.token, isBack: false) : nil
        if turn.progress != nil { stopRequest?.stage = .agreed }
    }

    private mutating func awaitReturn(_ turn: inout RollTurn, at now: Instant) {
        let since = turn.restartedAt ?? now
        turn.restartedAt = since
        guard turn.progress?.isBack != true, isBrokerWell(since: since, at: now) || Mutant.rollsBlindly.isActive else {
            return
        }
        endStopRequest(at: now)
        turn.progress = RollProgress(token: turn.token, isBack: true)
    }

    /// Whether news from after a time shows the broker with all its replicas in sync.
    private func isBrokerWell(since: Instant, at now: Instant) -> Bool {
        guard let foreign else {
            return now - since >= configuration.stabilize && nodeStandings.standing(of: local).isSpeaking
        }
        guard foreign.isAnswering, foreign.hasLooked(since: since), let look = foreign.look else { return false }
        let isWell = { (members: [Look.Member]) in !members.contains { $0.name == look.heading.node && $0.lag != 0 } }
        return !look.heading.isDrained && look.groups.allSatisfy { isWell($0.members) }
            && look.watched.allSatisfy { isWell($0.members) }
    }

    // MARK: - For the command

    /// Why a turn is refused; nil if it is not.
    func objection(to roll: Roll, at now: Instant) -> Reason? {
        let present = presentRoll(at: now)
        if let present, present.token != roll.token, !Mutant.rollsTogether.isActive {
            return Reason(
                rule: "roll-under-way",
                text: "another roll is restarting \(present.node); if its command was killed, it ends within 30 s")
        }
        // A turn is renewed while its node is away, too.
        guard present?.node != roll.node else { return nil }
        guard orders.directives.active(.flow) == nil, orders.directives.active(.cancellation(nil)) == nil else {
            return Reason(
                rule: "paused",
                text: "plans are paused or cancelled, so no leader would come back: run 'muster plan resume'")
        }
        return objection(toNaming: roll.node)?.reason
    }

    /// The last rolling restart.
    func rollView(plan: PlanView?, at now: Instant) -> RollView? {
        guard let roll = orders.directives[.roll]?.roll else { return nil }
        guard presentRoll(at: now) != nil else {
            return RollView(roll: roll, stage: orders.directives[.roll]?.ending?.rule == "done" ? .finished : .over)
        }
        let said = membership.presentMember(named: roll.node).flatMap(replication.state.attributes(of:))?.rolling
        guard said == RollProgress(token: roll.token, isBack: roll.isRestarted) else {
            return RollView(roll: roll, stage: roll.isRestarted ? .recovering : .handingOver)
        }
        guard roll.isRestarted else { return RollView(roll: roll, stage: .mayRestart) }
        // A node in maintenance gets its leaders back only afterwards.
        let isAway = orders.directives.window(of: roll.node, at: now) != nil && !Mutant.rollsWaitForMaintenance.isActive
        let isOwed =
            !isAway && orders.directives.loans.contains { $0.loan?.node == roll.node }
            || plan?.moves.contains { !$0.state.isOver && $0.move.class == .leader && $0.move.leaderAfter == roll.node }
                ?? false
        return RollView(roll: roll, stage: isOwed ? .returning : .done)
    }
}
