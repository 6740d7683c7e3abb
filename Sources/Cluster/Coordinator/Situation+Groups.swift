import Placement
import SWIM

/// The state of groups.
extension Situation {
    /// A partition's group; nil if no member reports it.
    func group(of row: ReplicaTable.Row) -> GroupConfiguration? { roster.group(of: row) }

    /// The member that leads a group, or the one to which the broker is about to give the lead back.
    func leader(of group: GroupConfiguration, _ row: ReplicaTable.Row) -> MemberID? {
        guard let preferred = row.report(on: group)?.preferredLeader, roster.isPresent(preferred),
            !Mutant.evensOutStandIns.isActive
        else { return group.leader }
        return preferred
    }

    func group(of partition: PartitionID, in table: ReplicaTable) -> GroupConfiguration? {
        table.row(of: partition).flatMap { group(of: $0) }
    }

    /// The health of some members of a group, and which of them lead only if no other can.
    func health(of members: [MemberID], in group: GroupConfiguration, row: ReplicaTable.Row) -> GroupHealth {
        var health = GroupHealth(
            of: members, in: group, row: row, roster: roster, absent: absent, hasLivingBroker: hasLivingBroker)
        // A member that held everything has the usual time to return.
        func isCopyLost(_ id: MemberID) -> Bool {
            let wasWhole =
                row.holder(id).map { $0.report.bytes >= $0.report.totalBytes && $0.report.bytes > 0 } ?? false
            return isLostAsTarget(id) && (!wasWhole || Mutant.abandonsTheComplete.isActive)
        }
        if health.upcomingVoters.contains(where: isCopyLost), !Mutant.waitsForDeadTargets.isActive {
            // The members that are to leave come first: they were there before the change.
            let (upcoming, whole) = (health.upcomingVoters, group.voters.filter { health[$0] == .caughtUp })
            let former = whole.filter { !upcoming.contains($0) } + whole.filter(upcoming.contains)
            let count = Mutant.fallsBackToTooMany.isActive ? whole.count : upcoming.count
            if whole.count >= upcoming.count { health.fallbackVoters = Array(former.prefix(count)) }
        }
        health.isUpcomingLost =
            !Mutant.waitsInVain.isActive
            && health.upcomingVoters.contains { id in
                !health.fallbackVoters.isEmpty || roster[id].map(isGivenUp) ?? false
            }
        health.lastToLead = elections.defeated(of: row.id, at: now)
        let exclusions = leaderExclusions[row.id.topic]
        if !exclusions.isEmpty || !directives.records.isEmpty || members.contains(where: isSteppingAside) {
            health.lastToLead += members.filter { id in
                guard let entry = roster[id] else { return false }
                let node = Node(id: entry.name, domain: entry.attributes?.domain ?? [])
                return isRelieved(entry)
                    || exclusions.contains { !RackAliases(of: [entry.attributes]).resolved($0).permitsLeader(node) }
            }
            spareTheDefeated(of: group, row, &health)
            spareLaterStops(of: group, &health)
        }
        return health
    }

    private func isSteppingAside(_ id: MemberID) -> Bool { roster[id]?.isSteppingAside ?? false }

    /// If no other voter can take over from a leader that has to hand over, one that was voted out may lead again.
    private func spareTheDefeated(of group: GroupConfiguration, _ row: ReplicaTable.Row, _ health: inout GroupHealth) {
        guard let leader = group.leader.flatMap({ roster[$0] }), isRelieved(leader), !health.hasHeir(in: group),
            !Mutant.waitsOutDefeats.isActive
        else { return }
        // The defeats come first in the list. A member that is named again has another reason not to lead.
        health.lastToLead.removeFirst(elections.defeated(of: row.id, at: now).count)
    }

    /// If every voter in sync is about to stop, those that stop after the leader may lead until then.
    private func spareLaterStops(of group: GroupConfiguration, _ health: inout GroupHealth) {
        guard let leader = group.leader, let turn = roster[leader]?.stopTurn, !Mutant.leadsToTheEnd.isActive,
            !health.hasHeir(in: group)
        else { return }
        health.lastToLead.removeAll { id in roster[id]?.stopTurn.map { turn < $0 } ?? false }
    }

    /// Whether a group's leader is there: its broker reports the replica, or runs on without its agent.
    func isServing(_ leader: MemberID, _ row: ReplicaTable.Row) -> Bool {
        guard roster.isPresent(leader) else { return roster[leader].map(hasLivingBroker) ?? false }
        return row.place(of: leader) != nil && !absent.hasLostBroker(leader)
    }

    /// The member that takes over from a leader that should not lead; nil if the leader may stay, or if no suitable
    /// member can take over now.
    ///
    /// - Parameter leaving: the members that are about to give up their replicas.
    func relief(of group: GroupConfiguration, row: ReplicaTable.Row, leaving: [MemberID]) -> MemberID? {
        let health = health(of: group.voters, in: group, row: row)
        guard let leader = group.leader, health.lastToLead.contains(leader) else { return nil }
        let heir = health.heir(among: group.voters.filter { !leaving.contains($0) })
        return heir.flatMap { health.lastToLead.contains($0) ? nil : $0 }
    }

    /// Notes which members lead the groups that elect by themselves.
    ///
    /// - Parameter asked: the partitions that are being changed.
    mutating func noteElections(in table: ReplicaTable, asked: Set<PartitionID>) {
        let (roster, absent) = (roster, absent)
        elections.update(
            from: table, asked: asked, group: roster.group(of:),
            isWell: { roster.isPresent($0) && !absent.hasLostBroker($0) }, pause: configuration.flapQuiet, at: now)
    }

    /// Which nodes may hold or lead which partitions, by the topics' constraints and the groups' own elections.
    var constraints: [PlacementRule] {
        demands
            + elections.defeats(at: now).map { defeat in
                PlacementRule(
                    topic: defeat.partition.topic, index: defeat.partition.index,
                    .excludeLeader([.node(roster.name(of: defeat.member))]))
            }
    }

    /// The topics that are left out of balancing.
    ///
    /// - Parameter partitions: in order.
    func unbalancedTopics(among partitions: [Partition]) -> [String] {
        guard !configuration.unbalancedPatterns.isEmpty, !Mutant.balancesEveryTopic.isActive else { return [] }
        var topics: [String] = []
        for partition in partitions where partition.id.topic != topics.last { topics.append(partition.id.topic) }
        return topics.filter(TopicPatterns(configuration.unbalancedPatterns).select)
    }

    private var demands: [PlacementRule] {
        guard configuration.topics.contains(where: { !$0.constraints.isEmpty }) else { return [] }
        let unplaced = roster.entries.filter { $0.attributes == nil }.map { PlacementRule.Selector.node($0.name) }
        let aliases = RackAliases(of: roster.entries.lazy.map(\.attributes))
        return configuration.topics.flatMap { $0.rules(unplaced: unplaced, aliases: aliases) }
    }

    /// How many groups name a node. O(replicas).
    func replicasLeft(on name: String, in table: ReplicaTable) -> Int {
        let ids = roster.entries.filter { $0.name == name }.map(\.id)
        return table.order.count { number in
            guard let group = group(of: table.rows[Int(number)]) else { return false }
            return ids.contains { group.voters.contains($0) || group.learners.contains($0) }
        }
    }
}
