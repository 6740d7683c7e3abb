import Placement
import SWIM

/// Makes the ``Diagnosis`` of a partition from its reports and the diagnoses of its nodes.
struct Diagnoser: BrokerEvidence {
    /// Never iterated.
    var nodes: [MemberID: NodeDiagnosis]
    var configuration: ClusterConfiguration
    /// The partitions for which Muster has steps. Never iterated.
    var changing: Set<PartitionID> = []
    var flows: ReplicationFlows = ReplicationFlows()
    var now: Instant

    subscript(id: MemberID) -> NodeDiagnosis { nodes[id] ?? NodeDiagnosis() }

    func standing(of id: MemberID) -> NodeStanding { self[id].standing }

    /// Nil if no member reports the partition.
    ///
    /// - Parameter former: its last diagnosis. Only times and elections are carried over.
    func diagnosis(of row: ReplicaTable.Row, after former: Diagnosis?) -> Diagnosis? {
        guard let group = group(of: row), !group.voters.isEmpty else { return nil }
        let former = former?.id == row.id ? former : nil
        var partition = Diagnosis(
            id: row.id, group: group, replicas: [], voting: row.voting, replicationFactor: row.replicationFactor,
            minInSync: row.minInSync(of: group), phase: phase(of: group, row), bytes: row.bytes)
        partition.replicas.reserveCapacity(group.voters.count)
        for id in group.voters { add(id, as: .voter, row, to: &partition, after: former) }
        for id in group.learners { add(id, as: .learner, row, to: &partition, after: former) }
        for place in row.holders.indices where partition[row.holders[place].owner] == nil {
            partition.replicas.append(.init(id: row.holders[place].owner, role: .leftover, condition: .unknown))
        }
        if !partition.hasLearners, let report = row.report(on: group) {
            partition.preferredLeader = report.preferredLeader
            partition.upcomingVoters = report.upcomingVoters
        }
        partition.surplusVoters = row.surplusVoters(of: group)
        partition.nonVoters = row.nonVoters(of: group)
        noteProgress(in: &partition, row, after: former)
        partition.copies = copies(of: partition, row)
        for place in partition.replicas.indices where partition.replicas[place].role != .leftover {
            partition.replicas[place].isPlaced = isPlaced(partition.replicas[place], in: partition)
        }
        partition.need = need(of: partition, row)
        noteSoleCopies(in: &partition, row)
        partition.hasUnlistableVoter = partition.voting == .none && group.voters.contains { self[$0].isUnlistable }
        partition.leaderChange = leaderChange(of: partition)
        partition.laggards = laggards(of: partition, row)
        // Without votes, the broker returns the leadership by itself as soon as it can.
        guard partition.voting == .atOnce else { return partition }
        partition.elections = former?.elections ?? Elections()
        partition.elections.note(
            group, isAsked: changing.contains(row.id), isStopping: { self[$0].isStopping },
            isWell: isCandidate, pause: configuration.flapQuiet, at: now)
        partition.recheckAt = Instant.earlier(partition.recheckAt, partition.elections.deadline)
        return partition
    }

    /// Whether a lost election says anything against a node. A broker that drains itself gives up its leaders before its
    /// agent can report why.
    private func isCandidate(_ id: MemberID) -> Bool {
        self[id].presence == .present && !self[id].isStopping
    }

    // MARK: - Replicas

    private func add(
        _ id: MemberID, as role: Diagnosis.Replica.Role, _ row: ReplicaTable.Row, to partition: inout Diagnosis,
        after former: Diagnosis?
    ) {
        let (node, group) = (self[id], partition.group)
        var replica = Diagnosis.Replica(
            id: id, role: role, condition: condition(of: id, in: group, row), presence: node.presence,
            isNodeLost: node.state == .dead)
        let report = row.place(of: id)
        // The leader speaks for a new member until that one's agent has polled again. But it cannot tell a replica on a
        // failed disk from one that is behind.
        if report == nil, node.hasFailedDisk || replica.condition >= .unknown {
            // A node's reports are incomplete for a moment whenever a poll fails. The delay goes on then.
            let goesOn = node.standing.isPresent
            replica.missingSince = (goesOn ? former?[id]?.missingSince : nil) ?? (node.hasReported ? now : nil)
        }
        // Muster names the leaders of such groups, so a broker that is silent for a moment must not count as gone.
        if partition.hasLearners, replica.condition == .unreached { replica.condition = .unknown }
        // While a group cannot elect, its reports do not tell a crashed replica from one that is behind.
        if partition.voting == .atOnce, group.leader == nil, replica.condition == .catchingUp {
            replica.condition = .unreached
        }
        // A learner's report may be about an earlier replica, which it gave up before it was added again.
        if role == .learner, let report, row.holders[report].report.group.index < group.index {
            replica.condition = max(replica.condition, .catchingUp)
        }
        // If all its replicas were on a failed disk, the other brokers take the node for lost.
        if node.presence == .gone || node.presence == .brokerLost && !(node.isRebuildingDisk && report == nil) {
            replica.condition = .unreached
        } else if let since = replica.missingSince, node.hasReported, replica.condition != .inSync {
            let delay = node.isRebuildingDisk ? configuration.stabilize : configuration.lossDelay(of: role)
            let stages =
                [(since + configuration.stabilize, .unreached), (since + delay, .failed)]
                as [(at: Instant, condition: ReplicaCondition)]
            for stage in stages where stage.at <= now { replica.condition = max(replica.condition, stage.condition) }
            partition.recheckAt = Instant.earlier(partition.recheckAt, stages.map(\.at).filter { $0 > now }.min())
        }
        partition.replicas.append(replica)
    }

