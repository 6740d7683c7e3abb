import CSodium

/// The names that servers have or had, by what Raft calls them.
///
/// A server knows another one's name only if it has met that one since its own start. The agents remember longer.
struct ServerNames {
    private static let forgotten = "Server name unknown"
    private static let mostNames = 1 << 17
    private static let longestName = 255

    private var names: [String: String] = [:]
    private var met: Set<String> = []

    mutating func meet(_ servers: some Sequence<String>) {
        for name in servers where names.count < Self.mostNames && name.utf8.count <= Self.longestName {
            if met.insert(name).inserted { names[Self.id(of: name)] = name }
        }
    }

    mutating func name(of peer: RaftView.Peer) -> String {
        if peer.name.hasPrefix(Self.forgotten) { return names[peer.id] ?? peer.name }
        if names[peer.id] == nil, names.count < Self.mostNames, peer.id.utf8.count == 8,
            peer.name.utf8.count <= Self.longestName
        {
            names[peer.id] = peer.name
        }
        return peer.name
    }

    /// What Raft calls a server: the first 8 bytes of its name's SHA-256, each as one of 62 digits.
    static func id(of name: String) -> String {
        let digits = Array("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz".utf8)
        var hash = [UInt8](repeating: 0, count: 32)
        crypto_hash_sha256(&hash, Array(name.utf8), UInt64(name.utf8.count))
        return String(decoding: hash.prefix(8).map { digits[Int($0) % 62] }, as: UTF8.self)
    }
}
