import Placement
import SWIM

/// The planner's input, and when there is another plan.
extension Coordinator {
    /// The most moves of one plan. What is left over is planned when they are done.
    static let largestPlan = 10_000
    /// The most refusals that are published.
    static let mostRefusals = 1_000
    /// How often plans are checked if nodes have limited room, because replicas grow and shrink.
    static let capacityInterval: Nanoseconds = .seconds(60)

    /// The planner's input, and what it leaves out.
    struct Input {
        var basis = PlanBasis()
        /// How many nodes there are: no partition can have more replicas.
        let nodeCount: Int
        let resizes: Resizes
        /// By partition: the members that count as placed.
        var placed: [[MemberID]] = []
        /// By partition: the group.
        var groups: [GroupConfiguration?] = []
        /// How many partitions may exist on members that have not been seen yet.
        var uncertain = 0
        /// When time alone changes the input.
        var expires: Instant?

        /// How many replicas a partition is to have.
        func factor(of row: ReplicaTable.Row) -> Int {
            resizes.replicas(of: row) ?? row.replicationFactor(among: nodeCount)
        }
    }

    /// Makes another plan if the planner's input has changed since the newest one.
    mutating func review(in table: ReplicaTable) {
        let now = situation.now
        for planned in inherited.moves where planned.state != .done {
            if planned.state != .waiting || planned.move.cause == .unfinished { noteHalf(planned.move) }
        }
        halfMoves?.forgetSettled(in: table, situation)
        endResizes(in: table)
        var input = input(from: table)
        let hasCapacities = input.basis.nodes.contains { $0.capacity != nil }
        reviewAt = input.expires ?? Instant(nanoseconds: .max)
        defer {
            // A replica without a place may fit later.
            let mayLackRoom =
                !plannedRefusals.isEmpty || basis.rooms.quotas != nil && !target.goals.allSatisfy(\.isOver)
            if hasCapacities || !basis.rooms.isEmpty && mayLackRoom {
                reviewAt = min(reviewAt, now + Coordinator.capacityInterval)
            }
            if basis.isByLoad { reviewAt = min(reviewAt, now + loadInterval) }
        }
        uncertain = input.uncertain
        input.basis.licence = licence(for: input.basis)
        guard input.basis != basis else { return }
        if !hasPlanned { inheritApproval() }
        rivalWatch.compare(input.basis.partitions, with: basis, target.goals, at: now)
        basis = input.basis
        do {
            let isPartial = isReplacing
            let plan = returningLeaders(try permittedPlan(), in: table)
            refusal = nil
            adopt(plan, input: input, in: table, isPartial: isPartial)
        } catch {
            refusal = "\(error)"
        }
        // The plan has dealt with the goals that were given up. It may also have changed which nodes matter to the
        // planner.
        basis.open = target.open
        basis.licence.isCalm = isCalm
        basis.nodes = nodes.compactMap(\.self)
    }

    /// Notes a move that may have left a member too many.
    mutating func noteHalf(_ move: Move) {
        halfMoves = halfMoves ?? HalfMoves()
        halfMoves?.note(move, mayJoinUntil: situation.now + configuration.stallAfter)
    }

    // MARK: - Input

    /// How the planner sees each member of the roster; nil if it need not see it.
    var nodes: [Node?] {
        let targets = Set(target.goals.lazy.filter(\.isActive).flatMap(\.change.target))
        return situation.roster.entries.map { situation.node(for: $0, isTarget: targets.contains($0.id)) }
    }

