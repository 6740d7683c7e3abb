package import Placement
package import SWIM

/// Every partition that is declared or exists, in order, as a view shows it.
package struct PartitionViews: Sendable {
    var views: [PartitionView] = []
    var places = PartitionPlaces()
    /// The nodes as they were when the views were made.
    fileprivate var evidence: NodeStandings?

    /// Shows none.
    package init() {}

    init(_ views: [PartitionView], _ places: PartitionPlaces) { (self.views, self.places) = (views, places) }

    /// Whether the views have all that a member has reported.
    package func showsReport(of id: MemberID) -> Bool { evidence?.standing(of: id).hasReportedAll ?? false }

    /// A partition's route; nil if no member reports it.
    package func route(of id: PartitionID) -> Route? {
        guard let place = places[id], place >= 0, views[place].group != nil else { return nil }
        return views[place].route
    }

    /// ``ClusterView/awaitsReports(since:)``
    package func awaitsReports(since earlier: PartitionViews) -> Bool { places.awaitsReports(since: earlier.places) }
}

/// What a node knows of its partitions. Among many, their views take longer than a ping may wait, and can be made from
/// this on another thread.
package struct PartitionSurvey: Sendable {
    let table: ReplicaTable
    let evidence: NodeStandings
    /// How many nodes may hold replicas.
    let nodes: Int

    /// Whether the views are worth another thread.
    package var isLarge: Bool { Scale().isLarge(partitions: table.rows.count) }

    /// Changes whenever a partition's view may change although its row has not.
    private var presence: UInt64 { evidence.digest &+ UInt64(nodes) }

    /// Whether these views are up to date.
    package func isShown(by views: PartitionViews) -> Bool {
        views.places.revision == table.revision && views.places.presence == presence
    }

    /// The views. Those without changes are taken from earlier ones.
    ///
    /// - Complexity: O(partitions), and the changes since then.
    package func views(after earlier: PartitionViews) -> PartitionViews {
        let isReusable = earlier.places.presence == presence
        var later = (isReusable ? views(updating: earlier) : nil) ?? views(listing: earlier, isReusable: isReusable)
        let unreached = evidence.members.filter {
            later.places.parts[$0]?.isUnreached == true && evidence.standing(of: $0).agent == .left
        }
        if unreached != later.places.unreached {
            let hasGrown = !unreached.allSatisfy(later.places.unreached.contains)
            later.places.unreached = unreached
            // This is evidence against the routes of other partitions, too.
            if hasGrown { later = views(listing: later, isReusable: false) }
        }
        later.places.incomplete = evidence.members.filter { id in
            let node = evidence.standing(of: id)
            return node.isPresent && !node.hasReportedAll
        }
        later.places.reported = table.held
        later.evidence = evidence
        return later
    }

    private func views(listing earlier: PartitionViews, isReusable: Bool) -> PartitionViews {
        var views: [PartitionView] = []
        views.reserveCapacity(table.order.count)
        var places = PartitionPlaces(
            rows: table.numbers, places: .init(repeating: -1, count: table.rows.count), revision: table.revision,
            presence: presence, unreached: earlier.places.unreached)
        for number in table.order.lazy.map({ Int($0) }) {
            let isSame = isReusable && table.rows[number].revision <= earlier.places.revision
            let former = isSame ? Int(earlier.places.places[number]) : -1
            let view = former >= 0 ? earlier.views[former] : view(of: table.rows[number], after: earlier)
            guard table.rows[number].isDeclared || view.group != nil else { continue }
            places.places[number] = Int32(views.count)
            places.count(view, 1)
            views.append(view)
        }
        return PartitionViews(views, places)
    }

    /// Earlier views with the changes since then; nil if other partitions have to be shown.
    private func views(updating earlier: PartitionViews) -> PartitionViews? {
        var (views, places) = (earlier.views, earlier.places)
        guard table.orderRevision <= places.revision else { return nil }
        let changed = table.rowsChanged(since: places.revision)
        for number in changed {
            let place = Int(places.places[number])
            let view = view(of: table.rows[number], after: earlier)
            guard (place >= 0) == (table.rows[number].isDeclared || view.group != nil) else { return nil }
            guard place >= 0 else { continue }
            places.count(views[place], -1)
            places.count(view, 1)
            views[place] = view
        }
        places.update = (places.revision, changed)
        places.revision = table.revision
        return PartitionViews(views, places)
    }

    private func view(of row: ReplicaTable.Row, after earlier: PartitionViews) -> PartitionView {
        var shown = view(of: row)
        let rule = RouteRule(
            row: row, evidence: evidence, unreached: earlier.places.unreached,
            former: earlier.route(of: row.id) ?? Route())
        shown.route = rule.route(beside: shown)
        return shown
    }

    /// What the node knows about a partition, without its route.
    func view(of row: ReplicaTable.Row) -> PartitionView {
        let group = evidence.group(of: row)
        let nonVoters = group.flatMap(row.nonVoters(of:)) ?? []
        func replica(of id: MemberID) -> PartitionView.Replica {
            let condition = group.map { evidence.condition(of: id, in: $0, row) } ?? .unknown
            let place = row.place(of: id)
            return PartitionView.Replica(
                id, isVoter: group?.voters.contains(id) == true && !nonVoters.contains(id), condition,
                bytes: place.map { row.holders[$0].report.bytes } ?? 0,
                totalBytes: place.map { row.holders[$0].report.totalBytes } ?? 0)
        }
        var replicas: [PartitionView.Replica] = []
        if let group {
            var ids = group.voters
            if let leader = group.leader, let position = ids.firstIndex(of: leader) {
                ids.remove(at: position)
                ids.insert(leader, at: 0)
            }
            ids += group.learners
            replicas = ids.map(replica)
        }
        // A member that this node has not heard of is a node, too.
        let unheard = group?.voters.count { evidence.standing(of: $0).agent == nil } ?? 0
        var view = PartitionView(
            id: row.id, replicationFactor: row.replicationFactor(among: nodes + unheard), group: group,
            replicas: replicas)
        // Reports differ for a moment while the number changes, and the row has the one that counts.
        view.brokerDemand =
            row.isDeclared || row.replicationFactor == 0
            ? row.holders.indices.lazy.compactMap { row.holders[$0].report.wantedReplicas }.max()
            : row.replicationFactor
        (view.voting, view.traffic) = (row.voting, row.traffic)
        view.isUncreated = group == nil && row.isDeclared && !row.hasExisted
        if let group { (view.minInSync, view.phase) = (row.minInSync(of: group), evidence.phase(of: group, row)) }
        view.isReassigning = group.flatMap(row.report(on:))?.upcomingVoters.isEmpty == false
        view.noteBeginnings { evidence.standing(of: $0).agent == .alive }
        for owner in row.holders.indices.lazy.map({ row.holders[$0].owner }) {
            guard !replicas.contains(where: { $0.member == owner }), evidence.standing(of: owner).isPresent else {
                continue
            }
            view.leftovers.append(replica(of: owner))
        }
        return view
    }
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
        isDeclared ? replicationFactor : min(replicationFactor, max(1, nodes))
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
