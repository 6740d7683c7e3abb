import Foundation
import Muster
import MusterAPI
import MusterClient
import SWIM

/// What one subscriber knows.
struct Knowledge: Encodable {
    struct Member: Encodable {
        var state: String
        var tags: [String: String]?
    }

    let form: String
    /// The node that has sent the last snapshot.
    var agent: String?
    var isCurrent = false
    var members: [String: Member] = [:]
    /// By partition; empty if it has no leader.
    var leaders: [String: String] = [:]

    mutating func take(_ table: RoutingTable) {
        isCurrent = table.isCurrent
        members = [:]
        for member in table.members.values {
            members[member.name] = Member(state: member.state.rawValue, tags: member.tags)
        }
        leaders = Dictionary(uniqueKeysWithValues: table.partitions.map { ("\($0.key)", $0.value.leader ?? "") })
    }

    mutating func take(_ record: ChangeRecord) {
        if let all = record.members { (agent, isCurrent, members) = (all.first?.name, record.stale == nil, [:]) }
        for member in record.removed ?? [] { members[member.name] = nil }
        for member in record.members ?? record.added ?? [] {
            members[member.name] = Member(state: "alive", tags: member.tags)
        }
    }

    mutating func take(_ element: MembershipChanges.Element) {
        switch element {
        case .snapshot(let all, _):
            (agent, isCurrent, members) = (all.first?.name, true, [:])
            for member in all { members[member.name] = Member(state: "alive") }
        case .change(let change):
            for member in change.removed { members[member.name] = nil }
            for member in change.added { members[member.name] = Member(state: "alive") }
        }
    }

    /// Writes one line with one call, so that the lines of several subscribers do not mix.
    func print() throws {
        try FileHandle.standardOutput.write(contentsOf: JSONEncoder().encode(self) + [UInt8(ascii: "\n")])
    }
}