    func input(from table: ReplicaTable) -> Input {
        var input = Input(nodeCount: situation.nodeCount, resizes: Resizes(situation.directives))
        var dropped: [MemberID: Int] = [:]
        input.basis.constraints = situation.constraints
        for case .cancellation(let partition) in situation.directives.records.lazy.filter(\.isActive).map(\.subject) {
            input.basis.cancelled.append(partition)
        }
        input.basis.open = target.open
        input.basis.rooms = Rooms(in: table, situation, target)
        input.basis.areRacksInDoubt = situation.areRacksInDoubt
        input.basis.isByLoad = configuration.balance == .load
        var lost: [MemberID] = []
        for (entry, node) in zip(situation.roster.entries, nodes) {
            guard let node else { continue }
            input.basis.nodes.append(node)
            if node.state == .dead { lost.append(entry.id) }
            if node.state == .up, situation.hasFailed(entry), !Mutant.insistsOnFailed.isActive {
                input.basis.avoided.append(node.id)
            }
            if node.state == .up, !entry.isPresent { input.basis.away.append(node.id) }
            if let until = situation.expiry(of: entry) { input.expires = input.expires.map { min($0, until) } ?? until }
        }
        let (active, absentCreators) = (target.active, situation.absentCreators)
        for number in table.order {
            let row = table.rows[Int(number)]
            let group = situation.group(of: row)
            if let index = active[row.id] {
                let members = destination(of: target.goals[index], row, group: group, lost: lost)
                append(row, placed: members, group: group, to: &input)
                continue
            }
            guard (1...ReplicaPage.largestGroup).contains(row.replicationFactor) else {
                if let group, let refusal = refusal(ofUnmanaged: row.id, group) { input.basis.refused.append(refusal) }
                continue
            }
            guard let group, !group.voters.isEmpty else {
                // A partition without reports may be new, or only unknown here. Only a cluster that has been complete
                // can tell.
                guard row.holders.isEmpty else { continue }
                if !situation.isComplete {
                    input.uncertain += 1
                } else if row.hasExisted {
                    input.basis.refused.append(Coordinator.withoutReplicas(row.id))
                } else if let refusal = Coordinator.maybeCreated(row, by: absentCreators) {
                    input.basis.refused.append(refusal)
                } else {
                    append(row, placed: [], group: nil, to: &input)
                }
                continue
            }
            let health = situation.health(of: group.voters + group.learners, in: group, row: row)
            // A change that the broker is making by itself counts as done, unless it waits for a dead broker.
            guard health.upcomingVoters.isEmpty else {
                let isFutile = !health.fallbackVoters.isEmpty
                append(row, placed: isFutile ? health.fallbackVoters : health.upcomingVoters, group: group, to: &input)
                if isFutile { input.basis.unfinished.append(row.id) }
                continue
            }
            let factor = input.factor(of: row)
            var placed = place(group, health, lost: lost, wanting: factor)
            // If a member is lost, the planner drops that one.
            if let halfMoves, !placed.contains(where: lost.contains) {
                placed = halfMoves.kept(of: placed, in: row.id, factor: factor, health, situation.roster)
            }
            if placed.count > factor, input.resizes.record(for: row) != nil {
                placed = kept(factor, of: placed, row, group, in: table, dropped: &dropped)
            }
            append(row, placed: placed, group: group, to: &input)
            if placed.count <= factor, row.copyStopsWrites(of: group) {
                input.basis.constraints += pins(of: row.id, to: placed)
            }
            if keepsSurplus(placed, of: row, lost: lost) {
                input.basis.partitions[input.basis.partitions.count - 1].replicationFactor = placed.count
            }
            if !(group.voters + group.learners).allSatisfy(placed.contains) || placed.count > group.voters.count {
                input.basis.unfinished.append(row.id)
            }
            if let refusal = createdTwice(row, group) ?? refusal(of: row.id, group, health, lost: lost) {
                input.basis.refused.append(refusal)
            }
        }
        input.basis.constraints += situation.tagRules(among: input.basis.partitions)
        input.basis.unbalancedTopics = situation.unbalancedTopics(among: input.basis.partitions)
        input.basis.refusedTargets =
            situation.refusedRules(among: input.basis.partitions)
            + (input.basis.rooms.quotas?.rules(among: input.basis.partitions, on: input.basis.nodes) ?? [])
        return input
    }

    /// Rules that keep rebalancing away from a partition's replicas. A drain or a repair still moves them.
    private func pins(of partition: PartitionID, to members: [MemberID]) -> [PlacementRule] {
        guard !Mutant.rebalancingStopsWrites.isActive else { return [] }
        return members.compactMap { id in
            guard let entry = situation.roster[id], let node = situation.node(for: entry), node.weight > 0,
                node.state != .draining, node.state != .dead
            else { return nil }
            return PlacementRule(topic: partition.topic, index: partition.index, .pin(node.id))
        }
    }

    /// Whether a group has members that an operator has added, and one of its nodes is emptied. A drain keeps their number,
    /// because to lower it takes an approval.
    private func keepsSurplus(_ members: [MemberID], of row: ReplicaTable.Row, lost: [MemberID]) -> Bool {
        members.count > row.replicationFactor && row.voting == .atOnce && situation.act != .always
            && !members.contains(where: lost.contains) && !Mutant.drainsShrink.isActive
            && members.contains { situation.directives.emptying(of: situation.roster.name(of: $0)) != nil }
    }

