import Placement
import SWIM

extension Coordinator {
    /// The most goals for which the particular reason to wait is given.
    static let mostExplained = 100
    /// After so many goals that have to wait, those behind them are tried only now and then.
    private static let mostPassedOver = 500

    /// Starts goals in the order of the plan, as far as the budgets allow, and notes why the others wait.
    ///
    /// - Complexity: O(goals)
    mutating func startGoals(in table: ReplicaTable, _ brakes: Brakes) {
        byteBudget.advance(to: situation.now)
        let waiting = target.goals.indices.filter { target.goals[$0].isWaiting }
        guard !waiting.isEmpty else { return }
        if let wait = isSuperseded || isOnlyWatching ? .superseded : brakes.wait {
            for index in waiting { target.goals[index].wait = wait }
            return queueRest = Rest()
        }
        let isRecovering = isMissingReplicas
        let othersWait = waiting.contains { index in
            target.goals[index].lane == .other && !(isRecovering && target.goals[index].move.isBalance)
        }
        var budgets = MoveBudgets(
            configuration, voting: situation.voting, othersWait: othersWait, isRecovering: isRecovering)
        func scopes(of goal: Goal) -> [MoveBudgets.Scope] {
            let source = goal.receivers.isEmpty ? nil : situation.group(of: goal.partition, in: table)?.leader
            return goal.scopes(source: source, roster: situation.roster)
        }
        let shown = Mutant.startsBeyondLimits.isActive ? nil : situation.quotas?.named(by: situation.roster)
        // A copy under way counts with its whole size, because the look may not show it yet.
        var quotas = shown
        func bytes(of goal: Goal) -> UInt64 { table.row(of: goal.partition)?.bytes ?? 0 }
        func count(_ goal: Goal, _ scopes: [MoveBudgets.Scope]) {
            budgets.take(
                scopes, lane: goal.lane,
                bytes: budgets.copiesInBursts ? awaitedBytes(of: goal, in: table) : goal.move.bytes)
            quotas?.take(goal.partition, bytes: bytes(of: goal), on: goal.move.add)
        }
        for index in target.goals.indices where target.goals[index].isActive {
            count(target.goals[index], scopes(of: target.goals[index]))
        }
        let triesAll = queueRest.isOver(at: situation.now)
        if triesAll {
            queueRest.begin(after: waiting.count, each: .microseconds(200), atMost: .seconds(2), at: situation.now)
        }
        if roomRest.isOver(at: situation.now) { rooms = nil }
        let leaderless = Set(leaderSteps.map(\.partition))
        var explained = 0
        for index in waiting where triesAll || explained < Coordinator.mostPassedOver {
            var goal = target.goals[index]
            // Its node has filled since the plan. The next plan may find another one.
            if shown?.exceeded(by: goal.partition, bytes: bytes(of: goal), on: goal.move.add)?.node != nil {
                end(&goal, as: .cancelled)
                target.goals[index] = goal
                continue
            }
            let scopes = scopes(of: goal)
            if let wait = obstacle(
                to: goal, scopes: scopes, budgets: budgets, leaderless: leaderless, isRecovering: isRecovering)
                ?? source(of: goal, in: table).flatMap({ paceWait(of: goal, from: $0) })
                ?? quotas?.exceeded(by: goal.partition, bytes: bytes(of: goal), on: goal.move.add)
                .map({ .limit($0.shortage) })
            {
                explained += 1
                target.goals[index].wait = explained > Coordinator.mostExplained ? .behind : wait
                continue
            }
            if takeRoom(for: goal, in: table) {
                count(goal, scopes)
                start(&goal, in: table)
            } else {
                end(&goal, as: .cancelled)
            }
            target.goals[index] = goal
        }
    }

    /// The bytes that are still to come for a goal; none while its copy cannot go on.
    private func awaitedBytes(of goal: Goal, in table: ReplicaTable) -> UInt64 {
        guard let lacking = goal.transfer?.flow.lacking else { return goal.move.bytes }
        return situation.group(of: goal.partition, in: table)?.leader == nil ? 0 : lacking
    }

    /// Takes the room for a goal's copies. Returns false if they do not fit any more, because data has grown since the
    /// plan.
    private mutating func takeRoom(for goal: Goal, in table: ReplicaTable) -> Bool {
        guard let row = table.row(of: goal.partition), !Mutant.startsWithoutRoom.isActive else { return true }
        let receivers = goal.receivers.filter { row.place(of: $0) == nil }.map(situation.roster.name)
        guard !receivers.isEmpty else { return true }
        if rooms != nil {
            if rooms?.take(row.bytes, on: receivers) == nil { return true }
            // Moves that have ended since the sum may have made room.
            guard roomsAddedAt < situation.now else { return false }
        }
        (rooms, roomsAddedAt) = (Rooms(in: table, situation, target), situation.now)
        roomRest.begin(after: table.rows.count, each: .microseconds(50), atMost: .seconds(5), at: situation.now)
        return rooms?.take(row.bytes, on: receivers) == nil
    }

