import SWIM

/// The one rule by which Muster believes brokers. Health, `ok-to-stop`, the coordinator and the check before each
/// change all ask it.
///
/// Bad news counts at once, from any broker that can know. Good news counts only while it is fresh, and only from the
/// group's authority. Unknown is no.
protocol BrokerEvidence {
    /// What is known of a node. Nothing, if the member is unknown.
    func signs(of id: MemberID) -> BrokerSigns
}

/// How a replica is, by the evidence.
enum ReplicaCondition: Comparable {
    /// It holds everything, and its group hears it.
    case inSync
    /// Its broker runs, and it lacks data.
    case behind
    /// No fresh news says how it is.
    case unknown
    /// Its broker does not answer its own agent, or the group's leader.
    case unreached
}

extension BrokerEvidence {
    /// Whether a member's replica is in sync, and if not, why.
    ///
    /// - Complexity: O(members of the group²)
    func condition(of id: MemberID, in group: GroupConfiguration, _ row: ReplicaTable.Row) -> ReplicaCondition {
        let signs = signs(of: id)
        let word = group.voters.contains(id) ? word(on: id, in: group, row) : nil
        if signs.isPresent && signs.isAbsent || word == .unreached { return .unreached }
        // The whole host may have died, and its broker's peers take a while to notice.
        if signs.state == .suspect { return .unknown }
        guard signs.isPresent else {
            // Only a learner itself reports its progress.
            return word ?? (signs.isSeen && group.voters.contains(id) ? .inSync : .unknown)
        }
        guard let own = row.holder(id), isCurrent(own, signs) else {
            // A broker that was written for Muster verifies its replicas, and reports them at once.
            return row.voting == .promoted ? .unknown : word ?? .unknown
        }
        // A member that has left the group may still report what it held.
        let isMember = group.voters.contains(id) || group.learners.contains(id)
        if word == .behind || word == .unknown || !isMember { return .behind }
        // Looks are taken at different times. One that shows other members says nothing about the group as it is now.
        let isOutdated = word == .inSync && row.voting != .promoted && own.report.group.voters != group.voters
        return own.report.isCaughtUp || isOutdated ? .inSync : .behind
    }

    /// What the group's authority says of a voter; nil if it says nothing.
    ///
    /// The authority is the leader. While the leader's agent cannot ask it, other agents pass on what their brokers
    /// hear from it, and the worst news counts.
    private func word(on id: MemberID, in group: GroupConfiguration, _ row: ReplicaTable.Row) -> ReplicaCondition? {
        guard !Mutant.ignoresLeaders.isActive else { return nil }
        var own: ReplicaCondition??
        var relayed: ReplicaCondition?
        for place in row.holders.indices where row.holders[place].report.peers != nil {
            let holder = row.holders[place]
            guard let peers = holder.report.peers, isHeard(holder) else { continue }
            guard holder.report.group.leader == group.leader, holder.report.group.voters == group.voters else {
                continue
            }
            let word = holder.owner == id ? nil : peers.condition(of: id)
            if holder.owner == group.leader { own = .some(word) }
            if let word { relayed = max(relayed ?? word, word) }
        }
        return own ?? relayed
    }

    private func isHeard(_ holder: ReplicaTable.Holder) -> Bool {
        let signs = signs(of: holder.owner)
        return signs.isSpeaking && isCurrent(holder, signs)
    }

    /// The report of an earlier run is kept until there is a new one. But the broker may not be up yet.
    private func isCurrent(_ holder: ReplicaTable.Holder, _ signs: BrokerSigns) -> Bool {
        holder.version >= signs.firstVersion || Mutant.believesFormerReports.isActive
    }

    /// Which brokers the others reach, by member. Only brokers that were not written for Muster tell that.
    ///
    /// - Complexity: O(replicas)
    func contacts(in table: ReplicaTable) -> [MemberID: BrokerSigns.Contact] {
        var contacts: [MemberID: BrokerSigns.Contact] = [:]
        for row in table.rows where row.voting != .promoted {
            guard let group = row.group(isPresent: { signs(of: $0).isPresent }) else { continue }
            for id in group.voters {
                guard let word = word(on: id, in: group, row), word != .unknown else { continue }
                if word == .unreached {
                    contacts[id] = contacts[id] ?? .unreached
                } else {
                    contacts[id] = .reached
                    // A leader that hears a follower is reached by it.
                    if let leader = group.leader, signs(of: leader).isSpeaking { contacts[leader] = .reached }
                }
            }
        }
        return contacts
    }
}

extension ReplicaReport.Peers {
    /// How a voter is, by what the leader says.
    fileprivate func condition(of id: MemberID) -> ReplicaCondition {
        unreached.contains(id) ? .unreached : omitted.contains(id) ? .unknown : behind.contains(id) ? .behind : .inSync
    }
}
