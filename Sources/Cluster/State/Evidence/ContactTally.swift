import SWIM

/// What leaders report of their followers, counted over all partitions. ``ReplicaTable`` keeps it up to date.
///
/// Only brokers that were not written for Muster report this. The leaders themselves are counted for all brokers.
struct ContactTally: Codable {
    private enum Finding {
        case reached
        case unreached
        /// Not reached, and the replica's own broker knows that it is down.
        case stopped
    }

    /// In how many partitions one agent has each finding about a broker.
    private struct Count: Equatable, Codable {
        var reporter: MemberID
        var reached = 0
        var unreached = 0
        var stopped = 0
    }

    /// By the member that is reported on. Never iterated.
    private var counts: [MemberID: [Count]] = [:]

    /// By member: the partitions that it leads, and those that only its own outdated report says it leads. Never iterated.
    private var leaderships: [MemberID: Int] = [:]
    private var staleClaims: [MemberID: Int] = [:]

    /// How many partitions a member leads, by their newest reports.
    func leaderships(of id: MemberID) -> Int { leaderships[id] ?? 0 }

    /// Whether a broker that was written for Muster has not reported yet that a partition has another leader.
    func hasStaleClaim(_ id: MemberID) -> Bool { staleClaims[id] != nil }

    /// Whether other brokers reach a member's broker. One report that they do is enough. ``ReplicaProgress`` judges the
    /// single replicas.
    func contact(of id: MemberID, by evidence: some BrokerEvidence) -> NodeStanding.Contact {
        var contact = NodeStanding.Contact.untold
        for count in counts[id] ?? [] where evidence.standing(of: count.reporter).isSpeaking {
            if count.reached > 0 { return .reached }
            contact = .unreached
        }
        guard contact == .unreached, missesOnlyStoppedReplicas(of: id, by: evidence) else { return contact }
        return evidence.standing(of: id).isAlarmed ? .unreached : .reached
    }

    /// Whether leaders miss only replicas of a member that its own broker reports as down. The last report of a host that
    /// has just died says no such thing.
    func missesOnlyStoppedReplicas(of id: MemberID, by evidence: some BrokerEvidence) -> Bool {
        let told = (counts[id] ?? []).filter { evidence.standing(of: $0.reporter).isSpeaking }
        let node = evidence.standing(of: id)
        return told.contains { $0.stopped > 0 } && told.allSatisfy { $0.unreached == 0 } && node.knowsItsGroups
    }

    /// Adds a partition's reports to the counts, or subtracts them. Reports of a deposed leader do not count.
    mutating func count(_ row: ReplicaTable.Row, _ change: Int) {
        guard let group = row.newestGroup(isPresent: { _ in true }) else { return }
        if let leader = group.leader { Self.count(leader, change, in: &leaderships) }
        guard row.voting != .promoted else {
            for place in row.holders.indices where row.holders[place].owner != group.leader {
                let owner = row.holders[place].owner
                if row.holders[place].report.group.leader == owner { Self.count(owner, change, in: &staleClaims) }
            }
            return
        }
        for place in row.holders.indices {
            let reporter = row.holders[place].owner
            if row.isReceiving(at: place) { count(reporter, by: reporter, .reached, change) }
            guard let peers = row.peers(at: place, on: group) else { continue }
            for id in group.voters where id != reporter && peers.condition(of: id) != .unknown {
                let isReached = peers.condition(of: id).isReached
                count(
                    id, by: reporter, isReached ? .reached : row.admitsStop(of: id, in: group) ? .stopped : .unreached,
                    change)
                // A leader that hears a follower is reached by it.
                if isReached, reporter == group.leader { count(reporter, by: reporter, .reached, change) }
            }
        }
    }

    private mutating func count(_ id: MemberID, by reporter: MemberID, _ finding: Finding, _ change: Int) {
        let isUnused = Self.count(reporter, finding, change, in: &counts[id, default: []])
        if isUnused { counts[id] = nil }
    }

    private static func count(_ id: MemberID, _ change: Int, in counts: inout [MemberID: Int]) {
        let count = (counts[id] ?? 0) + change
        counts[id] = count == 0 ? nil : count
    }

    /// Returns whether the list is empty afterwards.
    private static func count(_ reporter: MemberID, _ finding: Finding, _ change: Int, in list: inout [Count]) -> Bool {
        let place = list.firstIndex { $0.reporter == reporter } ?? list.count
        if place == list.count { list.append(Count(reporter: reporter)) }
        switch finding {
        case .reached: list[place].reached += change
        case .unreached: list[place].unreached += change
        case .stopped: list[place].stopped += change
        }
        if list[place] == Count(reporter: reporter) { list.remove(at: place) }
        return list.isEmpty
    }
}

extension ReplicaTable.Row {
    /// Whether data reaches a replica. A copy that fills its link can keep the leader from hearing it.
    func isReceiving(at place: Int) -> Bool {
        holders[place].report.position?.isRising == true
    }

    /// Whether a broker leaves its replica out, or hears from the leader that it is out of sync. An isolated broker would
    /// report no leader, or nothing new.
    fileprivate func admitsStop(of id: MemberID, in group: GroupConfiguration) -> Bool {
        guard let own = place(of: id) else { return true }
        return !holders[own].report.isCaughtUp && holders[own].report.group.leader == group.leader
    }
}
