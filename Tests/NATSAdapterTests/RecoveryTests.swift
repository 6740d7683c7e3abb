import Testing

@testable import NATSAdapter

@Suite struct RecoveryTests {
    let host = FakeHost()

    private func commands(when damage: String, kind: String? = nil) -> [String] {
        (host.look()["recovery"] as? [Object] ?? [])
            .filter { $0["when"] as? String == damage && $0["kind"] as? String == kind }.compactMap {
                $0["command"] as? String
            }
    }

    @Test(arguments: [("2.14.5", false), ("2.15.0", true)]) func aRescueNeedsAllSurvivors(
        version: String, isOffered: Bool
    ) {
        host.greeting["version"] = version
        host.reports = ["n1", "n2"].map { report($0, data: ["meta_cluster": ["cluster_size": 5]]) }
        #expect(
            commands(when: "quorum-lost", kind: "quorum").contains { $0.contains(#"{"quorum_needed":2}"#) } == isOffered
        )
    }

    @Test(arguments: [("2.11.17", "one at a time", "forgets all streams"), ("2.12.0", "before 2.15", "are lost")])
    func withoutARescueTheAdviceStatesItsRisk(version: String, action: String, risk: String) throws {
        host.greeting["version"] = version
        host.reports = [report("n1")]
        let advice = try #require((host.look()["recovery"] as? [Object])?.first)
        #expect(advice.json("action")?.contains(action) == true && advice.json("risk")?.contains(risk) == true)
    }

    @Test func aRescueWaitsUntilNoServerKnowsALeader() {
        host.greeting["version"] = "2.15.0"
        host.reports = [report("n1")]
        #expect(commands(when: "quorum-lost", kind: "quorum").isEmpty)
    }

    @Test(arguments: [(2, 0), (1, 1)]) func lostServersAreRemovedAfterARescue(quorum: Int, removals: Int) {
        let meta = raft("n1", [peer("n2"), peer("n3")], ["quorum_needed": quorum])
        host.reports = [report("n1", data: ["meta_cluster": meta]), report("n2")]
        #expect(commands(when: "member-lost", kind: "quorum").count == removals)
    }

    @Test func aServerWhoseNameIsForgottenIsRemovedByItsID() {
        host.reports = [report("n1"), report("n2")]
        #expect(host.look()["forgetEach"] == nil)
        let id = ServerNames.id(of: "n3")
        let meta = raft("n1", [peer("n2"), ["name": "Server name unknown at this time (peerID: \(id))", "peer": id]])
        host.reports[0] = report("n1", data: ["meta_cluster": meta])
        #expect(host.look()["forgetEach"] as? [String: String] == ["n3": Advice.remove(server: id)])
        #expect(commands(when: "quorum-lost") == [Advice.remove(server: id)])
    }

    @Test func aServerWithAFullDiskIsNotOfferedForRemoval() {
        host.reports = [report("n1"), report("n2"), report("n3", data: ["disabled": true])]
        #expect(commands(when: "quorum-lost").isEmpty)
    }
}
