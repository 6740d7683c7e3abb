import Testing

@testable import NATSAdapter

/// The stream is on n1, n2 and n3. The meta group knows the consumers `lone`, `brief` and `shared`; n3 has the first two.
@Suite struct OfflineConsumerTests {
    let host: FakeHost = FakeHost()
    static let (move, remove, info) = (ChangeTests.move, ChangeTests.remove, "$JS.API.STREAM.INFO.s")
    static let (names, list) = ("$JS.API.CONSUMER.NAMES.s", "$JS.API.CONSUMER.LIST.s")

    init() {
        host.greeting["version"] = "2.15.1"
        let desired: Object = ["origin": ["replicas": 3], "replicas": ["n1", "n2", "n4"].map { peer($0) }]
        host.answers = [Self.move: [["cluster": raft("n1", [], ["desired": desired])]], Self.remove: [[:]]]
        know(["brief", "lone", "shared"])
        run()
    }

    private func know(_ consumers: [String]) {
        host.answers[Self.info] = [["state": ["consumer_count": consumers.count]]]
        host.answers[Self.names] = [["total": consumers.count, "limit": 1024, "consumers": consumers]]
    }

    /// - Parameter third: the consumers of n3; nil if it is down.
    private func run(third: [Object]? = nil, isOffline: Bool = false, more: [Object] = [], version: String = "2.15.1") {
        var n3 = third == nil ? peer("n3", current: false, active: 60_000_000_000) : peer("n3")
        n3["offline"] = isOffline
        let shared = [consumer("shared", raft("n1", [peer("n2"), n3]))] + more
        let meta: Object = ["meta_cluster": raft("n1", [peer("n2"), n3, peer("n4")])]
        host.reports = [
            report("n1", [stream(raft("n1", [peer("n2"), n3]), consumers: shared)], version: version, data: meta),
            report("n2", [stream(raft("n1"), consumers: shared)]), report("n4", version: version),
        ]
        if let third { host.reports.append(report("n3", [stream(raft("n1"), consumers: shared + third)])) }
    }

