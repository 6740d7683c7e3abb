import Placement
import SWIM

extension ClusterNode {
    /// - Complexity: O(members), and O(partitions) while a member is stopped.
    package var partitionSurvey: PartitionSurvey {
        PartitionSurvey(table: replication.state.partitions, evidence: nodeStandings, nodes: nodesForReplicas)
    }

    /// How many nodes may hold replicas, including those that are expected to return.
    var nodesForReplicas: Int {
        var (count, stopped) = (0, [MemberID]())
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot), !membership.isRemoved(at: slot) else { continue }
            // The coordinator no longer counts it either.
            let isGone = member.state == .dead || member.state == .left
            if isGone, orders.directives.isConfirmed(member.id) { continue }
            if member.state != .left {
                count += 1
            } else if replication.state.hasFullReport(of: member.id) {
                stopped.append(member.id)
            }
        }
        // A stopped member counts while a group names it. That takes a scan, and matters only if nodes are short.
        let rows = replication.state.partitions.rows
        guard !stopped.isEmpty, rows.indices.contains(where: { rows[$0].replicationFactor > count }) else {
            return count + stopped.count
        }
        let evidence = nodeStandings
        let groups = rows.lazy.compactMap { evidence.group(of: $0) }
        return count + stopped.count { id in groups.contains { $0.voters.contains(id) || $0.learners.contains(id) } }
    }

    func isPresent(_ id: MemberID) -> Bool { membership.member(id)?.state.isPresent ?? false }
}
