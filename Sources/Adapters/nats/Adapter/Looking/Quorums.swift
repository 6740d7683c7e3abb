/// The streams and consumers on the server beside the agent that need more than a majority of their members.
///
/// If a server that was replaced comes back with its old data, Raft counts it as a voter again. NATS does not list it as a
/// member, and it never votes. So a group of three then needs all three.
struct Quorums {
    private var needs: [GroupKey: UInt64] = [:]

    init(of own: ServerReport?, through connection: Connection) throws(Failure) {
        guard let own, connection.greeting.tellsStrayVoters else { return }
        var groups: [String: (key: GroupKey, size: UInt64)] = [:]
        for (key, raft) in own.streams.map({ ($0.key, $0.value.raft) }) + own.consumers.map({ ($0.key, $0.value) }) {
            if let id = raft.id, !raft.peers.isEmpty { groups[id] = (key, UInt64(raft.peers.count + 1)) }
        }
        for account in Set(groups.values.map(\.key.account)).sorted() {
            let answer = try connection.ask(
                Subject.server(connection.greeting.id, "RAFTZ"), ["account": .text(account)])
            for (id, raft) in answer["data"].members.flatMap(\.value.members) {
                guard let (key, size) = groups[id], let quorum = raft["quorum_needed"].number, quorum > size / 2 + 1
                else { continue }
                needs[key] = min(quorum, size)
            }
        }
    }

    /// How many members must be in sync; nil if a majority is enough.
    subscript(key: GroupKey) -> UInt64? { needs[key] }
}
