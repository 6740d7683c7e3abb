import Placement
import SWIM

/// The state of groups.
extension Situation {
    /// Nil if no member reports the partition.
    func diagnosis(of partition: PartitionID, in table: ReplicaTable) -> Diagnosis? {
        table.numbers[partition].flatMap { diagnoses[Int($0)] }
    }

    /// The member that leads a partition, or the one to which the broker is about to return the leadership.
    func leader(of partition: Diagnosis) -> MemberID? {
        guard let preferred = partition.preferredLeader, roster.isPresent(preferred) else {
            return partition.group.leader
        }
        return preferred
    }

    /// The rules for the steps of a change.
    func rules(for change: GroupChange, of partition: Diagnosis) -> StepRules {
        StepRules(
            change: change, pairing: pairing(of: partition), lastToLead: lastToLead(of: partition),
            away: change.target.filter { diagnoses[node: $0].presence.isAway })
    }

    /// The voters that lead only if no other can.
    func lastToLead(of partition: Diagnosis) -> [MemberID] {
        let voters = partition.group.voters
        let exclusions = leaderExclusions[partition.id.topic]
        var barred = voters.filter { diagnoses[node: $0].isRelieved || isExcluded($0, by: exclusions) }
        // A flapping node keeps what its groups give it: a transfer would only be undone at its next election.
        let flapping = voters.filter { diagnoses[node: $0].isFlapping && $0 != partition.group.leader }
        var defeated = defeated(in: partition) + flapping
        guard let leader = partition.group.leader, diagnoses[node: leader].isRelieved else { return barred + defeated }
        var hasHeir: Bool { voters.contains { partition.isInSync($0) && !(barred + defeated).contains($0) } }
        // If no other voter can take over from a leader that has to step down, one that was voted out may lead.
        if !hasHeir { defeated = flapping }
        // Only then a flapping one: its own freezes may be why the other was voted out.
        if !hasHeir { defeated.removeAll(where: flapping.contains) }
        // If every voter in sync is about to stop, those that stop after the leader may lead until then.
        if !hasHeir, let turn = roster[leader]?.stopTurn {
            barred.removeAll { id in roster[id]?.stopTurn.map { turn < $0 } ?? false }
        }
        return barred + defeated
    }

    /// The members that a group has voted out, and that are not to lead now.
    func defeated(in partition: Diagnosis) -> [MemberID] {
        partition.elections.defeated.filter { $0 != displacedLeader(of: partition) }
    }

    /// The member that has lost the leadership to a node that is restarting. A starting replica may call an election,
    /// which says nothing against the leader.
    func displacedLeader(of partition: Diagnosis) -> MemberID? {
        guard let leader = partition.group.leader,
            let failback = directives.active(.failback(roster.name(of: leader), page: 0))
        else { return nil }
        return partition.elections.lastDefeated(
            since: now.earlier(by: failback.age(at: now)), pause: configuration.flapQuiet)
    }

    private func isExcluded(_ id: MemberID, by exclusions: [PlacementRule.Demand]) -> Bool {
        guard !exclusions.isEmpty, let entry = roster[id] else { return false }
        let node = Node(id: entry.name, domain: entry.attributes?.domain ?? [])
        return exclusions.contains { !RackAliases(of: [entry.attributes]).resolved($0).permitsLeader(node) }
    }

    /// The member that takes over from a leader that should not lead; nil if the leader may stay, or if no suitable
    /// member can take over now.
    ///
    /// - Parameter leaving: the members that are about to give up their replicas.
    func relief(of partition: Diagnosis, leaving: [MemberID]) -> MemberID? {
        let rules = rules(
            for: GroupChange(target: partition.group.voters.filter { !leaving.contains($0) }), of: partition)
        guard let leader = partition.group.leader, rules.lastToLead.contains(leader) else { return nil }
        return rules.heir(among: rules.target).flatMap { rules.lastToLead.contains($0) ? nil : $0 }
    }

    /// Which nodes may hold or lead which partitions, by the topics' constraints.
    var constraints: [PlacementRule] {
        guard configuration.topics.contains(where: { !$0.constraints.isEmpty }) else { return [] }
        let unplaced = roster.entries.filter { $0.attributes == nil }.map { PlacementRule.Selector.node($0.name) }
        let aliases = RackAliases(of: roster.entries.lazy.map(\.attributes))
        return configuration.topics.flatMap { $0.rules(unplaced: unplaced, aliases: aliases) }
    }

    /// The topics that are left out of balancing.
    ///
    /// - Parameter partitions: in order.
    func unbalancedTopics(among partitions: [Partition]) -> [String] {
        guard !configuration.unbalancedPatterns.isEmpty else { return [] }
        var topics: [String] = []
        for partition in partitions where partition.id.topic != topics.last { topics.append(partition.id.topic) }
        return topics.filter(TopicPatterns(configuration.unbalancedPatterns).select)
    }
}
