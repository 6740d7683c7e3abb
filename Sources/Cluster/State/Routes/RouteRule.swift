import SWIM

/// Makes a partition's next ``Route`` from its former one and the reports.
struct RouteRule {
    let row: ReplicaTable.Row
    let evidence: NodeStandings
    /// ``PartitionPlaces/unreached``
    let unreached: [MemberID]
    let former: Route

    /// Whether the broker numbers its configurations itself, as one that was written for Muster does.
    private var isNumbered: Bool { row.voting == .promoted }

    /// - Parameter view: the partition as it is judged for safety.
    func route(beside view: PartitionView) -> Route {
        guard let newest = view.group else { return Route() }
        let floor = lowestIndex(beside: newest)
        let tally = LeaderTally(votes: votes(from: floor))
        let winner = tally.winner(after: former, evidence)
        var route = Route(winner ?? newest)
        if tally.votes.isEmpty {
            if former.lastLeader != nil, former.index >= floor { route = former }
        } else if winner == nil {
            route.lastLeader = former.lastLeader
            route.leadership = .withdrawn
        }
        if !isNumbered { route.index = max(route.index, former.index) }
        if let leader = route.lastLeader, route.leadership != .withdrawn {
            route.leadership = leadership(of: leader, among: route.voters, tally)
        }
        route.deposed = route.lastLeader == former.lastLeader ? former.deposed : former.lastLeader ?? former.deposed
        route.lagging = laggingVoters(of: route, beside: view)
        return route
    }

    // MARK: - The leader

    /// Reports below this index are outdated, even if the agent that has reported the newer one is away.
    private func lowestIndex(beside newest: GroupConfiguration) -> UInt64 {
        guard isNumbered else { return 0 }
        guard former.index > newest.index else { return newest.index }
        // A group that was created anew counts from 1 again.
        let isStillReported = row.holders.contains {
            $0.report.group.index >= former.index && (newest.voters + newest.learners).contains($0.owner)
        }
        return isStillReported ? former.index : newest.index
    }

    private func votes(from floor: UInt64) -> [LeaderTally.Vote] {
        var votes: [LeaderTally.Vote] = []
        votes.reserveCapacity(row.holders.count)
        for place in row.holders.indices where evidence.isHeard(place, in: row) {
            let group = row.holders[place].report.group
            if group.index >= floor { votes.append(LeaderTally.Vote(owner: row.holders[place].owner, group: group)) }
        }
        return votes
    }

    private func leadership(of leader: MemberID, among voters: [MemberID], _ tally: LeaderTally) -> Route.Leadership {
        // Such followers report it when they lose their leader.
        if !isNumbered, !tally.votes.isEmpty { return .announced }
        if let place = row.place(of: leader) {
            if evidence.isHeard(place, in: row) { return .announced }
            // Its agent's last word was that the broker is gone.
            guard row.holders[place].report.isCaughtUp else { return .withdrawn }
            // The word that followers still hear the leader may arrive after the death of its agent. If they do not
            // hear it, a majority of them is about to replace it.
            let tellsContacts = row.holders[place].report.peers != nil
            if tellsContacts, tally.votes.count >= voters.count.majority { return .announced }
        }
        if isGone(leader) { return evidence.standing(of: leader).agent == nil ? .unknown : .withdrawn }
        return former.lastLeader == leader && former.leadership == .withdrawn ? .withdrawn : .announced
    }

    /// Whether there is evidence that a member's broker is gone. An agent that has said goodbye is no such evidence.
    private func isGone(_ id: MemberID) -> Bool {
        let node = evidence.standing(of: id)
        // A broker also seems absent while a page of its report is on the way. Its own report tells which it is.
        guard node.state == .away else { return node.isBrokerGone && row.place(of: id) == nil }
        return node.agent != .left || node.isRemoved || unreached.contains(id)
    }

    // MARK: - The replicas

    private func laggingVoters(of route: Route, beside view: PartitionView) -> [MemberID] {
        let group = GroupConfiguration(
            index: route.index, epoch: 0, voters: route.voters, learners: route.learners, leader: route.leader)
        return route.voters.filter { id in
            if id == route.lastLeader, route.leader == nil, !evidence.standing(of: id).isSpeaking { return true }
            if view.replicas.contains(where: { $0.member == id && $0.state == .inSync }) { return false }
            return !isInSync(id, in: group)
        }
    }

    private func isInSync(_ id: MemberID, in group: GroupConfiguration) -> Bool {
        switch evidence.condition(of: id, in: group, row) {
        case .inSync: return true
        case .catchingUp: return false
        case .unreached, .failed: return id == group.leader
        case .unknown: return id == group.leader || staysInSync(id, in: group)
        }
    }

    /// Whether a follower counts as in sync although its agent is silent.
    private func staysInSync(_ id: MemberID, in group: GroupConfiguration) -> Bool {
        guard let place = row.place(of: id) else { return false }
        if let verdict = evidence.leaderVerdict(on: id, in: group, row) { return verdict == .inSync }
        return row.holders[place].report.isCaughtUp && !isGone(id) && !former.lagging.contains(id)
    }
}
