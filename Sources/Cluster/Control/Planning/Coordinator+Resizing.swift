import Placement
import SWIM

/// Gives partitions the number of replicas that an operator has ordered. The planner finds the places of further ones.
extension Coordinator {
    /// Ends the orders whose partitions all have their number.
    ///
    /// - Complexity: O(partitions) while any applies.
    mutating func endResizes(in table: ReplicaTable) {
        let (resizes, active) = (Resizes(situation.directives), target.active)
        guard !resizes.records.isEmpty else { return }
        var open = resizes.records.map { _ in false }
        for number in table.order {
            let row = table.rows[Int(number)]
            guard let record = resizes.record(for: row),
                row.replicationFactor != record.resize?.replicas || active[row.id] != nil
                    || situation.diagnoses[Int(number)]?.voters.count != row.replicationFactor,
                let place = resizes.records.firstIndex(where: { $0.subject == record.subject })
            else { continue }
            open[place] = true
        }
        for (record, isOpen) in zip(resizes.records, open) where !isOpen {
            end(record, .done, "the replication factor is reached")
        }
    }

    /// The members that a partition keeps if it is to have fewer.
    ///
    /// First go those that are not in sync or are being emptied, then those that share a rack, then those that an
    /// interrupted move was to remove. The leader stays if it can.
    ///
    /// - Parameter dropped: how many replicas each node loses by the partitions before. Of equal nodes the fullest loses.
    func kept(
        _ count: Int, of members: [MemberID], _ partition: Diagnosis, in table: ReplicaTable,
        dropped: inout [MemberID: Int]
    ) -> [MemberID] {
        let (roster, leader) = (situation.roster, situation.leader(of: partition))
        var kept = members
        func rank(_ id: MemberID) -> (Int, Int, Int, Int, Int) {
            let isWell = partition.isInSync(id) && !situation.diagnoses[node: id].isEmptied
            let own = roster.rack(of: id) ?? []
            let crowd = kept.reduce(0) { $0 + ($1 == id ? 0 : own.sharedDomains(with: roster.rack(of: $1) ?? [])) }
            return (
                isWell ? 0 : partition.isAnswering(id) ? 1 : 2, crowd,
                partition.surplusVoters.contains(id) ? 1 : 0, id == leader ? 0 : 1,
                (table.held[id] ?? 0) - (dropped[id] ?? 0)
            )
        }
        while kept.count > count, let going = kept.max(by: { rank($0) < rank($1) }) {
            kept.removeAll { $0 == going }
            dropped[going, default: 0] += 1
        }
        return kept
    }

    static func reason(forResizingTo replicas: Int) -> Reason {
        MoveReasonCode.resized.reason("an operator requested \(replicas) replica\(replicas == 1 ? "" : "s")")
    }
}
