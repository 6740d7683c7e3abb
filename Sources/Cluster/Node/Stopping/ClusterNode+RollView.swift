import Placement
import SWIM

/// What any agent tells the command of a rolling restart.
extension ClusterNode {
    /// Why a turn is refused; nil if it is not.
    func objection(to roll: Roll, at now: Instant) -> Reason? {
        guard let objection = knownObjection(to: roll, at: now) else { return nil }
        // The roll itself may have rebooted this agent, which then knows neither the members nor the latest orders.
        let isInformed = !isCatchingUp || coordinator != nil
        return isInformed ? objection : ObjectionCode.notServing.reason("the agent has just started")
    }

    private func knownObjection(to roll: Roll, at now: Instant) -> Reason? {
        let present = orders.directives.presentRoll(at: now)
        if let present, present.token != roll.token {
            let names = NameList(present.nodes).text
            return ObjectionCode.rollUnderWay.reason(
                "another roll is restarting \(names); if its command was killed, it ends within 30 s")
        }
        if let reader = firstReader(below: roll.firstVersion) {
            return ObjectionCode.olderRelease.reason(
                "\(reader) runs a release that lacks a flag of this roll: upgrade it first")
        }
        // A turn is renewed while its nodes are away, too.
        guard present?.nodes != roll.nodes else { return nil }
        guard orders.directives.active(.flow) == nil, orders.directives.active(.cancellation(nil)) == nil else {
            return ObjectionCode.paused.reason(
                "plans are paused or cancelled, so leaders would not be restored: run 'muster plan resume'")
        }
        return roll.nodes.compactMap { objection(toNaming: $0)?.reason }.first
    }

    /// The last rolling restart.
    func rollView(plan: PlanView?, at now: Instant) -> RollView? {
        guard let record = orders.directives[.roll], let roll = record.roll else { return nil }
        guard orders.directives.presentRoll(at: now) != nil else {
            let stage: RollView.Stage = record.ending.flatMap(EndingCode.init(of:)) == .done ? .finished : .over
            return RollView(roll: roll, nodes: roll.nodes.map { RollView.Node(name: $0, stage: stage) })
        }
        let restarts = roll.nodes.map { orders.directives[.restart($0)]?.restart }
        let nodes = zip(roll.nodes, restarts).map { name, restart in
            var node = RollView.Node(name: name, stage: stage(of: name, in: roll, plan: plan, at: now))
            node.isShutdownScheduled = attributes(of: name, inTurn: roll)?.rolling?.state == .shutdownScheduled
            node.isAgentOnly = node.stage == .done && restart?.evidence == .newAgent && restart?.run != nil
            return node
        }
        let faults = restarts.compactMap { $0?.faults }
        return RollView(
            roll: roll, nodes: nodes, oldFaults: faults.reduce(faults.first ?? FaultCounts()) { $0.common(with: $1) })
    }

    /// The attributes of a turn's node; nil unless it is present and reports on this roll.
    private func attributes(of node: String, inTurn roll: Roll) -> NodeAttributes? {
        let attributes = membership.presentMember(named: node).flatMap(replication.state.attributes(of:))
        return attributes?.rolling?.token == roll.token ? attributes : nil
    }

    private func stage(of node: String, in roll: Roll, plan: PlanView?, at now: Instant) -> RollView.Stage {
        guard let attributes = attributes(of: node, inTurn: roll), let progress = attributes.rolling else {
            return roll.isRestarted ? .recovering : .handingOver
        }
        guard roll.isRestarted else { return progress.state == .ready ? .mayRestart : .recovering }
        switch progress.state {
        case .ready, .shutdownScheduled:
            return .awaitingRestart
        case .restarted:
            return .recovering
        case .back:
            // A cordoned Kafka broker is still drained after its restart.
            let canLead = !attributes.troubles.isAlarmed && !attributes.isBrokerDrained
            return canLead && areLeadersOwed(to: node, plan: plan, at: now) ? .returning : .done
        }
    }

    private func areLeadersOwed(to node: String, plan: PlanView?, at now: Instant) -> Bool {
        // A node in maintenance gets its leaders back only afterwards.
        let isAway = orders.directives.window(of: node, at: now) != nil
        // A flapping one has to earn them first.
        let isOwed = !isAway && !isFlapping(node)
        if isOwed, orders.directives.failbacks.contains(where: { $0.failback?.node == node }) { return true }
        return plan?.moves.contains { !$0.state.isOver && $0.move.class == .leader && $0.move.leaderAfter == node }
            ?? false
    }
}
