package import Placement
package import SWIM

/// Whether a node can stop without any partition losing its leader or its majority in sync, and if not, why.
package struct StopAnswer: Hashable, Sendable {
    /// The partitions that the node leads and that another replica could lead.
    package var led: [PartitionID] = []
    /// The partitions that would have no majority in sync without the node.
    package var endangered: [PartitionID] = []
    /// Whether the first of them would fall below its broker's minimum.
    package var isBelowMinimum = false
    /// Partitions with so few replicas that they cannot do without the node. No waiting changes that.
    package var unprotected: [PartitionID] = []
    /// Partitions whose broker needs all replicas for writes, so that no stop can ever be safe.
    package var stalled: [PartitionID] = []
    /// Partitions that only the memory of the node holds.
    package var lost: [PartitionID] = []
    /// The partitions of which no other node has a replica in sync.
    package var onlyCopies: [PartitionID] = []
    /// The under-replicated partitions that would lose a replica in sync.
    var weakened: [PartitionID] = []
    /// Whether Muster lacks a voter, and needs this one for its majority.
    var isLastVoter = false
    /// Whether Muster's voters lose their majority, because other voters stop at the same time.
    var isVoterTooMany: Bool = false
    /// The partitions that also have a replica on a node that the operator stops at the same time.
    var shared: [PartitionID] = []
    /// The watched groups that cannot do without this node and such a node.
    var sharedWatched: [WatchedGroup.ID] = []
    /// The same as ``led``, ``endangered``, ``unprotected`` and ``stalled`` for the groups that Muster only watches.
    package var ledWatched: [WatchedGroup.ID] = []
    package var endangeredWatched: [WatchedGroup.ID] = []
    package var unprotectedWatched: [WatchedGroup.ID] = []
    package var stalledWatched: [WatchedGroup.ID] = []
    /// Whether the node still waits for its broker to give up the lead of ``ledWatched``.
    package var isHandingOver = false
    /// Whether Muster moves no leaders, because it only monitors.
    package var keepsLeaders = false
    /// Members that stop earlier and hold replicas of the same partitions.
    package var earlier: [MemberID] = []
    /// The members that stop at the same time, and without which groups stall.
    package private(set) var stalling: [MemberID] = []
    /// A member that stops earlier and that the operator has not named, whatever it holds; nil if there is none.
    package var first: MemberID?
    /// Whether the node has not had enough time to hear what others hold, and which of them are about to stop.
    package var isEarly = false
    /// How many groups on the node Muster does not see, or does not report.
    package var unreported = 0
    /// How many groups on the node the look of the node that answers does not show, at least.
    package var unshown = 0
    /// What an adapter knows to be there and cannot see; nil if there is nothing.
    package var unseen: String?
    /// What may stop with a rack, although Muster cannot tell that; nil if there is nothing. No waiting changes it.
    package var unplaced: String?
    /// The members whose brokers are slow, so that the state of the node's groups is unknown.
    package var slow: [MemberID] = []
    /// Whether the broker beside the node that answers cannot be asked, so that no fresh look tells how the groups are.
    package var isBlind = false
    /// Whether only a look at the broker that begins after the question is missing for a yes.
    package var needsLook = false
    /// Whether the whole cluster is being stopped, so that no partition can stay available.
    package var isShutdown = false
    /// Whether there is a coordinator, which can move leaders.
    package var isCoordinated = true
    /// Whether other agents or an adapter tell how the other brokers are.
    package var seesOthers = true

    /// The risks that the operator accepts.
    package var accepted: [RiskFlag] = []
    /// The watched groups that have no other member. Only noted for a node that leaves.
    var onlyCopiesWatched: [WatchedGroup.ID] = []

    /// An answer with nothing against it.
    package init() {}

    /// Whether the node can stop now.
    package var isYes: Bool { isFinal && missingFlags.isEmpty }

    /// Whether groups are unavailable for writes, however long the node waits.
    package var causesOutage: Bool {
        let isInterrupted = !unprotected.isEmpty || !unprotectedWatched.isEmpty
        return !stalled.isEmpty || !stalledWatched.isEmpty || isInterrupted
    }

    /// Whether it leads a group that another member could lead.
    package var isLeading: Bool { !led.isEmpty || isHandingOver }

    /// Whether waiting would change nothing. The node can stop then, unless it has ``missingFlags``.
    package var isFinal: Bool { isShutdown || (isClear && !needsLook) }

    /// Whether nothing is against it that may pass.
    var isClear: Bool {
        guard !isEarly, !isUnseen || accepted.contains(.acceptUnseen) else { return false }
        return !isEndangering && (!isLeading || keepsLeaders)
    }

    /// Whether the state of a group on the node is not known.
    var isUnseen: Bool { isBlind || unreported > 0 || unshown > 0 || unseen != nil || !slow.isEmpty }

    var isEndangering: Bool { !endangered.isEmpty || !endangeredWatched.isEmpty }

    /// What waiting is good for.
    package var outlook: StopOutlook {
        guard !isFinal else { return .mayStop }
        guard seesOthers, !isBlind else { return .unknown }
        if isEndangering { return .hurts }
        return isMovingLeaders ? .handsOver : .unknown
    }

    /// Whether the node still leads groups, and their leaders can be moved now.
    package var isMovingLeaders: Bool { (isCoordinated && !led.isEmpty) || isHandingOver }

    // MARK: - Adding groups

    /// The groups have to do without the stopping node anyway, and a restart may be what cures it.
    mutating func noteSlow(_ id: MemberID, besides stopping: MemberID) {
        if id != stopping, !slow.contains(id) { slow.append(id) }
    }

    /// Adds what the stop of a node does to one of its partitions.
    ///
    /// - Parameters:
    ///   - others: the nodes that count as stopped already.
    ///   - named: those of them that the operator stops on purpose, at the same time.
    ///   - isDown: whether the node's broker is known to be down.
    mutating func judge<Node>(
        _ standing: GroupStanding<Node>, of partition: PartitionID, stopping node: Node, after others: [Node],
        named: [Node] = [], isDown: Bool, isVolatile: Bool, leads: Bool, member: (Node) -> MemberID
    ) {
        if standing.isUnderReplicated, standing[node] == .inSync { weakened.append(partition) }
        if named.contains(where: { standing[$0] != nil }) { shared.append(partition) }
        if standing.without([node]).inSync == 0 { onlyCopies.append(partition) }
        let harm = standing.without(others).harm(ofStopping: node, with: named, isDown: isDown, isVolatile: isVolatile)
        var staying: Int { standing.without(others + [node]).inSync }
        // A group that stalls anyway is not waited for if its lead has nowhere to go.
        note(harm, leads: leads && !(harm == .stalls(isEndangered: false) && staying == 0), of: partition)
        if case .stalls = harm { noteStalling(named.filter { standing[$0] != nil }.map(member)) }
        guard harm.isEndangered else { return }
        if endangered.count == 1 { isBelowMinimum = staying < standing.minInSync ?? 0 }
        earlier += others.filter { standing[$0] != nil }.map(member).filter { !earlier.contains($0) }
    }

    /// The same for a watched group, whose standing lacks the nodes that count as stopped.
    mutating func judge(
        _ standing: GroupStanding<String>, of group: WatchedGroup.ID, stopping name: String, named: [String] = [],
        isDown: Bool, hasOtherNodes: Bool, leads: Bool, member: (String) -> MemberID?
    ) {
        // Without its quorum the broker elects and creates nothing, also on the nodes that stay.
        let isVital: Bool = group.kind == WatchedGroup.quorum && hasOtherNodes
        let harm = standing.harm(ofStopping: name, with: named, isDown: isDown, isVital: isVital)
        note(harm, leads: leads, of: group)
        if harm != .none, named.contains(where: { standing[$0] != nil }) { sharedWatched.append(group) }
        if case .stalls = harm { noteStalling(named.filter { standing[$0] != nil }.compactMap(member)) }
    }

    private mutating func noteStalling(_ ids: [MemberID]) { stalling += ids.filter { !stalling.contains($0) } }

    mutating func note(_ harm: StopHarm, leads: Bool, of partition: PartitionID) {
        if harm.isEndangered { endangered.append(partition) }
        if case .stalls = harm { stalled.append(partition) }
        if harm == .interrupts { unprotected.append(partition) }
        if harm == .loses { lost.append(partition) }
        if leads, ![.interrupts, .loses, .isDone].contains(harm) { led.append(partition) }
    }

    mutating func note(_ harm: StopHarm, leads: Bool, of group: WatchedGroup.ID) {
        if harm.isEndangered { endangeredWatched.append(group) }
        if case .stalls = harm { stalledWatched.append(group) }
        if harm == .interrupts { unprotectedWatched.append(group) }
        if leads, harm == .none { ledWatched.append(group) }
    }
}
