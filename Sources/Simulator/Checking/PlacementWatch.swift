import Cluster
import Placement
import SWIM

/// Checks the decisions of coordinators: whether plans settle, whether they move too early or too much, whether two
/// coordinators share an epoch, and whether every delay has a reason.
///
/// It does not influence the run. A committed step costs O(1), a plan O(moves). Everything else is checked once a
/// second.
struct PlacementWatch {
    /// The steps of one group since the last disturbance.
    private struct Course {
        var period: UInt64 = 0
        /// The number of accepted steps.
        var steps = 0
        /// The replicas that were added.
        var added: [MemberID] = []
        /// How many earlier learners have got a vote, and have not taken another member's yet.
        var inherited = 0
        /// The replicas that lost their vote.
        var demoted: [MemberID] = []
        /// Those of them that were removed.
        var removed: [MemberID] = []
        /// The members that were given the lead, and when.
        var leads: [(member: MemberID, at: UInt64)] = []
    }

    /// What a move changes.
    private struct Change: Hashable {
        var partition: PartitionID
        var add: [String]
        var remove: [String]

        init(_ move: Move) { (partition, add, remove) = (move.partition, move.add, move.remove) }
    }

    /// A partition that lacks a replica without a reason from the coordinator.
    private struct Silence {
        var partition: PartitionID
        var since: UInt64
    }

    /// How long a partition may lack a replica without a reason, in nanoseconds. This leaves time to detect a death and
    /// to plan.
    static let patience: UInt64 = 20_000_000_000

    let names: [String]
    private let recoverAfter: UInt64
    private let isByLoad: Bool
    /// How long after a disturbance groups may still carry out earlier steps, in nanoseconds.
    private static let reaction: UInt64 = 1_000_000_000

    /// Counts the disturbances: events that can change a plan.
    private(set) var period: UInt64 = 0
    /// The time of the last disturbance.
    private(set) var disturbedAt: UInt64 = 0
    private var courses: [Course]
    /// The most partitions whose traffic a planner has known.
    private var measured = 0
    /// When orders of operators expire.
    private var windowEnds: [UInt64] = []
    /// By node: since when it has been down, if it is.
    private var downSince: [UInt64?]
    /// By node: since when only its broker has been down, if it is.
    private(set) var brokerGoneSince: [UInt64?]
    /// By node: when a leader began not to reach its broker, and when that ended; the last time only.
    private var unreached: [(since: UInt64, until: UInt64?)?]
    /// By node: when its broker last returned after `recover_after` had passed.
    private var returnedLateAt: [UInt64?]
    /// Whether an operator has cancelled moves or rolled them back.
    private(set) var hasTakenBack = false
    var requests: OperatorRequests = OperatorRequests()
    /// By node: whether an operator has confirmed its loss, so that its replicas can be recovered at once.
    private var isGivenUp: [Bool]
    /// The newest plan of each node that was checked.
    private var plans: [(epoch: UInt64, generation: UInt64)]
    /// The node that coordinated in each epoch, in the order of the epochs.
    private var owners: [(epoch: UInt64, node: Int)] = []
    /// The node that made plans in each epoch, in the same order.
    private var planners: [(epoch: UInt64, node: Int)] = []
    private var silences: [Silence] = []
    /// By node: the moves of its newest plan that was checked.
    private(set) var newestMoves: [[Move]]
    /// The changes of all plans so far. The next coordinator continues those that it knows of. Never iterated.
    private var changes: Set<Change> = []

    init(_ scenario: Scenario, groupCount: Int) {
        names = scenario.nodes.map(\.name)
        recoverAfter = scenario.configuration.recoverAfter
        isByLoad = scenario.configuration.balance == .load
        courses = [Course](repeating: Course(), count: groupCount)
        downSince = [UInt64?](repeating: 0, count: names.count)
        brokerGoneSince = [UInt64?](repeating: nil, count: names.count)
        unreached = [(since: UInt64, until: UInt64?)?](repeating: nil, count: names.count)
        returnedLateAt = [UInt64?](repeating: nil, count: names.count)
        isGivenUp = [Bool](repeating: false, count: names.count)
        plans = [(epoch: UInt64, generation: UInt64)](repeating: (0, 0), count: names.count)
        newestMoves = [[Move]](repeating: [], count: names.count)
    }

    /// Something happened that can change a plan.
    mutating func disturb(at time: UInt64) {
        period += 1
        disturbedAt = time
    }

    /// A node's process started.
    mutating func started(_ node: Int, at time: UInt64) {
        downSince[node] = nil
        isGivenUp[node] = false
        plans[node] = (0, 0)
        newestMoves[node] = []
        disturb(at: time)
    }

