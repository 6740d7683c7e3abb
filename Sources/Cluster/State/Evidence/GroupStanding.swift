import SWIM

/// How a replica is, by the evidence. Worse conditions sort later.
package enum ReplicaCondition: Comparable, Codable, Sendable {
    /// It holds everything, and its group hears it.
    case inSync
    /// Its broker runs, and it lacks data.
    case catchingUp
    /// No fresh news says how it is.
    case unknown
    /// Its broker does not answer its own agent, or the group's leader.
    case unreached
    /// Its data is lost, or its process has crashed.
    case failed

    /// Whether it is known to take part in its group.
    package var isReached: Bool { self <= .catchingUp }
}

/// Where a group is in its life.
package enum GroupPhase: Codable, Sendable {
    case established
    /// It is being created or deleted, or has a new leader, and not all agents have seen that yet. This is no fault.
    case comingOrGoing
}

/// What a group lacks, the worst first.
package enum GroupLack: Sendable {
    case leader
    case majority
    /// It has its leader and its majority, and fewer replicas in sync than its broker's minimum.
    case minimum
    /// It still takes writes.
    case replicas
}

/// How one group is, whether Muster moves it, watches it or only inspects it.
///
/// Health, stops, the check before a change, the pace of copies and `muster inspect` all ask this value. `Node` is a
/// member's identity, or the broker's own name for it.
package struct GroupStanding<Node: Equatable> {
    /// A member that votes, or is among ``nonVoters``.
    package struct Voter {
        package var node: Node
        package var condition: ReplicaCondition
    }

    package private(set) var voters: [Voter]
    /// The member that was last known to lead.
    package let leader: Node?
    /// How many replicas it should have.
    package var replicationFactor: Int
    package let voting: ReplicaReport.Voting
    /// How many replicas must be in sync for writes; nil if the broker asks for no more than ``voting`` does.
    package var minInSync: Int?
    package var phase = GroupPhase.established
    /// The members that count for no majority until they have caught up; nil if every new member votes immediately.
    package private(set) var nonVoters: [Node]?

    init(
        voters: [Voter], leader: Node?, replicationFactor: Int, voting: ReplicaReport.Voting, minInSync: Int? = nil,
        phase: GroupPhase = .established, nonVoters: [Node]? = nil
    ) {
        (self.voters, self.leader, self.replicationFactor) = (voters, leader, replicationFactor)
        (self.voting, self.minInSync, self.phase, self.nonVoters) = (voting, minInSync, phase, nonVoters)
    }

    // MARK: - Is it in sync?

    /// Nil if the node is no voter.
    package subscript(node: Node) -> ReplicaCondition? { voters.first { $0.node == node }?.condition }

    package func hasVote(_ node: Node) -> Bool { nonVoters?.contains(node) != true }

    package var votes: Int { nonVoters == nil ? voters.count : voters.count { hasVote($0.node) } }
    package var inSync: Int { voters.count { $0.condition == .inSync && hasVote($0.node) } }
    package var reached: Int { voters.count { $0.condition.isReached && hasVote($0.node) } }
    package var isLed: Bool { leader.flatMap { self[$0] }?.isReached ?? false }

    /// Whether fewer replicas are in sync than it should have.
    package var isUnderReplicated: Bool { phase == .established && inSync < replicationFactor }

    // MARK: - How many are needed?

    /// How many voters must take part to elect a leader, or to change the group.
    package var neededToDecide: Int { voting.quorum(of: votes) }
    /// How many voters must be in sync for a write.
    package var neededForWrites: Int { max(neededToDecide, minInSync ?? 0) }
    /// How many more replicas may fail before writes stop. Negative if they have stopped.
    package var spareReplicas: Int { inSync - neededForWrites }

    /// Whether enough voters are in sync to change the group.
    package var canDecide: Bool { inSync >= neededToDecide }
    package var takesWrites: Bool { isLed && spareReplicas >= 0 }

    /// The worst that it lacks, for health and for `muster inspect`; nil if it lacks nothing.
    package var lack: GroupLack? {
        guard isLed else { return .leader }
        guard takesWrites else { return canDecide ? .minimum : .majority }
        return isUnderReplicated ? .replicas : nil
    }

    /// Whether it lacks a replica and cannot bear another failure.
    package var isAtRisk: Bool { isUnderReplicated && spareReplicas <= 0 }

    // MARK: - What if?

    /// The group while some nodes are down. They stay its members.
    package func without(_ nodes: some Collection<Node>) -> GroupStanding {
        limited { nodes.contains($0) ? .unreached : .inSync }
    }

    /// The group after one member has been taken out of it.
    func dropping(_ node: Node) -> GroupStanding {
        var group = self
        group.voters.removeAll { $0.node == node }
        return group
    }

    /// The group with a new member that has no data yet.
    func adding(_ node: Node) -> GroupStanding {
        var group = dropping(node)
        group.voters.append(Voter(node: node, condition: .catchingUp))
        group.nonVoters?.append(node)
        return group
    }

    /// The group if the replicas on some nodes turn out to be in sync, as far as they are unknown.
    func presumingInSync(_ nodes: [Node]) -> GroupStanding {
        var group = self
        for place in voters.indices where voters[place].condition == .unknown && nodes.contains(voters[place].node) {
            group.voters[place].condition = .inSync
        }
        return group
    }

    /// The group with further news. Of two conditions the worse one counts.
    func limited(to best: (Node) -> ReplicaCondition) -> GroupStanding {
        var group = self
        for place in voters.indices {
            group.voters[place].condition = max(voters[place].condition, best(voters[place].node))
        }
        assert(group.inSync <= inSync, "further news makes nothing better")
        return group
    }
}

extension ReplicaReport.Voting {
    /// How many of `count` members have to be present for the group to decide anything.
    package func quorum(of count: Int) -> Int { self == .none ? 1 : count.majority }
}

extension Int {
    /// The fewest that are more than half of this many.
    var majority: Int { self / 2 + 1 }
}
