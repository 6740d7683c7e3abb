import Placement
import SWIM

/// Which partitions a run may change, and which of them still need that.
extension StandaloneRun {
    /// The partitions that the run waits for, by the last poll.
    ///
    /// - Complexity: O(partitions)
    var unfinished: [Look.Group] {
        look.groups.filter { group in
            if phase == .running, lacksResult(group) { return true }
            guard group.becomes != nil else { return false }
            return changed.contains(group.partition) || phase == .running && inherited.contains(group.partition)
        }
    }

    /// Whether the broker does not report yet what the operation asks for.
    func lacksResult(_ group: Look.Group) -> Bool {
        guard skipped.isEmpty || !skipped.contains(group.partition) else { return false }
        switch operation {
        case .order(.resize(let resize)):
            let topic: String = group.partition.topic
            return resize.covers(topic) && (group.members.count != resize.replicas || group.becomes != nil)
                && resize.mayChange(topic, factor: group.wants, minInSync: group.needs)
                && cluster.table.row(of: group.partition)?.replicationFactor != 0
        case .rebalance:
            guard let move = moves.element(group.partition, sortedBy: \.partition) else { return false }
            return move.add.contains { group.member($0) == nil } || move.remove.contains { group.member($0) != nil }
                || move.leaderAfter != move.leaderBefore && group.prefers != move.leaderAfter
        case .drainDisks(let name, _):
            return cluster.evicted(from: name).element(group.partition, sortedBy: \.self) != nil
                && (group.member(name) != nil || group.becomes?.contains(name) == true)
        case .apply(let plan): return plan[group.partition]?.isReached(in: group) == false
        default: return emptied.contains { group.member($0) != nil || group.becomes?.contains($0) == true }
        }
    }

    /// Keeps the coordinator from repairs that the run would not make. They would hold up its own moves for ever.
    ///
    /// A rebalance is refused while any repair is due, and a saved plan has only its own moves.
    mutating func limitScope() {
        guard operation != .rebalance else { return }
        coordinator.scope = changed.union(look.groups.filter(lacksResult).map(\.partition))
    }

    func isInScope(_ partition: PartitionID) -> Bool {
        if changed.contains(partition) { return true }
        return phase == .running && look.place(of: partition).map { lacksResult(look.groups[$0]) } ?? false
    }

    /// Whether a step of the coordinator goes to the broker. An agent would also tidy up after other tools.
    func isPermitted(_ step: ReplicaStep) -> Bool {
        if phase != .running, case .addLearner(let id) = step.action, !step.expectedVoters.contains(id) {
            // The step of a running copy stays, because it carries the throttle.
            guard look.place(of: step.partition).flatMap({ look.groups[$0].becomes }) != nil else { return false }
        }
        if let plan = operation.plan, !isFaithful(step, to: plan) { return false }
        return isInScope(step.partition)
    }

    /// The partitions whose moves have finished, and whose preferred leaders run but do not lead yet. A killed run leaves
    /// no record of its moves, so the next one checks all partitions that it may change.
    ///
    /// - Complexity: O(partitions)
    var unelected: [Look.Group] {
        guard phase != .cancelling else { return [] }
        return look.groups.filter { group in
            guard group.leader != group.prefers else { return false }
            if phase == .running, elections.contains(group.partition) { return group.becomes == nil }
            return isLedByOther(group) && (changed.contains(group.partition) || isResumed && mayElect(in: group))
        }
    }

    /// Whether the preferred leader runs and stays, but does not lead.
    private func isLedByOther(_ group: Look.Group) -> Bool {
        guard group.leader != group.prefers, group.becomes == nil, let name = group.prefers else { return false }
        return !emptied.contains(name) && cluster[name]?.isPresent == true
    }

    /// Whether the preferred leader is in sync, and the partition is not excluded.
    private func mayElect(in group: Look.Group) -> Bool {
        let excluded = coordinator.configuration.unbalancedPatterns
        return group.prefers.flatMap(group.member)?.lag == 0
            && cluster.table.row(of: group.partition)?.replicationFactor != 0
            && (excluded.isEmpty || !TopicPatterns(excluded).select(group.partition.topic))
    }

    /// Adds the elections without which the leaders would not be as planned: a plan takes the preferred ones for granted.
    ///
    /// - Complexity: O(replicas + moves × log moves)
    mutating func planElections() {
        let planned = Set(moves.map(\.partition))
        let idle = look.groups.filter { group in
            (operation == .rebalance || operation.plan?[group.partition] != nil) && !planned.contains(group.partition)
                && isLedByOther(group) && mayElect(in: group) && group.members.allSatisfy { $0.lag == 0 }
        }
        elections = Set(idle.map(\.partition))
        moves += idle.map { group in
            Move(
                partition: group.partition, class: .leader, add: [], remove: [], leaderBefore: group.leader,
                leaderAfter: group.prefers, bytes: group.bytes, reasons: [])
        }
        moves.sort { $0.partition < $1.partition }
    }

    /// The step that lets a preferred leader lead; nil if that is not possible now.
    mutating func election(in group: Look.Group) -> ReplicaStep? {
        guard let name = group.prefers, group.member(name)?.lag == 0, let heir = cluster[name] else { return nil }
        return step(.transferLeader(to: heir.id), in: group) { GroupChange(target: $0, leader: heir.id) }
    }

    /// The step that cancels a copy of a killed run, for which the coordinator has no goal.
    mutating func cancellation(in group: Look.Group) -> ReplicaStep? {
        let joiners: [MemberID] = (group.becomes ?? []).filter { group.member($0)?.lag != 0 }.compactMap {
            cluster[$0]?.id
        }
        guard let joiner = joiners.first else { return nil }
        return step(.demote(joiner), in: group) { GroupChange(target: $0.filter { !joiners.contains($0) }) }
    }

    /// - Parameter change: gets the present voters.
    private mutating func step(
        _ action: ReplicaStep.Action, in group: Look.Group, change: ([MemberID]) -> GroupChange
    ) -> ReplicaStep? {
        guard let row = cluster.table.row(of: group.partition),
            let current = coordinator.situation.roster.group(of: row), let leader = current.leader
        else { return nil }
        return coordinator.makeStep(action, of: row.id, group: current, leader: leader, to: change(current.voters))
    }

    /// Whether the broker is still making one of this run's reassignments.
    var hasRunningCopies: Bool { look.groups.contains { $0.becomes != nil && changed.contains($0.partition) } }
}
