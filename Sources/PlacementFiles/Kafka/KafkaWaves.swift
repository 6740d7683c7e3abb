package import Placement

/// A plan as files for `kafka-reassign-partitions --execute`: one for each wave, and one that undoes it.
///
/// Kafka rejects a file that names a missing broker, and a shorter list of replicas would lower the replication factor.
/// So a partition that would keep a dead broker, because no other broker can replace it, is left out. Kafka elects a
/// live leader for it by itself, and the broker may return.
package struct KafkaWaves: Sendable {
    /// The replicas of some partitions after a wave, and after its rollback.
    package struct Wave: Hashable, Sendable {
        /// From 1, as in the plan. A wave without any change for Kafka is left out.
        package var number: Int
        package var reassignment: KafkaReassignment
        /// The brokers that held each partition. A dead one is replaced by a broker that the plan has added.
        package var rollback: KafkaReassignment
    }

    package private(set) var waves: [Wave] = []
    /// The partitions that the plan changes and these files do not, each with the dead brokers that it would keep.
    package private(set) var leftOut: [(partition: PartitionID, dead: [String])] = []
    /// All waves in one file.
    package let whole: KafkaReassignment

    /// - Throws: if a node's id is no integer.
    package init(_ result: PlanResult) throws(ClusterFileError) {
        var before: [PartitionID: Partition] = [:]
        for partition in result.cluster.partitions { before[partition.id] = partition }
        let dead = Set(result.cluster.nodes.filter { $0.state == .dead }.map(\.id))
        for (index, moves) in result.waves.waves.enumerated() {
            var (new, old): ([Partition], [Partition]) = ([], [])
            for move in moves {
                guard let partition = before[move.partition] else { continue }
                let dead = result.cluster.lostReplicas[move.partition].map { dead.union($0) } ?? dead
                var planned = partition
                planned.apply(move)
                let kept = planned.replicas.filter(dead.contains)
                planned.replicas.removeAll(where: dead.contains)
                guard kept.isEmpty || planned.replicas.count >= partition.replicas.count else {
                    leftOut.append((partition.id, kept))
                    continue
                }
                new.append(planned)
                if let back = Self.wayBack(from: planned, to: partition, without: dead) { old.append(back) }
            }
            if new.isEmpty { continue }
            waves.append(
                Wave(number: index + 1, reassignment: try KafkaReassignment(new), rollback: try KafkaReassignment(old)))
        }
        var whole = try KafkaReassignment([])
        for wave in waves { whole.partitions += wave.reassignment.partitions }
        self.whole = whole
    }

    /// The live brokers that held a partition. For each dead one, a broker that the plan has added stays, because a
    /// rollback must not lower the number of replicas. Nil if no broker held the partition.
    private static func wayBack(
        from planned: Partition, to partition: Partition, without dead: Set<String>
    ) -> Partition? {
        var back = partition
        back.replicas.removeAll(where: dead.contains)
        let others = planned.replicas.filter { !partition.replicas.contains($0) }
        back.replicas += others.prefix(partition.replicas.count - back.replicas.count)
        return back.replicas.isEmpty ? nil : back
    }

    /// One line about the partitions that are left out; nil if there are none.
    package var omission: String? {
        guard !leftOut.isEmpty else { return nil }
        let shown = leftOut.prefix(10).map { "\($0.partition) (\($0.dead.joined(separator: ", ")))" }
        let more = leftOut.count > shown.count ? " and \(leftOut.count - shown.count) more" : ""
        return "these partitions are left out of Kafka's files, because too few live brokers can replace the dead ones "
            + "in parentheses: "
            + shown.joined(separator: ", ") + more + "; Kafka elects a live leader by itself"
    }
}