    /// - Parameter members: the members that count as holding the partition.
    private func append(
        _ row: ReplicaTable.Row, placed members: [MemberID], group: GroupConfiguration?, to input: inout Input
    ) {
        var members = members
        if let leader = group.flatMap({ situation.leader(of: $0, row) }), let position = members.firstIndex(of: leader),
            position > 0
        {
            members.remove(at: position)
            members.insert(leader, at: 0)
        }
        input.basis.partitions.append(
            Partition(
                id: row.id, replicationFactor: input.factor(of: row),
                replicas: members.map(situation.roster.name),
                bytes: row.bytes, load: input.basis.isByLoad ? row.traffic : nil))
        input.placed.append(members)
        input.groups.append(group)
    }

    /// The members that count as holding a partition that no move is changing: voters that have their data, and
    /// learners as long as votes are missing. So an earlier change that was left unfinished goes on.
    private func place(
        _ group: GroupConfiguration, _ health: GroupHealth, lost: [MemberID], wanting factor: Int
    ) -> [MemberID] {
        let placed = group.voters.filter { id in
            // A new member that already votes and has failed to copy does not count.
            let hasFailed =
                health.isForeign && health[id] == .copying && situation.roster[id].map(situation.hasFailed) ?? false
            return health[id] != .unreported && !hasFailed
        }
        let missing = factor - placed.count { !lost.contains($0) }
        guard missing > 0 else { return placed }
        let learners = group.learners.filter { id in
            guard let entry = situation.roster[id], situation.directives.emptying(of: entry.name) == nil else {
                return false
            }
            switch health[id] {
            case .caughtUp: return true
            case .copying, .silent: return !situation.hasFailed(entry)
            case .gone: return situation.isAwaited(id)
            case .unreported: return false
            }
        }
        return placed + learners.prefix(missing)
    }

    /// The members that count as holding a partition that is on its way to a goal. Usually these are the members of the
    /// goal. If the goal is given up, they are those that the group keeps. If the group has lost a replica since and
    /// the goal brings none back, they are the present voters, so that the recovery does not wait for the copy.
    private func destination(
        of goal: Goal, _ row: ReplicaTable.Row, group: GroupConfiguration?, lost: [MemberID]
    ) -> [MemberID] {
        let members = goal.change.target
        guard let group else { return members }
        if goal.ending != nil || isForNobody(goal, in: group) {
            return goal.kept(in: group, situation.health(of: group.voters, in: group, row: row)).target
        }
        // The copy is complete.
        if case .promote? = goal.transfer?.step?.action { return members }
        let isHoldingUp =
            goal.lane != .recovery && members.contains(where: lost.contains)
            && !goal.receivers.contains(where: group.voters.contains)
        return isHoldingUp && !Mutant.copiesHoldUpRecovery.isActive ? group.voters : members
    }

    static let unmanagedRule = "unmanaged"

    /// Why a node that is to be emptied keeps a replica of a group that Muster does not manage.
    private func refusal(ofUnmanaged partition: PartitionID, _ group: GroupConfiguration) -> Refusal? {
        let names = group.voters.map(situation.roster.name).filter { situation.directives.emptying(of: $0) != nil }
        guard let name = names.first else { return nil }
        return Refusal(
            partition, Coordinator.unmanagedRule,
            "\(name) keeps \(partition): no topic declares it, and placement.manage does not include it")
    }

    /// Why a group cannot be changed; nil if it can.
    private func refusal(
        of partition: PartitionID, _ group: GroupConfiguration, _ health: GroupHealth, lost: [MemberID]
    ) -> Refusal? {
        if !health.isMajorityReporting(group.voters) {
            let isAnybodyThere = group.voters.contains { health[$0] != .gone && health[$0] != .unreported }
            // The planner counts on members that may return, but until then nothing can be copied from them.
            let isAwaited =
                !Mutant.copiesFromTheAway.isActive && group.voters.contains(where: lost.contains)
                && group.voters.contains { health[$0] == .gone && !lost.contains($0) }
            guard isAnybodyThere || isAwaited else { return nil }
            let there = group.voters.count { health[$0] == .caughtUp || health[$0] == .copying }
            return Coordinator.withoutMajority(partition, present: there, voters: group.voters.count)
        }
        guard case .wait? = GroupChange.takeover(group, health) else { return nil }
        let gone = group.voters.filter(lost.contains)
        return gone.isEmpty ? nil : Coordinator.withoutHeir(partition, gone: gone.map(situation.roster.name))
    }
}
