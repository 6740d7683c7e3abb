package import Placement
package import SWIM

/// Carries out one operation without agents: it takes polls of the whole cluster, and returns changes.
///
/// The decisions are those of an agent's ``Coordinator``, ``ChangeCheck`` and ``PollScheduler``. This type only keeps
/// them to the partitions of its operation, and tells when that has ended. Nothing is stored: the next run continues
/// from what the broker reports.
///
/// After ``start(resuming:at:)``, after each input, and at ``deadline``, call ``next(at:)`` until it returns nil.
package struct StandaloneRun {
    /// How fast one broker may send copies.
    package struct Limit: Sendable {
        package var broker: String
        package var throttle: Throttle
    }

    package enum Outcome: Equatable, Sendable {
        /// The broker reports the result.
        case done
        case interrupted
        /// With the cause.
        case failed(String)
    }

    package enum Action: Sendable {
        /// Poll with ``limits``, and call ``pollEnded(_:beganAt:at:)`` or ``pollFailed(_:at:)``.
        case poll(Poll)
        /// Set ``limits``, begin these changes, and call ``changesEnded(_:_:at:)``.
        case change([Turn], timeout: Nanoseconds)
        /// Make the broker keep new partitions off these nodes, if it can.
        case cordon([String])
        case uncordon([String])
        /// Send this request, and call ``diskChangeRefused(_:because:)`` if it fails.
        case disks(DiskChange)
        /// The last action. If it is tidy, remove all throttles. Otherwise copies still run, so leave all as a kill would.
        case exit(Outcome, isTidy: Bool)
    }

    enum Phase: Equatable {
        case running
        /// No copy starts. The run ends in this way once its copies have ended.
        case finishing(Outcome)
        case cancelling
        case over
    }

    /// How long the adapter may take for a poll of the whole cluster, and for changes.
    private static let settings: PollScheduler.Settings = PollScheduler.Settings(
        interval: .seconds(1), pollTimeout: .seconds(120), changeTimeout: .seconds(30), expireAfter: .seconds(86_400))

    package let operation: ClusterOperation
    /// ``ClusterOperation/emptied``
    let emptied: [String]
    var cluster: PolledCluster
    var coordinator: Coordinator
    var directives: DirectiveRegister = DirectiveRegister()
    var phase: Phase = .running
    /// The findings about the first plan. The operation may start only if nothing refuses it.
    package internal(set) var preflight: Preflight = Preflight()
    /// ``Preflight/skipped``. Never iterated.
    var skipped: Set<PartitionID> = []
    /// The first plan, in the order of the partitions.
    package internal(set) var moves: [Move] = []
    package internal(set) var progress: Progress = Progress()

    /// The partitions that this run has changed, or has taken over from a killed one. Never iterated.
    var changed: Set<PartitionID> = []
    /// The reassignments that a killed rebalance has left. Never iterated.
    var inherited: Set<PartitionID> = []
    /// The partitions that keep their lists, and only need their preferred leaders elected. Never iterated.
    var elections: Set<PartitionID> = []
    /// Whether an earlier run was killed.
    private(set) var isResumed: Bool = false
    /// The steps that the brokers should take, in the order of their partitions.
    var steps: [ReplicaStep] = []
    var progressAt: Instant
    /// How many partitions the run waited for at the last poll.
    var awaited: Int = 0
    /// Why the last poll has failed; nil if it has not.
    private(set) var pollFailure: String?
    var hasCordoned: Bool = false
    /// An action that does not wait for the scheduler.
    var due: Action?
    private var scheduler: PollScheduler
    var meter: WorkMeter = WorkMeter()
    private var polledBrokers: [ClusterPoll.Broker] = []
    /// Whether the operator accepts moves between disks on a version for which they are unsafe.
    let isForced: Bool
    /// What the first plan does with disks.
    package internal(set) var diskPlans: [DiskPlan] = []
    /// By broker. Never iterated.
    var diskKeepers: [String: DiskKeeper] = [:]
    var dueDiskChanges: [DiskChange] = []
    /// How many moves between disks it has left out after an interrupt.
    var skippedDiskMoves: Int = 0

    /// Checks and plans an operation. Nothing changes yet.
    ///
    /// - Parameters:
    ///   - writes: the bytes that are written to each partition per second.
    ///   - maximumBytes: the most that the plan may copy.
    package init(
        _ operation: ClusterOperation, after poll: ClusterPoll, writes: [PartitionID: UInt64] = [:],
        configuration: ClusterConfiguration, maximumBytes: UInt64? = nil, isForced: Bool = false, at now: Instant
    ) {
        var configuration: ClusterConfiguration = configuration
        // One poll shows a consistent state, and only the operator gives up a broker.
        (configuration.act, configuration.stabilize) = (.onEvents, 0)
        configuration.recoverAfter = .seconds(365 * 86_400)
        (self.operation, progressAt) = (operation.plan.map { .apply($0.completed(by: poll)) } ?? operation, now)
        cluster = PolledCluster(configuration, changeTimeout: Self.settings.changeTimeout)
        coordinator = Coordinator(epoch: 1, configuration: configuration, at: now)
        (scheduler, self.isForced, emptied) = (PollScheduler(Self.settings, at: now), isForced, self.operation.emptied)
        coordinator.writes = writes
        (cluster.draining, cluster.opening) = (operation.drainedDisks, operation.plan)
        for content in operation.records { record(content, at: now) }
        take(poll.changes(since: nil), beganAt: now, at: now)
        prepare(maximumBytes: maximumBytes ?? .max, at: now)
    }

    /// What the polls so far add up to.
    package var look: Look { cluster.look }

    /// The rack of each broker that runs or has replicas.
    package var brokers: [(name: String, rack: String?)] {
        cluster.members.map { ($0.name, $0.attributes?.facts.rack) }
    }

    /// Whether the broker reports the result already, so that a start would move nothing.
    package var hasResult: Bool { unfinished.isEmpty && diskPlans.allSatisfy(\.moves.isEmpty) && diskWork.moves == 0 }

    /// The broker that a step means by an identity.
    package func name(of id: MemberID) -> String { coordinator.situation.roster.name(of: id) }

    /// The operator has accepted the plan.
    ///
    /// - Parameter throttled: the partitions whose throttles a killed run has left; nil if none was killed.
    package mutating func start(resuming throttled: [PartitionID]?, at now: Instant) {
        (isResumed, progressAt, changed) = (throttled != nil, now, Set(throttled ?? []))
        scheduler = PollScheduler(Self.settings, at: now)
        if !operation.uncordoned.isEmpty { due = .uncordon(operation.uncordoned) }
        startDiskWork(at: now)
        guard isResumed, operation == .rebalance else { return }
        inherited = Set(look.groups.lazy.filter { $0.becomes != nil }.map(\.partition))
    }

    // MARK: - Actions

    /// When time alone makes an action due.
    package var deadline: Instant? { phase == .over ? nil : scheduler.deadline }

    package mutating func next(at now: Instant) -> Action? {
        // A rollback opens a whole broker before single disks.
        if case .uncordon? = due { return due.take() }
        if !dueDiskChanges.isEmpty { return .disks(dueDiskChanges.removeFirst()) }
        if let action = due.take() { return action }
        while phase != .over, let action = scheduler.next(at: now) {
            switch action {
            case .poll(let poll): return .poll(poll)
            case .change(let timeout):
                let turns: [Turn] = cluster.turns(for: steps, under: directives, at: now).map(ordering).filter { turn in
                    if case .change = turn.outcome { true } else { false }
                }
                for turn in turns { changed.insert(turn.step.partition) }
                guard turns.isEmpty else { return .change(choosingDisks(for: turns), timeout: timeout) }
                scheduler.changeEnded(.nothingToDo, at: now)
            // Changes follow only a poll that has just succeeded, and the adapter is never replaced.
            case .reportOverdue, .expire, .replaceAdapter, .cancelRequests, .stop: break
            }
        }
        return nil
    }

    /// The throttles that the brokers should have. None pauses a copy, or holds it below the first rate: the command may
    /// be gone before it can raise that again.
    package var limits: [Limit] {
        var limits: [Limit] = cluster.throttles(for: steps)
        let total: UInt64 = coordinator.configuration.maximumBytesPerSecond
        let first: UInt64 = total == 0 ? MoveTime.firstRate : total
        for group in unthrottled(by: limits) {
            guard let leader = group.leader else { continue }
            if let index = limits.firstIndex(where: { $0.broker == leader }) {
                limits[index].throttle.groups.append(group)
            } else {
                limits.append(Limit(broker: leader, throttle: Throttle(bytesPerSecond: first, groups: [group])))
            }
        }
        let share: UInt64 = total == 0 ? .max : max(1, total / UInt64(max(1, limits.count)))
        for index in limits.indices {
            let wanted: UInt64 = max(MoveTime.firstRate, limits[index].throttle.bytesPerSecond)
            limits[index].throttle.bytesPerSecond = min(wanted, share)
        }
        return limits
    }

    /// The running copies for which the coordinator has no goal, because an earlier run or another tool began them.
    private func unthrottled(by limits: [Limit]) -> [Look.Group] {
        guard look.heading.throttles == true else { return [] }
        let throttled: Set<PartitionID> = Set(limits.flatMap { $0.throttle.groups.map(\.partition) })
        let isLimited: Bool = coordinator.configuration.maximumBytesPerSecond > 0
        return unfinished.filter { group in
            group.becomes?.contains { group.member($0)?.lag ?? 0 > 0 } == true && !throttled.contains(group.partition)
                && coordinator.needsThrottle(group.bytes) && (isLimited || changed.contains(group.partition))
        }
    }

    // MARK: - Inputs

    package mutating func pollEnded(_ poll: ClusterPoll.Changes, beganAt: Instant, at now: Instant) {
        pollFailure = nil
        take(poll, beganAt: beganAt, at: now)
        followDisks(at: now)
        // Another plan would only delay the exit.
        if !unfinished.isEmpty { tick(at: now) } else { steps = [] }
        review(at: now)
        var output: AdapterOutput = AdapterOutput()
        output.isPaced = progress.running > 0
        scheduler.pollEnded(.answered(Poll.Answer(output, isNarrow: false)), at: now)
    }

    package mutating func pollFailed(_ reason: String, at now: Instant) {
        pollFailure = reason
        scheduler.pollEnded(.failed, at: now)
        giveUpIfStuck(at: now)
    }

    /// - Parameter answers: one for each turn.
    package mutating func changesEnded(_ turns: [Turn], _ answers: [ChangeAnswer], at now: Instant) {
        for (turn, answer) in zip(turns, answers) { cluster.end(turn.step, answer, at: now) }
        scheduler.changeEnded(answers.contains(.begun) ? .begun : .notBegun, at: now)
    }

    /// The first interrupt lets the running copies end. The second one cancels them.
    package mutating func interrupt(at now: Instant) {
        switch phase {
        case .running: phase = .finishing(.interrupted)
        case .finishing:
            (phase, progressAt) = (.cancelling, now)
            record(.directive(.cancel(partition: nil)), at: now)
        case .cancelling, .over: return
        }
        steps = steps.filter(isPermitted)
        dueDiskChanges.removeAll { !$0.moves.isEmpty }
        scheduler.requestFreshPoll()
    }

    // MARK: - The coordinator

    mutating func record(_ content: DirectiveEntry.Content, at now: Instant) {
        directives.add(content, at: now)
        coordinator.note(.directives, at: now)
    }

    private mutating func take(_ poll: ClusterPoll.Changes, beganAt: Instant, at now: Instant) {
        var poll = poll
        polledBrokers = poll.brokers
        // A dead broker without replicas must not count towards a mass failure.
        poll.brokers.removeAll { $0.rules == nil }
        // A command sees the writes of a few seconds. A plan for those would chase bursts.
        coordinator.note(cluster.take(poll, traffic: { _ in nil }, beganAt: beganAt, at: now), at: now)
        if cluster.noteRacks(of: polledBrokers) { coordinator.note(.attributes, at: now) }
        guard operation.replacement == nil else { return }
        // The replicas of a broker that is to be emptied have no reason to wait for its return.
        for entry in operation.emptied.compactMap({ cluster[$0] }) where !entry.isPresent {
            if !directives.isConfirmed(entry.id) { record(.loss(of: entry.id), at: now) }
        }
    }

    private mutating func tick(at now: Instant) {
        let own: [ReplicaStep] = operation.plan.map { follow($0) } ?? []
        limitScope()
        coordinator.bandwidth.inheritedWrites = unthrottled(by: cluster.throttles(for: steps))
            .compactMap(inheritedMove(of:)).reduce(0) { $0.addingSaturating(writes(to: $1)) }
        let changes: StateChanges = coordinator.ticks.begin(at: now)
        coordinator.situation.now = now
        coordinator.decide(
            CoordinatorTick.Input(
                state: cluster.state, members: changes.isDisjoint(with: .surveyed) ? nil : cluster.members,
                directives: directives, voterObservations: VoterObservations(quorum: 1), hasQuorum: true,
                changes: changes))
        // Backfills and failbacks are work for agents.
        _ = (coordinator.nodeEvents.take(), coordinator.outbox.takeEndedMoves())
        for failure in coordinator.outbox.takeFailures() {
            cluster.note(failure, at: now)
            coordinator.note(.observations, at: now)
        }
        for ending in coordinator.takeEndings() where directives.end(ending.record, because: ending.reason, at: now) {
            coordinator.note(.directives, at: now)
            guard operation.isRemoval, phase == .running, EndingCode(of: ending.reason) == .nodeBack,
                operation.emptied.contains(where: { cluster[$0]?.isPresent == true })
            else {
                continue
            }
            phase = .finishing(.failed("broker \(ending.reason.text) again: to empty it, drain it"))
        }
        steps = coordinator.steps.filter(isPermitted)
        steps += own.filter { steps.element($0.partition, sortedBy: \.partition) == nil }
    }
}
