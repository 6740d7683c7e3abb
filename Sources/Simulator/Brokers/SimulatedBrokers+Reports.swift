import Cluster
import Placement
import SWIM

extension SimulatedBrokers {
    /// Among so many groups a broker looks for lost leaders and missed commits only once a second.
    private static let manyGroups = 1_000

    /// Lets a node copy, stand for election in groups without a leader, and learn what its groups have committed.
    ///
    /// - Returns: Whether it is copying.
    mutating func advance(_ node: Int, to time: UInt64, reach: Reach) -> Bool {
        copy(to: time, reach)
        guard groups.count < Self.manyGroups || processes[node].surveyAt <= time else {
            // A commit reaches the members at once, so only changes under way need more.
            for index in groups.indices where !groups[index].upcoming.isEmpty && self.node(leading: index) == node {
                if reach(node, node) { finishChange(of: index, reach) }
            }
            return isCopying(node)
        }
        processes[node].surveyAt = time + 1_000_000_000
        survey(from: node, at: time, reach)
        if areCopiesStale { copy(to: time, reach) }
        return isCopying(node)
    }

    /// Goes through the groups that have changed since a node's last survey, and those in which it waits.
    private mutating func survey(from node: Int, at time: UInt64, _ reach: Reach) {
        if processes[node].isCampaigning { campaign(node, reach) }
        var bookmark = processes[node].surveyed
        let visited = news(since: &bookmark, and: processes[node].awaited, at: time)
        elect(node, in: visited, at: time, reach)
        if model.areForeign { createGroups(visited, through: node, reach) }
        if model.areForeign { finishChanges(of: node, in: visited, at: time, reach) }
        for index in visited {
            if groups[index].exists { propagate(index, to: node, reach) } else { forget(index, at: node, reach) }
        }
        processes[node].surveyed = bookmark
        processes[node].awaited = visited.filter { index in
            groups[index].standInSince != nil
                || groups[index].replicas.contains { $0.node == node && $0.leaderLostAt != nil }
        }
    }

    /// How many groups have a node as a member or, with `leadsOnly`, as their leader.
    func count(at node: Int, leadsOnly: Bool) -> Int {
        groups.count { group in
            let configuration = group.configuration
            if leadsOnly { return configuration.leader == ids[node] }
            return configuration.voters.contains(ids[node]) || configuration.learners.contains(ids[node])
        }
    }

    /// The reports of a node's broker.
    func reports(of node: Int, at time: UInt64, reach: Reach) -> [ReplicaReport] {
        let process = processes[node]
        guard process.lie != .empty else { return [] }
        var reports: [ReplicaReport] = []
        for (index, group) in groups.enumerated() {
            // A broker that has lost its disk does not report a replica before it learns of the group again.
            guard let replica = group.replica(at: node), !replica.isUnknown else { continue }
            var report = ReplicaReport(
                partition: group.partition, group: replica.known, bytes: replica.bytes, totalBytes: group.size,
                isCaughtUp: replica.bytes == group.size)
            report.inSync = peersInSync(of: node, in: group, reach)
            if report.inSync.isEmpty { report.hasNoneInSync = true }
            if report.isCaughtUp { report.written = group.written }
            if process.lie == .progress { embellish(&report, since: process.liesSince, at: time) }
            if let claim = process.claims[index], claim.index > report.group.index { report.group = claim }
            reports.append(report)
        }
        for group in groups where process.lie == .rival && group.exists && group.replica(at: node) == nil {
            let own = GroupConfiguration(index: 1, epoch: 0, voters: [ids[node]], leader: ids[node])
            reports.append(
                ReplicaReport(partition: group.partition, group: own, bytes: 1, totalBytes: 1, isCaughtUp: true))
        }
        if process.lie == .restored { reports.append(restoredReplica(at: node)) }
        return reports
    }

    /// The complete replicas that a replica is in contact with: for a leader its followers, for a follower its leader.
    private func peersInSync(of node: Int, in group: ReplicaGroup, _ reach: Reach) -> [MemberID] {
        let leader = group.configuration.leader
        let heard = leader == ids[node] ? group.configuration.voters.filter { $0 != leader } : leader.map { [$0] } ?? []
        return heard.filter { id in indices[id].map { reach(node, $0) && group.isCaughtUp($0) } ?? false }
    }

    /// A replica from another cluster's backup.
    private func restoredReplica(at node: Int) -> ReplicaReport {
        let strangers = (1...2).map { MemberID(high: .max, low: $0) }
        return ReplicaReport(
            partition: PartitionID(topic: "restored", index: 0),
            group: GroupConfiguration(index: 1, epoch: 0, voters: [ids[node]] + strangers), bytes: 1, totalBytes: 1,
            isCaughtUp: true)
    }

    /// Makes a broker lie, or ends that.
    mutating func setLie(_ lie: BrokerLie?, of node: Int, at time: UInt64, _ reach: Reach) {
        copy(to: time, reach)
        processes[node].lie = lie
        processes[node].liesSince = time
        processes[node].claims = [:]
        changed.append(node)
    }

    /// Changes a report to claim that the copy proceeds at full speed.
    private func embellish(_ report: inout ReplicaReport, since: UInt64, at time: UInt64) {
        guard report.bytes < report.totalBytes else { return }
        let (high, low) = model.bandwidth.multipliedFullWidth(by: time - since)
        let claimed = high < 1_000_000_000 ? UInt64(1_000_000_000).dividingFullWidth((high, low)).quotient : .max
        report.bytes = min(max(report.bytes, claimed), report.totalBytes)
        report.isCaughtUp = report.bytes == report.totalBytes
    }
}
