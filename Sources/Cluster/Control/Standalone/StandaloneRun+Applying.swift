import Placement
import SWIM

/// Saves the first plan of a run, and carries out a saved one.
extension StandaloneRun {
    /// The brokers that the run will cordon, and that are not cordoned in its first poll.
    package func newCordons(in poll: ClusterPoll) -> [String] {
        poll.brokers.filter { $0.rules != nil && !$0.isDrained }.map(\.name).filter(operation.cordoned.contains)
    }

    /// The lists that the partitions have before and after the first plan.
    ///
    /// - Parameter cordons: ``newCordons(in:)``. A rollback lifts no other.
    package func savedPlan(cordons: [String]) -> SavedPlan {
        let entries: [SavedPlan.Entry] = (operation.plan?.entries ?? plannedEntries).map { planned in
            guard planned.formerDisks.isEmpty else { return planned }
            var entry: SavedPlan.Entry = planned
            entry.formerDisks = (entry.former ?? []).compactMap { name in
                guard !entry.replicas.contains(name) || entry.disks.contains(where: { $0.node == name }) else {
                    return nil
                }
                return disk(of: entry.partition, on: name).map { DiskName(node: name, path: $0) }
            }
            return entry
        }
        var plan: SavedPlan = SavedPlan(
            entries: entries, cordons: cordons, uncordons: operation.uncordoned, cluster: look.rules.cluster)
        (plan.diskCordons, plan.diskUncordons) = (diskCordons.set, operation.plan?.diskUncordons ?? [])
        plan.drains = operation.purpose.nodes.filter { !cordons.contains($0) }
        plan.diskDrains = operation.purpose.disks.filter { !plan.diskCordons.contains($0) }
        return plan
    }

    /// Takes the moves of a saved plan that are left.
    mutating func adopt(_ plan: SavedPlan, at now: Instant) {
        // The coordinator follows the lists as it follows those of a rollback: it makes no plan of its own meanwhile.
        record(.directive(.rollback), at: now)
        coordinator.target.goBack(by: [])
        moves = unfinished.compactMap { group in
            guard let entry = plan[group.partition] else { return nil }
            return goal(for: entry, in: group)?.move
                ?? Move(
                    partition: group.partition, class: .leader, add: [], remove: [], leaderBefore: group.leader,
                    leaderAfter: entry.replicas.first, bytes: group.bytes, reasons: [])
        }
        for entry in plan.entries where entry.replicas.count != entry.former?.count {
            cluster.orderedReplicas[entry.partition] = entry.replicas.count
        }
        planDisks(of: plan)
    }

    private var plannedEntries: [SavedPlan.Entry] {
        // Never iterated.
        var disks: [PartitionID: [DiskName]] = [:]
        for plan in diskPlans {
            for move in plan.moves {
                disks[move.partition, default: []].append(DiskName(node: plan.broker, path: move.target))
            }
        }
        return look.groups.compactMap { group in
            let move: Move? = moves.element(group.partition, sortedBy: \.partition)
            guard move != nil || disks[group.partition] != nil || group.becomes != nil && isInScope(group.partition)
            else { return nil }
            var replicas: [String] = group.becomes ?? group.list
            if let move {
                replicas = replicas.filter { !move.remove.contains($0) } + move.add
                replicas = group.list(of: replicas, ledBy: move.leaderAfter ?? group.leader, for: nil)
            }
            var entry: SavedPlan.Entry = .init(partition: group.partition, replicas: replicas, former: group.formerList)
            entry.disks = replicas.compactMap { name in disks[group.partition]?.first { $0.node == name } }
            return entry
        }
    }

    /// Makes the lists the coordinator's target. Returns the steps that are no moves for it.
    ///
    /// - Complexity: O(partitions)
    mutating func follow(_ plan: SavedPlan) -> [ReplicaStep] {
        guard phase == .running else { return [] }
        // A goal that the broker has refused is tried again, because no other plan follows. A lifted cordon takes a
        // moment to reach Kafka's controller.
        coordinator.target.goals.removeAll { $0.outcome == .failed && $0.ending == nil }
        let tried: Set<PartitionID> = Set(coordinator.target.goals.lazy.map(\.partition))
        var own: [ReplicaStep] = []
        for group in unfinished {
            guard let entry = plan[group.partition], entry.fits(group) else { continue }
            if group.list.contains(where: { !group.formerList.contains($0) && !entry.replicas.contains($0) }) {
                if let step = cancellation(in: group) { own.append(step) }
            } else if let goal = goal(for: entry, in: group) {
                if !tried.contains(group.partition) { coordinator.target.goals.append(goal) }
            } else if let step = election(in: group) {
                own.append(step)
            }
        }
        return own
    }

    /// Nil if at most the order of the followers differs.
    func goal(for entry: SavedPlan.Entry, in group: Look.Group) -> PlacementTarget.Goal? {
        let former: [String] = group.formerList
        let add: [String] = entry.replicas.filter { !former.contains($0) }
        let remove: [String] = group.list.filter { !entry.replicas.contains($0) }
        let members: [MemberID] = entry.replicas.compactMap { cluster[$0]?.id }
        let isCopy: Bool = !add.isEmpty || !remove.isEmpty
        guard isCopy || group.prefers != entry.replicas.first, members.count == entry.replicas.count else { return nil }
        let isRepair: Bool = remove.contains { cluster[$0]?.isPresent != true }
        var move: Move = Move(
            partition: group.partition, class: !isCopy ? .leader : isRepair ? .recover : .drain, add: add,
            remove: remove, leaderBefore: group.leader, leaderAfter: entry.replicas.first, bytes: group.bytes,
            reasons: [])
        move.cause = .rule
        return PlacementTarget.Goal(
            move: move, change: GroupChange(target: members, leader: members.first),
            receivers: add.compactMap { cluster[$0]?.id })
    }

    /// Whether a step keeps to the plan. The coordinator would let a copy replace another member, if that has failed.
    func isFaithful(_ step: ReplicaStep, to plan: SavedPlan) -> Bool {
        guard let entry = plan[step.partition], let group = look.group(of: step.partition) else {
            return changed.contains(step.partition)
        }
        let goal: [String] = (step.goal?.voters ?? []).map(name)
        return entry.fits(group)
            && (entry.isOnTheWay(goal)
                || [entry.replicas, group.list, group.formerList].contains(where: goal.hasSameElements))
    }

    /// The same turn with the planned order of the replicas. The coordinator only knows which of them leads.
    func ordering(_ turn: Turn) -> Turn {
        guard let entry = operation.plan?[turn.step.partition], let group = look.group(of: entry.partition),
            let leader = entry.replicas.first
        else { return turn }
        var change: RequestedChange
        switch turn.outcome {
        case .change(let requested): change = requested
        case .done where group.becomes == nil && group.list != entry.replicas && group.prefers == leader:
            change = RequestedChange(group, next: .lead(leader), replicas: group.list)
        case .done, .refused: return turn
        }
        if case .lead(let heir) = change.next, heir != leader { return turn }
        guard change.replicas.hasSameElements(as: entry.replicas) else { return turn }
        change.replicas = entry.replicas
        return Turn(step: turn.step, outcome: .change(change))
    }
}
