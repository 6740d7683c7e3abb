import Placement
import SWIM

/// The work of the coordinator, the node that holds an epoch. It compares the replicas that exist with those that
/// should exist, makes a plan, and has the brokers carry it out step by step.
///
/// Four steps, each based on the one before:
///
/// 1. ``Situation``: the members, the operations, and a ``Diagnosis`` of each partition.
/// 2. Brakes: what forbids any step, `Situation.brakes(hasQuorum:pause:)`, and how long plans wait, ``Settling``.
/// 3. ``PlacementTarget``: where the planner wants the replicas. This is all that is remembered.
/// 4. Reconciling: where a group differs from the target, ``StepRules`` say which step is next.
///
/// Nothing here outlives the tenure: a successor reads the published target and the brokers' reports.
struct Coordinator: Codable {
    var configuration: ClusterConfiguration
    /// The promised epoch.
    let epoch: UInt64

    // MARK: The four steps

    var situation: Situation
    var settling: Settling
    /// What is held up, and why.
    var holds: [Hold] = []
    var target = PlacementTarget()
    /// Steps that only change the leader, for groups that no move is changing.
    private(set) var leaderSteps: [ReplicaStep] = []
    /// Until when reports may still show the effect of such a step that has been withdrawn.
    var lateLeadersUntil: Instant = Instant(nanoseconds: 0)

    // MARK: Planning

    /// What is known of the previous coordinator's target. Empty once this coordinator has its own.
    var inherited = InheritedPlan()
    /// What the newest plan was made from. Another plan is made only when this changes.
    var basis = PlanBasis()
    var reviews = ReviewSchedule()
    var unplaced = Unplaced()
    var directiveProgress = DirectiveProgress()
    /// What waits for an operator, and what one has approved.
    var approvals = ApprovalState()
    var nodeEvents = NodeEventDetector()
    var rivalWatch = RivalWatch()
    var loadTrigger = LoadTrigger()
    /// The partitions that may get goals; nil for all. Never iterated.
    var scope: Set<PartitionID>?
    /// The bytes per second that are written to partitions whose reports do not tell. Never iterated.
    var writes: [PartitionID: UInt64] = [:]

    // MARK: Reconciling

    var bandwidth: Bandwidth
    var batches = MoveBatches()
    /// The goal at which the next tick continues to look for goals that can start.
    var patrol = 0
    /// Whether any group is on its way to its goal.
    private var areGroupsChanging = false

    // MARK: Exchanges with the node

    var ticks = TickSchedule()
    var publisher: PlanPublisher
    var outbox = Outbox()

    init(epoch: UInt64, configuration: ClusterConfiguration, at now: Instant) {
        self.epoch = epoch
        self.configuration = configuration
        situation = Situation(configuration, at: now)
        settling = Settling(configuration, at: now)
        bandwidth = Bandwidth(limit: configuration.maximumBytesPerSecond, at: now)
        publisher = PlanPublisher(epoch: epoch)
    }

    /// How often the coordinator looks while nothing happens.
    private var idleInterval: Nanoseconds {
        min(.seconds(1), max(.milliseconds(50), configuration.stabilize / 4))
    }

    /// How often it looks while something happens. With a long plan it looks less often, and does more each time.
    private var busyInterval: Nanoseconds {
        max(
            min(.milliseconds(100), idleInterval),
            .microseconds(30) * UInt64(min(target.goals.count * configuration.scale.factor, Scale().largestPlan)))
    }

    /// When the next tick is due.
    @inline(__always)
    var deadline: Instant {
        guard ticks.awaited == nil else { return Instant(nanoseconds: .max) }
        guard let lastTick = ticks.lastAt else { return situation.beganAt }
        return lastTick + (ticks.pending.isEmpty ? idleInterval : busyInterval)
    }

    /// The replicated state or the member list changed.
    mutating func note(_ changes: StateChanges, at now: Instant) {
        ticks.note(changes)
        // Groups that are on their way to their goals change because of that, which is no disturbance.
        settling.note(areGroupsChanging ? changes.subtracting(.groups) : changes, at: now)
        // Directives and the voters' observations are no disturbance either: plans need not wait for them to settle.
        if !changes.isDisjoint(with: [.presence, .attributes, .groups, .directives, .observations]) {
            reviews.request(by: now)
        }
    }

    /// Begins a tick. Returns what it reads.
    ///
    /// - Complexity: O(members)
    mutating func beginTick(
        state: ReplicatedState, membership: borrowing Membership, directives: DirectiveRegister,
        voterObservations: VoterObservations, records: NodeRecords, hasQuorum: Bool, at now: Instant
    ) -> CoordinatorTick.Input {
        let changes = ticks.begin(at: now)
        situation.now = now
        situation.search.note(membership)
        let readsMembers = !changes.isDisjoint(with: .surveyed)
        return CoordinatorTick.Input(
            state: state,
            members: readsMembers ? situation.members(in: membership, state, voterObservations, records) : nil,
            directives: directives, voterObservations: voterObservations, hasQuorum: hasQuorum, changes: changes)
    }

