import Placement
import SWIM

/// Copies take the bandwidth that is spare. A replica is copied from its group's leader, so each leader has one rate.
extension Coordinator {
    /// How long the rate of a node is kept after its last copy.
    private static let rateMemory: Nanoseconds = .seconds(3_600)

    /// The node that sends the copies of a goal, and whether the goal repairs a group that cannot bear another failure.
    struct Source {
        var id: MemberID
        var isUrgent = false
        /// Whether the broker keeps the copy to a rate.
        var isThrottled: Bool
    }

    /// Nil if the goal copies nothing, or if its group has no leader.
    func source(of goal: Goal, _ partition: Diagnosis?) -> Source? {
        guard !goal.change.isCreation, let partition, let leader = partition.group.leader else { return nil }
        guard !goal.receivers.isEmpty else { return nil }
        let isLarge = needsThrottle(partition.bytes)
        let isUrgent = goal.lane == .recovery && partition.standing.isAtRisk
        return Source(id: leader, isUrgent: isUrgent, isThrottled: isLarge && throttles(leader))
    }

    /// Whether a copy takes long enough for a throttle to act on it.
    func needsThrottle(_ bytes: UInt64) -> Bool {
        bytes > MoveTime.smallCopy || bandwidth.total.rate > 0 && bytes / 2 > bandwidth.total.rate
    }

    /// The bytes per second of new messages that count against the throttle of a goal's copies.
    func writes(to goal: Goal, _ partition: Diagnosis?, in table: ReplicaTable) -> UInt64 {
        guard bandwidth.total.rate > 0, let leader = partition?.group.leader, throttles(leader) else { return 0 }
        return fetchedWrites(of: goal, partition, in: table)
    }

    private func fetchedWrites(of goal: Goal, _ partition: Diagnosis?, in table: ReplicaTable) -> UInt64 {
        traffic(of: goal.partition, in: table)
            .multipliedSaturating(by: UInt64(goal.receivers.count { partition?.isInSync($0) != true }))
    }

    /// The bytes that are written to a partition per second; 0 if that is not known.
    func traffic(of partition: PartitionID, in table: ReplicaTable) -> UInt64 {
        table.row(of: partition)?.traffic ?? writes[partition] ?? 0
    }

    /// Whether a goal only rebalances, and its copy could not outrun the writes at the operator's rate limit.
    func isStarvedBalance(_ goal: Goal, _ partition: Diagnosis?, in table: ReplicaTable) -> Bool {
        guard goal.move.isBalance, source(of: goal, partition)?.isThrottled == true else { return false }
        return MoveTime.isStarved(by: writes(to: goal, partition, in: table), rate: bandwidth.total.rate)
    }

    /// Why a copy has to wait for its sender; nil if it need not.
    ///
    /// - Parameter awaited: the most bytes that one of its receivers awaits from other copies.
    func paceWait(of goal: Goal, from source: Source, awaited: UInt64) -> MoveWait? {
        let permits = bandwidth.rates[source.id]?.permitsStart(
            in: goal.lane, isUrgent: source.isUrgent, isThrottled: source.isThrottled,
            fillsPipeline: throttles(source.id) && awaited < SendingRate.pipeline)
        return permits ?? true ? nil : .pace(source.id)
    }

    func throttles(_ id: MemberID) -> Bool {
        situation.roster[id].map { $0.isPresent && $0.attributes?.facts.throttles == true } ?? false
    }

    /// Measures the copies under way, and adjusts the rates of their senders.
    ///
    /// - Complexity: O(goals)
    mutating func measureCopies(in table: ReplicaTable) {
        let now = situation.now
        var samples: [MemberID: SendingRate.Sample] = [:]
        var excused: [MemberID: Int] = [:]
        var (unmeasured, sending): (Set<MemberID>, Set<MemberID>) = ([], [])
        bandwidth.resetWrites()
        for index in target.goals.indices where target.goals[index].isActive {
            let goal = target.goals[index]
            guard var transfer = goal.transfer, let row = table.row(of: goal.partition),
                let partition = situation.diagnosis(of: row.id, in: table), let source = source(of: goal, partition)
            else { continue }
            // The followers of a partition that is being copied are no sign of a full link.
            if goal.receivers.contains(where: partition.group.voters.contains) {
                excused[source.id, default: 0] += partition.laggards
            }
            var rate = bandwidth.rates[source.id] ?? SendingRate(at: now)
            // A copy that cannot go on takes no bandwidth.
            let isHeld = goal.ending != nil || goal.wait != nil || now - transfer.progressAt >= .seconds(60)
            let copying = goal.receivers.filter { id in
                !isHeld && !transfer.copied.contains(id) && row.holder(id)?.report.isCaughtUp != true
                    && situation.roster.standing(of: id).canTake
            }
            let lacking: UInt64 = copying.reduce(0) {
                $0 + max(1, row.bytes - min(row.bytes, row.holder($1)?.report.bytes ?? 0))
            }
            if lacking == 0, !isHeld, transfer.flow.lacking != 0 {
                rate.noteEnd(of: goal.bytes, after: now - (transfer.flow.underWaySince ?? now))
            }
            // No rate helps a copy that has not begun. It may wait for a follower, whose gains are progress, too.
            let begun = copying.count { row.holder($0) != nil }
            transfer.flow.note(copied: row.bytes(on: goal.receivers), lacking: lacking, receivers: begun, at: now)
            target.goals[index].transfer = transfer
            bandwidth.rates[source.id] = rate

            if lacking > 0 { bandwidth.note(writes: writes(to: goal, partition, in: table), in: goal.lane) }
            var sample = samples[source.id] ?? SendingRate.Sample()
            sample.add(lacking, lane: goal.lane, from: source)
            if let speed = transfer.flow.bytesPerSecond {
                sample.achieved = min(speed + (sample.achieved ?? 0), 1 << 62)
            }
            if transfer.flow.isUnderWay, transfer.flow.bytesPerSecond == nil { unmeasured.insert(source.id) }
            let hasStarted = begun > 0 || transfer.step != nil
            if hasStarted || lacking == 0 { sending.insert(source.id) }
            if begun > 0, let gainedAt = transfer.flow.gainedAt, source.isThrottled {
                sample.gainedAt = max(sample.gainedAt ?? gainedAt, gainedAt)
            }
            samples[source.id] = sample
        }
        let isIdle = samples.isEmpty && !bandwidth.rates.senders.contains(where: \.rate.isReduced)
        bandwidth.rates.senders.removeAll { now - $0.rate.busyAt >= Self.rateMemory && samples[$0.id] == nil }
        for place in bandwidth.rates.senders.indices {
            let id = bandwidth.rates.senders[place].id
            var sample = samples[id] ?? SendingRate.Sample()
            if unmeasured.contains(id) { sample.achieved = nil }
            bandwidth.rates.senders[place].rate.note(sample, at: now)
            // Copies that all wait for their start are not why followers lag.
            guard !isIdle, samples[id] == nil || sending.contains(id) else { continue }
            bandwidth.rates.senders[place].rate.note(
                laggards: situation.diagnoses[share: id].laggards - (excused[id] ?? 0), at: now)
        }
    }

