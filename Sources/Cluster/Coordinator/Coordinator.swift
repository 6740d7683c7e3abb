import Placement
import SWIM

/// The work of the coordinator, the node that holds an epoch. It compares the replicas that exist with those that
/// should exist, makes a plan, and has the brokers carry it out step by step.
///
/// Four steps, each based on the one before:
///
/// 1. ``Situation``: the members, the groups and the operators' orders.
/// 2. Brakes: what forbids any step, `Situation.brakes(hasQuorum:pause:)`, and how long plans wait, ``Settling``.
/// 3. ``PlacementTarget``: where the planner wants the replicas. This is all that is remembered.
/// 4. Reconciling: where a group differs from the target, ``GroupChange`` says which step is next.
///
/// Nothing here outlives the tenure: a successor reads the published target and the brokers' reports.
struct Coordinator: Codable {
    /// A node failed to copy a replica.
    struct CopyFailure: Codable {
        var member: MemberID
        var failure: FlapHistory.Failure
    }

    /// When the moves' progress was last published.
    struct ShownProgress: Codable {
        var at: Instant
        /// The plan that it was about.
        var generation: UInt64
        /// What held up all moves then.
        var brake: MoveWait?
    }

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
    var leaderSteps: [ReplicaStep] = []

    // MARK: Planning

    /// What is known of the previous coordinator's target. Empty once this coordinator has its own.
    var inherited = InheritedPlan()
    /// What the newest plan was made from. Another plan is made only when this changes.
    var basis = PlanBasis()
    /// When this is checked next: at once after a change, else when time alone may change it.
    var reviewAt = Instant(nanoseconds: 0)
    /// What the newest plan refused.
    var plannedRefusals: [Refusal] = []
    /// How many partitions are not created, because members that have not been seen yet may hold them.
    var uncertain = 0
    /// Why the planner refused its input; nil if it did not.
    var refusal: String?
    /// Groups that lost their majority, and when the next absent member is given up.
    var stranded: [Refusal] = []
    var strandedExpire: Instant?
    var directiveProgress = DirectiveProgress()
    /// Nil while there were none.
    var halfMoves: HalfMoves?
    /// What waits for an operator, and what one has approved.
    var consent = Consent()
    var claimWatch = ClaimWatch()
    var loadTrigger = LoadTrigger()
    /// The members that a majority of the voters remembers as creators of partitions, sorted; nil if some members
    /// cannot tell that yet.
    var rememberedCreators: [MemberID]?

    // MARK: Reconciling

    /// Counts the steps.
    var lastStep: UInt64 = 0
    /// How many bytes all nodes together may copy, and how many each may send.
    var byteBudget: ByteBudget
    var rates = SendingRates()
    /// Moves that were started and are over, for the metrics.
    var endedMoves: [EndedMove] = []
    /// Failed copies, for ``FlapHistory``.
    var failures: [CopyFailure] = []
    var shown = ShownProgress(at: Instant(nanoseconds: 0), generation: 0)
    /// Whether any group is on its way to its goal.
    private var areGroupsChanging = false

    // MARK: Looking

    /// What changed since the last tick.
    var pending: StateChanges = [.presence, .attributes, .groups]
    private var lastTick: Instant?
    /// How many partitions there were at the last tick.
    private var partitionCount = 0

    // MARK: Publishing

    var stepPages = Pager<StepPage>(empty: StepPage())
    /// Whether the published steps include their goals.
    var haveToldGoals = true
    var movePages: Pager<MovePage>
    var holdPages = HoldPages()
    var toldProposal = ToldProposal()
    var arePlanPagesNew = false
    var haveStepsChanged = false
    var haveMovesChanged = false

    init(epoch: UInt64, configuration: ClusterConfiguration, at now: Instant) {
        self.epoch = epoch
        self.configuration = Mutant.noBudget.isActive ? configuration.unbounded : configuration
        situation = Situation(configuration, at: now)
        settling = Settling(configuration, at: now)
        byteBudget = ByteBudget(rate: configuration.maximumBytesPerSecond, at: now)
        movePages = Pager(empty: MovePage(epoch: epoch, generation: 0))
    }

    /// How often the coordinator looks while nothing happens.
    private var idleInterval: Nanoseconds {
        min(.seconds(1), max(.milliseconds(50), configuration.stabilize / 4))
    }

    /// How often it looks while something happens. With many partitions it looks less often, so that the node can do
    /// its other work.
    private var busyInterval: Nanoseconds {
        max(min(.milliseconds(100), idleInterval), .milliseconds(20) * UInt64(partitionCount / 1000))
    }

    /// When ``tick(state:membership:directives:voterObservations:flapHistory:hasQuorum:at:)`` is due.
    @inline(__always)
    var deadline: Instant {
        guard let lastTick else { return situation.beganAt }
        return lastTick + (pending.isEmpty ? idleInterval : busyInterval)
    }

