import Placement
import SWIM

/// Moves that were given up after a new member had joined, so that their groups have a member too many.
///
/// Muster finishes or undoes these unasked. Any other extra member may be an operator's wish.
struct HalfMoves: Codable {
    /// In the order of their partitions, one for each.
    private var moves: [Move] = []

    /// Notes a move that has ended without reaching its goal.
    mutating func note(_ move: Move) {
        guard !move.add.isEmpty, !Mutant.leavesHalfMoves.isActive else { return }
        let place = moves.partitioningIndex { $0.partition >= move.partition }
        let isKnown = place < moves.count && moves[place].partition == move.partition
        moves.replaceSubrange(place..<place + (isKnown ? 1 : 0), with: [move])
    }

    /// Forgets the moves whose groups are gone, or have no member too many.
    mutating func forgetSettled(in table: ReplicaTable, _ situation: Situation) {
        moves.removeAll { move in
            guard let row = table.row(of: move.partition), let group = situation.group(of: row) else { return true }
            return group.voters.count <= row.replicationFactor
        }
    }

    /// The voters that a group keeps: a new member stays only if it holds everything.
    func kept(of voters: [MemberID], in partition: PartitionID, factor: Int, _ health: GroupHealth, _ roster: Roster)
        -> [MemberID]
    {
        let place = moves.partitioningIndex { $0.partition >= partition }
        guard voters.count > factor, place < moves.count, moves[place].partition == partition else { return voters }
        let added = voters.filter { moves[place].add.contains(roster.name(of: $0)) }
        let leaving = voters.filter { moves[place].remove.contains(roster.name(of: $0)) }
        let extra = (added.filter { health[$0] != .caughtUp } + leaving).prefix(voters.count - factor)
        return voters.filter { !extra.contains($0) }
    }
}
