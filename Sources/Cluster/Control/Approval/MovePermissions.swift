import Placement

/// What the coordinator may do now besides repairs and orders.
struct MovePermissions: Equatable, Codable {
    var act = ClusterConfiguration.Act.always
    /// ``ClusterConfiguration/balancing``
    var balancing: [String] = []
    /// The backfills of nodes that can take replicas now, in the order of the nodes.
    var backfills: [Backfill] = []
    /// How many records of failbacks there are, and the nodes that can take their leaders back.
    var failbacks = 0
    var returnedNodes: [String] = []
    var approval: Approval?
    /// The balancing that the load calls for, and that which it has called for long enough.
    var wanted = LoadTrigger.Need.none
    var due = LoadTrigger.Need.none
    /// Whether a plan that turns out to need no copies must leave the leaders alone.
    var isLeaderPause = false
    /// Whether nothing moves and no node is away. Only then is a proposal worth reading.
    var isCalm = false
    /// Whether new racks await approval, and the proposal has all moves that they call for.
    var areNewRacksKnown = false
    /// The nodes that propose moves between their disks, in order.
    var unevenNodes: [String] = []
    /// Whether one of them has a disk that is about to fill, and whether any node has such moves left.
    var isDiskFilling: Bool = false
    var hasDiskWork: Bool = false

    /// Whether partitions tolerate fewer failures while they move: see ``Diagnosis/isWeakenedByCopies``.
    var doCopiesWeaken: Bool = false

    /// Whether only repairs and what an operator has asked for may copy replicas.
    var needsApprovalForCopies: Bool { doCopiesWeaken && act != .always }

    /// The nodes that are to get their share of the replicas.
    var joiners: [String] { needsApprovalForCopies ? [] : backfills.filter(\.isForReplicas).map(\.node) }

    /// The moves of a plan that may be made without an approval.
    ///
    /// - Complexity: O(moves), and O(partitions) for each backfill.
    func permitted(among moves: [Move], on basis: PlanBasis) -> [Move] {
        var owed = backfills.map { backfill in
            backfill.leaders - basis.partitions.count { $0.replicas.first == backfill.node }
        }
        return moves.filter { move in
            guard !permits(move) else { return true }
            guard move.class == .leader, let place = backfills.firstIndex(where: { $0.node == move.leaderAfter })
            else { return false }
            owed[place] -= 1
            return owed[place] >= 0
        }
    }

    private func permits(_ move: Move) -> Bool {
        if needsApprovalForCopies, move.cause == .capacity { return false }
        guard act == .always else {
            let isDuty = ![.balance, .crowding, .surplus].contains(move.cause)
            return isDuty || !move.add.isEmpty && move.add.allSatisfy(joiners.contains)
        }
        return !move.isBalance || due >= (move.class == .leader ? .leaders : .copies) || !joiners.isEmpty
    }
}

extension ClusterConfiguration {
    /// The settings that say what is balanced and where it may go, as words.
    var balancing: [String] {
        [balance.rawValue, "\(constraintsHash)"] + unbalancedPatterns.sorted()
    }
}
