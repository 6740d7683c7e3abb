import Testing

@testable import NATSAdapter

@Suite struct LimitTests {
    let host = FakeHost()

    /// A look at one stream on n1, in an account with these figures.
    private func look(_ settings: Object = [:], account: Object, server: Object = [:]) -> (Object, limits: [String]) {
        var copy = stream(raft("n1"))
        copy["config"] = settings.merging(["num_replicas": 3]) { $1 }
        let details = account.merging(["id": "APP", "stream_detail": [copy]]) { $1 }
        host.reports = [report("n1", data: server.merging(["account_details": [details]]) { $1 })]
        let look = host.look()
        let limits = (look["limits"] as? [Object] ?? []).map { limit in
            ["name", "node", "free", "capacity"].compactMap(limit.json).joined(separator: " ")
        }
        return ((look["groups"] as? [Object])?.first ?? [:], limits)
    }

    @Test func anAccountKeepsATwentiethForWrites() {
        let (group, limits) = look(account: ["reserved_storage": 1000, "storage": 800])
        #expect(limits == [#""max_file of the account APP" 150 1000"#])
        #expect(group["limits"] as? [String] == ["max_file of the account APP"])
    }

    @Test(arguments: [("2.14.6", false), ("2.14.7", true), ("2.15.0", true)])
    func removingAServerIsRecommendedOnlyIfThatFreesQuota(version: String, isRecommended: Bool) {
        host.greeting["version"] = version
        let details: Object = [
            "id": "APP", "reserved_storage": 1000, "stream_detail": [stream(raft("n1", [peer("n2"), peer("n3")]))],
        ]
        host.reports = [report("n1", data: ["account_details": [details]]), report("n2")]
        let look = host.look()
        #expect(look.json("limits")?.contains("peer-remove n3") == isRecommended)
        let repairs = (look["recovery"] as? [Object] ?? []).filter { $0["when"] as? String == "member-lost" }
        #expect(repairs.map(encode).joined().contains("peer-remove") == isRecommended)
        #expect(look.json("recovery")?.contains("nats stream rm {2} --force") == true)
    }

    @Test func anAccountWithoutLimitsHasNone() {
        let (group, limits) = look(account: ["reserved_storage": UInt64.max, "reserved_memory": UInt64.max])
        #expect(limits.isEmpty && group["limits"] == nil && host.orders.isEmpty)
    }

    @Test func aTiersLimitCountsForEachReplica() {
        host.answers["$JS.API.INFO"] = [
            ["tiers": ["R3": ["storage": 2000, "limits": ["max_storage": 1000]] as Object]]
        ]
        let (_, limits) = look(account: ["reserved_storage": 0, "reserved_memory": 0])
        #expect(limits == [#""max_file for R3 of the account APP" 850 3000"#])
    }

    @Test func aFreshPollAsksForTheTiersAgain() {
        for (used, free) in [(2000, 850), (2500, 350)] {
            host.answers["$JS.API.INFO"] = [
                ["tiers": ["R3": ["storage": used, "limits": ["max_storage": 1000]] as Object]]
            ]
            let (_, limits) = look(account: ["reserved_storage": 0, "reserved_memory": 0])
            #expect(limits == [#""max_file for R3 of the account APP" \#(free) 3000"#])
        }
    }

    @Test func noCopyFitsIntoATierWhoseAccountHasNotAnsweredForAMinute() {
        let answer: Object = ["tiers": ["R3": ["storage": 2000, "limits": ["max_storage": 1000]] as Object]]
        for (seconds, answers, free) in [(0, [answer], 850), (30, [], 850), (30, [], 0), (5, [answer], 850)] {
            host.now += .seconds(seconds)
            host.answers["$JS.API.INFO"] = answers
            let (_, limits) = look(account: ["reserved_storage": 0, "reserved_memory": 0])
            #expect(limits == [#""max_file for R3 of the account APP" \#(free) 3000"#])
        }
    }

    @Test(arguments: [("file", #""max_file_store" "n1" 100 1000"#), ("memory", #""max_memory_store" "n1" 30 50"#)])
    func aServerCountsWhatItReservesOrHolds(storage: String, limit: String) {
        let server: Object = [
            "config": ["max_storage": 1000, "max_memory": 50], "storage": 5, "reserved_storage": 900, "memory": 20,
            "reserved_memory": 10,
        ]
        let (group, limits) = look(["max_bytes": 300, "storage": storage], account: [:], server: server)
        #expect(limits == [limit] && group["reserves"] as? Int == 300)
    }
}
