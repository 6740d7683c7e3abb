import SWIM

/// After a restart a node leads the same watched groups as before, such as consumers.
extension ClusterNode {
    /// Notes which watched groups the last poll shows this node to lead.
    mutating func noteWatchedLeaders(at now: Instant) {
        guard polledBroker?.look?.heading.takesOver == true else { return }
        let isAnotherStopping = membership.members.contains { member in
            guard member.id != local, member.state.isPresent else { return false }
            return replication.state.attributes(of: member.id)?.stopping ?? .scheduled != .scheduled
        }
        polledBroker?.noteOwnLeads(isAnotherStopping: isAnotherStopping, at: now)
    }

    /// The watched groups that the broker should lead again now.
    mutating func takeTakeOvers(at now: Instant) -> [WatchedGroup.ID] {
        guard polledBroker?.failback != nil, mayActByItself(at: now) else { return [] }
        return polledBroker?.takeDueFailbacks(at: now) ?? []
    }

    /// Whether the node may begin a change for which the coordinator has no step.
    func mayActByItself(at now: Instant) -> Bool {
        guard stopStage ?? .scheduled == .scheduled, !isSilent else { return false }
        // A node that has just started may not have heard of what forbids it.
        guard highestTenure() != nil, catchingUpFor(at: now) == 0 else { return false }
        guard min(act, configuration.act) != .never, orders.directives.active(.flow) == nil else { return false }
        switch orders.directives.order(for: membership.localMember.name, at: now) {
        case .maintenance?, .drain?, .replace?: return false
        default: return true
        }
    }
}

extension PolledBroker {
    /// Notes that the broker is asked to hand these groups over.
    mutating func noteFailback(_ groups: [WatchedGroup.ID], at now: Instant) {
        let marks = ownLeads?.own(among: groups.filter(\.isWorthReturning).map(\.mark), at: now) ?? []
        guard !marks.isEmpty else { return }
        failback = failback ?? WatchedFailback()
        failback?.add(marks, at: now)
        saveAtOnce()
    }

    fileprivate mutating func noteOwnLeads(isAnotherStopping: Bool, at now: Instant) {
        guard let look else { return }
        let led = look.watched.filter { $0.leader == look.heading.node && $0.handsOver && $0.id.isWorthReturning }
        let marks = { [failback] in led.map(\.id.mark) + (failback?.marks ?? []) }
        let isAnotherDown = led.contains { group in group.members.contains { $0.lag == nil } }
        ownLeads = ownLeads ?? OwnLeads(marks(), at: now)
        if isAnotherStopping || isAnotherDown { ownLeads?.noteRestart(at: now) }
        ownLeads?.note(marks(), at: now)
    }

    fileprivate mutating func takeDueFailbacks(at now: Instant) -> [WatchedGroup.ID] {
        guard isAnswering, let look, let lookedAt, var rest = failback else { return [] }
        guard look.heading.takesOver == true, !look.heading.isDrained else { return [] }
        // A broker that is still starting lists only some groups. The others would count as deleted.
        guard look.watched.allSatisfy({ $0.id.isWorthReturning || $0.leader != nil }) else { return [] }
        let due = rest.takeDue(in: look, polledAt: lookedAt, at: now)
        if rest.count != failback?.count { saveAtOnce() }
        failback = rest.count > 0 ? rest : nil
        return due
    }
}

extension WatchedGroup.ID {
    /// The broker's own quorum is a single group, so another election would spread nothing.
    fileprivate var isWorthReturning: Bool { kind != WatchedGroup.quorum }
}
