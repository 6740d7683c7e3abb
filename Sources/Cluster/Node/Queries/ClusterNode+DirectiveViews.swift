import Placement
import SWIM

extension ClusterNode {
    /// How many void directives a view shows at most.
    private static let mostVoid = 8

    /// What an operator has ordered for a node's replicas, and for how much longer it applies.
    func scheduling(of node: String, at now: Instant) -> (Scheduling, Nanoseconds?) {
        guard let record = orders.directives.record(for: node, at: now) else { return (.up, nil) }
        let remaining = record.remaining(at: now)
        switch record.directive {
        case .drain: return (.draining, remaining)
        case .maintenance: return (.maintenance, remaining)
        case .replace(_, let successor): return (.replaced(by: successor), nil)
        default: return (.cordoned, nil)
        }
    }

    /// The directives that still apply, in the order in which they were given, then the last void ones.
    ///
    /// - Parameter unshown: the members whose reports the partitions do not show yet.
    func directiveViews(partitions: [PartitionView], lacking unshown: [MemberID], at now: Instant) -> [DirectiveView] {
        var records = orders.directives.records.filter { $0.directive != nil }
        guard !records.isEmpty else { return [] }
        records.sort { $0.stamp != $1.stamp ? $0.stamp < $1.stamp : $0.subject < $1.subject }
        var active: [DirectiveView] = []
        var void: [DirectiveView] = []
        var index = 0
        while index < records.count {
            // The records of one confirmation are one directive. It is over when all of them are.
            let first = records[index]
            var group = [first]
            while first.lost != nil, index + group.count < records.count, records[index + group.count].isCopy(of: first)
            {
                group.append(records[index + group.count])
            }
            index += group.count
            guard let directive = first.directive else { continue }
            var view = view(
                of: group.first { $0.isActive } ?? first, directive, partitions: partitions, lacking: unshown, at: now)
            if first.lost != nil, view.state == .active {
                let lost = group.compactMap { $0.isActive ? $0.lost : nil }
                let isUnknown = mayLackReplicas(of: lost, unshown: unshown, at: now)
                view.left = max(ClusterNode.count(lost, in: partitions), isUnknown ? 1 : 0)
                if view.left == 0 { view.state = .done }
            }
            guard view.state == .void else {
                active.append(view)
                continue
            }
            // A void record without a time of its end either expired, or had ended before this node heard of it.
            let lasted = first.isActive ? directive.duration ?? 0 : 0
            view.endedAge = first.endedAt.map { now - $0 } ?? view.age - min(view.age, lasted)
            if !view.isForgotten { void.append(view) }
        }
        return active + void.suffix(ClusterNode.mostVoid)
    }

    /// Whether some members may have replicas that the partitions do not show yet. Then an order for them is not done,
    /// although no partition names them.
    private func mayLackReplicas(of ids: [MemberID], unshown: [MemberID], at now: Instant) -> Bool {
        let (state, hasCompared) = (replication.state, replication.comparison.hasAgreed)
        let haveReported = ids.allSatisfy {
            state.hasFullReport(of: $0) || state.attributes(of: $0)?.willReport == false
        }
        if haveReported, !ids.isEmpty { return ids.contains(where: unshown.contains) }
        // Only the reports of others tell. Some brokers never report, and updates may never end.
        guard patience(at: now) > 0 else {
            return ids.contains(where: unshown.contains)
                || !hasCompared && membership.presentCount == 1 && coordinator == nil
        }
        return !hasCompared || ids.isEmpty || lacksReports || !unshown.isEmpty
    }

    /// How many groups a node's broker has that Muster does not see or does not report.
    func unreportedGroups(of name: String) -> Int {
        roster.id(named: name).flatMap { replication.state.attributes(of: $0) }?.troubles.unreported ?? 0
    }

    /// Whether a node's agent has not said yet what its broker holds, and no other agent can tell. Such a broker may have
    /// run for long without an agent.
    private func isUnheard(_ name: String) -> Bool {
        guard polledBroker != nil, let id = roster.id(named: name), isPresent(id) else { return false }
        let state = replication.state
        return state.isBrokerAbsent(id) ? !knowsBroker(of: id) : !state.hasFullReport(of: id)
    }

    /// How many of some members the groups still name.
    private static func count(_ members: [MemberID], in partitions: [PartitionView]) -> Int {
        var named: Set<MemberID> = []
        for partition in partitions {
            for replica in partition.replicas { named.insert(replica.member) }
        }
        return members.count { named.contains($0) }
    }

    private func view(
        of record: DirectiveEntry, _ directive: Directive, partitions: [PartitionView], lacking unshown: [MemberID],
        at now: Instant
    ) -> DirectiveView {
        var view = DirectiveView(
            directive: directive, author: record.author, age: record.age(at: now),
            remaining: record.isActive ? record.remaining(at: now) : nil, state: record.isActive ? .active : .void,
            reason: record.ending, left: 0)
        guard record.isActive else { return view }
        switch directive {
        case .drain(let name, _), .replace(let name, _):
            let ids = membership.members.filter { $0.name == name }.map(\.id)
            view.left = partitions.indices.count { partitions[$0].replicas.contains { ids.contains($0.member) } }
            let isUnknown = isUnheard(name) || mayLackReplicas(of: ids, unshown: unshown, at: now)
            view.left = max(view.left, unreportedGroups(of: name), isUnknown ? 1 : 0)
            if view.left == 0 { view.state = .done }
        case .maintenance(let name, _):
            if record.remaining(at: now) == 0 {
                view.state = .void
                view.reason = EndingCode.windowOver.reason("the maintenance window has ended")
            } else {
                let ids = membership.members.filter { $0.name == name }.map(\.id)
                // A group's only member has nobody to hand over to.
                view.left = partitions.indices.count { index in
                    partitions[index].group.map { $0.voters.count > 1 && $0.leader.map(ids.contains) ?? false } ?? false
                }
                if mayLackReplicas(of: ids, unshown: unshown, at: now) { view.left = max(view.left, 1) }
            }
        case .cordon, .uncordon, .pause, .resume, .cancel, .rollback, .confirm: break
        }
        return view
    }
}
