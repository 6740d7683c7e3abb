package import SWIM

/// The three sources of a ``GroupStanding``: the reports of all agents, a group in one look, and a watched group.
extension GroupStanding where Node == MemberID {
    /// By the reports. A view holds the same as its ``PartitionView/standing``.
    init(_ group: GroupConfiguration, _ row: ReplicaTable.Row, _ evidence: some BrokerEvidence) {
        self.init(
            voters: group.voters.map { Voter(node: $0, condition: evidence.condition(of: $0, in: group, row)) },
            leader: group.leader,
            replicationFactor: row.replicationFactor > 0 ? row.replicationFactor : group.voters.count,
            voting: row.voting, minInSync: row.minInSync(of: group), phase: evidence.phase(of: group, row),
            nonVoters: row.nonVoters(of: group))
    }
}

extension PartitionView {
    /// How its group is.
    package var standing: GroupStanding<MemberID> {
        var voters: [GroupStanding<MemberID>.Voter] = []
        return standing(using: &voters)
    }

    /// The same with a reusable buffer, which saves an allocation for each partition in a loop.
    @inline(__always)
    func standing(using voters: inout [GroupStanding<MemberID>.Voter]) -> GroupStanding<MemberID> {
        voters.removeAll(keepingCapacity: true)
        voters.reserveCapacity(replicas.count)
        for replica in replicas where replica.isVoter {
            voters.append(GroupStanding.Voter(node: replica.member, condition: replica.condition))
        }
        // There may be more voters than that, because some brokers make the new replicas beside all old ones.
        let factor = replicationFactor > 0 ? replicationFactor : brokerDemand ?? voters.count
        return GroupStanding(
            voters: voters, leader: group?.leader, replicationFactor: factor, voting: voting, minInSync: minInSync,
            phase: phase)
    }
}

extension PartitionView.Replica {
    var condition: ReplicaCondition {
        switch state {
        case .inSync: .inSync
        case .catchingUp: .catchingUp
        case .missing: isUnreached ? .unreached : .unknown
        }
    }
}

extension Look {
    /// How a group is, by this look alone.
    package func standing(of group: Group) -> GroupStanding<String> { group.standing(isTold: knowsMembers(of: group)) }

    /// The same for a watched group.
    package func standing(of group: WatchedGroup) -> GroupStanding<String> {
        let isTold = knowsMembers(of: group)
        let voters = group.members.map { member in
            // Only a leader knows how the others are.
            let isKnown = isTold || member.name == heading.node
            return GroupStanding.Voter(
                node: member.name, condition: isKnown ? member.condition(isTold: isTold) : .unknown)
        }
        // A group that needs less than a majority does not vote.
        let votes = group.needs.map { $0 >= voters.count.majority } ?? true
        return GroupStanding(
            voters: voters, leader: group.leader, replicationFactor: voters.count, voting: votes ? .atOnce : .none,
            minInSync: group.needs == voters.count.majority ? nil : group.needs)
    }

    /// Whether the look tells how the other members of a group are.
    package func knowsMembers(of group: Group) -> Bool { heading.relays || group.leader == heading.node }

    /// The same for a watched group.
    package func knowsMembers(of group: WatchedGroup) -> Bool { group.isRelayed || group.leader == heading.node }
}

extension Look.Group {
    /// - Parameter isTold: whether the members are shown as the leader sees them.
    func standing(isTold: Bool) -> GroupStanding<String> {
        let voters = members.map { member in
            GroupStanding.Voter(
                node: member.name, condition: failed.contains(member.name) ? .failed : member.condition(isTold: isTold))
        }
        return GroupStanding(
            voters: voters, leader: leader, replicationFactor: wants, voting: voting, minInSync: needs,
            nonVoters: nonVoters)
    }
}

extension Look.Member {
    /// What its lag means.
    func condition(isTold: Bool) -> ReplicaCondition {
        guard let lag else { return isTold ? .unreached : .unknown }
        return lag == 0 ? .inSync : .catchingUp
    }
}
