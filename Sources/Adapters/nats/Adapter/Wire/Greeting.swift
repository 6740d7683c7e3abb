/// What a server says in `INFO`: when a client connects, and again when its cluster changes or it is about to end.
struct Greeting {
    var name: String
    var id: String
    var version: String
    var cluster: String?
    /// The JetStream domain.
    var domain: String?
    /// The server's number for this connection.
    var client: UInt64?
    var nonce: String
    var requiresTLS: Bool
    /// Whether the server is in lame duck mode.
    var isLeaving: Bool

    init(_ bytes: [UInt8]) throws(Failure) {
        guard let info = JSON(bytes), let name = info["server_name"].text else { throw FrameReader.violation }
        self.name = name
        id = info["server_id"].text ?? ""
        version = info["version"].text ?? ""
        cluster = info["cluster"].text
        domain = info["domain"].text
        client = info["client_id"].number
        nonce = info["nonce"].text ?? ""
        requiresTLS = info["tls_required"].isTrue
        isLeaving = info["ldm"].isTrue
    }

    /// Whether a client can say which server should lead next: since version 2.11.
    var letsClientsChooseLeaders: Bool { !isOlder(than: [2, 11]) }

    /// Whether Raft counts a replaced server as a voter again if it returns with its data.
    var readmitsFormerMembers: Bool { isOlder(than: [2, 15]) }

    /// Whether the server may have such a stray voter, and can tell so. Earlier ones cannot tell.
    var tellsStrayVoters: Bool { readmitsFormerMembers && !isOlder(than: [2, 10, 26]) }

    /// Whether a cancelled move takes effect in a stream without a quorum. Since 2.15 its leader has to commit that.
    var cancelsWithoutQuorum: Bool { isOlder(than: [2, 15]) }

    /// Whether an account gets back the quota that a removed server has used. Before 2.14.7 it does not, and the replicas
    /// that NATS then adds can take the account over its limit, which stops all its writes.
    var freesQuotaOfRemovedServers: Bool { !isOlder(than: [2, 14, 7]) }

    /// Whether an operator can lower the quorum of a meta group that has lost its majority.
    var rescuesMetaGroup: Bool { !isOlder(than: [2, 15]) }

    /// Whether servers that start without their data can elect one another, and so overrule those that have it.
    var letsEmptyServersLead: Bool { isOlder(than: [2, 12]) }

    /// Why nothing may move among servers of these versions; nil if moves are safe. Before 2.11 a move can reset a stream's
    /// Raft log, leave a replica behind for good, or leave the stream without a leader.
    static func unsafeMoves(among versions: [String]) -> String? {
        versions.filter { !$0.isEmpty && isOlder($0, than: [2, 11]) }.min().map {
            "NATS \(String($0.asOneLine.unicodeScalars.prefix(32))) can lose messages in a move; upgrade to 2.11 or later"
        }
    }

    private func isOlder(than other: [Int]) -> Bool { Self.isOlder(version, than: other) }

    static func isOlder(_ version: String, than other: [Int]) -> Bool {
        version.split { !$0.isNumber }.compactMap { Int($0) }.lexicographicallyPrecedes(other)
    }
}
