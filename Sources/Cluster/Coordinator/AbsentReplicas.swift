import Placement
import SWIM

/// Replicas that groups name and that present nodes do not report: their brokers do not list them, or are gone.
///
/// A replica may be unreported for a moment: it moves from one page of reports to another, a page gets lost, or a
/// restarted broker reports before it has opened its logs. So there are two stages, as after a death. After a moment
/// the replica is silent: other replicas lead. After the time that a dead node would have, it is lost, and copied
/// again. If the whole broker is gone, its replicas are not lost.
struct AbsentReplicas: Codable {
    /// How long a replica must be unreported.
    struct Patience: Codable {
        /// Until another replica leads.
        var silence: Nanoseconds
        /// Until a voter counts as lost.
        var loss: Nanoseconds
        /// Until a learner counts as lost. This is shorter than for a voter: a learner has no vote, and a replica is
        /// missing meanwhile.
        var learnerLoss: Nanoseconds
    }

    private struct Item: Codable {
        var partition: PartitionID
        var member: MemberID
        var since: Instant
        var isVoter: Bool

        func precedes(_ other: Item) -> Bool {
            partition != other.partition ? partition < other.partition : member < other.member
        }
    }

    /// A node whose broker is gone.
    private struct Brokerless: Codable {
        var member: MemberID
        var since: Instant
    }

    var patience: Patience
    /// In order.
    private var items: [Item] = []
    /// In the order of the identities.
    private var brokerless: [Brokerless] = []
    /// The time of the last look.
    private var lookedAt: Instant

    init(patience: Patience, at now: Instant) {
        self.patience = patience
        lookedAt = now
    }

    /// Finds out which replicas are absent. Those that were absent before keep their time.
    ///
    /// - Complexity: O(replicas)
    mutating func update(from table: ReplicaTable, roster: Roster, at now: Instant) {
        brokerless = roster.entries.filter(\.standing.isBrokerGone).map { entry in
            Brokerless(member: entry.id, since: absentSince(entry.id) ?? now)
        }
        var found: [Item] = []
        for number in table.order {
            let row = table.rows[Int(number)]
            guard let group = roster.group(of: row) else { continue }
            guard !group.learners.isEmpty || group.voters.contains(where: { row.place(of: $0) == nil }) else {
                continue
            }
            var absent: [Item] = []
            for (place, id) in (group.voters + group.learners).enumerated() {
                guard let entry = roster[id], entry.isPresent, entry.hasReported, row.place(of: id) == nil,
                    // The leader speaks for a new member until that one's agent has looked again. But it cannot tell a
                    // replica on a failed disk from one that is behind.
                    entry.hasFailedDisk || roster.condition(of: id, in: group, row) >= .unknown
                else { continue }
                let since = item(row.id, at: id)?.since ?? now
                absent.append(Item(partition: row.id, member: id, since: since, isVoter: place < group.voters.count))
            }
            found += absent.sorted { $0.precedes($1) }
        }
        items = found
    }

    /// Moves the time forward. Returns whether another replica now counts as silent or lost.
    mutating func advance(to now: Instant) -> Bool {
        let before = lookedAt
        lookedAt = now
        func isNew(_ time: Instant) -> Bool { time > before && time <= now }
        return brokerless.contains { isNew($0.since + patience.silence) }
            || items.contains { isNew($0.since + patience.silence) || isNew(lossTime(of: $0)) }
    }

    private func lossTime(of item: Item) -> Instant {
        let patience = item.isVoter ? patience.loss : patience.learnerLoss
        return item.since + (Mutant.silenceMeansLoss.isActive ? 0 : patience)
    }

    private func item(_ partition: PartitionID, at member: MemberID) -> Item? {
        let wanted = Item(partition: partition, member: member, since: lookedAt, isVoter: true)
        let place = items.partitioningIndex { !$0.precedes(wanted) }
        return place < items.count && !wanted.precedes(items[place]) ? items[place] : nil
    }

    /// Whether a replica has been absent for so long that it has to be copied again. O(log absent).
    func isLost(_ partition: PartitionID, at member: MemberID) -> Bool {
        item(partition, at: member).map { lossTime(of: $0) <= lookedAt } ?? false
    }

    /// Whether a replica has been absent for longer than a moment. O(log absent).
    func isSilent(_ partition: PartitionID, at member: MemberID) -> Bool {
        item(partition, at: member).map { $0.since + patience.silence <= lookedAt } ?? false
    }

    private func absentSince(_ member: MemberID) -> Instant? {
        let place = brokerless.partitioningIndex { $0.member >= member }
        return place < brokerless.count && brokerless[place].member == member ? brokerless[place].since : nil
    }

    /// Since when a node's broker has been gone beside its living agent; nil if it is there. O(log such nodes).
    func brokerGoneSince(_ member: MemberID) -> Instant? {
        absentSince(member).flatMap { $0 + patience.silence <= lookedAt ? $0 : nil }
    }

    func hasLostBroker(_ member: MemberID) -> Bool { brokerGoneSince(member) != nil }

    /// The voters that are silent but not lost yet. By member: how many, and when the last one of them counts as lost.
    ///
    /// - Complexity: O(absent × members that have any)
    var awaited: [(member: MemberID, count: Int, until: Instant)] {
        var awaited: [(member: MemberID, count: Int, until: Instant)] = []
        for item in items where item.isVoter && item.since + patience.silence <= lookedAt {
            let until = lossTime(of: item)
            guard until > lookedAt else { continue }
            if let place = awaited.firstIndex(where: { $0.member == item.member }) {
                awaited[place].count += 1
                awaited[place].until = max(awaited[place].until, until)
            } else {
                awaited.append((item.member, 1, until))
            }
        }
        return awaited
    }
}

extension AbsentReplicas.Patience {
    init(_ configuration: ClusterConfiguration) {
        silence = configuration.stabilize
        loss = max(silence, configuration.recoverAfter)
        learnerLoss = max(silence, min(configuration.recoverAfter, configuration.reportPatience))
    }
}
