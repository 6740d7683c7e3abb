import Placement
import SWIM

/// Nodes that have failed to copy a replica get no others for a while.
extension Coordinator {
    /// Notes a failed copy, so that other members get the next ones for a while.
    mutating func noteFailedCopy(by member: MemberID, of partition: PartitionID) {
        outbox.add(Outbox.CopyFailure(member: member, partition: partition))
    }

    /// Keeps a node on probation until the replicas that have stalled on it are replaced, so that the repair looks
    /// elsewhere, and no rebalance follows it. Returns whether there was any news.
    mutating func noteStalledReplicas() -> Bool {
        guard !isOnlyWatching else { return false }
        var isNews: Bool = false
        for (id, partition) in stalledReplicas + unrepairedReplicas {
            guard let entry = situation.roster[id] else { continue }
            let left: Nanoseconds =
                situation.hasFailed(entry) ? (entry.probation?.until ?? situation.now) - situation.now : 0
            guard left <= configuration.copyPause - configuration.stallAfter / 2 else { continue }
            noteFailedCopy(by: id, of: partition)
            situation.roster.noteFailedCopy(of: partition, by: id, pause: configuration.copyPause, at: situation.now)
            isNews = true
        }
        return isNews
    }

    private var stalledReplicas: [(member: MemberID, partition: PartitionID)] {
        situation.diagnoses.withProgress.flatMap { partition in
            partition.progress.filter { $0.state == .stalled && partition[$0.member]?.condition == .failed }
                .filter { !situation.diagnoses.flows.isCauseUnknown(of: $0, in: partition) }
                .map { ($0.member, partition.id) }
        }
    }

    /// The replicas of nodes on probation that repairs are replacing. The broker may have removed them already.
    private var unrepairedReplicas: [(member: MemberID, partition: PartitionID)] {
        situation.roster.entries.compactMap { entry in
            guard let failed = situation.probation(of: entry)?.failedCopy else { return nil }
            let isRepairing: Bool = target.goals.indices.contains { index in
                target.goals[index].lane == .recovery && target.goals[index].isActive
                    && !target.goals[index].change.target.contains(entry.id)
                    && (target.goals[index].partition == failed
                        || target.goals[index].transfer?.formerVoters.contains(entry.id) == true)
            }
            return isRepairing ? (entry.id, failed) : nil
        }
    }
}
