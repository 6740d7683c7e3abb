/// The streams and consumers on the server beside the agent that need more than a majority of their members.
///
/// If a server that was replaced comes back with its old data, Raft counts it as a voter again. NATS does not list it as a
/// member, and it never votes. So a group of three then needs all three.
struct Quorums {
    /// How long an answer is used, unless a look has to be fresh. It costs the server as much as a listing.
    private static let lifetime = Duration.seconds(60)
    /// How long the last answer is used while the server gives no new one.
    private static let grace = Duration.seconds(150)

    /// For how long every listing asks after a server has returned. It votes as soon as a leader hears from it.
    private static let vigil = Duration.seconds(30)

    private var needs: [GroupKey: UInt64] = [:]
    /// The groups for which the last two answers have shown a stray voter, in order.
    private(set) var strays: [GroupKey] = []
    /// The servers of the last listing, and when one was last new among them.
    private var servers: Set<String>?
    private var returnedAt: Duration?
    private var askedAt: Duration?
    /// When the server last answered, or else when it was first asked.
    private var answeredAt: Duration?
    /// Whether the server has not answered for too long, so that any group may need more than is known.
    private(set) var areUnknown = false

    /// How many members must be in sync; nil if a majority is enough.
    subscript(key: GroupKey) -> UInt64? { needs[key] }

    /// Asks the server if that is due. If it does not answer, its last answer stands for ``grace``, except in a
    /// fresh poll.
    mutating func update(by census: Census, through connection: Connection, isFresh: Bool, at now: Duration) {
        guard let own = census.reports[connection.name] else { return }
        if let servers, !servers.isSuperset(of: census.reports.keys) { returnedAt = now }
        servers = Set(census.reports.keys)
        let isWatchful = returnedAt.map { now - $0 < Self.vigil } ?? false
        // A move that began during the last question looks the same. So bad news is checked at each listing.
        let isDue = isFresh || isWatchful || !needs.isEmpty || askedAt.map { now - $0 >= Self.lifetime } ?? true
        guard connection.greeting.tellsStrayVoters else {
            self = Quorums()
            return
        }
        var hasAnswered = false
        if isDue {
            askedAt = now
            if let latest = try? Self.ask(about: own, through: connection) {
                strays = latest.keys.filter { needs[$0] != nil }.sorted()
                (needs, answeredAt, hasAnswered) = (latest, now, true)
            }
        }
        let since = answeredAt ?? now
        (answeredAt, areUnknown) = (since, isFresh && !hasAnswered || now - since >= Self.grace)
    }

    private static func ask(about own: ServerReport, through connection: Connection) throws(Failure) -> [GroupKey:
        UInt64]
    {
        var groups: [String: (key: GroupKey, size: UInt64)] = [:]
        for (key, raft) in own.streams.map({ ($0.key, $0.value.raft) }) + own.consumers.map({ ($0.key, $0.value) }) {
            let others = raft.peers.count { $0.name != own.name }
            if let id = raft.id, others > 0 { groups[id] = (key, UInt64(others + 1)) }
        }
        var needs: [GroupKey: UInt64] = [:]
        let subject = Subject.server(connection.greeting.id, "RAFTZ")
        for account in Set(groups.values.map(\.key.account)).sorted() {
            let answer = try connection.ask(subject, ["account": .text(account)], within: .seconds(1))
            for (id, raft) in answer["data"].members.flatMap(\.value.members) {
                guard let (key, size) = groups[id], let quorum = raft["quorum_needed"].number, quorum > size / 2 + 1
                else { continue }
                needs[key] = min(quorum, size)
            }
        }
        return needs
    }
}
