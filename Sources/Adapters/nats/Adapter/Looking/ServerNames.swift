import CSodium

/// The names that servers have, had or may have had, by what Raft calls them.
///
/// A server knows another one's name only if it has met that one since its own start.
struct ServerNames {
    private static let forgotten = "Server name unknown"
    private static let mostNames = 1 << 17
    private static let longestName = 255

    private var names: [String: String] = [:]
    private var met: Set<String> = []

    /// Notes the servers that have answered, and the names that differ from theirs in one number. Servers are usually
    /// numbered, and an adapter that starts after a server's death has never met it.
    mutating func meet(_ census: Census) {
        for name in census.reports.keys.sorted() where names.count < Self.mostNames {
            guard name.utf8.count <= Self.longestName, met.insert(name).inserted else { continue }
            for sibling in Self.siblings(of: name) { names[Self.id(of: sibling)] = sibling }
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

    private static func siblings(of name: String) -> [String] {
        let bytes = Array(name.utf8)
        var siblings = [name]
        for run in bytes.split(whereSeparator: { !$0.isDigit }) {
            let before = String(decoding: bytes[..<run.startIndex], as: UTF8.self)
            let after = String(decoding: bytes[run.endIndex...], as: UTF8.self)
            for number in (0..<100).map(String.init) {
                siblings.append(before + number + after)
                guard run.count > number.count else { continue }
                siblings.append(before + String(repeating: "0", count: run.count - number.count) + number + after)
            }
        }
        return siblings
    }
}
