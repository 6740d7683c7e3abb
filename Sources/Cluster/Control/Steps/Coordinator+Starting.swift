import Placement
import SWIM

extension Coordinator {
    /// Starts goals in the order of the plan, as far as the budgets allow, and notes why the others wait.
    ///
    /// Of a long plan, each tick checks the first goals that wait, and the next stretch of the others.
    mutating func startGoals(in table: ReplicaTable, _ brakes: Brakes) {
        bandwidth.advance(to: situation.now)
        let waiting = target.goals.indices.filter { target.goals[$0].isWaiting }
        // The next plan may have other moves, and meet brokers under another load.
        guard !waiting.isEmpty else { return batches = MoveBatches() }
        if batches.isFull {
            let brief = target.goals.indices.filter { target.goals[$0].isActive && target.goals[$0].isBrief }
            batches.note(brief.compactMap { target.goals[$0].transfer?.startedAt }, configuration, at: situation.now)
        }
        if let wait = isSuperseded || isOnlyWatching ? .superseded : brakes.wait {
            for index in waiting { target.goals[index].wait = wait }
            return
        }
        var usage = usage(in: table, waiting: waiting)
        let scale = configuration.scale
        var passedOver = 0
        for index in waiting where passedOver < scale.mostPassedOver || index >= patrol {
            guard passedOver < 2 * scale.mostPassedOver else { return patrol = index }
            guard let wait = startGoal(at: index, in: table, &usage) else { continue }
            passedOver += 1
            target.goals[index].wait = passedOver > scale.mostExplained ? .behind : wait
        }
        patrol = 0
    }

    /// What the goals under way use up.
    private struct Usage {
        var budgets: MoveBudgets
        var rooms: Rooms
        /// The broker's limits. A copy under way counts with its whole size, because the last poll may not show it yet.
        var quotas: Quotas?
        /// The same as polled.
        let polledQuotas: Quotas?
        let leaderless: Set<PartitionID>
        let isRecovering: Bool
        /// The bytes that each receiver awaits. Never iterated.
        var awaited: [MemberID: UInt64] = [:]
    }

    private func usage(in table: ReplicaTable, waiting: [Int]) -> Usage {
        let isRecovering = isMissingReplicas
        let othersWait = waiting.contains { index in
            target.goals[index].lane == .other && !(isRecovering && target.goals[index].move.isBalance)
        }
        let quotas = situation.quotas?.named(by: situation.roster)
        var usage = Usage(
            budgets: MoveBudgets(
                configuration, voting: situation.voting, othersWait: othersWait, isRecovering: isRecovering),
            rooms: Rooms(in: table, situation, target), quotas: quotas, polledQuotas: quotas,
            leaderless: Set(leaderSteps.map(\.partition)), isRecovering: isRecovering)
        for index in target.goals.indices where target.goals[index].isActive {
            count(target.goals[index], situation.diagnosis(of: target.goals[index].partition, in: table), in: &usage)
        }
        return usage
    }

    private func count(_ goal: Goal, _ partition: Diagnosis?, in usage: inout Usage) {
        // The bytes that are still to come; none while the copy cannot go on.
        let awaited = goal.transfer?.flow.lacking.map { partition?.group.leader == nil ? 0 : $0 } ?? goal.move.bytes
        usage.budgets.take(
            goal.scopes(source: partition?.group.leader, roster: situation.roster), lane: goal.lane,
            bytes: usage.budgets.copiesInBursts ? awaited : goal.move.bytes)
        for id in goal.receivers { usage.awaited[id] = usage.awaited[id, default: 0].addingSaturating(awaited) }
        usage.quotas?.take(goal.partition, bytes: partition?.bytes ?? 0, on: goal.move.add)
    }

    /// Starts a goal, or ends it if it does not fit any more. Returns why it has to wait instead.
    private mutating func startGoal(at index: Int, in table: ReplicaTable, _ usage: inout Usage) -> MoveWait? {
        var goal = target.goals[index]
        let partition = situation.diagnosis(of: goal.partition, in: table)
        if let partition, goal.movesExtraReplica(of: partition) {
            // After its leader's crash, the other reports may still have a member that a move has just removed.
            guard partition.isLed else { return .leaderless }
            guard partition.group.voters.contains(where: { goal.move.remove.contains(situation.roster.name(of: $0)) })
            else {
                end(&goal, as: .cancelled)
                target.goals[index] = goal
                return nil
            }
        }
        let bytes = partition?.bytes ?? 0
        // Its node may have filled since the plan. Then the next plan may find another one.
        var fits = usage.polledQuotas?.exceeded(by: goal.partition, bytes: bytes, on: goal.move.add)?.node == nil
        if fits {
            if let wait = obstacle(to: goal, partition, in: table, usage) { return wait }
            let receivers = goal.receivers.filter { id in partition?.replicas.contains { $0.id == id } == false }
            fits = usage.rooms.take(bytes, on: receivers.map(situation.roster.name)) == nil
        }
        if fits {
            count(goal, partition, in: &usage)
            start(&goal, partition, in: table)
        } else {
            end(&goal, as: .cancelled)
        }
        target.goals[index] = goal
        return nil
    }