    /// Tells each broker that can slow its copies down the rate for all of them, in their steps.
    ///
    /// - Complexity: O(goals)
    mutating func throttleCopies(in table: ReplicaTable) {
        let copies = target.goals.indices.compactMap { index -> (index: Int, source: Source)? in
            guard target.goals[index].isActive else { return nil }
            let partition = situation.diagnosis(of: target.goals[index].partition, in: table)
            guard let source = source(of: target.goals[index], partition), source.isThrottled else { return nil }
            return (index, source)
        }
        // A throttle stays if all agents are killed, so it leaves twice the writes even during a backoff. Never iterated.
        var floors: [MemberID: UInt64] = [:]
        for (index, source) in copies {
            let goal = target.goals[index]
            let fetched = fetchedWrites(of: goal, situation.diagnosis(of: goal.partition, in: table), in: table)
            floors[source.id] = min((floors[source.id] ?? 0) + 2 * min(fetched, SendingRate.most), SendingRate.most)
        }
        let senders = Set(copies.map(\.source.id)).count
        let limit = bandwidth.total.rate == 0 ? .max : max(1, bandwidth.total.rate / UInt64(max(1, senders)))
        for (index, source) in copies {
            let (goal, sender) = (target.goals[index], source.id)
            guard let partition = situation.diagnosis(of: goal.partition, in: table), let rate = bandwidth.rates[sender]
            else { continue }
            let (group, upcoming) = (partition.group, partition.upcomingVoters)
            var step = goal.transfer?.step
            // The copy began under another coordinator or leader. A step that is done already carries the rate.
            if step == nil || step?.leader != sender, goal.ending == nil, goal.state == .catchingUp,
                let receiver = goal.receivers.first(where: group.voters.contains)
            {
                let change = upcoming.isEmpty ? goal.change : GroupChange(target: upcoming, leader: goal.change.leader)
                step = makeStep(.addLearner(receiver), of: goal.partition, group: group, leader: sender, to: change)
            }
            guard case .addLearner? = step?.action else { continue }
            step?.bytesPerSecond = min(max(rate.throttle, floors[sender] ?? 0).rounded(toBits: 5), limit)
            if step != goal.transfer?.step {
                target.goals[index].transfer?.step = step
                let (former, next) = (goal.transfer?.step?.bytesPerSecond ?? 0, step?.bytesPerSecond ?? 0)
                if next / 3 > former / 2 { target.goals[index].transfer?.flow.noteNewRate() }
                publisher.noteSteps()
            }
        }
    }

    /// How long some moves are likely to take: as long as the busiest sender needs.
    func likelyDuration(of moves: [Move]) -> Nanoseconds {
        var sent: [String: UInt64] = [:]
        var (seconds, total): (UInt64, UInt64) = (0, 0)
        for move in moves where !move.add.isEmpty {
            let (name, bytes) = (move.leaderBefore ?? "", move.bytes * UInt64(move.add.count))
            (sent[name], total) = (min(sent[name, default: 0] + bytes, 1 << 62), min(total + bytes, 1 << 62))
            let rate = situation.roster.id(named: name).flatMap { bandwidth.rates[$0]?.usual } ?? SendingRate.first
            seconds = max(seconds, sent[name, default: 0] / rate)
        }
        if bandwidth.total.rate > 0 { seconds = max(seconds, total / bandwidth.total.rate) }
        let overhead = MoveTime.overhead(of: moves, voting: situation.voting, configuration)
        return (seconds + overhead / .seconds(1)).multipliedSaturating(by: .seconds(1))
    }
}
