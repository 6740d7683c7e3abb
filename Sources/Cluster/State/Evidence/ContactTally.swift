import SWIM

/// What leaders report of their followers, counted over all partitions. ``ReplicaTable`` keeps it up to date.
///
/// Only brokers that were not written for Muster report this.
struct ContactTally: Codable {
    /// In how many partitions one agent reports a broker as reached, and as not reached.
    private struct Count: Codable {
        var reporter: MemberID
        var reached = 0
        var unreached = 0
    }

    /// By the member that is reported on. Never iterated.
    private var counts: [MemberID: [Count]] = [:]

    /// Whether other brokers reach a member's broker. One report that they do is enough.
    func contact(of id: MemberID, by evidence: some BrokerEvidence) -> NodeStanding.Contact {
        var contact = NodeStanding.Contact.untold
        for count in counts[id] ?? [] where evidence.standing(of: count.reporter).isSpeaking {
            if count.reached > 0 { return .reached }
            contact = .unreached
        }
        return contact
    }

    /// Adds a partition's reports to the counts, or subtracts them. Reports of a deposed leader do not count.
    mutating func count(_ row: ReplicaTable.Row, _ change: Int) {
        guard row.voting != .promoted, let group = row.newestGroup(isPresent: { _ in true }) else { return }
        for place in row.holders.indices {
            guard let peers = row.peers(at: place, on: group) else { continue }
            let reporter = row.holders[place].owner
            for id in group.voters where id != reporter && peers.condition(of: id) != .unknown {
                let isReached = peers.condition(of: id).isReached
                count(id, by: reporter, isReached: isReached, change)
                // A leader that hears a follower is reached by it.
                if isReached, reporter == group.leader { count(reporter, by: reporter, isReached: true, change) }
            }
        }
    }

    private mutating func count(_ id: MemberID, by reporter: MemberID, isReached: Bool, _ change: Int) {
        let isUnused = Self.count(reporter, isReached: isReached, change, in: &counts[id, default: []])
        if isUnused { counts[id] = nil }
    }

    /// Returns whether the list is empty afterwards.
    private static func count(_ reporter: MemberID, isReached: Bool, _ change: Int, in list: inout [Count]) -> Bool {
        let place = list.firstIndex { $0.reporter == reporter } ?? list.count
        if place == list.count { list.append(Count(reporter: reporter)) }
        if isReached { list[place].reached += change } else { list[place].unreached += change }
        if list[place].reached == 0, list[place].unreached == 0 { list.remove(at: place) }
        return list.isEmpty
    }
}