    /// A node's process ended.
    mutating func stopped(_ node: Int, at time: UInt64) {
        downSince[node] = time
        disturb(at: time)
    }

    /// A node's broker started or stopped while its agent runs.
    mutating func brokerChanged(at node: Int, isUp: Bool, at time: UInt64) {
        if isUp, downSince[node] == nil { isGivenUp[node] = false }
        brokerGoneSince[node] = isUp ? nil : brokerGoneSince[node] ?? time
    }

    /// A node's broker is about to start. If its repair is due, that may still begin until the coordinator has heard of it.
    mutating func noteReturn(of node: Int, _ views: ObservedViews, at time: UInt64) {
        if isRepairDue(of: node, views, at: time) { returnedLateAt[node] = time }
    }

    /// Records which brokers a leader does not reach now.
    mutating func note(unreached nodes: [Bool], at time: UInt64) {
        for (node, isUnreached) in nodes.enumerated() {
            let isOpen = unreached[node].map { $0.until == nil } ?? false
            if isUnreached, !isOpen { unreached[node] = (time, nil) }
            if !isUnreached, isOpen { unreached[node]?.until = time }
        }
    }

    /// A planner knows the traffic of so many partitions. The first figure of one is news that can change a plan by
    /// load; later figures are not.
    mutating func note(measured count: Int, at time: UInt64) {
        guard isByLoad, count > measured else { return }
        measured = count
        disturb(at: time)
    }

    /// An operator gives an order.
    mutating func ordered(_ directive: Directive, at time: UInt64) {
        requests.note(directive)
        if let duration = directive.duration { windowEnds.append(time + duration) }
        if case .cancel = directive { hasTakenBack = true }
        if directive == .rollback { hasTakenBack = true }
        guard directive == .confirm else { return }
        for node in downSince.indices where downSince[node] != nil || brokerGoneSince[node] != nil {
            isGivenUp[node] = true
        }
        disturb(at: time)
    }

    // MARK: - Steps

    /// Records a step that a group accepted. Returns what is wrong with it.
    ///
    /// - Parameter replacesLost: whether the step's goal drops a member whose broker is down, or reaches no other.
    mutating func accepted(
        _ step: ReplicaStep, by index: Int, replicationFactor: Int, replacesLost: Bool = false, at time: UInt64
    ) -> (invariant: Invariant, text: String)? {
        for end in windowEnds where end <= time { disturb(at: max(end, disturbedAt)) }
        windowEnds.removeAll { $0 <= time }
        if courses[index].period != period { courses[index] = Course(period: period) }
        courses[index].steps += 1
        let course = courses[index]
        // Steps that began before the disturbance are finished, and may be reversed later.
        let isLate = time - disturbedAt < PlacementWatch.reaction
        switch step.action {
        case .promote(let id, let demoted):
            if let demoted, course.added.contains(id) { courses[index].demoted.append(demoted) }
            if demoted == nil, !course.added.contains(id) { courses[index].inherited += 1 }
        // The member that an earlier copy replaces: it has led, so it gives up its vote in a step of its own.
        case .demote where course.inherited > 0: courses[index].inherited -= 1
        case .demote(let id): if !isLate { courses[index].demoted.append(id) }
        case .removeLearner(let id): if course.demoted.contains(id) { courses[index].removed.append(id) }
        case .addLearner(let id):
            if !isLate { courses[index].added.append(id) }
            if course.removed.contains(id), !replacesLost {
                return (
                    .planSettles,
                    "\(step.partition) goes back to a node that it has just left, though nothing happened in between"
                )
            }
        case .transferLeader(let heir) where isByLoad && step.goal?.leader ?? heir == heir:
            courses[index].leads.removeAll { time - $0.at > 21_600_000_000_000 }
            // The steps of one move may pass the lead back and forth.
            if courses[index].leads.contains(where: { $0.member == heir && time - $0.at > 60_000_000_000 }) {
                return (.noThrashing, "the leadership of \(step.partition) flaps between the same nodes")
            }
            if !isLate { courses[index].leads.append((heir, time)) }
        case .create, .transferLeader: break
        }
        // Each replica is added, promoted, demoted and removed once, and the leader may change each time.
        guard course.steps > 8 * (replicationFactor + 1) else { return nil }
        courses[index].steps = 0
        return (.planSettles, "\(step.partition) was changed \(course.steps) times, though nothing happened in between")
    }

    // MARK: - Plans

    /// Whether a node's plan has not been checked yet.
    func isNew(_ stamp: (epoch: UInt64, generation: UInt64), of node: Int) -> Bool { stamp != plans[node] }

    /// Records the moves of a plan that was checked.
    mutating func note(_ plan: PlanView, of node: Int) {
        plans[node] = (plan.epoch, plan.generation)
        newestMoves[node] = plan.moves.map(\.move)
        for move in newestMoves[node] { changes.insert(Change(move)) }
    }

