package import Placement

/// Why a node does not restart in the same round as some others.
///
/// A round takes at most one replica of each partition, even if the partition could do without two. So no partition is
/// weaker than in a roll that takes one node at a time. The broker's quorum and Muster's voters only keep their majority.
package enum RollConflict: Hashable, Sendable {
    /// These partitions have a replica on the node, and one on another node of the round.
    case partitions([PartitionID])
    /// These groups would have too few members in sync.
    case watched([WatchedGroup.ID])
    /// Muster's voters would lose their majority.
    case voters
}

extension StopAnswer {
    /// Why a roll does not restart the node together with the others that the question has named; nil if it may.
    package var conflict: RollConflict? {
        if !shared.isEmpty { return .partitions(shared) }
        if !sharedWatched.isEmpty { return .watched(sharedWatched) }
        return isVoterTooMany ? .voters : nil
    }
}
