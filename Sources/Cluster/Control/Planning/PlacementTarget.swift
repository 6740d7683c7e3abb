import Placement
import SWIM

/// Where replicas should be, as a goal for each group that is not there yet. The third of the coordinator's four steps,
/// and the only thing that is published and remembered: a successor continues from it.
struct PlacementTarget: Codable {
    /// Counts the plans.
    var generation: UInt64 = 0
    /// In the order in which they start; one for each partition.
    var goals: [Goal] = []
    /// The rest of a plan that is too long to publish at once. A successor plans it again.
    var backlog: [Goal] = []
    /// The ``open`` partitions whose goals have made room for the backlog.
    private var displaced: [PartitionID] = []
    /// The first partitions whose finished goals have made room, so that no rollback can undo them.
    private(set) var forgotten: [PartitionID] = []
    /// How many goals at the end of the list the newest plan has added.
    private(set) var adoptedCount = 0
    /// What cannot be done, and why.
    var refused: [Refusal] = []
    /// The fewest replicas that any plan would have had to copy.
    var lowerBound = 0
    /// Whether it leads back to the previous target: no other one is made until an operator resumes plans.
    private(set) var isRollback = false

    /// Whether nothing is left to do.
    var isReached: Bool { backlog.isEmpty && goals.indices.allSatisfy { goals[$0].isOver } }

    /// The goals to which groups are on their way, by partition.
    var active: [PartitionID: Int] {
        var active: [PartitionID: Int] = [:]
        for index in goals.indices where goals[index].isActive { active[goals[index].partition] = index }
        return active
    }

    /// The partitions for which the planner is asked at once: their goals were given up, or are reached but not enough.
    var open: [PartitionID] {
        displaced
            + goals.indices.filter { index in
                guard let outcome = goals[index].outcome else { return false }
                return outcome != .done || goals[index].isOutdated
            }.map { goals[$0].partition }
    }

    /// Replaces older goals by those of a new plan for the same groups. Groups that are on their way to other goals go
    /// on. Finished goals are kept until all are finished, so that a rollback undoes them together.
    mutating func adopt(_ newer: [Goal], limit: Int) {
        var adopted = newer
        var places: [PartitionID: Int] = [:]
        for (place, goal) in adopted.enumerated() { places[goal.partition] = place }
        let goingOn = goals.filter { $0.isActive && places[$0.partition] == nil }
        backlog = Array(adopted.dropFirst(max(0, limit - goingOn.count)))
        adopted.removeLast(backlog.count)
        // A cancelled copy is shown only for a moment, so its successor gives the reason, too.
        for index in goals.indices {
            guard let reason = goals[index].ending?.reason, let place = places[goals[index].partition],
                place < adopted.count
            else { continue }
            let text = "the copy to \(goals[index].move.add.joined(separator: ", ")) was cancelled: \(reason.text)"
            adopted[place].move.reasons.append(MoveReasonCode.copyDropped.reason(text))
        }
        for goal in goals where goal.outcome != .done && (!goal.isWaiting || !goal.lateJoiners.isEmpty) {
            guard let place = places[goal.partition], place < adopted.count else { continue }
            adopted[place].lateJoiners = (goal.lateJoiners + goal.receivers).sorted().withoutRepetitions
        }
        // Between two steps of a plan there may be no group that is on its way, and yet the plan goes on.
        let isUnderWay = goals.contains { $0.isActive || !$0.isOver && places[$0.partition] != nil }
        var finished: [Goal] = []
        if isUnderWay || adopted.isEmpty {
            for goal in goals {
                if let place = places[goal.partition] {
                    if place < adopted.count, let former = goal.former { adopted[place].former = former }
                } else if goal.isOver {
                    finished.append(goal)
                }
            }
        }
        let room = max(0, limit - goingOn.count - adopted.count)
        let dropped = finished.dropLast(room).filter { $0.outcome == .done && !$0.isRollback }.map(\.partition)
        forgotten = Array(((isUnderWay || adopted.isEmpty ? forgotten : []) + dropped).prefix(Coordinator.mostRefusals))
        goals = Array(finished.suffix(room)) + goingOn + adopted
        adoptedCount = adopted.count
        displaced = []
    }

    /// Replaces finished goals by those of the backlog, before the brokers run out of work. Returns whether it did.
    mutating func refill(limit: Int) -> Bool {
        guard goals.indices.count(where: { !goals[$0].isOver }) <= limit / 4 else { return false }
        let waiting = goals.filter(\.isWaiting)
        let count = backlog.count
        let formerlyOpen = open
        adopt(waiting + backlog, limit: limit)
        adoptedCount = count - backlog.count
        let stillOpen = Set(open)
        displaced = formerlyOpen.filter { !stillOpen.contains($0) }
        return true
    }

