import Foundation
import SidecarConfiguration
import Testing

/// An adapter that was written for an earlier release still understands the agent, and is understood.
@Suite struct ReleaseAdapterTests {
    /// A request, as an adapter reads it.
    private struct Request: Decodable {
        var `do`: String
        var key: [String]?
        var partition: UInt64?
        var now: [String]?
        var replicas: [String]?
        var leader: String?
        var next: [String: String]?
        var replaces: String?
        var replacedIsDead: Bool?
        var wants: UInt64?
        var fresh: Bool?
        var known: [String]?
        var patience: UInt64?

        /// The same request in today's types.
        func today() throws -> AdapterRequest {
            guard `do` != "check" else { return .check }
            guard `do` != "look" else { return fresh == true ? .freshLook : .look }
            let (verb, member) = try #require(next?.first)
            let step: BrokerChange.Next = verb == "add" ? .add(member) : verb == "drop" ? .drop(member) : .lead(member)
            var change = BrokerChange(
                key: try #require(key), now: try #require(now), replicas: try #require(replicas), leader: leader,
                next: step,
                replaces: replaces, replacedIsDead: replacedIsDead)
            (change.partition, change.wants) = (partition, wants)
            return .change(change)
        }
    }

    private func exchanges(of release: Release) throws -> [(request: Data, answer: Data)] {
        try Recorded.lines(release.file("adapter.txt")).map { line in
            let parts = line.split(separator: "\t").map { Data($0.utf8) }
            return (parts[0], parts[1])
        }
    }

    @Test(arguments: Release.supported)
    func requestsKeepEveryField(release: Release) throws {
        var verbs: Set<String> = []
        for (line, _) in try exchanges(of: release) {
            let request = try JSONDecoder().decode(Request.self, from: line)
            // The contract's number tells an adapter which keys it may use, so it rises.
            let text = String(decoding: line, as: UTF8.self).replacing(/"contract":\d+,/, with: "")
            let today = try request.today().line(throttle: nil, known: request.known ?? [], patience: request.patience)
            #expect(try JSONValue(Data(text.utf8)).losses(in: try JSONValue(Data(today))) == [])
            verbs.insert(request.next?.keys.first ?? request.do)
        }
        #expect(verbs.isSuperset(of: ["look", "add", "drop"]))
    }

    @Test(arguments: Release.supported)
    func answersAreUnderstood(release: Release) throws {
        var looks: [BrokerLook] = []
        for (request, answer) in try exchanges(of: release) {
            switch try JSONDecoder().decode(Request.self, from: request).do {
            case "look": looks.append(try ContractMessage.read(BrokerLook.self, from: answer))
            case "check": _ = try ContractMessage.read(BrokerCheckAnswer.self, from: answer)
            default:
                let change = try ContractMessage.read(BrokerChangeAnswer.self, from: answer)
                #expect(change.refused == nil && change.failure == nil)
            }
        }
        for look in looks { #expect(throws: Never.self) { try look.check() } }
        // A look is in the middle of the copy.
        #expect(looks.contains { $0.groups[0].members.contains { $0.lag ?? 0 > 0 } })
        let first = try #require(looks.first)
        #expect(first.node == "r1" && first.groups.map(\.key) == [["/", "orders"], ["shop", "audit/2026"]])
        let audit = first.groups[1]
        #expect(audit.wants == 3 && audit.leader == "r3" && audit.bytes == 512)
        #expect(audit.members == ["r1", "r3", "r4"].map { .init(name: $0, lag: 0) })
        #expect(audit.partition == 7 && audit.prefers == "r3" && audit.votes == BrokerLook.Group.Votes.none)
    }
}
