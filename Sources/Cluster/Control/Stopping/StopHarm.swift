import SWIM

/// What the stop of one of its members does to a group.
enum StopHarm: Equatable {
    /// Nothing, once another member leads.
    case none
    /// Too few others are in sync now. Waiting may end that.
    case endangers
    /// The group has no other member, so it was never meant to outlast a stop.
    case interrupts
    /// The same, and it is only in memory, so its messages are lost.
    case loses
    /// The group needs all its members for writes.
    ///
    /// - Parameter isEndangered: whether another member is missing, too.
    case stalls(isEndangered: Bool)
    /// The member's broker is down already, and the group cannot do without it.
    case isDone

    var isEndangered: Bool { self == .endangers || self == .stalls(isEndangered: true) }
}

extension GroupStanding {
    /// What the stop of a member does to the group.
    ///
    /// Even where groups do not vote, a stop leaves a majority in sync: the broker may not tell its minimum.
    ///
    /// - Parameters:
    ///   - isDown: whether the member's broker is known to be down.
    ///   - isVital: whether other groups stop working with this one.
    ///   - isVolatile: whether its messages are only in memory.
    func harm(ofStopping node: Node, isDown: Bool, isVital: Bool = false, isVolatile: Bool = false) -> StopHarm {
        // A group that is being repaired has fewer voters than it should have.
        let size = max(DiagnosisMutant.overlooksAbsentVoters.isActive ? 0 : voters.count, replicationFactor)
        // Without votes, the replicas that a reassignment is adding make no further replica necessary.
        let factor = DiagnosisMutant.countsJoinersForStops.isActive ? size : replicationFactor
        let margin = voting == .none ? min(factor - 1, factor.majority) : size.majority
        let staying = without([node]).inSync
        let wasMeantToLast = isVital || (size > 1 && (minInSync ?? 0) >= size)
        let needed = max(margin, minInSync ?? 0, 1)
        guard needed < size else {
            guard wasMeantToLast, !DiagnosisMutant.stopsTheLastQuorum.isActive else {
                if isDown { return .interrupts }
                // A group of two needs both. No waiting makes that better.
                if size > 1, !wasMeantToLast, !DiagnosisMutant.stopsPairs.isActive {
                    return .stalls(isEndangered: false)
                }
                return isVolatile && !DiagnosisMutant.stopsMemories.isActive ? .loses : .interrupts
            }
            guard !isDown else { return staying < size - 1 ? .isDone : .none }
            // It still keeps all its other replicas.
            return .stalls(isEndangered: staying < size - 1)
        }
        guard staying < needed, !DiagnosisMutant.stopsWithoutMajority.isActive else { return .none }
        return isDown ? .isDone : .endangers
    }
}