    /// Replaces the goals by the ways back to what was before the plan.
    mutating func goBack(by ways: [Goal]) {
        let undone = Set(ways.map(\.partition))
        goals.removeAll { $0.outcome == .done && !$0.isRollback || undone.contains($0.partition) }
        goals += ways
        (backlog, forgotten) = ([], [])
        adoptedCount = ways.count
        lowerBound = 0
        isRollback = true
    }

    /// Allows new targets again.
    mutating func endRollback() { isRollback = false }
}

extension PlacementTarget {
    /// What one group should be, and why.
    struct Goal: Codable {
        /// Why the group keeps what it has instead.
        enum Ending: Codable {
            /// By an operator.
            case cancelled
            /// The change is not needed any more.
            case needless(String)
            /// A member that was copying is gone, or has run out of room.
            case abandoned(String)
            /// There was no progress for too long.
            case stalled(String)

            /// How the goal ends once the group is back.
            var outcome: PlanView.MoveState {
                switch self {
                case .cancelled, .needless: .cancelled
                case .abandoned: .failed
                case .stalled: .stalled
                }
            }

            var reason: Reason? {
                switch self {
                case .cancelled: nil
                case .needless(let text): MoveReasonCode.notNeeded.reason("no longer needed: \(text)")
                case .abandoned(let text), .stalled(let text): MoveReasonCode.copyDropped.reason(text)
                }
            }
        }

        /// What changes, for people: with the names of nodes.
        var move: Move
        /// What the group should be.
        var change: GroupChange
        /// The members that have to copy.
        var receivers: [MemberID]
        /// What the group was before the plan's first step; nil if there was none. That step may have belonged to an
        /// earlier goal of the same plan: a rollback undoes both.
        var former: GroupChange?
        var ending: Ending?
        /// The newest plan wants another change of the group. It is planned when this goal is reached.
        var isOutdated = false
        /// The group's progress, while it is on its way.
        @Indirect var transfer: Transfer?
        /// How it ended: done, failed, stalled or cancelled.
        var outcome: PlanView.MoveState?
        /// Until when the step that it had sent before a rollback may still start a copy.
        var lateStepUntil: Instant?
        /// The receivers of the goals that it replaces. The broker may still add them.
        var lateJoiners: [MemberID] = []
        /// Why it waits, if it does.
        var wait: MoveWait?
        /// What was last published of it.
        var told = Told()
        var isUntold = true

        /// What is published every few seconds, beside the state.
        struct Told: Hashable, Codable {
            var bytesPerSecond: UInt64 = 0
            /// The time without progress, in seconds.
            var idle = 0
            var wait: MoveWait?
        }

        var partition: PartitionID { move.partition }
        var state: PlanView.MoveState { outcome ?? transfer?.state ?? .waiting }
        var isWaiting: Bool { !$transfer && outcome == nil }
        /// Whether the group is on its way.
        var isActive: Bool { $transfer }
        var isOver: Bool { outcome != nil }
        /// Whether it undoes an earlier one.
        var isRollback: Bool { move.cause == .rollback }
        /// The part of the budgets that it uses.
        var lane: MoveLane { move.class == .recover ? .recovery : .other }

        /// Whether it ends in a moment, because it copies little or nothing.
        var isBrief: Bool { receivers.isEmpty || change.isCreation || move.bytes <= MoveTime.smallCopy }

        /// All bytes that are copied for it.
        var bytes: UInt64 { move.bytes.multipliedSaturating(by: UInt64(receivers.count)) }

        /// The move as it is published. If it is given up, that reason comes first.
        var toldMove: Move {
            guard let reason = ending?.reason else { return move }
            var told = move
            told.reasons.insert(reason, at: 0)
            return told
        }

        /// Where the group goes: it keeps what it has if the goal is given up.
        func destination(of partition: Diagnosis) -> GroupChange {
            guard ending != nil, let transfer else { return change }
            let group = partition.group
            // Learners go. But a voter that lost its data and was copying it again gets its vote back.
            guard !partition.hasLearners else {
                let returning = group.learners.filter {
                    transfer.formerVoters.contains($0) && change.target.contains($0)
                }
                return GroupChange(target: group.voters + returning)
            }
            // Where new members vote at once, one that has finished its copy stays only if the group needs it.
            let new = newMembers(of: partition).filter((receivers + transfer.dropped).contains)
            let areEnough = group.voters.count { !new.contains($0) && partition.isInSync($0) } >= change.target.count
            let staying = group.voters.filter { !new.contains($0) || (!areEnough && transfer.copied.contains($0)) }
            return GroupChange(target: staying.isEmpty ? group.voters : staying)
        }
    }
}