    /// The replicated state or the member list changed.
    mutating func note(_ changes: StateChanges, at now: Instant) {
        pending.formUnion(changes)
        // Groups that are on their way to their goals change because of that, which is no disturbance.
        let disturbances: StateChanges =
            areGroupsChanging ? [.presence, .attributes] : [.presence, .attributes, .groups]
        if !changes.isDisjoint(with: disturbances) { settling.noteDisturbance(at: now) }
        // Directives and the voters' observations are no disturbance either: plans need not wait for them to settle.
        if !changes.isDisjoint(with: [.presence, .attributes, .groups, .directives, .observations]) {
            reviewAt = min(reviewAt, now)
        }
    }

    /// Takes the four steps. Returns whether anything changed that is published.
    ///
    /// - Complexity: O(active moves) while only progress is reported, else O(members + partitions).
    mutating func tick(
        state: ReplicatedState, membership: borrowing Membership, directives: DirectiveRegister,
        voterObservations: VoterObservations,
        flapHistory: FlapHistory, hasQuorum: Bool, at now: Instant
    ) -> Bool {
        lastTick = now
        let (oldHolds, table) = (holds, state.partitions)
        partitionCount = table.rows.count

        let proposed = consent.proposal?.summary
        let hasLooked = look(
            at: state, membership, directives, voterObservations, flapHistory, hasQuorum: hasQuorum, at: now)
        let brakes = applyBrakes(hasQuorum: hasQuorum, in: table)
        chooseTarget(in: table, brakes, hasLooked: hasLooked)
        takeSteps(in: table, brakes, hasLooked: hasLooked)

        areGroupsChanging = target.goals.contains(where: \.isActive)
        return holds != oldHolds || haveStepsChanged || haveMovesChanged || holdPages.isStale(at: now)
            || consent.proposal?.summary != proposed
    }

    /// Updates the situation. Returns whether it may have changed.
    private mutating func look(
        at state: ReplicatedState, _ membership: borrowing Membership, _ directives: DirectiveRegister,
        _ voterObservations: VoterObservations, _ flapHistory: FlapHistory, hasQuorum: Bool, at now: Instant
    ) -> Bool {
        let changes = pending
        pending = []
        situation.now = now
        situation.search.note(membership)
        var hasLooked = !changes.isDisjoint(with: .surveyed)
        if hasLooked {
            situation.update(from: state, membership, voterObservations, flapHistory)
            let asked = target.goals.lazy.filter(\.isActive).map(\.partition) + leaderSteps.map(\.partition)
            situation.noteElections(in: state.partitions, asked: Set(asked))
        }
        for partition in situation.excuseTargets(in: state.partitions) { reconsider(partition, in: state.partitions) }
        // A coordinator without its majority must not act on directives.
        if hasQuorum { followDirectives(directives, in: state.partitions) }
        if situation.advance(to: now) {
            hasLooked = true
            reviewAt = min(reviewAt, now)
        }
        // An operator may just have confirmed a member's loss, or drained a node.
        if changes.contains(.directives) { hasLooked = true }
        if hasLooked, hasQuorum, !balancesFreely {
            claimWatch.look(at: situation, state.partitions, hasPlanned: hasPlanned)
        }
        if hasLooked || strandedExpire.map({ $0 <= now }) ?? false { noteStranded(in: state.partitions) }
        return hasLooked
    }

    /// Finds out what may be done now, and notes what is held up.
    private mutating func applyBrakes(hasQuorum: Bool, in table: ReplicaTable) -> Brakes {
        let brakes = Brakes(situation.brakes(hasQuorum: hasQuorum, pause: pause))
        settling.noteStorm(isMassLoss: brakes.holds.contains(where: \.isMassLoss), in: situation)
        // No review would withdraw it.
        if !brakes.permitRepairs { consent.proposal = nil }
        holds = brakes.holds
        if target.isRollback, pause == nil { holds.append(.rollingBack) }
        holds += situation.delays + situation.absences + situation.orderHolds(in: table) + situation.failures
        holds += situation.refusals
        return brakes
    }

    /// All steps that the brokers should do now, in the order of their partitions.
    var steps: [ReplicaStep] {
        (leaderSteps + target.goals.compactMap { $0.transfer?.step }).sorted { $0.partition < $1.partition }
    }

    /// Makes a step with the next number.
    ///
    /// - Parameter change: the change that the step is part of; nil for a creation, which names all members itself.
    mutating func makeStep(
        _ action: ReplicaStep.Action, of partition: PartitionID, group: GroupConfiguration?, leader: MemberID,
        to change: GroupChange? = nil
    ) -> ReplicaStep {
        lastStep += 1
        haveStepsChanged = true
        var step = ReplicaStep(
            partition: partition, epoch: epoch, generation: lastStep, action: action,
            expectedIndex: group?.index ?? 0, expectedVoters: group?.voters ?? [], leader: leader,
            bytesPerSecond: byteBudget.limit(of: action))
        step.goal = change?.goal(of: group?.voters ?? [])
        return step
    }
}
