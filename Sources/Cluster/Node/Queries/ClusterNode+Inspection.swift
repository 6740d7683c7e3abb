package import Placement
package import SWIM

extension ClusterNode {
    /// The plan that this node carries out, if it coordinates: its epoch, and how many plans the node has made in that
    /// epoch.
    ///
    /// Cheaper than a view, for watching many nodes.
    package var planStamp: (epoch: UInt64, generation: UInt64)? {
        guard let epoch = coordinator?.epoch, let generation = coordinator?.target.generation else { return nil }
        return (epoch, generation)
    }

    /// The settings in force, and the last look at the broker if that does not know Muster.
    package var setup: (configuration: ClusterConfiguration, look: Look?) { (configuration, polledBroker?.look) }

    /// Whether this node coordinates, and has heard from a majority of the voters recently enough to act.
    package func hasMajority(at now: Instant) -> Bool { election.candidate.hasQuorum(at: now) }

    /// What this node knows about a partition; nil if it has not heard of it. This is cheaper than a view, too.
    package func partition(_ id: PartitionID) -> PartitionView? {
        replication.state.partitions.row(of: id).map { partitionSurvey.view(of: $0) }
    }

    /// Every member as a plan would see it now. The coordinator uses its own situation. Another node works one out in
    /// the same way, from the data that has reached it.
    ///
    /// - Parameter holds: what the coordinator publishes as held, for the reasons.
    /// - Complexity: O(members × directives + replicas)
    package func plannerNodes(holds: [HoldView], at now: Instant) -> [PlannerNode] {
        let moves = publishedMoves ?? []
        var situation = coordinator?.situation ?? Situation(configuration, at: now)
        if coordinator == nil {
            situation.directives = orders.directives
            let (state, observations) = (replication.state, observer.voterObservations)
            let members = situation.members(in: membership, state, observations, observer.records)
            situation.update(members: members, from: state, observations)
        }
        situation.now = now
        let targets = moves.filter { $0.state != .waiting && !$0.state.isOver }.flatMap(\.move.add)
        return situation.plannerNodes(targets: targets, holds: holds)
    }

    /// The first of some partitions whose stored diagnosis differs from a fresh one, if this node coordinates.
    ///
    /// - Parameter turn: selects the partitions if there are many.
    package func outdatedDiagnosis(turn: Int) -> PartitionID? {
        guard var situation = coordinator?.situation, let time = situation.diagnoses.updated?.at else { return nil }
        situation.now = time
        let table = replication.state.partitions
        let rows = (0..<min(64, table.rows.count)).map { (64 * turn + $0) % table.rows.count }
        return situation.diagnoses.firstOutdated(among: rows, in: table, by: situation.diagnoser).map {
            table.rows[$0].id
        }
    }

    /// How many moves at the end of its plan this node added when it last planned. The others continue from earlier
    /// plans.
    package var adoptedMoves: Int { coordinator?.target.adoptedCount ?? 0 }

    /// The partitions whose moves follow once the coordinator's plan has room for them.
    package var queuedPartitions: [PartitionID] { coordinator?.target.backlog.map(\.partition) ?? [] }

    /// Whether a rollback applies, as far as this node knows.
    package var isRollingBack: Bool { orders.directives.active(.flow)?.directive == .rollback }

    /// Whether this node has announced that it is about to stop.
    package var isAboutToStop: Bool { replication.state.attributes(of: local)?.stopping != nil }

    /// The last attributes that a member has published, as far as they have reached this node.
    package func publishedAttributes(of member: MemberID) -> NodeAttributes? {
        replication.state.attributes(of: member)
    }

    /// The holds that `status` shows, if this node coordinates. This is cheaper than a view.
    package var ownHolds: [Reason] { coordinator?.holds.map(\.reason) ?? [] }

    /// The directive that applies to a node, as far as this node knows; nil if there is none.
    package func order(for name: String, at now: Instant) -> Directive? { orders.directives.order(for: name, at: now) }

    /// What this node knows of each member's agent and broker.
    ///
    /// - Complexity: O(members)
    var nodeStandings: NodeStandings {
        NodeStandings(membership, replication.state, observer.voterObservations.agentless)
    }
}