    /// Records that a node coordinates in an epoch. Returns an objection if another node has done so.
    mutating func claimed(_ epoch: UInt64, by node: Int) -> String? {
        other(than: node, with: epoch, in: &owners).map { "\(names[$0]) and \(names[node]) both have epoch \(epoch)" }
    }

    /// A majority of the voters has lost its state. A node may then take an epoch that was used before, until it hears
    /// from the groups. It must not make plans in it.
    mutating func forgetEpochs() { owners = [] }

    /// Records that a node made a plan in an epoch. Returns an objection if another node has done so.
    mutating func planned(in epoch: UInt64, by node: Int) -> String? {
        other(than: node, with: epoch, in: &planners).map {
            "\(names[$0]) and \(names[node]) both plan in epoch \(epoch)"
        }
    }

    /// Records the owner of an epoch. Returns the earlier owner if that was another node.
    private func other(than node: Int, with epoch: UInt64, in owners: inout [(epoch: UInt64, node: Int)]) -> Int? {
        let place = owners.lastIndex { $0.epoch <= epoch }
        guard let place, owners[place].epoch == epoch else {
            owners.insert((epoch, node), at: place.map { $0 + 1 } ?? 0)
            return nil
        }
        return owners[place].node == node ? nil : owners[place].node
    }

    /// Checks a plan, and returns everything that is wrong with it.
    ///
    /// - Parameters:
    ///   - adopted: how many of its moves are new; these are the last ones. Nil: all. The others continue earlier
    ///     plans, so the lower bound does not cover them. This is verified: a move that no earlier plan had counts as
    ///     new.
    ///   - newsTime: how long a broker may be back before the coordinator has heard of it.
    ///   - isLeaving: whether a node has no vote for a partition, or a broker is already taking it away by itself.
    ///   - isStarved: whether a replica is behind because its own broker runs, but has stopped replicating.
    ///   - abandoned: the nodes that an operator drains or replaces. Their replicas may move at once.
    func objections(
        to plan: PlanView, adopted: Int? = nil, abandoned: [String] = [], newsTime: UInt64 = 0,
        isLeaving: (PartitionID, String) -> Bool = { _, _ in false },
        isStarved: @escaping (PartitionID, String) -> Bool = { _, _ in false },
        views: ObservedViews, processNames: [String], at time: UInt64
    ) -> [(invariant: Invariant, text: String)] {
        var result: [(invariant: Invariant, text: String)] = []
        let label = "plan \(plan.epoch)/\(plan.generation)"
        var added = 0
        let firstNew = plan.moves.count - min(plan.moves.count, adopted ?? plan.moves.count)
        for (place, planned) in plan.moves.enumerated() {
            let move = planned.move
            if move.reasons.isEmpty || move.reasons.contains(where: { $0.rule.isEmpty || $0.text.isEmpty }) {
                result.append((.everythingExplained, "\(label) does not say why \(move.partition) moves"))
            }
            // A later plan only lists it.
            if planned.state.isOver { continue }
            // These moves are not the planner's choice: moves that an earlier coordinator began, rollbacks, and
            // replacements that an operator ordered. Moves for capacity are left out because the bound counts replicas,
            // not bytes.
            guard ![.unfinished, .rollback, .succession, .capacity].contains(move.cause) else { continue }
            // It was checked with an earlier plan. The node that it replaces may be back by now.
            if place < firstNew, changes.contains(Change(move)) { continue }
            // A copy that goes on for another member is not a new one.
            let goesOn =
                place < firstNew
                && changes.contains { $0.partition == move.partition && move.add.allSatisfy($0.add.contains) }
            if !goesOn { added += move.add.count }
            guard move.class == .recover else { continue }
            // The same move may also take a replica from a live node for another reason. But at least one of the nodes
            // must be missing, or the partition had too few replicas. And no replica may be taken from a node that went
            // away only recently.
            let isMissing = { (name: String) in
                abandoned.contains(name) || mayRecover(name, views, processNames, newsTime: newsTime, at: time)
                    || wasUnreached(name, processNames, newsTime: newsTime, at: time)
                    || isStarved(move.partition, name)
            }
            // A move that replaces an unfinished one repeats what that one takes away.
            func isRepeated(_ name: String) -> Bool {
                isLeaving(move.partition, name)
                    || newestMoves.joined().contains { $0.partition == move.partition && $0.remove.contains(name) }
            }
            let isForNobody =
                move.add.count <= move.remove.count && !move.remove.contains(where: isMissing)
                && !move.remove.allSatisfy(isRepeated)
            let early = move.remove.first { name in
                !isMissing(name) && isAway(name, processNames, since: time - min(time, newsTime)) && !isRepeated(name)
            }
            guard let name = early ?? (isForNobody ? move.remove.first : nil) else { continue }
            result.append(
                (
                    .recoveryAfterDelay,
                    "\(label) takes \(move.partition) from \(name), which has not been down for \(Quantity.describe(duration: recoverAfter))"
                ))
        }
        let limit = plan.lowerBound + (plan.lowerBound + 199) / 200
        // The bound is about counts.
        if added > limit, !isByLoad {
            result.append((.movesNearOptimum, "\(label) copies \(added) replicas, \(plan.lowerBound) would be enough"))
        }
        return result
    }

