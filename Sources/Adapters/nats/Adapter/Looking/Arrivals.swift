/// The servers that have just become members of streams.
///
/// A leader remembers when it last heard from a former member. If that server is added again, it seems silent since then.
struct Arrivals {
    /// How long a leader may take to hear from a new member.
    private static let patience = Duration.seconds(10)

    /// The members of each stream, and when they were first seen in it; nil for those that it began with.
    private var members: [GroupKey: [String: Duration?]] = [:]

    /// Shows a new member as behind, and not as unreached, if its server answers.
    mutating func mark(_ streams: inout [GroupKey: StreamGroup], by census: Census, at now: Duration) {
        let former = members
        members = [:]
        for (key, stream) in streams {
            var arrivals: [String: Duration?] = [:]
            for name in stream.group.members.keys {
                let arrival = former[key].flatMap { $0[name] ?? now }
                arrivals.updateValue(arrival, forKey: name)
                guard let arrival, now - arrival < Self.patience else { continue }
                if stream.group.leader != nil, stream.group.isLost(name), census.reports[name] != nil {
                    streams[key]?.group.members[name] = max(1, stream.end)
                }
            }
            members[key] = arrivals
        }
    }
}
