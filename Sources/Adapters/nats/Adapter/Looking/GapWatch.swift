/// Finds replicas that have the newest messages of their stream, but lack earlier ones that another replica still holds.
///
/// NATS fills a new replica from the stream's Raft log. After it has reset that log, such a replica begins in the middle
/// of the stream, and NATS calls it current.
struct GapWatch {
    /// By stream and server, how many earlier messages a replica did not hold.
    private typealias Counts = [GroupKey: [String: UInt64]]

    /// Each replica removes old messages by its own timer. What one had removed this long ago is gone from all others.
    private static let skew = Duration.seconds(2)

    /// The counts of a listing that is at least ``skew`` old, and those that will replace them.
    private var settled: Counts?
    private var latest: (counts: Counts, taken: Duration)?

    /// Shows such replicas as behind.
    mutating func mark(_ streams: inout [GroupKey: StreamGroup], by census: Census, at now: Duration) {
        var counts = Counts()
        for (name, report) in census.reports {
            for (key, copy) in report.streams where copy.end > 0 { counts[key, default: [:]][name] = copy.absent }
        }
        if latest.map({ now - $0.taken >= Self.skew }) ?? true { (settled, latest) = (latest?.counts, (counts, now)) }
        for (key, absent) in counts {
            guard let earlier = settled?[key], let group = streams[key]?.group else { continue }
            let members = absent.filter { group.isInSync($0.key) }
            for (name, count) in members.sorted(by: { $0.key < $1.key }) {
                // Each server applies `max_age` by its own clock. A replica whose oldest message is about to expire lacks
                // no earlier one, and a replica that is late with that is no measure.
                let (time, skew) = (census.reports[name]?.time ?? 0, UInt64(Self.skew.components.seconds))
                func expiry(at server: String) -> UInt64 { census.reports[server]?.streams[key]?.expiry ?? .max }
                let timely = members.filter { expiry(at: $0.key) >= time - min(time, skew) }
                guard expiry(at: name) > time + skew, let fewest = timely.values.min() else { continue }
                // A new replica may only seem to lack something. It has to wait until that is known.
                let lasting = min(count, earlier[name] ?? count)
                guard lasting > fewest else { continue }
                streams[key]?.group.members[name] = lasting - fewest
                if name != group.leader, earlier[name] != nil { streams[key]?.incomplete.append(name) }
            }
        }
    }
}
