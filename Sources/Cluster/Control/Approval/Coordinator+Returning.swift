import Placement
import SWIM

/// Gives a node its leaders back once it has returned.
extension Coordinator {
    /// The nodes that can lead again and have a ``Failback``. Ends the failbacks of nodes that get no leaders back.
    mutating func returnedNodes() -> [String] {
        var names: [String] = []
        for record in situation.directives.failbacks {
            guard let name = record.failback?.node else { continue }
            guard let entry = situation.roster.id(named: name).flatMap({ situation.roster[$0] }),
                !situation.isGivenUp(entry), situation.directives.emptying(of: name) == nil
            else {
                if hasPlanned { end(record, .void, "the node is gone, or is being drained") }
                continue
            }
            let isBack =
                entry.isPresent && entry.hasSaidAll && entry.standing.canTake && !situation.isRelieved(entry)
                && !situation.isFlapping(entry)
            if isBack, names.last != name { names.append(name) }
        }
        return names
    }

    /// A plan with the moves that return leaders, in place of those that balance them. Ends the completed failbacks.
    ///
    /// - Complexity: O(partitions) for each node that is back.
    mutating func returningLeaders(_ planned: Plan, in table: ReplicaTable) -> Plan {
        let failbacks = situation.dueFailbacks
        guard !failbacks.isEmpty, !isOnlyWatching else { return planned }
        var plan = planned
        let owed = Set(failbacks.flatMap { $0.failback?.marks ?? [] })
        // Leaders are uneven only until they are back.
        if !owed.isEmpty { plan.moves.removeAll { $0.class == .leader && $0.isBalance } }
        // A failback outlasts a cancellation of all moves.
        guard situation.directives.active(.cancellation(nil)) == nil else { return plan }
        let (moving, active) = (Set(plan.moves.map(\.partition)), target.active)
        for name in basis.permissions.returnedNodes {
            let own = failbacks.filter { $0.failback?.node == name }
            // Two nodes that went at the same moment may both have led a partition. The first by name gets it back.
            let earlier = failbacks.prefix { $0.failback?.node != name }
            let marks = Set(own.flatMap { $0.failback?.marks ?? [] }).subtracting(
                earlier.flatMap { $0.failback?.marks ?? [] })
            let formerlyLed = basis.partitions.filter {
                $0.replicas.contains(name) && marks.contains(Failback.mark(of: $0.id))
            }
            let won = basis.partitions.filter { partition in
                situation.diagnosis(of: partition.id, in: table)?.group.leader.map(situation.roster.name) == name
                    && !owed.contains(Failback.mark(of: partition.id))
            }
            let returns =
                formerlyLed.compactMap {
                    returning($0, to: name, because: "\(name) is back, and was its leader", in: table)
                }
                + won.compactMap { givingBack($0, from: name, in: table) }
            let possible = returns.filter { !moving.contains($0.partition) && active[$0.partition] == nil }
            plan.moves += possible
            // After a brief maintenance the node still leads, although the broker has been asked for other leaders.
            let isAsked = leaderSteps.contains { situation.roster.name(of: $0.leader) == name }
            let isSettled = !isAsked && lateLeadersUntil <= situation.now
            if !isSettled { reviews.request(by: max(lateLeadersUntil, situation.now + configuration.stabilize)) }
            if returns.isEmpty, isSettled, !(formerlyLed + won).contains(where: { active[$0.id] != nil }) {
                for record in own { end(record, .done, "\(name) has its leaders back") }
            } else {
                basis.leavesOut = true
            }
        }
        return plan
    }

    /// Nil unless the node has displaced the partition's leader during its restart.
    private func givingBack(_ partition: Partition, from name: String, in table: ReplicaTable) -> Move? {
        guard let former = situation.diagnosis(of: partition.id, in: table).flatMap(situation.displacedLeader),
            situation.roster.standing(of: former).canTake
        else { return nil }
        return returning(
            partition, to: situation.roster.name(of: former), because: "\(name) took over during its restart", in: table
        )
    }

    /// Nil if the node leads the partition, or is not to lead it.
    private func returning(_ partition: Partition, to name: String, because text: String, in table: ReplicaTable)
        -> Move?
    {
        guard partition.replicas.first != name, let id = situation.roster.id(named: name),
            let diagnosis = situation.diagnosis(of: partition.id, in: table),
            !situation.lastToLead(of: diagnosis).contains(id),
            !situation.refusedTargets.refusesLead(of: partition.id, to: id)
        else { return nil }
        var move = Move(
            partition: partition.id, class: .leader, add: [], remove: [], leaderBefore: partition.replicas.first,
            leaderAfter: name, bytes: partition.bytes,
            reasons: [MoveReasonCode.leaderReturns.reason(text)])
        move.cause = .leadership
        return isAdoptable(move) ? move : nil
    }
}

extension Move {
    /// How much longer than usual the broker may refuse the move before it is given up. A broker that has just started
    /// may not reach all others yet, and a return that is given up is never tried again.
    var patienceWithRefusals: Nanoseconds {
        reasons.first.flatMap(MoveReasonCode.init(of:)) == .leaderReturns ? .seconds(45) : 0
    }
}
