import BasicContainers
import Cluster
import Placement
import SWIM

/// An operator who runs exactly what Muster recommends, if the stated condition is true. The other invariants show that
/// this does no harm.
extension Engine {
    /// How often the operator reads the status, in nanoseconds.
    private static let readingInterval: UInt64 = 7_000_000_000
    /// How long a remedy may take to clear its fault, and how long a fault may be without one.
    private static let remedyPatience: UInt64 = 60_000_000_000

    mutating func followRemedies(of fault: Int) {
        // Reading the status does not keep a run from settling.
        let lastActionAt = settling.lastActionAt
        act(.step(fault: fault, .followRemedies), at: now + Engine.readingInterval)
        settling.lastActionAt = lastActionAt
        guard case .followRemedies(let leaving) = scenario.timeline[fault].action, let node = leaving ?? operatorsAgent,
            hosts[node].isUp, hosts[node].pausedUntil <= now, !nodes[node].isLeaving
        else { return }
        let view = view(of: node)
        let health = ClusterHealth(view)
        var remedies = view.remedies(for: health)
        // These warnings may stand beside any fault.
        let hasRemedy = remedies.contains { !["node-still-counted", "disk-full"].contains($0.rule) }
        watchHelplessness(view, health, hasRemedy: hasRemedy)
        if leaving != nil, let remedy = preflight(.leave(drainsFirst: true), at: node).refusal()?.remedy {
            remedies.append(remedy)
        }
        if let (remedy, time) = promises.followed, remedies.contains(remedy) {
            guard now - time > Engine.remedyPatience else { return }
            // Another fault may have kept it from working. Then the operator tries again.
            if disturbedAt < time {
                observer.violate(.remediesWork, "\(remedy.rule) persists after its remedy: \(remedy.text)", at: now)
            }
        }
        promises.followed = nil
        guard let remedy = remedies.first(where: { $0.action.arguments != nil && isTrue($0.condition) }) else { return }
        promises.followed = (remedy, now)
        observer.evidence.add(.remedies)
        if let refusal = run(remedy.action, at: node) {
            observer.violate(
                .remediesWork, "\(hosts[node].name) refuses its own remedy (\(remedy.text)): \(refusal.text)", at: now)
        }
    }

    private var disturbedAt: UInt64 { max(promises.lineAt, promises.hinderedAt ?? 0) }

    private mutating func watchHelplessness(_ view: ClusterView, _ health: ClusterHealth, hasRemedy: Bool) {
        let isUnderWay =
            view.coordination.holds.contains { $0.remaining != nil }
            || view.plan?.moves.contains { !$0.state.isOver } == true
        let fault = health.faults.first {
            ClusterFault.OfGroups(of: $0.reason) != .underReplicated || !areAllCatchingUp(in: view)
        }
        guard let fault, !hasRemedy, !isUnderWay else { return promises.helplessSince = nil }
        let since = max(promises.helplessSince ?? now, disturbedAt)
        promises.helplessSince = since
        guard now - since > Engine.remedyPatience else { return }
        observer.violate(.remediesWork, "status has no remedy for \(fault.reason.rule): \(fault.reason.text)", at: now)
    }

    /// Whether each under-replicated partition has just received data. Followers catch up without a plan.
    private func areAllCatchingUp(in view: ClusterView) -> Bool {
        view.partitions.allSatisfy { partition in
            guard partition.standing.isUnderReplicated else { return true }
            let copiedAt = brokers.group(of: partition.id).flatMap { brokers.groups[$0].copiedAt }
            return copiedAt.map { now - $0 <= Engine.readingInterval + newsTime } ?? false
        }
    }

    /// Runs a command as its route does. Returns why it was refused.
    private mutating func run(_ action: Remedy.Action, at node: Int) -> Reason? {
        let operation: ClusterOperation
        switch action {
        case .manual: return nil
        case .confirm: operation = .order(.directives([.confirm]))
        case .confirmDataLoss:
            let acceptance = OperatorOrder.acceptLoss(nodes: nodes[node].unacceptedLoss.nodes)
            guard give(acceptance, through: node) else {
                return preflight(.order(acceptance), at: node).refusal()?.reason
            }
            return run(.confirm, at: node)
        case .resume: operation = .order(.directives([.resume]))
        case .uncordon(let name): operation = .order(.directives([.uncordon(node: name)]))
        case .remove(let name): operation = .remove([name])
        case .setVoters(let names, let isForced): operation = .order(.voters(names, isForced: isForced))
        }
        if let refusal = preflight(operation, at: node).objectionToCommand { return refusal.reason }
        switch operation {
        case .order(.directives(let directives)): direct(directives[0], through: node)
        case .order(let order): give(order, through: node)
        case .remove(let names, let isForced):
            defer { drain(node) }
            return nodes[node].remove(names[0], isForced: isForced, at: hosts[node].clock(at: now), into: &effects)
        case .declare, .drainDisks, .leave, .rebalance, .apply: preconditionFailure("no remedy is such an operation")
        }
        return nil
    }

    // MARK: - The truth

    private func isTrue(_ condition: Remedy.Condition) -> Bool {
        switch condition {
        case .none: true
        case .lost(let names):
            names.allSatisfy { name in hosts.indices.contains { hosts[$0].name == name && isLost($0) } }
        case .otherBalancerOff:
            !scenario.timeline.contains { if case .undo = $0.action { $0.at > now } else { false } }
        }
    }

    /// Whether a broker is down because of a crash without an end, and the timeline has nothing left that could start it.
    private func isLost(_ node: Int) -> Bool {
        guard !hosts[node].isBrokerUp, now >= settling.lastActionAt else { return false }
        return scenario.timeline.indices.contains { index in
            switch scenario.timeline[index].action {
            case .crash, .brokerCrash: scenario.timeline[index].duration == nil && picks[index].contains(node)
            default: false
            }
        }
    }
}
