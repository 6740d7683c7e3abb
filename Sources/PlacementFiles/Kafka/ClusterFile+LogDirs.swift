import InputDiagnostics
import MusterText
import Placement

extension ClusterFile {
    /// Sets the sizes of partitions, and notes failed disks and the data of other partitions.
    ///
    /// - Throws: if the list has none of this cluster's partitions.
    package mutating func adopt(_ directories: KafkaLogDirs, file: String) throws(ClusterFileError) {
        let live = Set(nodes.filter { $0.state != .dead }.map(\.id))
        let brokers = directories.brokers.filter { live.contains($0.id) }
        noteFailedDisks(of: brokers.filter { !$0.failedDisks.isEmpty }, listed: directories.sizes)
        noteOtherData(on: brokers)
        var missing: [PartitionID] = []
        for index in partitions.indices {
            if let size = directories.sizes[partitions[index].id] {
                partitions[index].bytes = size
            } else {
                missing.append(partitions[index].id)
            }
        }
        guard let first = missing.first else { return }
        guard missing.count < partitions.count || !lostReplicas.isEmpty else {
            throw ClusterFileError(file: file, message: "has no partition of this cluster")
        }
        let more = missing.count > 1 ? " and \(missing.count - 1) more" : ""
        warnings.append(
            Reason(rule: "unknown-size", text: "the size of \(first)\(more) is not known, and counts as 0"))
    }

    /// Kafka lists no replica of a failed disk. So the lost ones are those that the broker's other disks do not have.
    private mutating func noteFailedDisks(of brokers: [KafkaLogDirs.Broker], listed: [PartitionID: UInt64]) {
        guard !brokers.isEmpty else { return }
        let topics = Set(listed.keys.map(\.topic))
        for broker in brokers {
            let working = Set(broker.replicas.filter { !$0.isFuture }.map(\.partition))
            var count = 0
            for partition in partitions where partition.replicas.contains(broker.id) && !working.contains(partition.id)
            {
                let condition = conditions[partition.id] ?? PartitionCondition()
                let isOut = condition.isLeaderless || condition.inSync?.contains(broker.id) == false
                // The list may have been made for some topics only.
                guard topics.contains(partition.id.topic) || isOut || condition.eligible.contains(broker.id) else {
                    continue
                }
                lostReplicas[partition.id, default: []].append(broker.id)
                count += 1
            }
            failedDisks[broker.id] = broker.failedDisks
            let disks = broker.failedDisks.map(\.legible).listed(most: 3)
            warnings.append(
                Reason(
                    rule: "failed-disk",
                    text:
                        "broker \(broker.id) has lost \(disks) with \(count) of these replicas, which count as missing; "
                        + "it gets no new replicas. Replace the disk, and restart the broker"))
        }
        followElections()
    }

    /// Counts what the brokers hold beside their replicas of this cluster's partitions.
    private mutating func noteOtherData(on brokers: [KafkaLogDirs.Broker]) {
        let holders = Dictionary(partitions.map { ($0.id, $0.replicas) }, uniquingKeysWith: { first, _ in first })
        for broker in brokers {
            // The plan assumes that moves between brokers and between disks are complete.
            for replica in broker.replicas
            where !replica.isFuture && holders[replica.partition]?.contains(broker.id) != true
                && conditions[replica.partition]?.isBeingReassigned != true && replica.size > 0
            {
                let (sum, overflows) = otherBytes[broker.id, default: 0].addingReportingOverflow(replica.size)
                otherBytes[broker.id] = overflows ? .max : sum
            }
        }
        let amounts = brokers.compactMap { broker in otherBytes[broker.id].map { "\(broker.id) (\($0) bytes)" } }
        guard !amounts.isEmpty else { return }
        warnings.append(
            Reason(
                rule: "other-data",
                text: "these brokers also hold replicas that are not described: \(amounts.listed(most: 5)); "
                    + "that data is subtracted from their capacities, and is not balanced"))
    }
}