    /// A broker without learners does not say which members are new. One that is down counts as new only if the group is
    /// whole without it.
    private func copies(of partition: Diagnosis, _ row: ReplicaTable.Row) -> [MemberID] {
        guard !partition.hasLearners else { return partition.group.learners }
        guard !partition.upcomingVoters.isEmpty || !partition.surplusVoters.isEmpty else { return [] }
        if let nonVoters = partition.nonVoters { return nonVoters.filter { !partition.reportedLeavers.contains($0) } }
        let leaving = partition.reportedLeavers
        let isWhole = partition.standing.inSync >= partition.voters.count - leaving.count
        return partition.voters.filter { replica in
            let wasComplete = row.holder(replica.id).map { $0.report.bytes >= max(1, $0.report.totalBytes) } ?? false
            return replica.condition != .inSync && !wasComplete && !leaving.contains(replica.id)
                && (isWhole || replica.isAnswering || partition.progress(of: replica.id) != nil)
        }.map(\.id)
    }

    /// A new member that has failed to copy does not count, even if it already votes.
    private func isPlaced(_ replica: Diagnosis.Replica, in partition: Diagnosis) -> Bool {
        switch replica.condition {
        case .failed: false
        case .inSync, .unreached: true
        case .catchingUp, .unknown:
            partition.hasLearners && replica.role == .voter || !hasFailedToCopy(replica, in: partition)
        }
    }

    /// A node that has failed one copy may still complete its others.
    private func hasFailedToCopy(_ replica: Diagnosis.Replica, in partition: Diagnosis) -> Bool {
        guard self[replica.id].hasFailedCopy else { return false }
        guard let progress = partition.progress(of: replica.id) else { return true }
        return progress.state == .disconnected || progress.hasFailed(for: configuration.stallAfter, at: now)
    }

    private func laggards(of partition: Diagnosis, _ row: ReplicaTable.Row) -> Int {
        // Kafka throttles the followers together with a copy, so a lower rate would keep them behind.
        guard partition.upcomingVoters.isEmpty else { return 0 }
        let count = partition.voters.count { replica in
            replica.condition == .catchingUp && self[replica.id].standing.canTake && !self[replica.id].isEmptied
        }
        return count > 0 && row.holders.contains { $0.report.peers?.isEmpty == false } ? count : 0
    }

    // MARK: - Needs

    private func noteSoleCopies(in partition: inout Diagnosis, _ row: ReplicaTable.Row) {
        let voters = partition.group.voters
        guard
            let copies = row.soleCopies(by: self)?.without(holders: { self[$0].isLossAccepted || !voters.contains($0) })
        else { return }
        let isDue = copies.holders.contains { partition[$0]?.isLost == true || self[$0].isEmptied }
        partition.soleCopies = copies
        partition.awaitsHolder = isDue || partition.reportedLeavers.contains(where: copies.holders.contains)
    }

    private func leaderChange(of partition: Diagnosis) -> Diagnosis.LeaderChange {
        guard let leader = partition.group.leader, self[leader].isRelieved else {
            return partition.hasLearners && !partition.isLed ? .now : .none
        }
        if partition.hasUnlistableVoter, self[leader].isEmptied { return .withMove }
        // A broker that is down may have been cordoned, which no poll shows.
        let isInDoubt = partition.voters.contains { $0.presence == .gone }
        let isBrief = partition.voting == .none && (partition.bytes <= MoveTime.smallCopy || isInDoubt)
        let hasTime = self[leader].isEmptied && !self[leader].isStopping
        return isBrief && hasTime ? .withMove : .now
    }

    private func need(of partition: Diagnosis, _ row: ReplicaTable.Row) -> Diagnosis.Need {
        let voters = partition.voters
        // The broker of a node that has left permanently may still serve its replicas.
        let survivors = partition.votes { $0.isAnswering || ($0.condition != .failed && !self[$0.id].isGivenUp) }
        if survivors < partition.voting.quorum(of: partition.votes()) { return .stranded(survivors: survivors) }
        if !partition.upcomingVoters.isEmpty { return .followBroker }
        if let rival = duplicate(of: partition, row) { return .resolveDuplicate(rival) }
        let hasLostNode = voters.contains(where: \.isNodeLost)
        if !partition.hasQuorum {
            // The planner counts on members that may return, but until then nothing can be copied from them.
            let isAnyThere = voters.contains { $0.presence != .gone && $0.condition != .failed }
            if isAnyThere || hasLostNode { return .awaitQuorum(answering: voters.count(where: \.isAnswering)) }
        } else if hasLostNode, partition.hasLearners, !partition.isLed, partition.standing.inSync == 0 {
            return .awaitLeader
        }
        let kept = voters.count { $0.condition != .failed && !self[$0.id].isGivenUp }
        return kept < max(voters.count, partition.replicationFactor) ? .repair : .none
    }

    /// The voters of another group for the same partition: a majority of them reports it, and it shares no member with
    /// this one.
    private func duplicate(of partition: Diagnosis, _ row: ReplicaTable.Row) -> [MemberID]? {
        guard partition.hasLearners, partition.replicas.last?.role == .leftover else { return nil }
        let others = row.holders.filter { partition[$0.owner] == nil && self[$0.owner].standing.isPresent }
        return others.map(\.report.group).first { rival in
            let supporters = others.count { $0.report.group == rival && rival.voters.contains($0.owner) }
            return supporters >= rival.voters.count.majority && rival.voters.allSatisfy { partition[$0] == nil }
        }?.voters
    }
}

extension ClusterConfiguration {
    /// How long a replica must be unreported before it is copied again. A learner has less time, because its partition
    /// lacks a replica meanwhile.
    func lossDelay(of role: Diagnosis.Replica.Role) -> Nanoseconds {
        max(stabilize, role == .voter ? recoverAfter : startPatience)
    }
}
