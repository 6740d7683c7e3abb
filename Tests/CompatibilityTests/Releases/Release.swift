import Foundation
import MusterAPI
import PacketSecurity
import SWIM
import Testing

/// A release of which `Tests/Tools/record-release` has recorded a running cluster. `Recorded/README.md` says what the cluster did.
struct Release: Sendable, CustomTestStringConvertible {
    static let all = [
        Release(commit: "db28fc8", version: "0.1.0", protocolVersion: 3),
        Release(commit: "093c7616", version: "0.2.0", protocolVersion: 4),
        Release(commit: "23ddc0e9", version: "0.3.0", protocolVersion: 5),
        Release(commit: "c860b594", version: "0.4.0", protocolVersion: 6),
        Release(commit: "v0.5.0", version: "0.5.0", protocolVersion: 7),
        Release(commit: "v0.6.0", version: "0.6.0", protocolVersion: 8),
        Release(commit: "v0.7.0", version: "0.7.0", protocolVersion: 9),
        Release(commit: "v0.8.0", version: "0.8.0", protocolVersion: 10),
    ]

    /// The releases whose agents, clients and adapters work with today's. Of the others, only the stored data has to open.
    static let supported = all.filter { $0.protocolVersion >= 10 }

    static let clusterName = "recorded"

    var commit: String
    var version: String
    var protocolVersion: Int

    var testDescription: String { commit }

    /// The name of one of its files, for ``Recorded``.
    func file(_ name: String) -> String { "\(commit)/\(name)" }

    /// The last answer of the agent n1 to a `GET`.
    func answer<Answer: Decodable>(_ path: String, as _: Answer.Type) throws -> Answer {
        let line = try #require(try Recorded.lines(file("answers.txt")).last { $0.hasPrefix("GET \(path)\t200\t") })
        return try JSONDecoder().decode(Answer.self, from: Data(line.split(separator: "\t")[2].utf8))
    }

    /// The identities of the members by name, as n1 listed them.
    func identities() throws -> [String: MemberID] {
        let members = try answer("/v1/members", as: [MemberRecord].self)
        return Dictionary(uniqueKeysWithValues: try members.map { ($0.name, try #require(MemberID($0.id))) })
    }

    /// The lines of a file, as their words.
    func rows(_ name: String) throws -> [[String]] {
        try Recorded.lines(file(name)).map { $0.split(separator: " ").map(String.init) }
    }

    func keyring(_ name: String) throws -> Keyring {
        let copy = try RecordedCopy(file("state/\(name).json"))
        defer { copy.remove() }
        return try Keyring(contentsOf: copy.path)
    }
}

extension PeerID {
    init(_ id: MemberID) { self.init(high: id.high, low: id.low) }
}