    /// Starts a goal, and takes the bytes that are left to copy from the budgets.
    private mutating func start(_ goal: inout Goal, _ partition: Diagnosis?, in table: ReplicaTable) {
        let now = situation.now
        let voters = partition.map { partition in partition.group.voters.filter { !partition.copies.contains($0) } }
        var transfer = Transfer(
            goal.change.isCreation ? .creating : .adding, from: voters ?? [], startedAt: now, progressAt: now)
        if !goal.change.isCreation {
            let copied = table.row(of: goal.partition)?.bytes(on: goal.receivers) ?? 0
            transfer.owed = goal.bytes - min(goal.bytes, copied)
        }
        if let partition { transfer.noteStart(of: goal, by: situation.copyRules(of: partition)) }
        let addsReplicas = !goal.change.isCreation && !goal.receivers.isEmpty
        bandwidth.start(
            &transfer, in: goal.lane, addsReplicas: addsReplicas, from: source(of: goal, partition), at: now)
        bandwidth.note(writes: writes(to: goal, partition, in: table), in: goal.lane)
        if goal.isBrief { batches.noteStart(configuration.scale, at: now) }
        if let partition, goal.former == nil { goal.former = goal.origin(in: partition) }
        goal.transfer = transfer
        advance(&goal, transfer, in: table, Brakes())
        tell(&goal)
    }

    /// Why a goal cannot start now; nil if it can.
    private func obstacle(to goal: Goal, _ partition: Diagnosis?, in table: ReplicaTable, _ usage: Usage) -> MoveWait? {
        let (budgets, isRecovering) = (usage.budgets, usage.isRecovering)
        if isRecovering, goal.move.isBalance { return .recoveryFirst }
        // The member that shares its rack may be the one that is about to be replaced.
        if isRecovering, goal.move.cause == .crowding, !goal.change.target.allSatisfy(situation.roster.isPresent) {
            return .recoveryFirst
        }
        if usage.leaderless.contains(goal.partition) { return .leaderless }
        let receivers = goal.change.isCreation ? goal.change.target : goal.receivers
        if let away = receivers.first(where: situation.isAwaited) { return .away(away) }
        if let leader = starvingLeader(of: goal, partition) { return .starving(leader) }
        if isStarvedBalance(goal, partition, in: table) { return .outrun }
        if isUnremembered(goal) { return .unremembered }
        if goal.isBrief, batches.isFull { return .batch }
        let scopes = goal.scopes(source: partition?.group.leader, roster: situation.roster)
        if let exhaustion = budgets.exhausted(by: scopes, lane: goal.lane, isBrief: goal.isBrief) {
            return .budget(exhaustion)
        }
        if let busy = goal.receivers.first(where: { budgets.isSaturated($0, lane: goal.lane, isBrief: goal.isBrief) }),
            !goal.change.isCreation
        {
            return .intake(busy)
        }
        if !goal.receivers.isEmpty, !goal.change.isCreation,
            !bandwidth.permitsStart(in: goal.lane, writes: writes(to: goal, partition, in: table))
        {
            return .bytes(bandwidth.total.rate)
        }
        // A goal that ends a needless copy takes over its bandwidth.
        let endsCopy =
            partition?.progress.contains { $0.state == .advancing && !goal.change.target.contains($0.member) } == true
        let awaited = goal.receivers.map { usage.awaited[$0] ?? 0 }.max() ?? 0
        if !endsCopy, let source = source(of: goal, partition),
            let wait = paceWait(of: goal, from: source, awaited: awaited)
        {
            return wait
        }
        let limit = usage.quotas?.exceeded(by: goal.partition, bytes: partition?.bytes ?? 0, on: goal.move.add)
        return limit.map { .limit($0.shortage) }
    }

    /// The leader from which a goal would copy, if that serves no follower.
    private func starvingLeader(of goal: Goal, _ partition: Diagnosis?) -> MemberID? {
        guard !goal.receivers.isEmpty, let leader = partition?.group.leader else { return nil }
        return situation.diagnoses.flows.starvingLeaders.contains(leader) ? leader : nil
    }

    /// Whether a member is dead, or does not report replicas that it should have, and these are not placed elsewhere
    /// yet.
    var isRecoveryDelayed: Bool {
        holds.contains {
            switch $0 {
            case .recoverDelay, .unconfirmed, .unreported: true
            default: false
            }
        }
    }

    /// Whether replicas are missing that a goal brings back, or may bring back soon.
    var isMissingReplicas: Bool {
        isRecoveryDelayed || target.goals.contains { $0.move.class == .recover && !$0.isOver }
            || holds.contains { if case .maintenance = $0 { true } else { false } }
    }

    // MARK: - Published progress

    /// Updates what is published of the goals, if that is due.
    mutating func showProgress(_ brakes: Brakes) {
        let now = situation.now
        guard publisher.takeProgressTurn(generation: target.generation, brake: brakes.wait, at: now) else { return }
        for index in target.goals.indices where !target.goals[index].isOver {
            var told = told(of: target.goals[index])
            if let transfer = target.goals[index].transfer {
                // Idle time is published in large steps, so that it changes rarely.
                let step = max(1, configuration.stallAfter / 16 / 1_000_000_000)
                told.idle = Int(clamping: (now - transfer.progressAt) / 1_000_000_000 / step * step)
            }
            guard told != target.goals[index].told else { continue }
            target.goals[index].told = told
            target.goals[index].isUntold = true
            publisher.notePlan(.moves)
        }
    }

    /// Publishes at once how far a goal is.
    mutating func tell(_ goal: inout Goal) {
        goal.told = told(of: goal)
        goal.isUntold = true
        publisher.notePlan(.moves)
    }

    /// What is published of a goal now.
    private func told(of goal: Goal) -> Goal.Told {
        Goal.Told(bytesPerSecond: goal.transfer?.pace.rounded ?? 0, wait: goal.wait)
    }
}

extension PlacementTarget.Goal {
    /// Whether it replaces a member of a group that keeps more replicas than its replication factor.
    fileprivate func movesExtraReplica(of partition: Diagnosis) -> Bool {
        !receivers.isEmpty && !move.remove.isEmpty && ending == nil
            && change.target.count > partition.standing.replicationFactor
    }
}
