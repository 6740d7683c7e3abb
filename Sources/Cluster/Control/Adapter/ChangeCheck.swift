import Placement
import SWIM

/// The check before each change. The coordinator made the step from reports that are seconds old, and the broker
/// compares nothing. So the step is held against the newest look.
struct ChangeCheck {
    /// Why a step is refused.
    struct Objection: Error {
        var reason: Reason
        /// Whether gossip that is on its way will end it. The step's target is not to blame then.
        var isPassing: Bool

        init(_ code: StepObjectionCode, _ text: String, isPassing: Bool = false) {
            (reason, self.isPassing) = (code.reason(text), isPassing)
        }
    }

    let step: ReplicaStep
    let group: Look.Group
    let heading: Look.Heading
    /// The number of the group's configuration, if this broker leads it.
    let index: UInt64?
    let names: BrokerNames
    let cluster: PolledBroker.Surroundings

    /// The change that the step demands; nil if the group is already in that state.
    func change() throws(Objection) -> RequestedChange? {
        var next = try next()
        if next.isDone(in: group) { return nil }
        guard let goal = step.goal else {
            throw Objection(.goalUnknown, "the planned replicas are not known yet")
        }
        try checkConfiguration(for: next)
        try checkOrder(of: goal)
        if let becomes = group.becomes, try cancels(becomes, for: next) {
            // An heir may take the lead, but only the leader's agent stops a change.
            if group.leader != nil { try checkConfiguration(for: .cancel) }
            return try change(.cancel, goal)
        }
        try checkTimeliness()
        // The coordinator may take a member for lost whose broker is healthy. Then the new member is added first.
        if case .drop(let name) = next, holdsEverything(name), !AdapterMutant.dropsTheAgentless.isActive,
            let joiner = goal.voters.first(where: { !step.expectedVoters.contains($0) })
        {
            next = .add(try self.name(of: joiner))
        }
        switch next {
        case .add(let name): try checkAdding(name)
        case .drop(let name): try checkDropping(name)
        case .lead(let name): try checkLeading(name)
        case .cancel: break
        }
        return try change(next, goal)
    }

    private func next() throws(Objection) -> RequestedChange.Next {
        switch step.action {
        case .addLearner(let member): return .add(try name(of: member))
        case .demote(let member), .removeLearner(let member): return .drop(try name(of: member))
        case .transferLeader(let member): return .lead(try name(of: member))
        case .create: throw Objection(.exists, "with this broker, only applications create partitions")
        case .promote: throw Objection(.wrongRole, "with this broker, new replicas vote immediately")
        }
    }

    private func name(of id: MemberID) throws(Objection) -> String {
        guard let name = names.name(of: id) else {
            throw Objection(.unknownBroker, "the broker name of \(id) is not known yet")
        }
        return name
    }

    // MARK: - Evidence

    private func node(_ name: String) -> NodeStanding {
        names[name].map(cluster.evidence.standing) ?? NodeStanding(agent: nil)
    }

    /// The group by the look alone. That is enough to protect a replica.
    private var seen: GroupStanding<String> { group.standing(isTold: true) }

    /// The same with the cluster's worse news of nodes. Only that is enough to count on a replica.
    private var standing: GroupStanding<String> {
        // An agent that cannot ask its broker knows nothing against a fresh look.
        seen.limited { node($0).state == .unasked ? .inSync : node($0).bestCondition }
    }

    /// How many replicas an operator has ordered for the group; nil if none has.
    private var orderedReplicas: Int? { cluster.table.row(of: group.partition).flatMap(cluster.resizes.replicas(of:)) }

    private func holdsEverything(_ name: String) -> Bool { seen[name] == .inSync }

    // MARK: - Rules

    /// Only one agent acts for a group, and only on the members that the coordinator saw.
    private func checkConfiguration(for next: RequestedChange.Next) throws(Objection) {
        let isSame =
            group.members.count == step.expectedVoters.count
            && group.members.allSatisfy { names[$0.name].map(step.expectedVoters.contains) ?? false }
        guard isSame && (index ?? step.expectedIndex) == step.expectedIndex || AdapterMutant.comparesNoMembers.isActive
        else {
            // The leader's own report corrects a step that was made from an old one.
            throw Objection(
                .otherConfiguration, "the partition has changed since this step was planned", isPassing: index != nil)
        }
        guard group.leader != heading.node, !AdapterMutant.actsForOtherLeaders.isActive else { return }
        // If the leader's agent is missing, the coordinator chooses another agent for the group.
        let isUnspoken = group.leader.map { !node($0).isPresent } ?? false
        guard next == .lead(heading.node) || isUnspoken else {
            throw Objection(
                .notLeader, "the local broker is not the leader", isPassing: group.leader != nil)
        }
    }

