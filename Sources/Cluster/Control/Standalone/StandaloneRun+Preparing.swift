import Placement
import SWIM

/// The first plan, and what the command's own limits mean for it.
extension StandaloneRun {
    /// The present state, without what the operation has told the coordinator.
    var snapshot: ClusterSnapshot {
        var planner = coordinator
        planner.situation.directives = DirectiveRegister()
        return ClusterSnapshot(coordinator: planner, members: cluster.members, state: cluster.state, look: look)
    }

    mutating func prepare(maximumBytes: UInt64, at now: Instant) {
        coordinator.situation.usesAdapter = true
        survey()
        _ = coordinator.situation.advance(to: now)
        let own = operation.resize?.isValid == false ? [] : plan(maximumBytes: maximumBytes, at: now)
        planElections()
        var present = snapshot
        present.plan = ClusterSnapshot.Plan(moves: moves, disks: diskPlans)
        preflight = OperationTrial(operation: operation, cluster: present).preflight
        skipped = Set(preflight.skipped)
        guard !preflight.findings.contains(where: { $0.severity == .invalid }) else {
            return (moves, diskPlans) = ([], [])
        }
        preflight.findings += own + [starvedDiskMove].compactMap(\.self)
        progress.timeLeft = estimate(of: moves + inheritedMoves).addingSaturating(diskEstimate)
        guard moves.reduce(diskBytes, { $0.addingSaturating($1.copiedBytes) }) > maximumBytes else { return }
        let reason = ObjectionCode.tooManyBytes.reason("the plan copies more than --max-bytes")
        preflight.findings.append(.init(objection: reason))
    }

    private mutating func survey() {
        coordinator.situation.directives = directives
        coordinator.situation.update(members: cluster.members, from: cluster.state, VoterObservations(quorum: 1))
    }

    /// Returns what `--max-bytes` has left out.
    private mutating func plan(maximumBytes: UInt64, at now: Instant) -> [Preflight.Finding] {
        planDiskDrain()
        // Kafka before 4.3 ends no reassignment beside a dead replica. So the plan replaces those that it meets.
        let absent = operation.plan == nil ? cluster.members.filter { !$0.isPresent && !emptied.contains($0.name) } : []
        for entry in absent where unfinished.contains(where: { $0.member(entry.name) != nil }) {
            record(.loss(of: entry.id), at: now)
        }
        survey()
        limitScope()
        if let plan = operation.plan {
            adopt(plan, at: now)
            return []
        }
        coordinator.review(in: cluster.table)
        guard operation == .rebalance else {
            moves = coordinator.targetMoves(in: cluster.table).filter { isInScope($0.partition) }
            moves.sort { $0.partition < $1.partition }
            return []
        }
        var left = maximumBytes
        let omitted = approveProposal(within: &left, at: now) + planDiskBalance(within: &left)
        return omitted == 0 ? [] : [.init(.partial, "--max-bytes leaves out \(omitted) of the moves")]
    }

    /// Approves the first moves of the proposal that together fit a limit. Returns how many do not.
    private mutating func approveProposal(within left: inout UInt64, at now: Instant) -> Int {
        guard let proposal = coordinator.approvals.proposal else { return 0 }
        let approved = proposal.changes.filter { left.spend($0.move.copiedBytes) }
        record(.approval(Approval(of: proposal.summary)), at: now)
        (coordinator.approvals.begun, coordinator.approvals.approved) = (directives.active(.approval), approved)
        moves = approved.map(\.move).sorted { $0.partition < $1.partition }
        return proposal.changes.count - approved.count
    }

    // MARK: - The rate

    /// The bytes per second of new messages that the new replicas of a move have to fetch.
    func writes(to move: Move) -> UInt64 {
        (coordinator.writes[move.partition] ?? 0).multipliedSaturating(by: UInt64(move.add.count))
    }

    /// How long some moves take. A copy has to fetch the new writes, too.
    func estimate(of moves: [Move]) -> Nanoseconds {
        let limit = coordinator.configuration.maximumBytesPerSecond
        let rate = limit > 0 ? min(limit, SendingRate.most) : MoveTime.firstRate
        return coordinator.likelyDuration(
            of: moves.map { planned in
                var move = planned
                move.bytes =
                    min(move.bytes, 1 << 48) * (rate * 100 / max(1, MoveTime.gain(at: rate, beside: writes(to: move))))
                    / 100
                return move
            })
    }
}

extension UInt64 {
    /// Takes an amount from a budget, if that has enough. Returns whether it had.
    mutating func spend(_ amount: UInt64) -> Bool {
        guard amount <= self else { return false }
        self -= amount
        return true
    }
}
