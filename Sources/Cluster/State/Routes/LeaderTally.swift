import SWIM

/// Chooses a partition's leader while its replicas disagree.
///
/// Agents poll at different times, and only the leader's agent numbers the configurations of a broker that does not know
/// Muster. So an index alone does not tell which report is the latest.
struct LeaderTally {
    struct Vote {
        var owner: MemberID
        var group: GroupConfiguration

        /// Whether the broker says that it leads.
        var isFromLeader: Bool { group.leader == owner }
    }

    /// The current reports of the agents that can ask their brokers.
    let votes: [Vote]

    /// The report to follow; nil if the votes support no leader.
    func winner(after former: Route, _ evidence: NodeStandings) -> GroupConfiguration? {
        let newest = newestLeaderReport
        if let newest, newest.leader == former.leader { return newest }
        if let favourite, let group = report(naming: favourite) {
            let isNew = favourite != former.deposed && (favourite != former.lastLeader || former.leader != nil)
            if isNew || group.index > former.index || isUndisputed(favourite, evidence) { return group }
        }
        if let newest, newest.index > former.index { return newest }
        if let leader = former.leader { return report(naming: leader) }
        return newest?.index == former.index ? newest : nil
    }

    /// Of the reports from brokers that say they lead, the one whose index is above all others.
    private var newestLeaderReport: GroupConfiguration? {
        let newest = votes.first { vote in
            vote.isFromLeader
                && !votes.contains { $0.isFromLeader && $0.owner != vote.owner && $0.group.index >= vote.group.index }
        }
        return newest?.group
    }

    /// The leader that has at least half of the votes, and more than all other leaders together.
    private var favourite: MemberID? {
        let cast = votes.count { $0.group.leader != nil }
        for vote in votes {
            guard let leader = vote.group.leader else { continue }
            let count = votes.count { $0.group.leader == leader }
            if 2 * count >= votes.count, 2 * count > cast { return leader }
        }
        return nil
    }

    /// Whether all votes are for a leader, including its own if its agent can ask it.
    private func isUndisputed(_ leader: MemberID, _ evidence: NodeStandings) -> Bool {
        guard votes.allSatisfy({ $0.group.leader == leader }) else { return false }
        return votes.contains(where: \.isFromLeader) || !evidence.standing(of: leader).isSpeaking
    }

    private func report(naming leader: MemberID) -> GroupConfiguration? {
        let own = votes.first { $0.owner == leader && $0.isFromLeader }
        return (own ?? votes.first { $0.group.leader == leader })?.group
    }
}