    private func checkTimeliness() throws(Objection) {
        func isInDoubt(_ id: MemberID) -> Bool {
            let standing = cluster.evidence.standing(of: id)
            // Only this broker can tell of one that has no agent.
            return standing.isSpeaking ? standing.isInDoubt : heading.late?.contains { names[$0] == id } == true
        }
        let inSync = group.members.filter { $0.lag == 0 }.compactMap { names[$0.name] }
        guard let slow = step.slowMember(isInSync: inSync.contains, isInDoubt: isInDoubt) else { return }
        throw Objection(
            .brokerSlow, "the broker \(try name(of: slow)) is slow, so its state is unknown", isPassing: true)
    }

    /// A step may arrive before the order for another number of replicas from which it stems.
    private func checkOrder(of goal: ReplicaStep.Goal) throws(Objection) {
        guard cluster.table.followsBrokers, group.voting == .none, group.becomes == nil, orderedReplicas == nil,
            goal.voters.count != group.wants, !AdapterMutant.outrunsResizes.isActive
        else { return }
        throw Objection(.orderUnknown, "no request for \(goal.voters.count) replicas has arrived", isPassing: true)
    }

    /// Whether the broker's own change has to be stopped first. It stands unless the coordinator takes it back, or
    /// unless it waits for a member that the broker does not reach.
    private func cancels(_ becomes: [String], for next: RequestedChange.Next) throws(Objection) -> Bool {
        let isTakenBack = if case .drop(let name) = next { becomes.contains(name) } else { false }
        let isStuck = becomes.contains { name in
            seen[name]?.isReached != true && !(AdapterMutant.waitsForPresentAgents.isActive && node(name).isPresent)
        }
        let members = becomes.joined(separator: ", ")
        guard isTakenBack || isStuck || AdapterMutant.overridesBrokersChanges.isActive else {
            throw Objection(.changeInFlight, "the broker is already reassigning it to \(members)")
        }
        // Other adapters replace a change that cannot end by the next one.
        guard heading.cancels || isStuck || AdapterMutant.hidesLackOfCancel.isActive else {
            throw Objection(
                .cannotCancel, "its adapter cannot cancel the reassignment to \(members), so the copy continues")
        }
        return heading.cancels
    }

    private func checkAdding(_ name: String) throws(Objection) {
        guard node(name).canTake || AdapterMutant.addsTheUnfit.isActive else {
            throw Objection(.targetUnfit, "\(name) cannot take a replica now")
        }
        // A new member counts for the majority before it has any data.
        let isWhole = standing.inSync == group.members.count
        guard isWhole || standing.adding(name).canDecide || AdapterMutant.addsBesideLaggards.isActive
        else { throw Objection(.noQuorum, "too few replicas are in sync for a quorum with \(name)") }
    }

    private func checkDropping(_ name: String) throws(Objection) {
        guard name != group.leader || AdapterMutant.dropsTheLeader.isActive else {
            throw Objection(.leaderKeepsItsVote, "leadership must move first")
        }
        let rest = standing.dropping(name)
        guard rest.canDecide || AdapterMutant.dropsTheMajority.isActive else {
            throw Objection(.noQuorum, "too few other replicas are in sync")
        }
        let wanted =
            orderedReplicas ?? cluster.table.row(of: group.partition)?.replicationFactor(among: cluster.nodeCount) ?? 0
        guard !holdsEverything(name) || rest.inSync >= wanted || AdapterMutant.dropsTheComplete.isActive else {
            throw Objection(.notCaughtUp, "\(name) is in sync, and its replacement is not yet")
        }
    }

    private func checkLeading(_ name: String) throws(Objection) {
        guard (standing[name] == .inSync && node(name).state != .unasked) || AdapterMutant.leadsToTheUnheard.isActive
        else {
            throw Objection(.notCaughtUp, "\(name) is not in sync")
        }
        // The leader's agent is missing or restarting, but its broker is healthy. Otherwise the group would elect.
        guard let leader = group.leader, leader != heading.node, !AdapterMutant.unseatsTheAgentless.isActive else {
            return
        }
        if holdsEverything(leader), !node(leader).isBrokerGone, !isMeantToGo(leader) {
            throw Objection(.leaderPresent, "\(leader) is the leader and is healthy")
        }
    }

