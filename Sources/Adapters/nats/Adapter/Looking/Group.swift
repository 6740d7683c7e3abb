/// The leader and the members of a stream, a consumer or the meta group, in the terms of the contract.
struct Group {
    var leader: String?
    /// How far each member is behind; nil if it is not reached.
    var members: [String: UInt64?]
    /// The members from which the leader has not heard since its election.
    private(set) var unheard: [String] = []

    /// A group as one server sees it. Unless that server leads, nothing is known of any member.
    ///
    /// - Parameter lag: how far a member is behind that the leader has heard from lately.
    init(
        _ raft: RaftView, of server: String, names: inout ServerNames,
        lag: (_ name: String, RaftView.Peer) -> UInt64?
    ) {
        let leads = raft.leader == server
        leader = leads ? server : nil
        members = [:]
        for peer in raft.peers {
            let name = names.name(of: peer)
            members.updateValue(leads && !peer.isSilent ? lag(name, peer) : nil, forKey: name)
            if leads, !peer.hasJoined { unheard.append(name) }
        }
        members.updateValue(leads ? 0 : nil, forKey: server)
    }

    /// A group of which no member answers.
    init(unreached names: [String]) {
        members = Dictionary(uniqueKeysWithValues: names.map { ($0, nil) })
    }

    /// How many members are reached.
    var reached: Int { members.values.count { $0 != nil } }

    func isInSync(_ name: String) -> Bool { members[name] == 0 }

    /// Whether it has a leader, and all members are in sync.
    var isSettled: Bool { members.values.allSatisfy { $0 == 0 } }

    /// Whether a name is that of a member that is not reached.
    func isLost(_ name: String) -> Bool { members[name] == .some(nil) }

    /// Whether this view replaces another server's view: a leader's replaces a follower's, or a former leader's.
    func outranks(_ other: Group?) -> Bool { other.map { reached > $0.reached } ?? true }

    /// Takes the lead from a server that reaches too few members. NATS does that only after 10 to 20 s, and the other
    /// members may have elected another leader by then.
    mutating func depose(_ server: String, unlessItReaches quorum: UInt64) {
        guard leader == server, reached < quorum else { return }
        (leader, members) = (nil, members.mapValues { _ in nil })
    }

    /// The keys `leader` and `members`.
    var fields: [(String, JSONValue)] {
        let lags = members.sorted { $0.key < $1.key }.map { ($0.key, $0.value.map(JSONValue.number) ?? .null) }
        return [("leader", leader.map(JSONValue.text) ?? .null), ("members", .object(lags))]
    }
}
