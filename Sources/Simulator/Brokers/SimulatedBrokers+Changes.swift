import Cluster
import Placement
import SWIM

/// What foreign brokers and their adapters do with a change. They know no epoch and no index, and they check only what
/// the real ones check.
extension SimulatedBrokers {
    private struct Declined: Error {
        var refusal: StepRefusal
        var text: String

        init(_ refusal: StepRefusal, _ text: String) { (self.refusal, self.text) = (refusal, text) }
    }

    /// How long a NATS stream has no leader while the lead changes, in nanoseconds.
    private static let stepDownTime: UInt64 = 400_000_000

    /// The adapter beside a node's broker begins a change.
    ///
    /// - Parameter step: the step behind it. Only the checks of the run read it.
    mutating func begin(
        _ change: RequestedChange, for step: ReplicaStep, at node: Int, time: UInt64, _ reach: Reach
    ) -> ChangeAnswer {
        // An adapter that gets no answer cannot tell whether the change has begun.
        guard reach(node, node), processes[node].lie == nil, !processes[node].faults.contains(.adapterFails) else {
            return .begun
        }
        if time > copiedUntil { copy(to: time, reach) }
        do throws(Declined) {
            guard let index = group(of: change.group.partition), groups[index].exists else {
                throw Declined(.configuration, "there is no such group")
            }
            let needsLeader = model.kind != .nats || change.next != .cancel
            guard let leader = self.node(leading: index),
                !needsLeader
                    || reach(node, leader) && reachesQuorum(of: groups[index].electors, from: leader, reach)
            else { throw Declined(.unreachable, "no leader is responding") }
            // A group that votes changes its leader by itself.
            let isOwnAffair = if case .lead = change.next { model.kind != .kafka } else { false }
            guard isOwnAffair || reachesOwnQuorum(from: node, reach) else {
                throw Declined(.unreachable, "the metadata quorum is lost")
            }
            let before = groups[index].configuration.index
            basis = (change.group, step)
            defer { basis = nil }
            switch model.kind {
            case .kafka: try beginLikeKafka(change, index, leader: leader, at: time, reach)
            case .rabbitmq: try beginLikeRabbitMQ(change, index, leader: leader, at: time, reach)
            case .nats: try beginLikeNATS(change, index, leader: leader, at: time, reach)
            }
            if groups[index].configuration.index != before { noteCommit(of: step, index, leader: leader) }
            return .begun
        } catch {
            note(error.refusal)
            return .refused(Reason(rule: "broker-refused", text: error.text))
        }
    }

    // MARK: - The three kinds

    /// Gets the whole list of replicas, copies and drops by itself, and prefers the first one as leader. It takes a
    /// broker whose death it has not noticed yet, and then waits for ever.
    private mutating func beginLikeKafka(
        _ change: RequestedChange, _ index: Int, leader: Int, at time: UInt64, _ reach: Reach
    ) throws(Declined) {
        guard change.next != .cancel else { return cancelChange(of: index, reach) }
        let (group, list) = (groups[index], members(named: change.replicas))
        guard list.sorted() != group.upcoming.sorted() else { return }
        guard members(named: change.group.becomes ?? []).sorted() == group.upcoming.sorted() || group.upcoming.isEmpty
        else { throw Declined(.configuration, "it is already being reassigned") }
        if !group.joiners.allSatisfy(list.contains), list.allSatisfy(group.configuration.voters.contains) {
            // Kafka would go on waiting for the others. An adapter without `cancel` takes the list for one.
            guard !model.cancels else { throw Declined(.senseless, "its reassignment has to be cancelled first") }
        }
        try compare(change, index)
        if areDrainsCordons, let cordoned = nodes(of: list).first(where: { processes[$0].drainedSince != nil }) {
            // Kafka 4.3.2 refuses that even if only the order changes.
            let isKept: Bool = group.configuration.voters.contains(ids[cordoned])
            if isKept, change.replicas != change.group.order {
                throw Declined(.unreachable, "\(names[cordoned]) is cordoned")
            }
        }
        if list.count != group.replicationFactor {
            guard change.resizes == true else { throw Declined(.senseless, "it would have \(list.count) replicas") }
            if !group.orderedReplicas.contains(list.count) {
                violations.append((.noHarm, "\(group.partition) gets \(list.count) replicas without a request"))
            }
        }
        for joiner in nodes(of: list.filter { !group.configuration.voters.contains($0) }) {
            try admit(joiner, to: index, isReached: hears(leader, joiner, at: time, reach))
        }
        notePreferences(of: change, index)
        beginChange(of: index, to: list, isMusters: true, reach)
        (groups[index].preferred, groups[index].awaitsElection) = (list.first, true)
        groups[index].assigned = list
        finishChange(of: index, reach)
        guard case .lead = change.next else { return }
        if let first = nodes(of: list).first, mayTakeLead(first, of: index, reach) { lead(index, by: first, reach) }
    }

