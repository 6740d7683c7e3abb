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
    var parts: LeaderlessParts?

    /// The change that the step demands; nil if the group is already in that state.
    func change() throws(Objection) -> RequestedChange? {
        var next = try next()
        if next.isDone(in: group), !isRedirect(next) { return nil }
        // A coordinator of 0.8.0 does not know that.
        if let text = heading.unsafeMoves, !isCancellation(next) {
            throw Objection(.brokerVersion, text, isPassing: true)
        }
        guard let goal = step.goal else {
            throw Objection(.goalUnknown, "the planned replicas are not known yet")
        }
        try checkConfiguration(for: next)
        try checkOrder(of: goal)
        if let becomes = group.becomes {
            if case .drop(let name) = next, isCancellation(next) {
                return try checkingLoss(of: [name], in: try change(.cancel, goal))
            }
            try checkOverriding(becomes, by: next)
        }
        try checkTimeliness()
        // The coordinator may take a member for lost whose broker is healthy. Then the new member is added first.
        if case .drop(let name) = next, holdsEverything(name),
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
        let change = try change(next, goal)
        return try checkingLoss(of: change.removedMembers, in: change)
    }

    /// To remove a member that the broker is adding is the step that cancels its reassignment.
    private func isCancellation(_ next: RequestedChange.Next) -> Bool {
        guard case .drop(let name) = next else { return false }
        return heading.cancels && group.becomes?.contains(name) == true
    }

    /// The change, with an operator's acceptance of what it erases.
    private func checkingLoss(of removed: [String], in change: RequestedChange) throws(Objection) -> RequestedChange {
        let unaccepted = removed.filter { names[$0].map(cluster.directives.acceptsLoss) != true }
        if let found = parts?.soleCopies(in: group), let holder = unaccepted.first(where: found.holders.contains) {
            throw Objection(.dataLoss, "start \(holder), because its removal would erase \(NameList(found.names).text)")
        }
        var change = change
        if removed.contains(where: isDead) {
            change.acceptsLoss = unaccepted.isEmpty
        }
        return change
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
    private var orderedReplicas: Int? {
        cluster.orderedReplicas[group.partition]
            ?? cluster.table.row(of: group.partition).flatMap(cluster.resizes.replicas(of:))
    }

    private func holdsEverything(_ name: String) -> Bool { seen[name] == .inSync }

    private func isDead(_ name: String) -> Bool { seen[name]?.isReached != true }

    // MARK: - Rules

    /// Only one agent acts for a group, and only on the members that the coordinator saw.
    private func checkConfiguration(for next: RequestedChange.Next) throws(Objection) {
        let isSame =
            group.members.count == step.expectedVoters.count
            && group.members.allSatisfy { names[$0.name].map(step.expectedVoters.contains) ?? false }
        guard isSame && (index ?? step.expectedIndex) == step.expectedIndex else {
            // The leader's own report corrects a step that was made from an old one.
            throw Objection(
                .otherConfiguration, "the partition has changed since this step was planned", isPassing: index != nil)
        }
        guard group.leader != heading.node else { return }
        // If the leader's agent is missing, the coordinator chooses another agent for the group.
        let isUnspoken = group.leader.map { !node($0).isPresent } ?? false
        // A reassignment that has cost the group its leader is cancelled through the broker's controller.
        let isRescue = group.leader == nil && isCancellation(next)
        guard next == .lead(heading.node) || isUnspoken || isRescue else {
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
            goal.voters.count != group.wants
        else { return }
        throw Objection(.orderUnknown, "no request for \(goal.voters.count) replicas has arrived", isPassing: true)
    }

    /// Whether a step lets a running copy replace another member: one that is not in sync, or that has to go.
    private func isRedirect(_ next: RequestedChange.Next) -> Bool {
        guard case .add(let name) = next, group.voting == .none, let becomes = group.becomes, becomes.contains(name),
            let goal = step.goal?.voters, goal.count == becomes.count, goal.allSatisfy(step.expectedVoters.contains)
        else { return false }
        let replaced = becomes.filter { names[$0].map(goal.contains) != true }
        return !replaced.isEmpty && !replaced.contains(name)
            && replaced.allSatisfy { !holdsEverything($0) || names[$0].map(cluster.relieved.contains) == true }
    }

    /// The broker's own change stands, unless it waits for a member that the broker does not reach, or counts one.
    private func checkOverriding(_ becomes: [String], by next: RequestedChange.Next) throws(Objection) {
        let members = becomes.joined(separator: ", ")
        switch next {
        case .add where isRedirect(next): return
        // A list with another new member replaces a change that cannot end. So does any step if the adapter cannot cancel.
        case .add where group.voting == .none && becomes.contains(where: isDead): return
        case _ where !heading.cancels && becomes.contains(where: isDead): return
        case .drop(let name) where becomes.contains(name):
            throw Objection(
                .cannotCancel, "its adapter cannot cancel the reassignment to \(members), so the copy continues")
        case .drop(let name) where group.voting == .atOnce && isDead(name): return
        default: throw Objection(.changeInFlight, "the broker is already reassigning it to \(members)")
        }
    }

    private func checkAdding(_ name: String) throws(Objection) {
        guard node(name).canTake else { throw Objection(.targetUnfit, "\(name) cannot take a replica now") }
        // A new member may count for the majority before it has any data.
        let isWhole = standing.inSync == group.members.count
        guard isWhole || standing.adding(name).canDecide else {
            throw Objection(.noQuorum, "too few replicas are in sync for a quorum with \(name)")
        }
    }

    private func checkDropping(_ name: String) throws(Objection) {
        guard name != group.leader else { throw Objection(.leaderKeepsItsVote, "leadership must move first") }
        let rest = standing.dropping(name)
        guard rest.canDecide else { throw Objection(.noQuorum, "too few other replicas are in sync") }
        let wanted =
            orderedReplicas ?? cluster.table.row(of: group.partition)?.replicationFactor(among: cluster.nodeCount) ?? 0
        guard !holdsEverything(name) || rest.inSync >= wanted else {
            throw Objection(.notCaughtUp, "\(name) is in sync, and its replacement is not yet")
        }
    }

    private func checkLeading(_ name: String) throws(Objection) {
        guard standing[name] == .inSync && node(name).state != .unasked else {
            throw Objection(.notCaughtUp, "\(name) is not in sync")
        }
        // The leader's agent is missing or restarting, but its broker is healthy. Otherwise the group would elect.
        guard let leader = group.leader, leader != heading.node else { return }
        if holdsEverything(leader), !node(leader).isBrokerGone, !isMeantToGo(leader) {
            throw Objection(.leaderPresent, "\(leader) is the leader and is healthy")
        }
    }

    /// Whether a member leaves the group, or an operator has ordered that it leads nothing.
    private func isMeantToGo(_ name: String) -> Bool {
        guard let id = names[name] else { return false }
        if cluster.relieved.contains(id) { return true }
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
        let replicas = group.list(of: goals, ledBy: leader, for: next)
        var change = RequestedChange(group, next: next, replicas: replicas)
        if replicas.count == orderedReplicas, group.voting == .none { change.resizes = true }
        let (leaving, coming) = (now.filter { !replicas.contains($0) }, replicas.first { !now.contains($0) })
        switch (next, coming) {
        case (.add(let name), .some):
            change.replaces = leaving.first(where: isDead) ?? nearest(of: leaving, to: name)
            change.isReplacedDead = change.replaces.map(isDead) ?? false
        // A broker that replaces a member in one change begins it here.
        case (.drop(let name), .some): (change.replaces, change.isReplacedDead) = (name, !holdsEverything(name))
        default: break
        }
        return change
    }

    /// The member in the nearest failure domain. Only a coordinator before 0.8.0 leaves a choice.
    private func nearest(of members: [String], to joiner: String) -> String? {
        guard members.count > 1 else { return members.first }
        func domain(_ name: String) -> [String] { cluster.members.first { $0.member.id == names[name] }?.domain ?? [] }
        return members.max {
            domain(joiner).sharedDomains(with: domain($0)) < domain(joiner).sharedDomains(with: domain($1))
        }
    }
}

extension RequestedChange {
    /// The members that the broker may remove for this change. One without votes follows the whole list.
    fileprivate var removedMembers: [String] {
        if group.voting == .none { return group.members.map(\.name).filter { !replicas.contains($0) } }
        if case .drop(let name) = next { return [name] }
        return replaces.map { [$0] } ?? []
    }
}

/// The order of replicas.
extension Look.Group {
    /// The list that the broker gets for some members.
    func list(of goals: [String], ledBy leader: String?, for next: RequestedChange.Next?) -> [String] {
        rotatedList(of: goals, to: leader) ?? newList(of: goals, ledBy: leader, for: next)
    }

    /// The broker's own list, beginning at the leader; nil if it is unknown, or if the members change.
    ///
    /// However many leaders follow each other, a rotated list is as before once its first leader is back. So nobody has
    /// to remember it.
    private func rotatedList(of goals: [String], to leader: String?) -> [String]? {
        guard let order else { return nil }
        guard order.sorted() == goals.sorted() else { return nil }
        guard let first = order.firstIndex(where: { $0 == leader }) else { return nil }
        return Array(order[first...] + order[..<first])
    }

    private func newList(of goals: [String], ledBy leader: String?, for next: RequestedChange.Next?) -> [String] {
        let now = members.map(\.name)
        let joiners = goals.filter { !now.contains($0) }
        // A broker with votes adds one member at a time: the first new one.
        let later = voting == .none || joiners.count == 1 ? [] : joiners.filter { next != .add($0) }
        var replicas = now.filter(goals.contains) + joiners.filter { !later.contains($0) } + later
        // Such a broker makes the next one in the list the leader. In the order of their names, one node would get all
        // leaders of a dead one.
        if voting == .none {
            let salt = partition.description.digest
            replicas.sort { RandomGenerator.mix(salt ^ $0.digest) < RandomGenerator.mix(salt ^ $1.digest) }
        }
        if let leader, let index = replicas.firstIndex(of: leader), !later.contains(leader) {
            replicas.insert(replicas.remove(at: index), at: 0)
        }
        return replicas
    }
}
