import Cluster

/// Compares the refused writes of a run with those of its twin, in which Muster does nothing.
///
/// The comparison goes on after Muster has changed a partition's members. It ends only when a fault hits a replica that a
/// finished move has put there, because no node is a safer place than another.
struct TwinComparison {
    /// For how long a partition refused writes while the runs were comparable, in nanoseconds.
    struct Result: Equatable {
        var acting: UInt64 = 0
        var idle: UInt64 = 0
        /// By how much the first may exceed the second.
        var allowance: UInt64 = 0

        var isWorse: Bool { acting > idle + allowance }
    }

    let acting: OutageLedger
    let idle: OutageLedger
    /// When the runs end.
    let end: UInt64
    /// By how much the same outage can differ, because the brokers' timers do not fire at the same moments.
    let jitter: UInt64
    /// The longest that an election takes.
    let electionTime: UInt64

    func result(for group: Int) -> Result {
        var (result, start): (Result, UInt64) = (Result(), 0)
        // Until when an election is excused.
        var electedBy: UInt64 = 0
        func close(at time: UInt64) {
            let own: UInt64 = acting.refusedTime(of: group, in: start..<max(start, time))
            let twin: UInt64 = idle.refusedTime(of: group, in: start..<max(start, time))
            (result.acting, result.idle) = (result.acting + own, result.idle + twin)
            let excused: UInt64 = electedBy - min(electedBy, start) + (twin > 0 ? jitter : 0)
            result.allowance += min(excused, own - min(own, twin))
            start = time
        }
        for (own, twin) in zip(acting.hits, idle.hits) {
            guard own.at == twin.at, own.nodes == twin.nodes else {
                close(at: min(own.at, twin.at))
                return result
            }
            let (members, others): (OutageLedger.Members, OutageLedger.Members) = (
                own.members[group], twin.members[group]
            )
            let victims: [Int] = own.nodes.filter((members.replicas + members.receivers + others.replicas).contains)
            guard !victims.isEmpty else { continue }
            close(at: own.at)
            let hitsMoved: Bool = victims.contains { members.replicas.contains($0) && !others.replicas.contains($0) }
            if hitsMoved, members.receivers.isEmpty { return result }
            // The node leads in this run only: by the luck of an election, or because Muster could not know better yet.
            let mayElect: Bool =
                members.leader.map { leader in
                    victims.contains(leader) && leader != others.leader
                        && !(members.isLeaderChosen && own.relapsed.contains(leader))
                } ?? false
            if mayElect || hitsMoved { electedBy = own.at.addingSaturating(electionTime) }
        }
        let shared: Int = min(acting.hits.count, idle.hits.count)
        close(at: (acting.hits.dropFirst(shared) + idle.hits.dropFirst(shared)).first?.at ?? end)
        return result
    }
}
