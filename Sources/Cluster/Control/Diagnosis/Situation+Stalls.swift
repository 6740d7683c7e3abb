import Placement
import SWIM

extension Situation {
    private struct Finding {
        var partitions: NameList = NameList([])
        /// When the first of them is rebuilt; nil if none is.
        var rebuiltAt: Instant?
        /// The leader that may as well be the cause.
        var leader: MemberID?
    }

    /// The holds for replicas that make no progress: one for each node and cause.
    var stalls: [Hold] {
        var stalled: [MemberID: Finding] = [:]
        var starving: [MemberID: Finding] = [:]
        var unmeasured: [MemberID: Finding] = [:]
        var doubtful: [MemberID: Finding] = [:]
        for partition in diagnoses.withProgress {
            let name = partition.id.description
            if let leader = partition.group.leader, partition.progress.contains(where: { $0.state == .starved }) {
                starving[leader, default: Finding()].partitions.append(name)
            }
            for progress in partition.progress {
                if progress.state == .unmeasured {
                    unmeasured[progress.member, default: Finding()].partitions.append(name)
                }
                guard progress.hasFailed(for: min(configuration.stabilize, configuration.stallPatience), at: now) else {
                    continue
                }
                if diagnoses.flows.isCauseUnknown(of: progress, in: partition) {
                    doubtful[progress.member, default: Finding(leader: partition.group.leader)].partitions.append(name)
                    continue
                }
                var finding = stalled[progress.member] ?? Finding()
                finding.partitions.append(name)
                finding.rebuiltAt = Instant.earlier(finding.rebuiltAt, rebuildTime(of: progress, in: partition))
                stalled[progress.member] = finding
            }
        }
        guard !stalled.isEmpty || !starving.isEmpty || !unmeasured.isEmpty || !doubtful.isEmpty else { return [] }
        return roster.entries.flatMap { entry -> [Hold] in
            [
                starving[entry.id].map { .starving(name: entry.name, partitions: $0.partitions) },
                stalled[entry.id].map { .stalled(name: entry.name, partitions: $0.partitions, until: $0.rebuiltAt) },
                unmeasured[entry.id].map { .unmeasured(name: entry.name, partitions: $0.partitions) },
                doubtful[entry.id].map { hold(forDoubtful: $0, on: entry.name) },
            ].compactMap(\.self)
        }
    }

    private func hold(forDoubtful finding: Finding, on name: String) -> Hold {
        .stalledLink(name: name, leader: finding.leader.map(roster.name) ?? "", partitions: finding.partitions)
    }

    private func rebuildTime(of progress: ReplicaProgress, in partition: Diagnosis) -> Instant? {
        guard act != .never, partition.replicationFactor > 0, partition.standing.canDecide,
            let time = progress.time(ofReaching: configuration.rebuildDelay(of: progress))
        else { return nil }
        return time > now ? time : nil
    }
}
