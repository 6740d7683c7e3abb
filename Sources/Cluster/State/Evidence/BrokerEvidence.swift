import SWIM

/// The one rule by which Muster believes brokers. Every ``GroupStanding`` is made by it.
///
/// Bad news counts at once, from any broker that can know. Good news counts only while it is fresh, and only from the
/// group's authority. Unknown is no.
protocol BrokerEvidence {
    /// What is known of a node. Nothing, if the member is unknown.
    func standing(of id: MemberID) -> NodeStanding
}

extension BrokerEvidence {
    /// A partition's group; nil if no member reports it, or if it was deleted.
    ///
    /// A group that has only fallen silent is not deleted. An undeclared one is, once only old reports name it, and
    /// one of its voters has reported all that it holds without it.
    func group(of row: ReplicaTable.Row) -> GroupConfiguration? {
        guard let group = row.newestGroup(isPresent: { standing(of: $0).isPresent }) else { return nil }
        guard !row.isDeclared, !row.holders.indices.contains(where: { isHeard($0, in: row) }) else { return group }
        let isDenied = group.voters.contains { standing(of: $0).knowsItsGroups }
        return isDenied ? nil : group
    }

    /// The members that the groups name, sorted.
    ///
    /// The last report of a dead node does not count if its group has changed since. So once its replicas are placed
    /// elsewhere, the dead node is not named any more.
    func namedMembers(in table: ReplicaTable) -> [MemberID] {
        var ids: [MemberID] = []
        var isKnown: Set<MemberID> = []
        for row in table.rows {
            guard let group = group(of: row) else { continue }
            for id in group.voters where isKnown.insert(id).inserted { ids.append(id) }
            for id in group.learners where isKnown.insert(id).inserted { ids.append(id) }
        }
        ids.sort()
        return ids
    }

    /// Whether a group is being created or deleted, or has a leader whose agent has not told that yet.
    ///
    /// Agents look at different times. So for a moment others report a whole group that its leader's agent does not.
    func phase(of group: GroupConfiguration, _ row: ReplicaTable.Row) -> GroupPhase {
        guard row.voting != .promoted, let leader = group.leader else { return .established }
        if let own = row.place(of: leader) {
            guard let named = row.holders[own].report.group.leader, named != leader,
                group.voters.allSatisfy({ standing(of: $0).knowsItsGroups })
            else { return .established }
        }
        guard standing(of: leader).knowsItsGroups else { return .established }
        let hasBadNews = row.holders.indices.contains { place in
            let report = row.holders[place].report
            guard isHeard(place, in: row) else { return false }
            if report.peers?.isEmpty == false { return true }
            // The leader changes at the end of a move, and the new member's last report may be from its copy.
            let isMoving = report.group.voters.count > report.wantedReplicas ?? .max
            let isOutdated = isMoving || report.group.voters != group.voters
            return !report.isCaughtUp && !isOutdated
        }
        return hasBadNews ? .established : .comingOrGoing
    }

    /// Whether a member's replica is in sync, and if not, why.
    ///
    /// - Complexity: O(members of the group²)
    func condition(of id: MemberID, in group: GroupConfiguration, _ row: ReplicaTable.Row) -> ReplicaCondition {
        let node = standing(of: id)
        let isVoter = group.voters.contains(id)
        let verdict = isVoter ? leaderVerdict(on: id, in: group, row) : nil
        if verdict == .unreached {
            let isReceiving = row.place(of: id).map { row.isReceiving(at: $0) && isHeard($0, in: row) } ?? false
            return isReceiving ? .catchingUp : .unreached
        }
        guard node.bestCondition == .inSync else {
            guard node.isSlow, isOnlySlow(id, verdict: verdict, in: group, row) else { return node.bestCondition }
            return verdict == .catchingUp ? .catchingUp : .unknown
        }
        guard node.isPresent else {
            // Only a learner itself reports its progress.
            return verdict ?? (node.state == .agentless && isVoter ? .inSync : .unknown)
        }
        guard let own = row.place(of: id), isCurrent(row.holders[own].version, node) else {
            // A broker that was written for Muster verifies its replicas, and reports them at once.
            return row.voting == .promoted ? .unknown : verdict ?? .unknown
        }
        // A member that has left the group may still report what it held.
        guard isVoter || group.learners.contains(id) else { return .catchingUp }
        if verdict == .catchingUp || verdict == .unknown { return .catchingUp }
        // Looks are taken at different times. One that shows other members says nothing about the group as it is now.
        // Nor does one from before the group had its present replication factor.
        guard !row.holders[own].report.isCaughtUp else { return .inSync }
        let isBeforeRaise = row.holders[own].report.wantedReplicas ?? .max < row.replicationFactor && !row.isDeclared
        let isOutdated =
            row.voting != .promoted && (row.holders[own].report.group.voters != group.voters || isBeforeRaise)
        return verdict == .inSync && isOutdated ? .inSync : .catchingUp
    }

    /// Whether the group still hears a member whose own polls time out, or no agent can tell.
    private func isOnlySlow(
        _ id: MemberID, verdict: ReplicaCondition?, in group: GroupConfiguration, _ row: ReplicaTable.Row
    ) -> Bool {
        guard verdict == nil, row.holders.indices.contains(where: { isHeard($0, in: row) }) else { return true }
        return group.leader == id
            && row.holders.indices.contains { isHeard($0, in: row) && row.holders[$0].report.group.leader == id }
    }

    /// What the group's authority says of a voter; nil if it says nothing.
    ///
    /// The authority is the leader. While the leader's agent cannot ask it, other agents pass on what their brokers
    /// hear from it, and the worst news counts.
    func leaderVerdict(on id: MemberID, in group: GroupConfiguration, _ row: ReplicaTable.Row)
        -> ReplicaCondition?
    {
        var own: ReplicaCondition??
        var relayed: ReplicaCondition?
        for place in row.holders.indices {
            guard let peers = row.peers(at: place, on: group), isHeard(place, in: row) else { continue }
            let owner = row.holders[place].owner
            let word = owner == id ? nil : peers.condition(of: id)
            if owner == group.leader { own = .some(word) }
            if let word { relayed = max(relayed ?? word, word) }
        }
        return own ?? relayed
    }

    /// Whether a report is from the present run of an agent that can ask its broker.
    func isHeard(_ place: Int, in row: ReplicaTable.Row) -> Bool {
        let node = standing(of: row.holders[place].owner)
        return node.isSpeaking && isCurrent(row.holders[place].version, node)
    }

    /// The report of an earlier run is kept until there is a new one. But the broker may not be up yet.
    private func isCurrent(_ version: UInt64, _ node: NodeStanding) -> Bool {
        version >= node.firstVersion
    }
}

extension ReplicaReport.Peers {
    /// How a voter is, by what the leader says.
    func condition(of id: MemberID) -> ReplicaCondition {
        if unreached.contains(id) { return .unreached }
        if omitted.contains(id) { return .unknown }
        return behind.contains(id) ? .catchingUp : .inSync
    }
}