    /// The watched groups that are only on n3, and have no leader.
    private var offline: [String] {
        host.watched.filter { $0.json("members") == #"{"n3":null}"# }
            .map { "\($0["kind"] as? String ?? "") \(($0["key"] as? [String] ?? []).joined(separator: "/"))" }
    }

    /// The refusal, or else the requests that change the stream.
    private func repair(acceptsLoss: Bool? = nil) -> String {
        var request: Object = [
            "do": "change", "key": ["APP", "s"], "next": ["add": "n4"], "now": ["n1", "n2", "n3"],
            "replicas": ["n1", "n2", "n4"], "replacedIsDead": true,
        ]
        request["acceptsLoss"] = acceptsLoss
        host.requests = []
        let refusal = host.ask(request)["refused"] as? String
        let orders = host.requests.filter { $0.body != "{}" }.compactMap {
            [Self.move: "move", Self.remove: "remove"][$0.subject]
        }
        return ([refusal].compactMap(\.self) + orders).joined(separator: " ")
    }

    private func markOffline(lone isDurable: Bool = true) {
        run(isOffline: true)
        let cluster = raft(nil, [peer("n3", current: false, active: 0)])
        let lone: Object = ["name": "", "cluster": cluster, "config": isDurable ? ["durable_name": "lone"] : [:]]
        let all = [lone, consumer("", cluster, isDurable: false), consumer("shared", raft("n1"))]
        host.answers[Self.list] = [["total": 3, "limit": 256, "consumers": all, "missing": ["brief", "lone"]]]
    }

    @Test func anAdapterThatStartsAfterTheCrashFindsThem() {
        #expect(offline == ["consumer APP/s/brief", "consumer APP/s/lone"])
        markOffline()
        host.now += .seconds(5)
        #expect(offline == ["consumer APP/s/lone"])
    }

    @Test func anEphemeralConsumerThatWasSeenIsLeftOut() {
        let own = [consumer("brief", raft("n3"), isDurable: false), consumer("lone", raft("n3"))]
        run(third: own)
        #expect(offline.isEmpty)
        run()
        #expect(offline == ["consumer APP/s/lone"])
        run(third: own)
        #expect(offline.isEmpty)
    }

    @Test func consumersAreUnknownWithoutAUser() {
        host.files["users"] = "nats://sys:pw@h"
        #expect(offline == ["unseen consumer APP/s/*"])
        #expect(repair(acceptsLoss: false).hasSuffix("whether n3 has a consumer's only replica"))
        #expect(repair(acceptsLoss: true) == "move")
    }

    @Test func consumersAreUnknownWithoutAnAnswer() {
        host.answers[Self.names] = nil
        #expect(offline == ["unseen consumer APP/s/*"])
        #expect(repair(acceptsLoss: false).isEmpty)
    }

    @Test(arguments: [true, false]) func aUserThatMayNotListThemCountsThem(isComplete: Bool) {
        host.forbidden = [Self.names]
        if isComplete { know(["shared"]) }
        #expect(offline == (isComplete ? [] : ["unseen consumer APP/s/*"]))
        #expect(repair(acceptsLoss: false).contains("would erase") == !isComplete)
    }

    @Test func aMovingConsumerIsOnlyOnItsSource() {
        var moving = consumer("lone", raft(nil, [peer("n3", current: false, active: 0)]))
        moving["config"] = ["durable_name": "lone", "num_replicas": 1] as Object
        know(["lone", "shared"])
        run(more: [moving])
        #expect(offline == ["consumer APP/s/lone"])
        #expect(host.watched.count { $0.json("key") == #"["APP","s","lone"]"# } == 1)
        #expect(repair(acceptsLoss: false).hasSuffix("(lone): start n3"))
    }

    @Test func aRepairIsRefusedUnlessTheLossIsAccepted() {
        #expect(repair() == "removing n3 would erase the position of a consumer (brief): start n3")
        markOffline()
        #expect(repair(acceptsLoss: false).hasSuffix("(lone): start n3"))
        #expect(repair(acceptsLoss: true) == "remove")
    }

    @Test func ephemeralConsumersBlockNoRepair() {
        #expect(repair(acceptsLoss: false) == "remove", "the agent's poll has cleared them")
        markOffline(lone: false)
        #expect(repair() == "remove")
    }

    @Test func aRunningServerHandsItsConsumersOver() {
        know(["lone", "shared"])
        run(third: [consumer("lone", raft("n3"))])
        #expect(repair(acceptsLoss: false) == "move")
    }

    @Test(arguments: [["drop": "n3"], ["cancel": true]] as [[String: any Sendable]])
    func aMoveKeepsADeadMemberWithAConsumer(next: [String: any Sendable]) {
        let (members, isSource) = (["n1", "n2", "n3", "n4"], next["drop"] != nil)
        let becomes = isSource ? ["n1", "n2", "n4"] : ["n1", "n2", "n3"]
        let desired: Object = ["origin": ["replicas": 3], "replicas": becomes.map { peer($0) }]
        let cluster = raft("n1", members.dropFirst().map { peer($0) }, ["desired": desired])
        host.reports = ["n1", "n2", "n4"].map { report($0, [stream($0 == "n1" ? cluster : raft("n1"))]) }
        let answer = host.ask([
            "do": "change", "key": ["APP", "s"], "next": next, "now": members, "becomes": becomes,
            "replicas": ["n1", "n2", "n4"],
        ])
        #expect(encode(answer).contains("removing n3 would erase"))
        #expect(!host.orders.contains { $0.contains("REMOVE") || $0.contains("CANCEL") })
    }

    @Test(arguments: [("2.14.5", true, true), ("2.14.5", false, false), ("2.15.1", true, false)])
    func before215ARemovalAlsoResetsConsumersOnRunningServers(version: String, hasEphemeral: Bool, waits: Bool) {
        let brief = hasEphemeral ? [consumer("brief", raft("n3"), isDurable: false)] : []
        let kept = [consumer("kept", raft("n1"))]
        know(["kept", "shared"] + (hasEphemeral ? ["brief"] : []))
        run(third: brief, more: kept, version: version)
        #expect(offline.isEmpty)
        run(more: kept, version: version)
        #expect(offline == (waits ? ["unreplicated consumer APP/s/kept"] : []))
        #expect(repair(acceptsLoss: false).hasSuffix("(kept): start n3") == waits)
    }

    @Test(arguments: [
        ("2.12.0", "all", 0, true), ("2.12.0", "new", 0, false),
        ("2.12.0", "new", 20, true),
        ("2.14.0", "new", 0, true),
    ])
    func anOldServerGetsNoConsumerThatItCouldReset(version: String, policy: String, delivered: Int, moves: Bool) {
        var lone = consumer("lone", raft("n3"))
        lone["config"] = ["durable_name": "lone", "deliver_policy": policy]
        lone["delivered"] = ["consumer_seq": delivered]
        run(third: [lone], version: version)
        let answer = host.ask([
            "do": "change", "key": ["APP", "s"], "next": ["add": "n4"], "now": ["n1", "n2", "n3"],
            "replicas": ["n1", "n2", "n4"],
        ])
        #expect(encode(answer).contains("consumer lone could skip messages") == !moves)
        #expect(host.orders.contains { $0.hasPrefix(Self.move) } == moves)
    }

    @Test func theCheckWarnsOfAUserThatMayNotListThem() {
        host.forbidden = ["$JS.API.CONSUMER.NAMES.muster-check-w"]
        let answer = host.ask(["do": "check", "contract": 9])
        #expect(answer.json("warnings")?.contains("CONSUMER.NAMES.*") == true)
        #expect(answer.json("problems")?.contains("CONSUMER.NAMES") == false)
    }
}
