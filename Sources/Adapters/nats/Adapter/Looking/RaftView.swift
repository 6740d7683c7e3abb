/// A Raft group as one server sees it. Only the leader knows how the other members are.
struct RaftView {
    /// Another member.
    struct Peer {
        /// After this many nanoseconds without a word, a leader does not reach a member.
        private static let longestSilence: UInt64 = 10_000_000_000
        /// A follower answers a heartbeat every second, also in an idle group.
        private static let longestDelay: UInt64 = 2_000_000_000

        /// The server's name, or a sentence that says that it is unknown.
        var name: String
        /// Raft's name for the server.
        var id: String
        var isCurrent: Bool
        var isOffline: Bool
        /// Whether it is assigned to the group, but not a voter. NATS says so since 2.15.
        var isPending: Bool
        /// The nanoseconds since the leader heard from it; 0 if it never did.
        var silence: UInt64
        /// How many entries of the group's log it lacks.
        var lag: UInt64

        init(_ peer: JSON) {
            name = peer["name"].text ?? ""
            id = peer["peer"].text ?? ""
            isCurrent = peer["current"].isTrue
            isOffline = peer["offline"].isTrue
            isPending = peer["pending"].isTrue
            silence = peer["active"].number ?? 0
            lag = peer["lag"].number ?? 0
        }

        var isSilent: Bool { !isCurrent && silence >= Self.longestSilence }

        /// Whether it has missed a heartbeat. NATS still calls it current if nothing was written since.
        var isOverdue: Bool { silence >= Self.longestDelay }

        var hasJoined: Bool { isCurrent || silence > 0 }
    }

    /// Raft's name for the group.
    var id: String?
    var leader: String?
    var peers: [Peer]
    /// For a consumer: grows with the deliveries and acknowledgements that this server has applied.
    var position: UInt64 = 0
    /// For a consumer: how many replicas it should have.
    var wants: UInt64?

    /// - Parameter server: the server whose view this is. It leads whatever has no group.
    init(_ cluster: JSON, of server: String) {
        id = cluster["raft_group"].text
        leader = cluster.exists ? cluster["leader"].text : server
        peers = cluster["replicas"].elements.map(Peer.init)
    }
}
