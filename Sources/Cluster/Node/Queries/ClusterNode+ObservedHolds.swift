import SWIM

extension ClusterNode {
    /// The holds that a node can see for itself if it knows no coordinator: no majority, a pause, nodes that may
    /// return.
    ///
    /// - Complexity: O(members + replicas).
    func observedHolds(in view: ClusterView, at now: Instant) -> [HoldView] {
        let recoverAfter = configuration.recoverAfter
        var holds: [HoldView] = []
        let (voters, electorate) = (election.candidate.voters, election.electorate)
        if view.coordination.quorumLost != nil {
            let missing = voters.indices.filter { electorate[$0] == nil }.map { voters[$0] }
            holds.append(Hold.noQuorum(missing: NameList(missing), voters: voters.count).view(at: now))
        } else if view.coordination.coordinator == nil, !voters.isEmpty, !view.coordination.isHandingOver {
            holds.append(Hold.uncoordinated(voters: voters.count).view(at: now))
        }
        for directive in view.directives where directive.state != .void {
            switch directive.directive {
            case .pause, .rollback: holds.append(Hold.paused.view(at: now))
            default: break
            }
        }
        let absent = view.members.filter { $0.member.state == .dead }
        guard !absent.isEmpty else { return holds }
        var counted: Set<MemberID> = []
        for partition in view.partitions {
            for replica in partition.replicas where replica.isVoter { counted.insert(replica.member) }
        }
        for member in absent where counted.contains(member.member.id) {
            let name = member.member.name
            if member.scheduling == .maintenance, let remaining = member.schedulingRemaining {
                holds.append(Hold.maintenance(name: name, until: now + remaining).view(at: now))
            } else if member.stateAge < recoverAfter {
                let until = now + (recoverAfter - member.stateAge)
                holds.append(Hold.recoverDelay(name: name, until: until).view(at: now))
            }
        }
        return holds
    }
}
