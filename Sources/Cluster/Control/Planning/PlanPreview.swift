package import Placement
import SWIM

/// What agents would move next in a cluster that has none yet.
///
/// A coordinator plans from a ``PolledCluster``, with the code that it runs in an agent.
package struct PlanPreview {
    /// How much of a node's room balancing leaves free, in thousandths.
    package static let balanceReserve = Coordinator.balanceReserve

    /// The repairs, if any are needed. Otherwise the balancing that agents would propose.
    package let plan: Plan
    /// Why agents would wait for an operator first.
    package let holds: [Reason]

    /// - Parameter traffic: the bytes that are written to a partition per second.
    /// - Throws: `PlacementError` if the look contradicts itself.
    package init(
        _ look: Look, brokers: [ClusterPoll.Broker], traffic: (PartitionID) -> UInt64?,
        configuration: ClusterConfiguration
    ) throws(PlacementError) {
        let start = Instant(nanoseconds: 0)
        var coordinator = Coordinator(epoch: 1, configuration: configuration, at: start)
        var cluster = PolledCluster(configuration, changeTimeout: 0)
        let poll = ClusterPoll(look, brokers: brokers)
        _ = cluster.take(poll.changes(since: nil), traffic: traffic, beganAt: start, at: start)
        let table = cluster.table
        coordinator.situation.update(to: Roster(cluster.members), in: table)
        coordinator.situation.requirements = look.groups.compactMap(TagRequirement.init)
        coordinator.situation.quotas = Quotas(look.rules.limits, usages: look.groups.compactMap(Quotas.Usage.init))
        // By then the missing nodes are given up.
        _ = coordinator.situation.advance(to: start + configuration.recoverAfter + configuration.reportPatience)
        coordinator.situation.diagnose(table)
        coordinator.showStranded()
        coordinator.review(in: table)
        holds = coordinator.situation.brakes(hasQuorum: true).map(\.reason)
        plan = try coordinator.nextMoves(in: table)
    }
}

extension Coordinator {
    /// The moves of the target, or else those of the proposal, as a plan.
    fileprivate func nextMoves(in table: ReplicaTable) throws(PlacementError) -> Plan {
        var plan = try plan(basis, for: [])
        let moves = targetMoves(in: table)
        plan.moves = moves.isEmpty ? approvals.proposal?.changes.map(\.move) ?? [] : moves
        (plan.refused, plan.lowerBound) = (publishedRefusals, target.lowerBound)
        return plan
    }

    /// All moves of the target, as the broker would make them.
    func targetMoves(in table: ReplicaTable) -> [Move] {
        (target.goals + target.backlog).map { goal in
            var move: Move = goal.move
            // The planner knows neither a replica on a failed disk, nor a change of the broker that is given up.
            guard let partition = situation.diagnosis(of: goal.partition, in: table) else { return move }
            let (upcoming, group) = (partition.upcomingVoters, partition.group)
            let (before, after) = (upcoming.isEmpty ? group.voters : upcoming, goal.change.target)
            move.remove = before.filter { !after.contains($0) }.map(situation.roster.name)
            move.add = after.filter { !before.contains($0) }.map(situation.roster.name)
            return move
        }
    }
}
