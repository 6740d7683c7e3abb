import Placement
import SWIM

/// The planner's input, and when there is another plan.
extension Coordinator {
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
        /// How many partitions may exist on members that have not been seen yet.
        var uncertain = 0
        /// ``MovePermissions/doCopiesWeaken``
        var doCopiesWeaken: Bool = false

        /// How many replicas a partition is to have.
        func factor(of row: ReplicaTable.Row) -> Int {
            resizes.replicas(of: row) ?? row.replicationFactor(among: nodeCount)
        }
    }

    /// Makes another plan if the planner's input has changed since the newest one.
    mutating func review(in table: ReplicaTable) {
        let now = situation.now
        endResizes(in: table)
        judgeCopies(in: table)
        var input = input(from: table)
        let hasCapacities = input.basis.nodes.contains { $0.capacity != nil }
        reviews.begin(losses: situation.diagnoses.losses)
        defer {
            // A replica without a place may fit later.
            let mayLackRoom =
                !unplaced.planned.isEmpty || basis.rooms.quotas != nil && !target.goals.allSatisfy(\.isOver)
            if hasCapacities || !basis.rooms.isEmpty && mayLackRoom {
                reviews.request(by: now + Coordinator.capacityInterval)
            }
            if basis.isByLoad { reviews.request(by: now + loadInterval) }
        }
        unplaced.noteInput(uncertain: input.uncertain)
        input.basis.permissions = permissions(for: input.basis, doCopiesWeaken: input.doCopiesWeaken)
        guard input.basis != basis else { return }
        if !hasPlanned { inheritApproval() }
        rivalWatch.compare(input.basis, with: basis, target.goals, at: now)
        basis = input.basis
        do {
            let isPartial = isReplacing
            let plan = returningLeaders(postponingLeaderBalance(try permittedPlan(), in: table), in: table)
            unplaced.notePlanner(error: nil)
            adopt(plan, input: input, in: table, isPartial: isPartial)
        } catch {
            unplaced.notePlanner(error: error)
        }
        // The plan has dealt with the goals that were given up. It may also have changed which nodes matter to the
        // planner.
        basis.open = target.open
        basis.permissions.isCalm = isCalm
        basis.nodes = nodes.compactMap(\.self)
    }

    /// The plan without the leader changes that would slow down its repairs. The next plan rebalances the leaders.
    ///
    /// This applies where a new leader costs an election. Other brokers get it with the change of the replicas.
    private func postponingLeaderBalance(_ planned: Plan, in table: ReplicaTable) -> Plan {
        var plan: Plan = planned
        var isPostponed: Bool = false
        for (index, move) in planned.moves.enumerated() where move.class == .recover {
            guard let partition = situation.diagnosis(of: move.partition, in: table), partition.voting == .atOnce,
                partition.isLed, let leader = partition.group.leader, move.leaderAfter != move.leaderBefore,
                move.leaderBefore == situation.roster.name(of: leader),
                !situation.lastToLead(of: partition).contains(leader)
            else { continue }
            plan.moves[index].keepLeader()
            isPostponed = true
        }
        // The other leader changes were chosen to fit these.
        if isPostponed { plan.moves.removeAll { $0.class == .leader && $0.isBalance } }
        return plan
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
        for (entry, node) in zip(situation.roster.entries, nodes) {
            guard let node else { continue }
            input.basis.nodes.append(node)
            if node.state == .cordoned, situation.node(for: entry, isLastResort: true)?.state == .up {
                input.basis.avoided.append(node.id)
            }
            if node.state == .up, !entry.isPresent { input.basis.away.append(node.id) }
        }
        let (active, absentCreators) = (target.active, situation.absentCreators)
        for number in table.order.lazy.map({ Int($0) }) {
            let (row, partition) = (table.rows[number], situation.diagnoses[number])
            if partition?.isWeakenedByCopies == true { input.doCopiesWeaken = true }
            if let index = active[row.id] {
                let goal = target.goals[index]
                let placed = partition.map { goal.destination(of: $0).target } ?? goal.change.target
                append(row, placed: placed, ledBy: nextLeader(of: goal), partition, to: &input)
            } else if !(1...ReplicaPage.largestGroup).contains(row.replicationFactor) {
                if let refusal = partition.flatMap(refusal(ofUnmanaged:)) { input.basis.refused.append(refusal) }
            } else if let partition {
                append(partition, row, in: table, dropped: &dropped, to: &input)
            } else if !row.holders.isEmpty {
                continue
            } else if !situation.isComplete {
                // A partition without reports may be new, or only unknown here.
                input.uncertain += 1
            } else if let refusal = objection(toCreating: row, away: absentCreators) {
                input.basis.refused.append(refusal)
            } else {
                append(row, placed: [], nil, to: &input)
            }
        }
        input.basis.constraints += situation.tagRules(among: input.basis.partitions)
        input.basis.constraints += situation.roster.diskFacts.flatMap { name, disks in
            disks.evicted.map { PlacementRule($0, .exclude([.node(name)])) }
        }
        let isEmptying =
            input.basis.nodes.contains { $0.state == .draining }
            || situation.roster.diskFacts.contains { _, disks in !disks.evicted.isEmpty }
        if isEmptying { input.basis.expected = situation.roster.entries.compactMap(situation.expectedNode) }
        input.basis.unbalancedTopics = situation.unbalancedTopics(among: input.basis.partitions)
        input.basis.refusedTargets =
            situation.refusedRules(among: input.basis.partitions)
            + (input.basis.rooms.quotas?.rules(among: input.basis.partitions, on: input.basis.nodes) ?? [])
            + input.basis.rooms.diskRules(among: input.basis.partitions)
        return input
    }

    /// Adds a partition that no move is changing.
    private func append(
        _ partition: Diagnosis, _ row: ReplicaTable.Row, in table: ReplicaTable, dropped: inout [MemberID: Int],
        to input: inout Input
    ) {
        if partition.need == .followBroker {
            // The broker's reassignment counts as done, unless all its copies are dropped.
            let rules = situation.copyRules(of: partition)
            let verdicts = rules.verdicts
            let placed = verdicts.areAllDropped ? rules.members(after: verdicts) : partition.upcomingVoters
            if verdicts.areAllDropped { input.basis.unfinished.append(row.id) }
            append(row, placed: placed, partition, to: &input)
            return keep(partition.upcomingVoters.count, replicasOf: partition, in: &input)
        }
        let factor = input.factor(of: row)
        let isResized = input.resizes.record(for: row) != nil
        let size = isResized ? factor : max(factor, partition.voters.count - partition.surplusVoters.count)
        var placed = partition.group.voters
        if !partition.copies.isEmpty {
            let rules = situation.copyRules(of: partition, size: size)
            placed = rules.members(after: rules.verdicts)
        }
        if partition.replicas.contains(where: { !$0.isPlaced }) {
            placed.removeAll { partition[$0]?.isPlaced == false }
        }
        if isResized || !partition.surplusVoters.isEmpty {
            placed = kept(size, of: placed, partition, in: table, dropped: &dropped)
        }
        append(row, placed: placed, partition, to: &input)
        keep(size, replicasOf: partition, in: &input)
        if placed != partition.group.voters || !partition.group.learners.isEmpty {
            input.basis.unfinished.append(row.id)
        }
        if placed.count <= factor, row.copyStopsWrites(of: partition.group) {
            input.basis.constraints += pins(of: row.id, to: placed)
        }
        if partition.need == .repair, partition.voting == .none { input.basis.constraints += exclusions(of: partition) }
        if let refusal = refusal(of: partition) { input.basis.refused.append(refusal) }
    }

    /// Rules that keep a lost replica off its own node. A broker without votes cannot rebuild it there.
    private func exclusions(of partition: Diagnosis) -> [PlacementRule] {
        partition.voters.filter { $0.condition == .failed }
            .map { PlacementRule(partition.id, .exclude([.node(situation.roster.name(of: $0.id))])) }
    }

    /// Rules that keep rebalancing away from a partition's replicas. A drain or a repair still moves them.
    private func pins(of partition: PartitionID, to members: [MemberID]) -> [PlacementRule] {
        members.compactMap { situation.roster[$0].flatMap { situation.node(for: $0) } }
            .filter { $0.weight > 0 && $0.state != .draining && $0.state != .dead }
            .map { PlacementRule(partition, .pin($0.id)) }
    }

    /// Makes the partition that was added last keep the size to which an operator has grown it. Only a proposal lowers it.
    private func keep(_ size: Int, replicasOf partition: Diagnosis, in input: inout Input) {
        guard partition.voting == .atOnce else { return }
        let last = input.basis.partitions.count - 1
        let (factor, kept) = (input.basis.partitions[last].replicationFactor, min(size, input.nodeCount))
        guard kept > factor else { return }
        input.basis.grown.append(.init(place: last, replicationFactor: factor))
        input.basis.partitions[last].replicationFactor = kept
    }

    /// - Parameters:
    ///   - members: the members that count as holding the partition.
    ///   - next: the member that counts as its leader, if not the present one.
    private func append(
        _ row: ReplicaTable.Row, placed members: [MemberID], ledBy next: MemberID? = nil, _ partition: Diagnosis?,
        to input: inout Input
    ) {
        var members = members
        let leader = next.flatMap { members.contains($0) ? $0 : nil } ?? partition.flatMap(situation.leader(of:))
        if let leader, let position = members.firstIndex(of: leader), position > 0 {
            members.remove(at: position)
            members.insert(leader, at: 0)
        }
        input.basis.partitions.append(
            Partition(
                id: row.id, replicationFactor: input.factor(of: row),
                replicas: members.map(situation.roster.name),
                bytes: row.bytes, load: input.basis.isByLoad ? row.traffic : nil))
        input.placed.append(members)
        for id in partition.map(situation.defeated) ?? [] {
            input.basis.constraints.append(
                PlacementRule(row.id, .excludeLeader([.node(situation.roster.name(of: id))])))
        }
    }

    /// The member that leads once a running move has ended; nil if the move does not decide that.
    private func nextLeader(of goal: Goal) -> MemberID? {
        guard let leader = goal.change.leader, goal.ending == nil else { return nil }
        return situation.roster.standing(of: leader).canTake ? leader : nil
    }

    /// Why a node that is to be emptied keeps a replica of a group that Muster does not manage.
    private func refusal(ofUnmanaged partition: Diagnosis) -> Refusal? {
        guard let replica = partition.voters.first(where: { situation.diagnoses[node: $0.id].isEmptied }) else {
            return nil
        }
        let name = situation.roster.name(of: replica.id)
        return Refusal(
            partition.id, .unmanaged,
            "\(name) keeps \(partition.id): its topic is not declared, and placement.manage does not include it")
    }
}
