import Placement
import SWIM

/// The previous coordinator's target, as far as this node has heard it.
struct InheritedPlan: Codable {
    /// The epoch of that coordinator, and the number of its plan.
    private(set) var epoch: UInt64 = 0
    private(set) var generation: UInt64 = 0
    /// The moves, in the order in which they started.
    private(set) var moves: [PlannedMove] = []

    init() {}

    init(_ moves: [PlannedMove], epoch: UInt64 = 0, generation: UInt64 = 0) {
        self.epoch = epoch
        self.generation = generation
        // Another coordinator may have published the same plan again.
        var places: Set<Int> = []
        self.moves = moves.filter { places.insert($0.ordinal).inserted }.sorted { $0.ordinal < $1.ordinal }
        // These measurements are out of date.
        for place in self.moves.indices { (self.moves[place].bytesPerSecond, self.moves[place].idle) = (0, 0) }
    }

    /// Replaces this plan by a later received one, if that one is newer or more complete.
    mutating func update(to plan: InheritedPlan) {
        let (old, new) = ((epoch, generation, moves.count), (plan.epoch, plan.generation, plan.moves.count))
        if new >= old { self = plan }
    }

    /// The goals, and how far the groups have come. A goal's members, and those before it, are derived from what the
    /// group is now.
    func goals(in table: ReplicaTable, _ situation: Situation) -> [PlacementTarget.Goal] {
        let roster = situation.roster
        var goals: [PlacementTarget.Goal] = []
        for planned in moves {
            guard let partition = situation.diagnosis(of: planned.partition, in: table) else { continue }
            let group = partition.group
            let added = planned.move.add.compactMap { roster.id(named: $0) }
            let removed = planned.move.remove.compactMap { roster.id(named: $0) }
            var target = group.voters.filter { !removed.contains($0) } + added.filter { !group.voters.contains($0) }
            // A repair does not name a replica that has failed on a running broker.
            if planned.move.class == .recover, added.count > removed.count {
                let old = target.filter { !added.contains($0) && $0 != group.leader }
                let failed = (partition.reportedLeavers + old.filter { !partition.isInSync($0) } + old).filter(
                    old.contains)
                for id in failed where target.count > partition.replicationFactor { target.removeAll { $0 == id } }
            }
            // A move was rolled back in the middle of a step: a member that has just given up its vote gets it back.
            if planned.move.cause == .rollback, added.isEmpty, removed.contains(where: group.voters.contains) {
                target += group.learners.filter { !removed.contains($0) }
            }
            guard added.count == planned.move.add.count, removed.count == planned.move.remove.count, !target.isEmpty
            else { continue }
            // A move that leaves the choice of the leader to the group names the present one, also if that is to go.
            let leader = planned.move.leaderAfter.flatMap { roster.id(named: $0) }
                .flatMap { target.contains($0) ? $0 : nil }
            var goal = PlacementTarget.Goal(
                move: planned.move, change: GroupChange(target: target, leader: leader), receivers: added)
            let former =
                group.voters.filter { !added.contains($0) } + removed.filter { !group.voters.contains($0) }
            if !former.isEmpty {
                let leader = planned.move.leaderBefore.flatMap { roster.id(named: $0) }
                goal.former = GroupChange(target: former, leader: leader.flatMap { former.contains($0) ? $0 : nil })
            }
            switch InheritedPlan.state(of: planned, from: group, to: target, added: added) {
            case .waiting: break
            case let state where state.isOver: goal.outcome = state
            case let state:
                var transfer = Transfer(state, from: former, startedAt: nil, progressAt: situation.now)
                transfer.noteStart(of: goal, by: situation.copyRules(of: partition))
                goal.transfer = transfer
            }
            goals.append(goal)
        }
        return goals
    }

    /// How far a published move is. Its group may be further than the last published state.
    private static func state(
        of planned: PlannedMove, from group: GroupConfiguration, to target: [MemberID], added: [MemberID]
    ) -> PlanView.MoveState {
        guard !planned.state.isOver, planned.move.class != .leader else { return planned.state }
        let isReached = target.count == group.voters.count && target.allSatisfy(group.voters.contains)
        if isReached, group.learners.isEmpty { return .done }
        let isBegun = added.contains { group.voters.contains($0) || group.learners.contains($0) }
        return isBegun && planned.state == .waiting ? .catchingUp : planned.state
    }
}
