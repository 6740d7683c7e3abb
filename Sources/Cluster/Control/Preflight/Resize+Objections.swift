import Placement
import SWIM

extension Resize {
    var isValid: Bool {
        PartitionID(topic: pattern, index: 0).isReplicable && (1...ReplicaPage.largestGroup).contains(replicas)
    }

    /// Why it is refused if it is invalid, or has no ``rows(in:)``.
    var objectionToItsWords: Reason {
        isValid
            ? ObjectionCode.unknownTopic.reason("no managed topic matches '\(pattern)'")
            : ObjectionCode.badTopics.reason("specify a topic and 1 to \(ReplicaPage.largestGroup) replicas")
    }

    /// The managed partitions that it covers, in order.
    func rows(in table: ReplicaTable) -> [ReplicaTable.Row] {
        table.order.map { table.rows[Int($0)] }.filter { $0.replicationFactor > 0 && covers($0.id.topic) }
    }

    /// Why these partitions cannot get its replication factor; nil if they can.
    ///
    /// - Parameter nodes: how many nodes may hold replicas.
    func objection(toChanging rows: [ReplicaTable.Row], among nodes: Int, _ evidence: some BrokerEvidence) -> Reason? {
        guard replicas <= nodes else {
            return ObjectionCode.fewNodes.reason("\(replicas) replicas need as many nodes, but there are only \(nodes)")
        }
        let lowered = rows.filter { $0.replicationFactor > replicas && ($0.isDeclared || !sweepsUp($0.id.topic)) }
        for row in lowered {
            guard let minimum = evidence.group(of: row).flatMap(row.minInSync(of:)), minimum > replicas else {
                continue
            }
            return ObjectionCode.belowMinimum.reason(
                "\(row.id.topic) needs \(minimum) in-sync replicas for writes: lower its min.insync.replicas first")
        }
        guard let first = lowered.first, !mayLower else { return nil }
        return ObjectionCode.lowersReplicas.reason(
            "this deletes replicas of \(lowered.map(\.id).summary), which has \(first.replicationFactor)")
    }
}