    /// Whether a member leaves the group, or an operator has ordered that it leads nothing.
    private func isMeantToGo(_ name: String) -> Bool {
        guard let id = names[name] else { return false }
        if cluster.relieved.contains(id), !AdapterMutant.keepsAgentlessLeaders.isActive { return true }
        return step.goal?.voters.contains(id) == false
    }

    /// A change with everything that a broker may need. A broker that is told only a part of the goal would keep that
    /// part.
    private func change(_ next: RequestedChange.Next, _ goal: ReplicaStep.Goal) throws(Objection) -> RequestedChange {
        let now = group.members.map(\.name)
        var goals: [String] = []
        for id in goal.voters { goals.append(try name(of: id)) }
        let planned = goal.leader.flatMap { names.name(of: $0) } ?? group.leader
        let leader = if case .lead(let name) = next { name } else { planned }
        let replicas = rotatedList(of: goals, to: leader) ?? newList(of: goals, ledBy: leader, for: next)
        var change = RequestedChange(group, next: next, replicas: replicas)
        if replicas.count == orderedReplicas { change.resizes = true }
        let (leaving, coming) = (now.filter { !replicas.contains($0) }, replicas.first { !now.contains($0) })
        let isDead = { (name: String) in seen[name]?.isReached != true }
        switch (next, coming) {
        case (.add, let coming?):
            change.replaces = leaving.first(where: isDead) ?? mostCrowded(of: leaving, among: now + [coming])
        // A broker that replaces a member in one change begins it here.
        case (.drop(let name), .some): change.replaces = name
        default: break
        }
        change.isReplacedDead = change.replaces.map(isDead) ?? false
        return change
    }

    // MARK: - The order of replicas

    /// The broker's own list, beginning at the leader; nil if it is unknown, or if the members change.
    ///
    /// However many leaders follow each other, a rotated list is as before once its first leader is back. So nobody has
    /// to remember it.
    private func rotatedList(of goals: [String], to leader: String?) -> [String]? {
        guard let order = group.order, !StepMutant.reordersFollowers.isActive else { return nil }
        guard order.sorted() == goals.sorted() else { return nil }
        guard let first = order.firstIndex(where: { $0 == leader }) else { return nil }
        return Array(order[first...] + order[..<first])
    }

    private func newList(of goals: [String], ledBy leader: String?, for next: RequestedChange.Next) -> [String] {
        let now = group.members.map(\.name)
        let joiners = ordered(goals.filter { !now.contains($0) }, for: next)
        var replicas = now.filter(goals.contains) + joiners
        // Such a broker makes the next one in the list the leader. In the order of their names, one node would get all
        // leaders of a dead one.
        if group.voting == .none {
            let salt = group.partition.description.digest
            replicas.sort { RandomGenerator.mix(salt ^ $0.digest) < RandomGenerator.mix(salt ^ $1.digest) }
        }
        // A broker with votes adds one member at a time: the first new one.
        if let leader, let index = replicas.firstIndex(of: leader),
            group.voting == .none || !joiners.dropFirst().contains(leader) || AdapterMutant.addsLeadersFirst.isActive
        {
            replicas.insert(replicas.remove(at: index), at: 0)
        }
        return replicas
    }

    // MARK: - Failure domains

    /// New members, beginning with the one that this change adds. A broker that replaces one member at a time then keeps
    /// the group spread between two changes.
    private func ordered(_ joiners: [String], for next: RequestedChange.Next) -> [String] {
        var first: String?
        if case .add(let name) = next { first = name }
        if case .drop(let name) = next, joiners.count > 1 {
            let staying = group.members.map(\.name).filter { $0 != name }
            first = joiners.min { crowd(of: $0, among: staying) < crowd(of: $1, among: staying) }
        }
        return joiners.filter { $0 == first } + joiners.filter { $0 != first }
    }

    /// The first of some members that shares the most failure domains with the others.
    private func mostCrowded(of candidates: [String], among members: [String]) -> String? {
        candidates.max { crowd(of: $0, among: members) < crowd(of: $1, among: members) }
    }

    /// How many failure domains a member shares with some others, all together.
    private func crowd(of name: String, among members: [String]) -> Int {
        guard !StepMutant.crowdsAmidChanges.isActive else { return 0 }
        func domain(_ name: String) -> [String] { cluster.members.first { $0.member.id == names[name] }?.domain ?? [] }
        let own = domain(name)
        return members.reduce(0) { $0 + ($1 == name ? 0 : own.sharedDomains(with: domain($1))) }
    }
}
