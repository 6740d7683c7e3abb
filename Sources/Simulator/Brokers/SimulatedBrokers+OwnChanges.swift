import Cluster
import Placement
import SWIM

/// What foreign brokers do by themselves. Those like Kafka and NATS get the members that a group is to have. They copy
/// the data, and remove the other members. Those like Kafka also return the lead to the first one on the list.
extension SimulatedBrokers {
    /// How long another member leads before the preferred one gets the lead back, in nanoseconds.
    private static let standInTime: UInt64 = 5_000_000_000
    /// The same after a new list. Kafka checks its preferred leaders this seldom, so Muster has to ask for the election.
    private static let electionInterval: UInt64 = 300_000_000_000
    /// How long it takes until all agents know that a broker is drained, in nanoseconds.
    private static let drainNotice: UInt64 = 5_000_000_000

    /// Without agents, or with `cordons`, a drained broker is one that Kafka has cordoned. It still leads.
    var areDrainsCordons: Bool {
        model.drainsAreCordons || model.kind == .kafka && model.agentless.count == names.count
    }

    /// Why a drained broker gets neither a replica nor a lead; nil if it is not drained.
    func drainRefusal(of node: Int) -> StepRefusal? {
        processes[node].drainedSince.map { copiedUntil - $0 > Self.drainNotice ? .behind : .unreachable }
    }

    /// Begins to change a group to other members: the new ones are added at once.
    mutating func beginChange(of index: Int, to members: [MemberID], isMusters: Bool, _ reach: Reach) {
        var next = groups[index].configuration
        let joiners = members.filter { !next.voters.contains($0) }
        groups[index].joiners += joiners
        (groups[index].upcoming, groups[index].isMustersChange) = (members, isMusters)
        guard !joiners.isEmpty, let leader = node(leading: index) else { return }
        next.index += 1
        next.voters += joiners
        commit(next, index, by: nil, at: leader, reach)
    }

    /// Whether a node does not count for a partition anyway: it is only a learner, or the change under way removes it.
    func isLeaving(_ partition: PartitionID, _ name: String) -> Bool {
        guard let group = group(of: partition).map({ groups[$0] }) else { return false }
        func has(_ members: [MemberID]) -> Bool { nodes(of: members).contains { names[$0] == name } }
        return has(group.configuration.learners) || !group.upcoming.isEmpty && !has(group.upcoming)
    }

    /// The names of all nodes that a group has, or is to have.
    func members(of group: ReplicaGroup) -> [String] {
        nodes(of: group.configuration.voters + group.configuration.learners + group.upcoming).map { names[$0] }
    }

    /// Ends a group's change unless it still waits for a copy or a consumer.
    mutating func finishChange(of index: Int, _ reach: Reach) {
        let group = groups[index]
        guard !group.upcoming.isEmpty, let leader = node(leading: index), !awaitsCopy(group, leader: leader, reach),
            !strandsConsumer(of: index, keeping: group.upcoming, reach)
        else { return }
        endChange(of: index, with: group.upcoming, reach)
    }

    /// Whether the old members stay for the sake of a copy. NATS only waits until a majority of the new members is
    /// current, so a stream with three replicas loses its old one at once.
    private func awaitsCopy(_ group: ReplicaGroup, leader: Int, _ reach: Reach) -> Bool {
        let isCopied = nodes(of: group.joiners.filter(group.upcoming.contains)).allSatisfy {
            reach(leader, $0) && group.isCaughtUp($0)
        }
        return !isCopied && (model.kind != .nats || model.keepsDeadMembers)
    }

    /// Gives each new member of a group like RabbitMQ's its vote once it has caught up. That is a change of the group.
    private mutating func promote(in index: Int, leader: Int, _ reach: Reach) {
        let group = groups[index]
        guard !group.nonVoters.isEmpty, reachesQuorum(of: group.electors, from: leader, reach) else { return }
        let ready = nodes(of: group.nonVoters).filter { reach(leader, $0) && group.isServing($0) }.map { ids[$0] }
        if !ready.isEmpty { groups[index].nonVoters.removeAll(where: ready.contains) }
    }