    /// Adds and drops single members. Before 3.13, and so without `like`, a new one votes at once. Its adapter asks the target before it begins.
    private mutating func beginLikeRabbitMQ(
        _ change: RequestedChange, _ index: Int, leader: Int, at time: UInt64, _ reach: Reach
    ) throws(Declined) {
        try compare(change, index)
        var next = groups[index].configuration
        next.index += 1
        switch change.next {
        case .add(let name):
            guard let joiner = names.firstIndex(of: name) else { return }
            try admit(joiner, to: index, isReached: reach(leader, joiner))
            next.voters.append(ids[joiner])
            if model.votesAfterCopy { groups[index].nonVoters.append(ids[joiner]) }
            processes[joiner].leftovers.removeAll { $0 == index }
        case .drop(let name):
            guard name != names[leader] else { throw Declined(.configuration, "it leads") }
            next.voters.removeAll(where: members(named: [name]).contains)
            if let gone = names.firstIndex(of: name), !reach(leader, gone) { processes[gone].leftovers.append(index) }
        case .lead(let name):
            guard let heir = names.firstIndex(of: name) else { return }
            try admit(heir, to: index, isReached: reach(leader, heir), asLeader: true)
            // If two nodes do not reach each other, neither keeps the lead.
            guard nodes(of: next.voters).allSatisfy({ reach(heir, $0) || !reach(leader, $0) }) else {
                throw Declined(.unreachable, "a member does not answer \(name)")
            }
            if mayTakeLead(heir, of: index, reach) { lead(index, by: heir, reach) }
            return
        case .cancel: throw Declined(.senseless, "there is no change to cancel")
        }
        commit(next, index, by: nil, at: leader, reach)
    }

