import Foundation
import Testing

@testable import NATSAdapter

@Suite struct GroupRecoveryTests {
    let host = FakeHost()

    init() { host.greeting["version"] = "2.14.5" }

    /// The procedures of a new poll that name a group, as `when name`.
    private func named() -> [String] {
        host.now += .seconds(2)
        return (host.look(fresh: false)["recovery"] as? [Object] ?? []).compactMap { procedure in
            (procedure["name"] as? String).map { "\(procedure["when"] as? String ?? "") \($0)" }
        }
    }

    private func run(servers: [String], quorum: Int) {
        func group(_ id: String) -> Object { raft("n1", [peer("n2"), peer("n3")], ["raft_group": id]) }
        host.reports =
            [report("n1", [stream(group("S"), consumers: [consumer("billing", group("C"))])])]
            + servers.map { report($0) }
        host.answers["$SYS.REQ.SERVER.ID1.RAFTZ"] = [
            ["data": ["APP": ["S": ["quorum_needed": quorum], "C": ["quorum_needed": quorum]]]]
        ]
    }

    @Test func aStrayVoterIsReportedWithinTwoPollsOfItsReturn() {
        run(servers: ["n2"], quorum: 2)
        #expect(named().isEmpty)
        run(servers: ["n2", "n3"], quorum: 3)
        // A move that begins during the poll looks the same.
        #expect(named().isEmpty)
        #expect(named() == ["too-few APP/s", "too-few APP/s/billing"])
        run(servers: ["n2", "n3"], quorum: 2)
        #expect(named().isEmpty)
    }

    @Test(arguments: [("2.14.5", "memory", true), ("2.14.5", "file", false), ("2.15.1", "memory", false)])
    func anInMemoryStreamWithoutALeaderIsUpdatedBeforeAnyRestart(version: String, storage: String, isUpdated: Bool) {
        var leaderless = stream(raft(nil, [peer("n2"), peer("n3")]))
        leaderless["config"] = ["num_replicas": 3, "storage": storage] as Object
        host.greeting["version"] = version
        host.reports = [report("n1", [leaderless]), report("n2"), report("n3")]
        #expect(named() == (isUpdated ? ["no-leader APP/s"] : []))
    }

    @Test func aMoveWithoutAQuorumIsCancelledBeforeAnyServerIsRemoved() {
        host.reports = [report("n1", [stream(raft(nil, ["n2", "n3", "n4"].map { peer($0) }))]), report("n2")]
        #expect(named() == ["quorum-lost APP/s"])
        #expect((host.look()["recovery"] as? [Object])?.first?["command"] as? String == Advice.cancelMove)
    }

    @Test func since215ACancellationNeedsAQuorum() {
        host.greeting["version"] = "2.15.1"
        host.reports = [report("n1", [stream(raft(nil, ["n2", "n3", "n4"].map { peer($0) }))]), report("n2")]
        #expect(named().isEmpty)
    }

    @Test func aConfigurationStaysTextInItsCommand() throws {
        let configuration: NSDictionary = [
            "description": "it's {node} \\\" {{x}} $(id) ä😀\n", "limits": ["age": 1 << 60],
        ]
        let text = try #require(JSON(Array(encode(configuration).utf8))?.portableText)
        #expect(text.utf8.allSatisfy { (0x20..<0x7F).contains($0) })
        #expect(!["'", "{node}", "{{"].contains { text.contains($0) })
        #expect(try JSONSerialization.jsonObject(with: Data(text.utf8)) as? NSDictionary == configuration)
    }
}