    /// NATS's `CANCEL_MOVE`, with the `PEER.REMOVE` that a stream without a leader needs too. The meta group answers
    /// both. A move is over once its old replica has gone.
    mutating func cancelMove(of index: Int, _ reach: Reach) {
        cancelChange(of: index, reach)
        let group = groups[index]
        guard !group.upcoming.isEmpty, let leader = node(leading: index),
            !group.joiners.contains(ids[leader]) || !reach(leader, leader)
        else { return }
        // The former members have to elect a leader, or too few of them are current.
        var next = group.configuration
        next.index += 1
        next.voters.removeAll(where: group.joiners.contains)
        (groups[index].upcoming, groups[index].joiners, groups[index].isRestoring) = ([], [], true)
        commit(next, index, by: nil, at: leader, reach)
        groups[index].isRestoring = false
    }

    /// Stops a group's change: the group gets the members that it had before.
    mutating func cancelChange(of index: Int, _ reach: Reach) {
        let group = groups[index]
        guard !group.upcoming.isEmpty else { return }
        groups[index].isRestoring = true
        defer { groups[index].isRestoring = false }
        endChange(of: index, with: group.configuration.voters.filter { !group.joiners.contains($0) }, reach)
        if group.preferred != nil, groups[index].upcoming.isEmpty {
            groups[index].preferred = groups[index].configuration.leader
        }
    }

    /// Leaves a group with these members, if enough of them are in sync.
    private mutating func endChange(of index: Int, with members: [MemberID], _ reach: Reach) {
        let group = groups[index]
        guard let leader = node(leading: index) else { return }
        let inSync = nodes(of: members).filter { reach(leader, $0) && group.isServing($0) }
        guard inSync.count >= model.voting.votes(among: members.count) else { return }
        (groups[index].upcoming, groups[index].joiners) = ([], [])
        if model.kind == .kafka, !group.isRestoring { groups[index].replicationFactor = members.count }
        guard members.sorted() != group.configuration.voters.sorted() else { return }
        let heir = inSync.contains(leader) ? leader : inSync[0]
        var next = group.configuration
        next.index += 1
        (next.voters, next.leader) = (members, ids[heir])
        commit(next, index, by: nil, at: heir, reach)
    }

    /// Whether a follower can take the lead from the present leader now.
    func mayTakeLead(_ node: Int, of index: Int, _ reach: Reach) -> Bool {
        let group = groups[index]
        guard let leader = self.node(leading: index), leader != node else { return false }
        return reach(node, leader) && group.isCaughtUp(node) && group.configuration.voters.contains(ids[node])
            && mayLead(node, group, reach)
    }

    /// An operator moves a replica of each group of a topic without Muster.
    mutating func reassign(_ topic: String, _ reach: Reach) {
        for index in groups.indices where groups[index].partition.topic == topic {
            let group = groups[index]
            guard group.exists, group.upcoming.isEmpty, let leader = node(leading: index), reach(leader, leader),
                let joiner = ids.indices.first(where: {
                    reach($0, $0) && !group.configuration.voters.contains(ids[$0])
                }), let leaving = group.configuration.voters.last(where: { $0 != ids[leader] })
            else { continue }
            let members = group.configuration.voters.filter { $0 != leaving } + [ids[joiner]]
            beginChange(of: index, to: members, isMusters: false, reach)
            if group.preferred == leaving { groups[index].preferred = ids[leader] }
        }
    }