    /// Replaces one member by another in one change, and compares nothing. A dead member is removed before the copy,
    /// and a live one by ``finishChange(of:_:)``. A leader steps down whether or not the wanted one can take over.
    private mutating func beginLikeNATS(
        _ change: RequestedChange, _ index: Int, leader: Int, at time: UInt64, _ reach: Reach
    ) throws(Declined) {
        let voters = groups[index].configuration.voters
        if case .lead(let name) = change.next {
            guard let wanted = names.firstIndex(of: name), wanted != leader else { return }
            let heir = ([wanted] + nodes(of: voters)).first { mayTakeLead($0, of: index, reach) }
            groups[index].electedAt = time + Self.stepDownTime
            unsettle(index, until: groups[index].electedAt)
            if let heir { lead(index, by: heir, reach) }
            return
        }
        let now = change.group.members.map(\.name)
        guard change.acceptsLoss == true || !strandsConsumer(of: index, keeping: members(named: change.replicas), reach)
        else { throw Declined(.unreachable, "a consumer would lose its position") }
        guard change.next != .cancel else { return cancelMove(of: index, reach) }
        guard change.group.becomes?.allSatisfy(change.replicas.contains) ?? true else {
            // An adapter without `cancel` takes another list for one.
            guard model.cancels else { return cancelMove(of: index, reach) }
            throw Declined(.configuration, "the stream is being moved")
        }
        if case .drop(let name) = change.next, change.replaces == nil, change.replicas.contains(name) {
            throw Declined(.unreachable, "a replica cannot be rebuilt on the same server")
        }
        // The end of a move comes by itself.
        guard let going = change.replaces ?? now.first(where: { !change.replicas.contains($0) }) else {
            throw Declined(.senseless, "a stream has as many replicas as it was created with")
        }
        guard let joiner = change.replicas.first(where: { !now.contains($0) }).flatMap(names.firstIndex) else {
            guard voters.count > groups[index].replicationFactor else {
                throw Declined(.senseless, "a stream has as many replicas as it was created with")
            }
            return removeDeadSource(going, of: index, leader: leader, reach)
        }
        let leaving = members(named: [going])
        guard groups[index].upcoming.isEmpty, voters.contains(leaving[0]), !voters.contains(ids[joiner]) else {
            throw Declined(.configuration, "the stream is being moved, or has other servers")
        }
        try admit(joiner, to: index, isReached: hears(leader, joiner, at: time, reach))
        // The rack that NATS tells is its `unique_tag`.
        let taken = nodes(of: voters.filter { !leaving.contains($0) }).map { racks[$0] }
        guard !model.tellsRacks || racks[joiner] == nil || !taken.contains(racks[joiner]) else {
            throw Declined(.unreachable, "unique_tag allows one replica in each zone")
        }
        var next = groups[index].configuration
        next.voters = voters.filter { !leaving.contains($0) } + [ids[joiner]]
        let isBack = nodes(of: leaving).contains { reach(leader, $0) && groups[index].isServing($0) }
        let hasLiveConsumer = groups[index].loneConsumers.contains {
            names[$0.holder] == going && reach(leader, $0.holder)
        }
        guard change.isReplacedDead, !isBack, !model.keepsDeadMembers, !hasLiveConsumer else {
            return beginChange(of: index, to: next.voters, isMusters: true, reach)
        }
        next.index += 1
        groups[index].isMustersChange = true
        commit(next, index, by: nil, at: leader, reach)
    }

    /// `peer-remove` during a move. The copy goes on.
    private mutating func removeDeadSource(_ name: String, of index: Int, leader: Int, _ reach: Reach) {
        guard let node = names.firstIndex(of: name), !reach(leader, node), !model.keepsDeadMembers,
            !groups[index].upcoming.isEmpty, !groups[index].upcoming.contains(ids[node])
        else { return }
        var next = groups[index].configuration
        next.index += 1
        next.voters.removeAll { $0 == ids[node] }
        (groups[index].upcoming, groups[index].joiners) = ([], [])
        commit(next, index, by: nil, at: leader, reach)
    }

    // MARK: - Their checks

    private func members(named wanted: [String]) -> [MemberID] {
        wanted.compactMap { names.firstIndex(of: $0).map { ids[$0] } }
    }

    private func compare(_ change: RequestedChange, _ index: Int) throws(Declined) {
        guard members(named: change.group.members.map(\.name)).sorted() == groups[index].configuration.voters.sorted()
        else { throw Declined(.configuration, "its members have changed") }
    }

    private mutating func admit(_ node: Int, to index: Int, isReached: Bool, asLeader: Bool = false) throws(Declined) {
        guard isReached else {
            // The coordinator may reach this node, but has to choose another one.
            setOpen(node, false, isPassedOver: true, at: copiedUntil)
            throw Declined(.unreachable, "\(names[node]) does not answer")
        }
        if let refusal = drainRefusal(of: node) { throw Declined(refusal, "\(names[node]) is drained") }
        guard asLeader || !lacksTag(node, for: groups[index]) else {
            throw Declined(.unreachable, "\(names[node]) lacks a tag")
        }
    }
}
