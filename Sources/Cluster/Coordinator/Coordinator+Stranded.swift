import Placement
import SWIM

extension Coordinator {
    /// Finds the groups that lost their majority for good, whether or not a plan is made now, and shows them.
    ///
    /// Such a group cannot be changed, so no move shows that anything is wrong with it. A voter counts as lost once its
    /// node is given up, or once its broker has not reported the replica for as long.
    ///
    /// - Complexity: O(partitions)
    mutating func noteStranded(in table: ReplicaTable) {
        let (roster, now) = (situation.roster, situation.now)
        var isLost = [Bool](repeating: false, count: roster.entries.count)
        var expires: Instant?
        for (number, entry) in roster.entries.enumerated() {
            guard let until = situation.recoverAt(entry) else { continue }
            isLost[number] = until <= now
            if until > now { expires = expires.map { min($0, until) } ?? until }
        }
        strandedExpire = expires
        let lost = roster.entries.indices.filter { isLost[$0] }.map { roster.entries[$0].id }

        var found: [Refusal] = []
        for number in table.order where !lost.isEmpty {
            let row = table.rows[Int(number)]
            guard row.replicationFactor > 0, let group = situation.group(of: row),
                group.voters.contains(where: { lost.contains($0) })
            else { continue }
            let left = group.voters.count { !lost.contains($0) && !situation.absent.isLost(row.id, at: $0) }
            if left < row.voting.quorum(of: group.voters.count) {
                found.append(Coordinator.withoutMajority(row.id, present: left, voters: group.voters.count))
            }
        }
        guard found != stranded else { return }
        stranded = found
        let refused = publishable(plannedRefusals)
        guard refused != target.refused else { return }
        target.refused = refused
        target.generation = max(1, target.generation)
        arePlanPagesNew = true
        haveMovesChanged = true
    }

    /// The refusals of a plan and those of stranded groups, in the order of their partitions, one for each.
    func publishable(_ planned: [Refusal]) -> [Refusal] {
        Coordinator.merged(planned.map(advised), with: stranded)
    }

    /// The planner's refusal, with what an operator can do if the last replicas are lost.
    private func advised(_ refusal: Refusal) -> Refusal {
        guard refusal.reason.rule == "no-live-replica", let partition = basis.partition(refusal.partition) else {
            return refusal
        }
        return Refusal(
            refusal.partition, refusal.reason.rule,
            "no live node has a replica: start one of these nodes, or give them up with 'muster remove', delete the topic "
                + "everywhere and declare it again, empty: "
                + partition.replicas.joined(separator: ", "))
    }

    /// Refusals, and those of other partitions, in the order of the partitions. Only the first ``mostRefusals`` are
    /// kept.
    static func merged(_ refusals: [Refusal], with others: [Refusal] = []) -> [Refusal] {
        let told = Set(refusals.map(\.partition))
        let all = refusals + others.filter { !told.contains($0.partition) }
        return Array(all.sorted { $0.partition < $1.partition }.prefix(mostRefusals))
    }

    /// Why a partition that no member reports is not created.
    static func withoutReplicas(_ partition: PartitionID) -> Refusal {
        Refusal(
            partition, "replicas-lost",
            "\(partition) exists, but no present member holds it: start one that does; if its data is lost for good, delete "
                + "its topic everywhere and declare it again, empty")
    }

    /// Why a group that has its majority has no leader, and so cannot be changed.
    static func withoutHeir(_ partition: PartitionID, gone: [String]) -> Refusal {
        Refusal(
            partition, "no-complete-replica",
            "no present voter of \(partition) holds everything: it waits for \(gone.joined(separator: " or "))")
    }

    static let withoutMajorityRule = "group-without-majority"

    /// Why a group cannot be changed.
    static func withoutMajority(_ partition: PartitionID, present: Int, voters: Int) -> Refusal {
        // A group that does not vote needs a replica in sync instead.
        let lack = 2 * present > voters ? "a replica in sync" : "a majority"
        return Refusal(
            partition, withoutMajorityRule,
            "\(present) of \(voters) voters of \(partition) are present: without \(lack), the group cannot change")
    }
}

extension Refusal {
    init(_ partition: PartitionID, _ rule: String, _ text: String) {
        self.init(partition: partition, reason: Reason(rule: rule, text: text))
    }
}
