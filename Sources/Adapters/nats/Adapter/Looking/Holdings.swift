/// What the replicas of a stream held at one look. The servers answer at different moments, so a replica is compared
/// with the others across two looks.
struct Holdings {
    /// The sequence number of the leader's last message.
    let end: UInt64
    /// By server, how many earlier messages its replica did not hold.
    private var absent: [String: UInt64] = [:]

    init(of key: GroupKey, end: UInt64, in census: Census) {
        self.end = end
        for (name, report) in census.reports {
            if let copy = report.streams[key], copy.end > 0 { absent[name] = copy.absent }
        }
    }

    /// Takes the word "in sync" from members that have the newest messages, but lack earlier ones that others still hold.
    ///
    /// NATS fills a new replica from the stream's Raft log. After it has reset that log, such a replica begins in the
    /// middle of the stream, and NATS calls it current.
    ///
    /// - Returns: the followers among them that were so at both looks. They never catch up.
    func markIncomplete(in group: inout Group, earlier: Holdings) -> [String] {
        let members = absent.filter { group.isInSync($0.key) }
        guard let fewest = members.values.min() else { return [] }
        var lost: [String] = []
        for (name, count) in members {
            // What the stream's limits had removed from one replica a look ago is gone from all others now.
            let lasting = min(count, earlier.absent[name] ?? count)
            guard lasting > fewest else { continue }
            group.members[name] = lasting - fewest
            if name != group.leader, earlier.absent[name] != nil { lost.append(name) }
        }
        return lost.sorted()
    }
}
