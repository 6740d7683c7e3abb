import Placement
import SWIM

extension PlanView {
    /// Works out what is left besides ``moves``, and how long all of it takes.
    ///
    /// A plan has only so many moves, and its pages take a while to arrive. But a node that is emptied or gone loses all
    /// its replicas.
    ///
    /// - Complexity: O(moves + members)
    mutating func estimate(
        among members: [MemberView], _ parts: [MemberID: PartitionPlaces.Part], voting: ReplicaReport.Voting,
        _ configuration: ClusterConfiguration
    ) {
        let open = moves.indices.filter { !moves[$0].state.isOver }
        var removals: [String: Int] = [:]
        for index in open {
            for name in moves[index].move.remove { removals[name, default: 0] += 1 }
        }
        let held = members.reduce(0) { sum, node in
            let isEmptied = node.scheduling.isLeaving || node.isBrokerAbsent || !node.member.state.isPresent
            guard isEmptied, let listed = removals[node.member.name] else { return sum }
            return sum + max(0, (parts[node.member.id]?.replicas ?? 0) - listed)
        }
        // A short plan lists all moves, and arrives at once.
        let isWhole = moves.count <= configuration.scale.longPlan
        // Moves that are over may not show in the partitions yet.
        unlisted = max(0, held - refused.count - (isWhole ? moves.count - open.count : 0))
        overhead = MoveTime.overhead(
            of: open.lazy.map { [moves] in moves[$0].move }, and: unlisted, voting: voting, configuration)
    }
}
