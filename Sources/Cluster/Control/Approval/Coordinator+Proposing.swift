import Placement
import SWIM

/// What waits for an operator, and what one has approved.
struct ApprovalState: Codable {
    var proposal: Proposal?
    /// The approval whose moves have begun.
    var begun: DirectiveEntry?
    /// Those of its moves that have not been made or given up.
    var approved: [Proposal.Change] = []
}

extension Coordinator {
    /// Makes another proposal, unless the present one stands.
    ///
    /// - Throws: `PlacementError` if the input contradicts itself.
    mutating func propose() throws(PlacementError) {
        let circumstances = circumstances
        var basis = basis
        for grown in basis.grown { basis.partitions[grown.place].replicationFactor = grown.replicationFactor }
        if approvals.proposal?.stands(on: basis, circumstances: circumstances, approval: basis.permissions.approval)
            == true
        {
            return
        }
        let wanted =
            basis.isByLoad && !basis.hasSurplus ? basis.permissions.wanted : max(.copies, basis.permissions.wanted)
        let plan = try plan(wanted == .relief ? basis.relievingFullDisks : basis, for: wanted.purposes)
        // What lowers a number of replicas is listed first, so that the operator sees it.
        var moves = plan.moves.filter(isAdoptable)
        for index in moves.indices where basis.permissions.doCopiesWeaken && !moves[index].add.isEmpty {
            moves[index].reasons.append(MoveReasonCode.weakerMeanwhile.reason(Preflight.weakerMeanwhile))
        }
        approvals.proposal = Proposal(
            Array(
                (moves.filter(\.isShrinking) + moves.filter { !$0.isShrinking }).prefix(configuration.scale.largestPlan)
            ),
            on: basis, disks: situation.roster.diskFacts.map(\.disks).filter(\.work.isProposed),
            limit: bandwidth.total.rate, circumstances: circumstances, duration: likelyDuration)
    }

    /// A digest of what an approval rests on: the nodes with their places and orders, and the settings of balancing. A
    /// restart does not change it.
    private var circumstances: UInt64 {
        var words = configuration.balancing
        for entry in situation.roster.entries where !entry.isRemoved && !situation.isGivenUp(entry) {
            guard let attributes = entry.attributes, entry.isPresent || situation.isNamed(entry.id) else { continue }
            let isOrdered = situation.directives.active(.node(entry.name)) != nil || entry.isCordonedInBroker
            words += [entry.name, "\(attributes.weight)", "\(isOrdered)"] + attributes.domain
        }
        return words.reduce(0) { RandomGenerator.mix($0 ^ $1.digest) }
    }

    // MARK: - Approvals

    /// A later order to take plans back ends an approval or a resize, even while no plan is made.
    mutating func endIfTakenBack(_ record: DirectiveEntry) {
        let later = [situation.directives.active(.cancellation(nil)), situation.directives.active(.flow)].compactMap(
            \.self)
        guard later.contains(where: { $0.directive != .pause && $0.isNewer(than: record) }) else { return }
        end(record, .void, "the moves were cancelled or rolled back")
    }

    /// The previous coordinator's balancing is what an approval in force covers.
    mutating func inheritApproval() {
        guard let record = situation.directives.active(.approval) else { return }
        let open = target.goals.filter { !$0.isOver }
        guard !open.isEmpty else { return }
        approvals.begun = record
        approvals.approved = open.filter(\.isWaiting).map { goal in
            let staying = goal.change.target.map(situation.roster.name).filter { !goal.move.add.contains($0) }
            return Proposal.Change(goal.move, from: staying + goal.move.remove)
        }
    }

    mutating func withdrawApproval(because text: String) {
        approvals = ApprovalState()
        if let record = situation.directives.active(.approval) { end(record, .void, text) }
    }

    /// The approved moves that can be made now. Ends an approval that is void or used up.
    ///
    /// - Parameter isSettled: whether nothing else is to do and no node is away, so that the proposal is up to date.
    mutating func approvedMoves(isSettled: Bool) -> [Move] {
        guard let record = situation.directives.active(.approval), let approval = record.approval else {
            approvals.approved = []
            return []
        }
        guard approval.circumstances == circumstances else {
            end(record, .void, "the nodes or the settings have changed since the proposal")
            return []
        }
        if approvals.begun?.isCopy(of: record) != true {
            guard let proposal = approvals.proposal, proposal.summary.id == approval.proposal else {
                if isSettled { end(record, .void, "the cluster has changed, so the proposal is out of date") }
                return []
            }
            (approvals.begun, approvals.approved) = (record, proposal.changes)
        } else {
            let tried = Set(target.goals.lazy.filter { !$0.isWaiting }.map(\.partition))
            approvals.approved.removeAll { tried.contains($0.move.partition) }
        }
        let present = Set(basis.nodes.lazy.filter { $0.state == .up }.map(\.id)).subtracting(basis.away)
        let moves = approvals.approved.filter { $0.applies(to: basis) }.map(\.move).filter { move in
            let takers = move.add + (move.leaderAfter == move.leaderBefore ? [] : [move.leaderAfter ?? ""])
            return isAdoptable(move) && takers.allSatisfy(present.contains)
        }
        let fitting = moves.count - basis.rooms.misfits(among: moves).count
        if fitting > 0 || basis.permissions.hasDiskWork {
            approvals.proposal = nil
        } else if isSettled, let (name, disks) = situation.roster.diskFacts.first(where: { $0.disks.hasFailed }) {
            end(record, .void, "on \(name), \(disks.problem ?? "a move between disks has failed")")
        } else if isSettled {
            end(record, .done, "its moves have finished")
        }
        return moves
    }
}