    /// Whether a node has been down since a time, or its broker has.
    private func isAway(_ name: String, _ processNames: [String], since time: UInt64) -> Bool {
        let nodes = processNames.indices.filter { processNames[$0] == name }
        return !nodes.isEmpty && nodes.allSatisfy { min(downSince[$0] ?? .max, brokerGoneSince[$0] ?? .max) <= time }
    }

    /// Whether a leader has not reached a node's broker for nearly `recover_after`, until no more than `newsTime` ago.
    private func wasUnreached(_ name: String, _ processNames: [String], newsTime: UInt64, at time: UInt64) -> Bool {
        processNames.indices.contains { node in
            guard processNames[node] == name, let (since, until) = unreached[node] else { return false }
            return since + recoverAfter / 10 * 9 <= time + 1_000_000_000 && time - (until ?? time) <= newsTime
        }
    }

    /// Whether a node has left, or its repair is due, or was until no more than `newsTime` ago.
    func mayRecover(
        _ name: String, _ views: ObservedViews, _ processNames: [String], newsTime: UInt64, at time: UInt64
    ) -> Bool {
        let nodes = processNames.indices.filter { processNames[$0] == name }
        // A node that is known only from the reports of others has no name here.
        guard !nodes.isEmpty, views.count > 0 else { return true }
        return nodes.contains { node in
            if (0..<views.count).contains(where: { views.state(of: node, at: $0) == .left }) { return true }
            return isRepairDue(of: node, views, at: time) || returnedLateAt[node].map { time - $0 <= newsTime } ?? false
        }
    }

    /// Whether a node has been down, or was seen as dead by some node, for nearly `recover_after`.
    func isRepairDue(of node: Int, _ views: ObservedViews, at time: UInt64) -> Bool {
        let delay = recoverAfter / 10 * 9
        if let since = brokerGoneSince[node], isGivenUp[node] || since + delay <= time { return true }
        if let since = downSince[node], isGivenUp[node] || since + delay <= time { return true }
        return (0..<views.count).contains { observer in
            views.state(of: node, at: observer) == .dead
                && views.since(of: node, at: observer) + delay <= time + views.tick
        }
    }

    // MARK: - What is not done

    /// Checks that the coordinator says why partitions lack replicas. Returns the first one that has lacked a reason
    /// for too long.
    ///
    /// - Parameter queued: the partitions whose moves did not fit into the plan.
    mutating func silence(
        of view: ClusterView, queued: [PartitionID] = [], members: (PartitionID) -> [String], at time: UInt64
    ) -> String? {
        guard view.coordination.holds.allSatisfy({ !$0.rule.isEmpty && !$0.text.isEmpty }) else {
            return "moves are blocked without a reason"
        }
        var (open, former): ([Silence], ArraySlice<Silence>) = ([], silences[...])
        let causes = NamedCauses(view, isLasting: false)
        let isPlanRunning = view.plan?.moves.contains { !$0.state.isOver } == true
        let waiting = isPlanRunning ? Set(queued) : []
        for partition in view.partitions where partition.isLackingReplicas && !waiting.contains(partition.id) {
            guard !causes.explain(partition.id, on: members(partition.id)) else { continue }
            while let first = former.first, first.partition < partition.id { former.removeFirst() }
            let since = former.first.flatMap { $0.partition == partition.id ? $0.since : nil } ?? time
            open.append(Silence(partition: partition.id, since: since))
        }
        silences = open
        guard let first = open.first(where: { time - $0.since > PlacementWatch.patience }) else { return nil }
        return
            "nothing has been done about \(first.partition) since \(Quantity.seconds(first.since)), and there is no reason"
    }

    /// There is no coordinator, or nothing is missing: forgets all partitions without a reason.
    mutating func endSilences() { silences.removeAll(keepingCapacity: true) }
}

extension PartitionView {
    /// Whether it has too few voters, or a missing one. A voter that is catching up is not missing.
    var isLackingReplicas: Bool {
        guard replicationFactor > 0 else { return false }
        let voters = replicas.filter(\.isVoter)
        return voters.count < replicationFactor || voters.contains { $0.state == .missing }
    }
}
