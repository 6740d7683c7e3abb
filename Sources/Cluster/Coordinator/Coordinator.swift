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

    /// A tick that runs apart, on a copy of the coordinator.
    struct AwaitedTick: Equatable, Codable {
        var beganAt: Instant
        var changes: StateChanges
        var hadQuorum: Bool
    }

    /// When the situation is worked out again, which takes a pass over all groups.
    struct Survey: Codable {
        /// Whether something has changed since the last one.
        var isDue = false
        /// A change of the members or an order ends it. Changes of groups wait for it.
        var rest = Rest()
        /// The members in the list at the last one.
        var members: [Roster.Entry] = []
        /// The partitions whose steps have ended since, while it was due.
        var changed: [PartitionID] = []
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
    var rivalWatch = RivalWatch()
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
    /// Nil if none is under way.
    var awaitedTick: AwaitedTick?
    var survey = Survey()
    /// Spaces the passes over all goals that wait, and those that add up the nodes' room.
    var queueRest = Rest()
    var roomRest = Rest()
    /// The room that is left for goals to start in, and when it was added up; nil if it has to be.
    var rooms: Rooms?
    var roomsAddedAt = Instant(nanoseconds: 0)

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

    /// How often it looks while something happens. With a long plan it looks less often, and does more each time.
    private var busyInterval: Nanoseconds {
        max(min(.milliseconds(100), idleInterval), .microseconds(30) * UInt64(target.goals.count))
    }

    /// When the next tick is due.
    @inline(__always)
    var deadline: Instant {
        guard awaitedTick == nil else { return Instant(nanoseconds: .max) }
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

    /// Begins a tick. Returns what it reads.
    ///
    /// - Complexity: O(members)
    mutating func beginTick(
        state: ReplicatedState, membership: borrowing Membership, directives: DirectiveRegister,
        voterObservations: VoterObservations, flapHistory: FlapHistory, hasQuorum: Bool, at now: Instant
    ) -> CoordinatorTick.Input {
        let changes = pending
        (lastTick, pending, situation.now) = (now, [], now)
        situation.search.note(membership)
        if !changes.isDisjoint(with: .surveyed) { survey.isDue = true }
        return CoordinatorTick.Input(
            state: state,
            members: survey.isDue ? situation.members(in: membership, state, voterObservations, flapHistory) : nil,
            directives: directives, voterObservations: voterObservations, hasQuorum: hasQuorum, changes: changes)
    }

    /// Takes the four steps.
    ///
    /// - Complexity: O(goals), and O(members + partitions) for a survey or a plan.
    mutating func tick(_ input: CoordinatorTick.Input, for audience: CoordinatorTick.Audience)
        -> CoordinatorTick.Outcome
    {
        let (oldHolds, proposed, table) = (holds, consent.proposal?.summary, input.state.partitions)
        let hasLooked = look(at: input)
        let brakes = applyBrakes(hasQuorum: input.hasQuorum, in: table)
        chooseTarget(in: table, brakes, hasLooked: hasLooked)
        takeSteps(in: table, brakes, hasLooked: hasLooked)
        areGroupsChanging = target.goals.indices.contains { target.goals[$0].isActive }

        let (now, proposal) = (situation.now, consent.proposal?.summary)
        let hasChanged =
            holds != oldHolds || haveStepsChanged || haveMovesChanged || holdPages.isStale(at: now)
            || proposal != proposed
        let isReadOtherwise =
            haveToldGoals != audience.readsGoals || toldProposal.summary != (audience.readsRefusals ? proposal : nil)
        guard hasChanged || isReadOtherwise else { return CoordinatorTick.Outcome(hasChanged: false, pages: []) }
        let pages = takePages(
            force: false, tellsGoals: audience.readsGoals, tellsRefusals: audience.readsRefusals, floor: audience.floor,
            at: now)
        return CoordinatorTick.Outcome(hasChanged: hasChanged, pages: pages)
    }

    /// Continues as the copy on which the awaited tick has run.
    mutating func resume(as copy: Coordinator, at now: Instant) {
        let missed = pending
        self = copy
        (awaitedTick, lastTick) = (nil, now)
        note(missed, at: now)
    }

    /// Gives up the awaited tick, if there is one, because this coordinator changes otherwise.
    mutating func abandonTick() {
        pending.formUnion(awaitedTick?.changes ?? [])
        awaitedTick = nil
    }

    /// Works out the situation again, if that is due. Returns whether it was.
    private mutating func takeSurvey(_ input: CoordinatorTick.Input) -> Bool {
        guard let members = input.members else { return false }
        let (table, now) = (input.state.partitions, situation.now)
        guard survey.rest.isOver(at: now) || members != survey.members || input.changes.contains(.directives) else {
            return false
        }
        situation.update(members: members, from: input.state, input.voterObservations)
        let asked = target.goals.lazy.filter(\.isActive).map(\.partition) + leaderSteps.map(\.partition)
        situation.noteElections(in: table, asked: Set(asked + survey.changed))
        survey = Survey(members: members)
        survey.rest.begin(after: table.rows.count, each: .microseconds(50), atMost: .seconds(5), at: now)
        return true
    }

    /// Updates the situation. Returns whether it may have changed.
    private mutating func look(at input: CoordinatorTick.Input) -> Bool {
        let (state, changes, directives, hasQuorum) = (input.state, input.changes, input.directives, input.hasQuorum)
        let now = situation.now
        var hasLooked = takeSurvey(input)
        for partition in situation.excuseTargets(in: state.partitions) { reconsider(partition, in: state.partitions) }
        // A coordinator without its majority must not act on directives.
        if hasQuorum { followDirectives(directives, in: state.partitions) }
        if situation.advance(to: now) {
            hasLooked = true
            reviewAt = min(reviewAt, now)
        }
        // An operator may just have confirmed a member's loss, or drained a node.
        if changes.contains(.directives) { hasLooked = true }
        if hasLooked, hasQuorum {
            claimWatch.look(at: situation, state.partitions, hasPlanned: hasPlanned, balancesFreely: balancesFreely)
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
        (leaderSteps + target.goals.indices.compactMap { target.goals[$0].transfer?.step }).sorted {
            $0.partition < $1.partition
        }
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
