import Placement
import SWIM

/// Moves that were given up after a new member had joined, so that their groups have a member too many.
///
/// Muster finishes or undoes these unasked. Any other extra member may be an operator's wish.
struct HalfMoves: Codable {
    private struct Entry: Codable {
        var move: Move
        /// Until when the new member may still join, because an adapter has the change already.
        var until: Instant
    }

    /// In the order of their partitions, one for each.
    private var entries: [Entry] = []

    /// Notes a move that has ended without reaching its goal, or one that was to finish such a move.
    mutating func note(_ move: Move, mayJoinUntil until: Instant) {
        guard !move.add.isEmpty || move.cause == .unfinished, !Mutant.leavesHalfMoves.isActive else { return }
        let place = entries.partitioningIndex { $0.move.partition >= move.partition }
        let isKnown = place < entries.count && entries[place].move.partition == move.partition
        entries.replaceSubrange(place..<place + (isKnown ? 1 : 0), with: [Entry(move: move, until: until)])
    }

    /// Forgets the moves whose groups are gone, or have no member too many and get none.
    mutating func forgetSettled(in table: ReplicaTable, _ situation: Situation) {
        entries.removeAll { entry in
            guard let row = table.row(of: entry.move.partition), let group = situation.group(of: row) else {
                return true
            }
            return group.voters.count <= row.replicationFactor
                && (entry.until <= situation.now || Mutant.forgetsLateJoiners.isActive)
        }
    }

    /// The voters that a group keeps: a new member stays only if it holds everything.
    func kept(of voters: [MemberID], in partition: PartitionID, factor: Int, _ health: GroupHealth, _ roster: Roster)
        -> [MemberID]
    {
        let place = entries.partitioningIndex { $0.move.partition >= partition }
        guard voters.count > factor, place < entries.count, entries[place].move.partition == partition else {
            return voters
        }
        let added = voters.filter { entries[place].move.add.contains(roster.name(of: $0)) }
        guard !added.isEmpty || entries[place].move.add.isEmpty else { return voters }
        let leaving = voters.filter { entries[place].move.remove.contains(roster.name(of: $0)) }
        let extra = (added.filter { health[$0] != .caughtUp } + leaving).prefix(voters.count - factor)
        return voters.filter { !extra.contains($0) }
    }
}
