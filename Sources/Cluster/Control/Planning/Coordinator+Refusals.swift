import Placement
import SWIM

/// Why partitions cannot be changed, for `status`.
extension Coordinator {
    /// Publishes the stranded partitions, whether or not a plan is made now. No move shows that anything is wrong with
    /// them.
    mutating func showStranded() {
        let found = situation.diagnoses.stranded(atMost: Coordinator.mostRefusals).compactMap(refusal(of:))
        guard unplaced.noteStranded(found) else { return }
        let refused = publishedRefusals
        guard refused != target.refused else { return }
        target.refused = refused
        target.generation = max(1, target.generation)
        publisher.notePlan(.all)
    }

    /// Why a partition cannot be changed; nil if it can.
    func refusal(of partition: Diagnosis) -> Refusal? {
        let (id, voters) = (partition.id, partition.voters)
        switch partition.need {
        case .stranded(let count), .awaitQuorum(let count):
            // A group that does not vote needs a replica in sync instead.
            let lack = 2 * count > voters.count ? "an in-sync replica" : "a quorum"
            return Refusal(
                id, .groupWithoutMajority,
                "\(count) of \(voters.count) voting replicas of \(id) are live: without \(lack), the group cannot change"
            )
        case .awaitLeader:
            let gone = voters.filter(\.isNodeLost).map { situation.roster.name(of: $0.id) }
            return Refusal(
                id, .noCompleteReplica,
                "no live replica of \(id) has all the data: waiting for \(gone.joined(separator: " or "))")
        case .resolveDuplicate(let rivals):
            let sides = [partition.group.voters, rivals].map { NameList($0.map(situation.roster.name)).text }
            return Refusal(
                id, .createdTwice,
                "\(id) exists twice, on \(sides[0]) and on \(sides[1]): delete one set with the broker's tools")
        case .followBroker, .repair, .none:
            guard partition.awaitsHolder, let copies = partition.soleCopies else { return nil }
            let holders = NameList(copies.holders.map(situation.roster.name)).text
            let data = copies.descriptions(in: id).joined(separator: ", ")
            return Refusal(id, .dataLoss, "waiting for \(holders), because its replacement would erase \(data)")
        }
    }

    /// The refusals of a plan and those of stranded groups, in the order of their partitions, one for each.
    var publishedRefusals: [Refusal] {
        Coordinator.merged(unplaced.planned.map(advised), with: unplaced.stranded)
    }

    /// The planner's refusal, with what an operator can do if the last replicas are lost.
    private func advised(_ refusal: Refusal) -> Refusal {
        guard refusal.code == .noLiveReplica, let partition = basis.partition(refusal.partition) else {
            return refusal
        }
        // A broker with an adapter has its own recovery, which the remedies name.
        let restart = ", or run 'muster remove' for them, delete the topic everywhere and declare it again empty"
        return Refusal(
            refusal.partition, .noLiveReplica,
            "no live node has a replica: start one of these nodes\(situation.usesAdapter ? "" : restart): "
                + partition.replicas.joined(separator: ", "))
    }

    /// Refusals, and those of other partitions, in the order of the partitions. Only the first ``mostRefusals`` are
    /// kept.
    static func merged(_ refusals: [Refusal], with others: [Refusal] = []) -> [Refusal] {
        let told = Set(refusals.map(\.partition))
        let all = refusals + others.filter { !told.contains($0.partition) }
        return Array(all.sorted { $0.partition < $1.partition }.prefix(mostRefusals))
    }
}