    /// Starts a goal, and takes the bytes that are left to copy from the budgets.
    private mutating func start(_ goal: inout Goal, in table: ReplicaTable) {
        let (now, group) = (situation.now, situation.group(of: goal.partition, in: table))
        var transfer = Transfer(
            goal.change.isCreation ? .creating : .adding, from: group?.voters ?? [], startedAt: now, progressAt: now)
        if !goal.change.isCreation {
            let copied = table.row(of: goal.partition)?.bytes(on: goal.receivers) ?? 0
            transfer.owed = goal.bytes - min(goal.bytes, copied)
            if !goal.receivers.isEmpty { byteBudget.take(transfer.owed, lane: goal.lane) }
        }
        if let source = source(of: goal, in: table) {
            var rate = rates[source.id] ?? SendingRate(at: now)
            rate.noteStart(of: transfer.owed, in: goal.lane, isUrgent: source.isUrgent)
            (rates[source.id], transfer.sender) = (rate, source.id)
        }
        if let group, goal.former == nil { goal.former = GroupChange(target: group.voters, leader: group.leader) }
        goal.transfer = transfer
        haveMovesChanged = true
        advance(&goal, transfer, in: table, Brakes())
        goal.told = told(of: goal)
    }

    /// Why a goal cannot start now; nil if it can.
    private func obstacle(
        to goal: Goal, scopes: [MoveBudgets.Scope], budgets: MoveBudgets, leaderless: Set<PartitionID>,
        isRecovering: Bool
    ) -> MoveWait? {
        if isRecovering, goal.move.isBalance { return .recoveryFirst }
        // The member that shares its rack may be the one that is about to be replaced.
        if isRecovering, goal.move.cause == .crowding, !goal.change.target.allSatisfy(situation.roster.isPresent),
            !Mutant.spreadsBesideTheDead.isActive
        {
            return .recoveryFirst
        }
        if leaderless.contains(goal.partition) { return .leaderless }
        let receivers = goal.change.isCreation ? goal.change.target : goal.receivers
        if let away = receivers.first(where: situation.isAwaited) { return .away(away) }
        if isUnremembered(goal) { return .unremembered }
        if let exhaustion = budgets.exhausted(by: scopes, lane: goal.lane, isBrief: goal.isBrief) {
            return .budget(exhaustion)
        }
        if let busy = goal.receivers.first(where: { budgets.isSaturated($0, lane: goal.lane, isBrief: goal.isBrief) }),
            !goal.change.isCreation
        {
            return .intake(busy)
        }
        if !goal.receivers.isEmpty, !goal.change.isCreation, !byteBudget.hasRoom(in: goal.lane) {
            return .bytes(byteBudget.rate)
        }
        return nil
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

    /// How often the copies' speed and the reasons to wait are published, if nothing else changes.
    static let showInterval: Nanoseconds = .seconds(5)

    /// Updates what is published of the goals: every few seconds, for a new target, and when all moves are held up or
    /// go on.
    mutating func showProgress(_ brakes: Brakes) {
        let (now, brake) = (situation.now, brakes.wait)
        guard
            now - shown.at >= Coordinator.showInterval || shown.generation != target.generation || shown.brake != brake
        else { return }
        shown = ShownProgress(at: now, generation: target.generation, brake: brake)
        for index in target.goals.indices where !target.goals[index].isOver {
            var told = told(of: target.goals[index])
            if let transfer = target.goals[index].transfer {
                // Idle time is published in large steps, so that it changes rarely.
                let step = max(1, configuration.stallAfter / 16 / 1_000_000_000)
                told.idle = Int(clamping: (now - transfer.progressAt) / 1_000_000_000 / step * step)
            }
            guard told != target.goals[index].told else { continue }
            target.goals[index].told = told
            haveMovesChanged = true
        }
    }

    /// Publishes at once how far a goal is.
    mutating func tell(_ goal: inout Goal) {
        goal.told = told(of: goal)
        haveMovesChanged = true
    }

    /// What is published of a goal now.
    private func told(of goal: Goal) -> Goal.Told {
        Goal.Told(bytesPerSecond: goal.transfer?.pace.rounded ?? 0, wait: goal.wait)
    }
}
