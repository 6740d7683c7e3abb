/// What the stop of one of its members does to a group.
enum StopHarm: Equatable {
    /// Nothing, once another member leads.
    case none
    /// Too few others are in sync now. Waiting may end that.
    case endangers
    /// The group has no other member, so it was never meant to outlast a stop.
    case interrupts
    /// Most of its members stop, and it is only in memory, so its messages are lost.
    case loses
    /// Too few members are left for writes, even if all others are in sync.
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
    /// Even where groups do not vote, a stop waits until a majority would stay in sync. Only if the operator stops several
    /// nodes on purpose, and the broker tells its minimum, fewer are enough. With four replicas and a minimum of two, one
    /// node can stop once the other three are in sync, two once the other two are, and three only with an outage.
    ///
    /// - Parameters:
    ///   - others: the nodes that the operator stops at the same time. The group counts them as down already.
    ///   - isDown: whether the member's broker is known to be down.
    ///   - isVital: whether other groups stop working with this one.
    ///   - isVolatile: whether its messages are only in memory.
    func harm(
        ofStopping node: Node, with others: [Node] = [], isDown: Bool, isVital: Bool = false, isVolatile: Bool = false
    )
        -> StopHarm
    {
        // A member without a vote may get one before it stops.
        guard hasVote(node) else { return isDown || inSync >= (votes + 1).majority ? .none : .endangers }
        // A group that is being repaired has fewer voters than it should have.
        let size = max(votes, replicationFactor)
        let stopping = 1 + others.count { $0 != node && self[$0] != nil && hasVote($0) }
        // Without votes, the replicas that a reassignment is adding make no further replica necessary.
        let margin =
            voting == .none
            ? min(replicationFactor - (minInSync == nil ? 1 : stopping), replicationFactor.majority) : size.majority
        let (staying, atBest) = (without([node]).inSync, size - stopping)
        let needed = max(margin, minInSync ?? 0, 1)
        guard needed > atBest else {
            guard staying < needed else { return .none }
            return isDown ? .isDone : .endangers
        }
        // No waiting makes this stop safe.
        let wasMeantToLast = isVital || (size > 1 && (minInSync ?? 0) >= size) || stopping > 1
        guard !isDown else { return wasMeantToLast && staying >= atBest ? .none : .isDone }
        if isVolatile, stopping >= size.majority { return .loses }
        // It still keeps all its other replicas.
        if wasMeantToLast { return .stalls(isEndangered: staying < atBest) }
        // A group of two needs both.
        return size == 1 ? .interrupts : .stalls(isEndangered: false)
    }
}