    /// Takes the four steps.
    ///
    /// - Complexity: O(members + goals + changed partitions) and a glance at each partition; O(partitions) for a plan.
    mutating func decide(_ input: CoordinatorTick.Input) {
        let table = input.state.partitions
        let hasLooked = look(at: input)
        let brakes = applyBrakes(hasQuorum: input.hasQuorum)
        chooseTarget(in: table, brakes, hasLooked: hasLooked)
        takeSteps(in: table, brakes)
        areGroupsChanging = target.goals.indices.contains { target.goals[$0].isActive }
        assert(checkInvariants())
    }

    /// Takes the four steps, and returns what the members have to learn of them.
    mutating func tick(_ input: CoordinatorTick.Input, for audience: CoordinatorTick.Audience)
        -> CoordinatorTick.Outcome
    {
        let (oldHolds, proposed) = (holds, approvals.proposal?.summary)
        decide(input)
        let (now, proposal) = (situation.now, approvals.proposal?.summary)
        let hasChanged = holds != oldHolds || proposal != proposed || publisher.hasChanges(at: now)
        guard hasChanged || !publisher.hasPublished(proposal) else {
            return CoordinatorTick.Outcome(hasChanged: false, pages: [])
        }
        let pages = takePages(force: false, for: audience, at: now)
        return CoordinatorTick.Outcome(hasChanged: hasChanged, pages: pages)
    }

    /// Continues as the copy on which the awaited tick has run.
    mutating func resume(as copy: Coordinator, at now: Instant) {
        let missed = ticks.pending
        self = copy
        ticks.finish(at: now)
        note(missed, at: now)
    }

    /// Checks what holds between its parts after each tick. Always true, so that it can be the condition of an assertion.
    private func checkInvariants() -> Bool {
        assert(
            zip(leaderSteps, leaderSteps.dropFirst()).allSatisfy { $0.partition < $1.partition },
            "one step per partition")
        assert(
            !target.goals.indices.contains { target.goals[$0].isActive && target.goals[$0].isOver },
            "an ended goal runs")
        assert(target.refused.count <= Self.mostRefusals, "more refusals than are published")
        return true
    }

    /// Updates the situation. Returns whether it may have changed.
    private mutating func look(at input: CoordinatorTick.Input) -> Bool {
        let (table, now, generation) = (input.state.partitions, situation.now, situation.diagnoses.generation)
        let changing = Set(target.goals.indices.filter { target.goals[$0].isActive }.map { target.goals[$0].partition })
            .union(leaderSteps.map(\.partition))
        // A coordinator without its majority must not act on directives.
        if input.hasQuorum { situation.directives = input.directives }
        if let members = input.members {
            situation.update(members: members, from: input.state, input.voterObservations, changing: changing)
        } else {
            situation.diagnose(table, changing: changing)
        }
        for partition in situation.excuseTargets(in: table) { reconsider(partition, in: table) }
        if input.hasQuorum { followDirectives(input.directives, in: table) }
        if noteStalledReplicas() || !directiveProgress.endings.isEmpty { situation.diagnose(table, changing: changing) }
        let isNews = situation.advance(to: now) || situation.diagnoses.generation != generation
        if isNews { reviews.request(by: now) }
        guard isNews || !input.changes.isDisjoint(with: [.surveyed, .directives]) else { return false }
        if input.hasQuorum {
            nodeEvents.look(at: situation, table, hasPlanned: hasPlanned, balancesFreely: balancesFreely)
        }
        showStranded()
        return true
    }

    /// Finds out what may be done now, and notes what is held up.
    private mutating func applyBrakes(hasQuorum: Bool) -> Brakes {
        let brakes = Brakes(situation.brakes(hasQuorum: hasQuorum, pause: pause))
        settling.noteStorm(isMassLoss: brakes.holds.contains(where: \.isMassLoss), in: situation)
        // No review would withdraw it.
        if !brakes.permitRepairs { approvals.proposal = nil }
        holds = brakes.holds
        if target.isRollback, pause == nil { holds.append(.rollingBack) }
        holds += situation.delays + situation.absences + situation.orderHolds + situation.probations
        holds += situation.refusals + situation.stalls + situation.arrivals
        return brakes
    }

    /// All steps that the brokers should do now, in the order of their partitions.
    var steps: [ReplicaStep] {
        (leaderSteps + target.goals.indices.compactMap { target.goals[$0].transfer?.step }).sorted {
            $0.partition < $1.partition
        }
    }

    /// Replaces the steps that only change leaders.
    mutating func setLeaderSteps(_ steps: [ReplicaStep]) {
        if steps != leaderSteps { publisher.noteSteps() }
        leaderSteps = steps
    }

    /// Makes a step with the next number.
    ///
    /// - Parameter change: the change that the step is part of; nil for a creation, which names all members itself.
    mutating func makeStep(
        _ action: ReplicaStep.Action, of partition: PartitionID, group: GroupConfiguration?, leader: MemberID,
        to change: GroupChange? = nil
    ) -> ReplicaStep {
        var step = ReplicaStep(
            partition: partition, epoch: epoch, generation: publisher.noteNewStep(), action: action,
            expectedIndex: group?.index ?? 0, expectedVoters: group?.voters ?? [], leader: leader,
            bytesPerSecond: bandwidth.total.limit(of: action))
        step.goal = change?.goal(of: group?.voters ?? [])
        return step
    }
}