    /// An operator adds a member to each group of a topic without Muster.
    mutating func grow(_ topic: String, _ reach: Reach) {
        for index in groups.indices where groups[index].partition.topic == topic {
            let voters = groups[index].configuration.voters
            guard groups[index].exists, groups[index].upcoming.isEmpty,
                let joiner = ids.indices.first(where: { reach($0, $0) && !voters.contains(ids[$0]) })
            else { continue }
            groups[index].orderedReplicas = []
            groups[index].grownBy += 1
            guard model.votesAfterCopy else {
                beginChange(of: index, to: voters + [ids[joiner]], isMusters: false, reach)
                continue
            }
            guard let leader = node(leading: index) else { continue }
            var next = groups[index].configuration
            next.index += 1
            next.voters.append(ids[joiner])
            groups[index].nonVoters.append(ids[joiner])
            groups[index].isMustersChange = false
            commit(next, index, by: nil, at: leader, reach)
        }
    }

    /// Another balancer gives each group of a topic its first members back.
    mutating func undo(_ topic: String, _ reach: Reach) {
        for index in groups.indices where groups[index].partition.topic == topic && groups[index].upcoming.isEmpty {
            beginChange(of: index, to: groups[index].firstMembers, isMusters: false, reach)
            groups[index].preferred = groups[index].firstMembers.first
        }
    }

    /// An operator has ordered a number of replicas from Muster.
    mutating func permit(_ replicas: Int, of topic: String) {
        for index in groups.indices where topic.matches(groups[index].partition.topic) {
            groups[index].orderedReplicas.append(replicas)
        }
    }

    /// Removes the members that are not in the new list, once the others have caught up. Returns the lead to the
    /// preferred member.
    mutating func finishChanges(of node: Int, in visited: [Int], at time: UInt64, _ reach: Reach) {
        for index in visited where self.node(leading: index) == node && reach(node, node) {
            finishChange(of: index, reach)
            promote(in: index, leader: node, reach)
            returnLead(index, at: time, reach)
        }
    }

    private mutating func returnLead(_ index: Int, at time: UInt64, _ reach: Reach) {
        if groups[index].awaitsElection, groups[index].preferred == groups[index].configuration.leader {
            groups[index].awaitsElection = false
        }
        let group = groups[index]
        guard let preferred = group.preferred.flatMap({ indices[$0] }), mayTakeLead(preferred, of: index, reach) else {
            if group.standInSince != nil { groups[index].standInSince = nil }
            return
        }
        let since = group.standInSince ?? time
        if group.standInSince == nil { groups[index].standInSince = since }
        guard time - since >= (group.awaitsElection ? Self.electionInterval : Self.standInTime) else { return }
        groups[index].standInSince = nil
        lead(index, by: preferred, reach)
    }

    /// An operator asks for the election of preferred leaders.
    mutating func electPreferred(of partitions: [PartitionID], at time: UInt64, _ reach: Reach) {
        copy(to: time, reach)
        for index in partitions.compactMap({ group(of: $0) }) {
            guard let preferred = groups[index].preferred.flatMap({ indices[$0] }),
                mayTakeLead(preferred, of: index, reach)
            else { continue }
            lead(index, by: preferred, reach)
        }
        unsettle(until: time)
    }

    /// Drains a node's broker, or ends that. A drained broker leads nothing and accepts no replicas. Other members take
    /// over its groups.
    mutating func setDrained(_ isDrained: Bool, _ node: Int, at time: UInt64, _ reach: Reach) {
        copy(to: time, reach)
        processes[node].drainedSince = isDrained ? processes[node].drainedSince ?? time : nil
        unsettle(until: time)
        if isDrained, !areDrainsCordons { transferLeaders(from: node, reach) }
    }

    /// Other members take over the groups that a node leads, as far as they can.
    mutating func transferLeaders(from node: Int, _ reach: Reach) {
        for index in groups.indices where self.node(leading: index) == node {
            let heir = nodes(of: groups[index].configuration.voters).first { mayTakeLead($0, of: index, reach) }
            if let heir { lead(index, by: heir, reach) }
        }
    }
}
