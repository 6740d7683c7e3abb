import SWIM

extension ClusterNode {
    /// Every partition that is declared or exists, in order. Partitions without changes are taken from an earlier view.
    ///
    /// - Complexity: O(replicas). With an earlier view: O(partitions), and the changes since then.
    func partitionViews(after earlier: ClusterView?) -> ([PartitionView], PartitionPlaces) {
        let evidence = nodeStandings
        if let earlier, earlier.places.presence == evidence.digest,
            let views = partitionViews(updating: earlier, evidence)
        {
            return views
        }
        let (table, nodes) = (replication.state.partitions, nodesForReplicas)
        var views: [PartitionView] = []
        var places = PartitionPlaces(
            rows: table.numbers, places: .init(repeating: -1, count: table.rows.count), revision: table.revision,
            presence: evidence.digest)
        for number in table.order {
            let row = table.rows[Int(number)]
            let view = partitionView(row, nodes: nodes, evidence)
            guard row.isDeclared || view.group != nil else { continue }
            places.places[Int(number)] = Int32(views.count)
            places.count(view, 1)
            views.append(view)
        }
        return (views, places)
    }

    /// The partitions of an earlier view with the changes since then; nil if other partitions have to be shown.
    private func partitionViews(
        updating earlier: ClusterView, _ evidence: NodeStandings
    ) -> ([PartitionView], PartitionPlaces)? {
        let (table, nodes) = (replication.state.partitions, nodesForReplicas)
        var (views, places) = (earlier.partitions, earlier.places)
        guard table.orderRevision <= places.revision else { return nil }
        let changed = table.rows.indices.filter { table.rows[$0].revision > places.revision }
        for number in changed {
            let place = Int(places.places[number])
            let view = partitionView(table.rows[number], nodes: nodes, evidence)
            guard (place >= 0) == (table.rows[number].isDeclared || view.group != nil) else { return nil }
            guard place >= 0 else { continue }
            places.count(views[place], -1)
            places.count(view, 1)
            views[place] = view
        }
        places.update = (places.revision, changed)
        places.revision = table.revision
        return (views, places)
    }

    /// How many nodes may hold replicas, including those that are expected to return.
    var nodesForReplicas: Int {
        (0..<membership.slotCount).count { slot in
            guard let member = membership.member(at: slot), !membership.isRemoved(at: slot) else { return false }
            return member.state != .left || replication.state.hasFullReport(of: member.id)
        }
    }

    /// What this node knows about a partition.
    ///
    /// - Parameter nodes: ``nodesForReplicas``
    func partitionView(_ row: ReplicaTable.Row, nodes: Int, _ evidence: NodeStandings) -> PartitionView {
        let group = evidence.group(of: row)
        func replica(of id: MemberID) -> PartitionView.Replica {
            let condition = group.map { evidence.condition(of: id, in: $0, row) } ?? .unknown
            let report = row.holder(id)?.report
            return PartitionView.Replica(
                id, isVoter: group?.voters.contains(id) ?? false, condition, bytes: report?.bytes ?? 0,
                totalBytes: report?.totalBytes ?? 0)
        }
        var replicas: [PartitionView.Replica] = []
        if let group {
            var ids = group.voters
            if let leader = group.leader, let position = ids.firstIndex(of: leader) {
                ids.remove(at: position)
                ids.insert(leader, at: 0)
            }
            replicas = (ids + group.learners).map(replica)
        }
        var view = PartitionView(
            id: row.id, replicationFactor: row.replicationFactor(among: nodes), group: group, replicas: replicas)
        view.brokerDemand = row.holders.lazy.compactMap(\.report.wantedReplicas).max()
        (view.voting, view.traffic) = (row.voting, row.traffic)
        if let group { (view.minInSync, view.phase) = (row.minInSync(of: group), evidence.phase(of: group, row)) }
        view.noteBeginnings { evidence.standing(of: $0).agent == .alive }
        for holder in row.holders where isPresent(holder.owner) {
            guard !replicas.contains(where: { $0.member == holder.owner }) else { continue }
            view.leftovers.append(replica(of: holder.owner))
        }
        return view
    }

    func isPresent(_ id: MemberID) -> Bool { membership.member(id)?.state.isPresent ?? false }
}

extension PartitionView.Replica {
    init(_ id: MemberID, isVoter: Bool, _ condition: ReplicaCondition, bytes: UInt64, totalBytes: UInt64) {
        let state: PartitionView.ReplicaState =
            switch condition {
            case .inSync: isVoter ? .inSync : .catchingUp
            case .catchingUp: .catchingUp
            case .unknown, .unreached, .failed: .missing
            }
        self.init(
            member: id, isVoter: isVoter, state: state, bytes: bytes, totalBytes: totalBytes,
            isUnreached: condition >= .unreached)
    }
}

extension ReplicaTable.Row {
    /// How many replicas the partition should have. A broker may want more of them than there are nodes: then each node
    /// should have one.
    func replicationFactor(among nodes: Int) -> Int {
        isDeclared || Mutant.wantsTheImpossible.isActive ? replicationFactor : min(replicationFactor, max(1, nodes))
    }
}

extension PartitionView {
    /// A broker may make new copies while it keeps all old replicas. So if enough replicas are in sync, one that its
    /// living node has not reported yet is such a copy, and not missing.
    mutating func noteBeginnings(isAlive: (MemberID) -> Bool) {
        guard replicas.contains(where: { $0.state == .missing }), !isUnderReplicated else { return }
        for index in replicas.indices where replicas[index].state == .missing && isAlive(replicas[index].member) {
            if !replicas[index].isUnreached { replicas[index].state = .catchingUp }
        }
    }
}
