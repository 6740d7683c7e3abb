import Testing

@testable import NATSAdapter

@Suite struct LookTests {
    let host = FakeHost()

    /// n1 leads a stream on n1, n2 and n3.
    private func lead(_ peers: [Object] = [peer("n2"), peer("n3")], end: Int = 7, others: Int = 7) {
        host.reports =
            [report("n1", [stream(raft("n1", peers), end: end)])]
            + ["n2", "n3"].map { report($0, [stream(raft("n1"), end: others)]) }
    }

    @Test func aPollDescribesTheServerAndItsStreams() {
        host.reports = [
            report("n1", [stream(raft("n1"), wants: 1, tags: ["SSD", "!old"])]), report("n2"), report("n3"),
        ]
        let look = host.look()
        #expect(look.json("cluster") == #""c""# && look.json("nodes") == #"["n1","n2","n3"]"#)
        #expect(look.json("tags") == #"["node:n1"]"# && look["alarms"] == nil && look["unseen"] == nil)
        #expect(look["cancels"] as? Bool == true && look["relays"] as? Bool == true && look.json("node") == #""n1""#)
        #expect(
            encode(host.stream)
                == #"{"bytes":70,"key":["APP","s"],"leader":"n1","members":{"n1":0},"requires":["ssd"],"wants":1,"written":0}"#
        )
    }

    @Test func anAgentBeforeContractNineIsToldToUpgrade() {
        let reason = host.ask(["do": "look", "contract": 8])["failed"] as? String
        #expect(reason?.hasSuffix("needs 9: upgrade the agent to 0.8.0 or later, and restart it") == true)
        #expect(host.requests.isEmpty)
    }

    @Test func aRestartBetweenTwoPollsChangesTheRun() {
        lead()
        #expect(host.look()["run"] as? String == "ID1")
        host.greeting["server_id"] = "ID2"
        for socket in host.sockets { socket.isClosed = true }
        #expect(host.look(fresh: false)["run"] as? String == "ID2")
    }

    /// The user has no tags and no user of the account, and n3 does not answer.
    @Test func anOverviewShowsAllServersAndAllConsumers() {
        host.files = ["users": "nats://sys:pw@h"]
        let limits: Object = ["config": ["max_storage": 900, "unique_tag": "az:"] as Object, "storage": 100]
        let held = stream(raft("n2"), wants: 1, consumers: [consumer("billing", raft("n2"))])
        host.reports = [report("n1", tags: []), report("n2", [held], tags: ["az:b"], data: limits)]
        let look = host.ask(["do": "look", "contract": 9, "overview": true])
        #expect(
            (look["overview"] as? Object)?.json("nodes")
                == #"{"n1":{"tags":[]},"n2":{"rack":"b","room":{"capacity":900,"free":800},"tags":["az:b"]}}"#)
        #expect(
            (look["watched"] as? [Object])?.map { $0.json("key") } == [#"["meta group"]"#, #"["APP","s","billing"]"#])
        #expect((look["unseen"] as? [String])?.map { $0.hasSuffix("unresponsive servers") } == [true])
        #expect(host.orders.isEmpty)
    }

    @Test func theFirstPollOfABusyStreamShowsNoLag() {
        var end = 7
        host.onRequest = { _ in
            end += 1
            lead(end: end, others: end - 1)
        }
        #expect(host.stream.json("members") == #"{"n1":0,"n2":0,"n3":0}"#)
    }

    @Test func aLookThatMissesTheLeaderMakesNoEmptyReplicaComplete() {
        host.reports = [report("n1", [stream(raft("n2"), end: 0)]), report("n2"), report("n3")]
        _ = host.look()
        host.reports[1] = report("n2", [stream(raft("n2", [peer("n1")]), end: 7)])
        #expect(host.stream.json("members") == #"{"n1":7,"n2":0}"#)
    }

    @Test(arguments: [("2.10.27", 3, "3"), ("2.12.1", 2, nil), ("2.15.1", 3, nil)])
    func aFormerMemberThatRaftStillCountsRaisesWhatAGroupNeeds(version: String, quorum: Int, needs: String?) {
        func group(_ id: String) -> Object { raft("n1", [peer("n2"), peer("n3")], ["raft_group": id]) }
        host.greeting["version"] = version
        lead()
        host.reports[0] = report("n1", [stream(group("S"), consumers: [consumer("billing", group("C"))])])
        host.answers["$SYS.REQ.SERVER.ID1.RAFTZ"] = [
            ["data": ["APP": ["S": ["quorum_needed": quorum], "C": ["quorum_needed": quorum]]]]
        ]
        #expect(host.stream.json("needs") == needs && host.watched.last?.json("needs") == needs)
        host.answers = [:]
        #expect(host.stream.json("needs") == needs)
    }

    @Test func quorumSizesAreUnseenOnceTheServerHasNotReportedThemForTooLong() {
        host.greeting["version"] = "2.12.1"
        lead()
        host.reports[0] = report("n1", [stream(raft("n1", [peer("n2"), peer("n3")], ["raft_group": "S"]))])
        let answer: Object = ["data": ["APP": ["S": ["quorum_needed": 2]]]]
        for (seconds, answers, isUnseen) in [
            (0, [answer], false), (140, [], false), (10, [], true), (60, [answer], false),
        ] {
            host.now += .seconds(seconds)
            host.answers["$SYS.REQ.SERVER.ID1.RAFTZ"] = answers
            #expect((host.look(fresh: false).json("unseen")?.contains("RAFTZ") ?? false) == isUnseen)
        }
    }

    @Test func aFreshPollUsesNoEarlierQuorumSizes() {
        host.greeting["version"] = "2.12.1"
        lead()
        host.reports[0] = report("n1", [stream(raft("n1", [peer("n2"), peer("n3")], ["raft_group": "S"]))])
        host.answers["$SYS.REQ.SERVER.ID1.RAFTZ"] = [["data": ["APP": ["S": ["quorum_needed": 2]]]]]
        #expect(host.look()["unseen"] == nil)
        host.answers = [:]
        #expect(host.look().json("unseen")?.contains("RAFTZ") == true)
    }

    /// The members' lags when n1, n2 and n3 do not hold so many of 100 messages.
    private func lags(absent: [Int], retention: String = "limits", after pause: Duration = .seconds(2)) -> String? {
        host.now += pause
        host.reports = zip(["n1", "n2", "n3"], absent).map { name, absent in
            let cluster = raft("n1", name == "n1" ? [peer("n2"), peer("n3")] : [])
            return report(name, [stream(cluster, end: 100, absent: absent, retention: retention)])
        }
        return host.stream.json("members")
    }

    @Test(arguments: [
        ([0, 0, 90], #"{"n1":0,"n2":0,"n3":90}"#, ["n3"]), ([95, 95, 5], #"{"n1":90,"n2":90,"n3":0}"#, ["n2"]),
    ])
    func aReplicaThatBeginsInTheMiddleIsBehindAndIsReplaced(absent: [Int], expected: String, failed: [String]) {
        _ = lags(absent: absent)
        #expect(lags(absent: absent) == expected && host.stream["failed"] as? [String] == failed)
    }

    @Test func aNewReplicaThatLacksMessagesIsBehindAtOnceAndFailedOnlyAtTheNextLook() {
        lead(end: 7, others: 0)
        _ = host.look()
        host.reports = [
            report("n1", [stream(raft("n1", [peer("n2")]))]), report("n2", [stream(raft("n1"), absent: 5)]),
        ]
        host.now += .seconds(2)
        let first = host.stream
        host.now += .seconds(2)
        #expect(first.json("members") == #"{"n1":0,"n2":5}"# && first["failed"] == nil)
        #expect(host.stream.json("failed") == #"["n2"]"#)
    }

    @Test func messagesThatAreJustBeingRemovedPutNoReplicaBehind() {
        for absent in [[10, 10, 10], [20, 23, 21], [30, 28, 35]] {
            #expect(lags(absent: absent) == #"{"n1":0,"n2":0,"n3":0}"#)
        }
        // The timer of n1 fires a moment later.
        for _ in 0..<3 { #expect(lags(absent: [35, 40, 40], after: .milliseconds(300)) == #"{"n1":0,"n2":0,"n3":0}"#) }
        for _ in 0..<2 { #expect(lags(absent: [50, 50, 40], retention: "interest") == #"{"n1":0,"n2":0,"n3":0}"#) }
    }

    @Test(arguments: [
        ("2026-03-01T11:00:00.5Z", nil), ("2026-03-01T11:59:00.3Z", ["n2"]), ("2026-03-01T11:59:30Z", ["n2"]),
    ])
    func aReplicaThatExpiresMessagesLateFailsNoOther(oldest: String, failed: [String]?) {
        host.reports = zip(["n1", "n2", "n3"], [5, 5, 0]).map { name, absent in
            var copy = stream(raft("n1", name == "n1" ? [peer("n2"), peer("n3")] : []))
            copy["config"] = ["num_replicas": 3, "retention": "limits", "max_age": 60_000_000_000] as Object
            copy["state"] =
                ["last_seq": 7, "messages": 7 - absent, "first_ts": absent == 0 ? oldest : "2026-03-01T11:59:50Z"]
                as Object
            return report(name, [copy], data: ["now": "2026-03-01T12:00:00.123456789Z"])
        }
        _ = host.look()
        host.now += .seconds(2)
        #expect(host.stream["failed"] as? [String] == failed)
    }

    @Test func aServerThatTakesNoStreamsLacksATagThatAllRequire() {
        lead()
        host.reports[2] = report("n3", tags: ["node:n3", "!jetstream"])
        #expect(host.look().json("tags") == #"["node:n1","not !jetstream"]"#)
        #expect(host.stream.json("requires") == #"["not !jetstream"]"#)
        host.greeting["server_name"] = "n3"
        host.sockets.last?.isClosed = true
        #expect(host.look().json("tags") == #"["!jetstream","node:n3"]"#)
    }

    @Test func aServerThatIsAddedAgainIsNotSilentSinceItLeft() {
        lead([peer("n2")])
        _ = host.look()
        lead([peer("n2"), peer("n3", current: false, active: 60_000_000_000)])
        #expect(host.stream.json("members") == #"{"n1":0,"n2":0,"n3":7}"#)
        host.now += .seconds(10)
        #expect(host.stream.json("members") == #"{"n1":0,"n2":0,"n3":null}"#)
    }

    @Test(arguments: [(7, true, "7"), (0, true, "1"), (7, false, "null")])
    func aNewReplicaIsBehindIfItsServerAnswers(end: Int, answers: Bool, lag: String) {
        let cluster = raft("n1", [peer("n2", current: false, active: 0)])
        host.reports = [report("n1", [stream(cluster, end: end, wants: 1)])] + (answers ? [report("n2")] : [])
        #expect(host.stream.json("members") == #"{"n1":0,"n2":\#(lag)}"#)
    }

    @Test(arguments: [(false, "null"), (true, "7")])
    func aNewMemberIsNotReachedIfItsServerCreatesNoReplicaWithinAMinute(creates: Bool, lag: String) {
        let cluster = raft("n1", [peer("n2", current: false, active: creates ? 1000 : 0)])
        host.reports = [
            report("n1", [stream(cluster, wants: 1)]), report("n2", creates ? [stream(raft("n1"), end: 0)] : []),
        ]
        _ = host.look()
        host.now += .seconds(50)
        #expect(host.stream.json("members") == #"{"n1":0,"n2":7}"#)
        host.now += .seconds(10)
        #expect(host.stream.json("members") == #"{"n1":0,"n2":\#(lag)}"#)
    }

    @Test(arguments: [(3, 30), (7, nil)])
    func aReplicaThatIsBehindReportsItsSize(end: Int, stored: Int?) {
        host.reports = [
            report("n1", [stream(raft("n2"), end: end, bytes: 30)]), report("n2", [stream(raft("n2", [peer("n1")]))]),
        ]
        #expect((host.look()["groups"] as? [Object])?.first?["stored"] as? Int == stored)
    }

    @Test(arguments: [(3, 3), (7, nil)])
    func aReplicaThatIsBehindReportsItsPosition(end: Int, position: Int?) {
        host.reports = [
            report("n1", [stream(raft("n2"), end: end, bytes: 30)]), report("n2", [stream(raft("n2", [peer("n1")]))]),
        ]
        #expect((host.look()["groups"] as? [Object])?.first?["position"] as? Int == position)
    }

    @Test func aMemberIsNotReachedIfItsServerOrItsReplicaIsSilent() {
        lead([peer("n2"), peer("n3", current: false, active: 10_000_000_000)])
        #expect(host.stream.json("members") == #"{"n1":0,"n2":0,"n3":null}"#)
        lead()
        host.reports.removeLast(2)
        #expect(
            host.stream.json("members") == #"{"n1":null,"n2":null,"n3":null}"# && host.stream.json("leader") == "null")
    }

    @Test(arguments: ["n1", "n3"]) func theLeaderWithFollowersOutranksAFormerOne(former: String) {
        let silent = ["n1", "n2", "n3"].filter { $0 != former }.map { peer($0, current: false, active: 11_000_000_000) }
        host.reports = ["n1", "n2", "n3"].map { name in
            report(name, [stream(name == former ? raft(name, silent) : raft("n2", [peer("n1"), peer("n3")]))])
        }
        #expect(host.stream.json("leader") == #""n2""#)
    }

    @Test func aForgottenNameComesFromTheAgentAndIsNotGuessed() {
        lead([
            peer("n2"),
            ["name": "Server name unknown at this time (peerID: 44jzkV9D)", "peer": ServerNames.id(of: "n47")],
        ])
        #expect(host.stream.json("members")?.contains("n47") == false)
        let groups = host.ask(["do": "look", "contract": 9, "known": ["n47"]])["groups"] as? [Object]
        #expect(groups?.first?.json("members") == #"{"n1":0,"n2":0,"n47":null}"#)
        #expect(ServerNames.id(of: "n2") == "44jzkV9D")
    }

    @Test func twoSpellingsOfANameAreTwoStreams() {
        host.reports = [report("n1", ["\u{E4}", "a\u{308}"].map { stream(raft("n1"), name: $0, wants: 1) })]
        #expect((host.look()["groups"] as? [Object])?.count == 2)
    }

    @Test func aServerWithoutJetStreamIsDrainedUnlessItHasReplicas() {
        host.reports = [report("n1", data: ["disabled": true]), report("n2")]
        #expect(host.look().json("drained") == "true")
        host.reports[1] = report("n2", [stream(raft("n2", [peer("n1")]))])
        #expect(host.look().json("failed")?.contains("JetStream is disabled on n1, which has replicas") == true)
    }

    @Test func aMemberOfTheMetaGroupWithoutJetStreamHasAnAlarm() {
        func led(_ peers: [Object]) -> Object {
            report("n2", data: ["meta_cluster": raft("n2", peers, ["cluster_size": 2])])
        }
        host.reports = [report("n1", data: ["disabled": true]), led([peer("n3")])]
        #expect(host.look()["alarms"] == nil)
        host.reports[1] = led([peer("n1", current: false)])
        #expect(host.look().json("alarms") == #"["JetStream is off"]"#)
    }

    @Test func anOverloadedServerIsLeftAloneForAWhile() {
        #expect(host.look()["failed"] != nil)
        lead()
        let asked = host.requests.count
        #expect(host.look()["failed"] != nil && host.requests.count == asked)
        host.now += .seconds(5)
        #expect(host.look()["groups"] != nil && host.sockets.count == 1)
    }

    @Test func aConnectionThatHasEndedIsOpenedAgain() {
        lead()
        _ = host.look()
        host.sockets[0].isClosed = true
        #expect(host.look()["groups"] != nil && host.sockets.count == 2)
    }

    @Test func aLargeListingIsKeptWhileTheSameServersAnswer() {
        var large = stream(raft("n1"), wants: 1)
        large["padding"] = String(repeating: "x", count: 500_000)
        host.reports = [report("n1", [large]), report("n2"), report("n3")]
        _ = host.look(fresh: false)
        host.now += .seconds(2)
        host.disk = Room(capacity: 9, free: 1)
        host.reports[0] = report("n1", [large], data: ["config": ["store_dir": "/d"]])
        #expect(host.look(fresh: false).json("room") == #"{"capacity":9,"free":1}"# && host.listings == 1)
        _ = host.look(fresh: true)
        #expect(host.listings == 2)
        host.reports.removeLast()
        _ = host.look(fresh: false)
        #expect(host.listings == 3)
        host.now += .seconds(3)
        _ = host.look(fresh: false)
        #expect(host.listings == 4)
    }

    @Test func evenTheLargestListingExpiresAfterTenSeconds() {
        var large = stream(raft("n1"), wants: 1)
        large["padding"] = String(repeating: "x", count: 2_500_000)
        host.reports = [report("n1", [large]), report("n2"), report("n3")]
        for (seconds, listings) in [(0, 1), (9, 1), (1, 2)] {
            host.now += .seconds(seconds)
            _ = host.look(fresh: false)
            #expect(host.listings == listings)
        }
    }

    @Test(arguments: [(30, false), (0, true)])
    func theAnswerThatNoStreamIsOfflineExpires(seconds: Int, fresh: Bool) {
        host.reports = [report("n1"), report("n2")]
        host.answers["$JS.API.STREAM.NAMES"] = [["streams": [String](), "total": 0] as Object]
        _ = host.look()
        host.answers["$JS.API.STREAM.NAMES"] = [["streams": ["lost"], "total": 1] as Object]
        #expect((host.look(fresh: false)["watched"] as? [Object])?.count == 1)
        host.now += .seconds(seconds)
        #expect((host.look(fresh: fresh)["watched"] as? [Object])?.last?.json("key") == #"["APP","lost"]"#)
    }

    // MARK: - Rules

    @Test(arguments: [(500, true, "100,\"free\":70"), (100, true, "1000,\"free\":100"), (20, false, "100,\"free\":70")])
    func roomIsTheTighterOfTheLimitAndTheDisk(free: UInt64, isLocal: Bool, room: String) {
        (host.disk, host.isLocal) = (Room(capacity: 1000, free: free), isLocal)
        host.reports = [
            report("n1", data: ["storage": 30, "config": ["max_storage": 100, "store_dir": "/d"] as Object])
        ]
        #expect(host.look().json("room") == "{\"capacity\":\(room)}")
    }

    @Test(arguments: [("Rack:", #""a""#), ("node:", nil), ("zone:", nil)])
    func theRackFollowsTheUniqueTag(prefix: String, rack: String?) {
        host.reports = [report("n1", tags: ["node:n1", "rack:a"], data: ["config": ["unique_tag": prefix]])]
        #expect(host.look().json("rack") == rack)
    }

    @Test func aMissingTagAndAnAccountWithoutAUserAreNamed() {
        host.reports = [report("n1", [stream(raft("n1"))], account: "B", tags: ["node:n2"])]
        #expect(host.look().json("alarms") == #"["missing tag node:n1"]"#)
        #expect(host.look().json("unseen") == #"["account B, which has no user"]"#)
    }

    @Test func atMostTwentyUnseenThingsAreNamed() {
        let accounts: [Object] = (10..<40).map { ["id": "A\($0)", "stream_detail": [stream(raft("n1"))]] }
        host.reports = [report("n1", data: ["account_details": accounts])]
        let unseen = host.look()["unseen"] as? [String]
        #expect(unseen?.count == 20 && unseen?.last == "11 more accounts without a user")
    }

    @Test func theMetaGroupKeepsItsMembersWithoutALeader() {
        host.reports = [report("n1"), report("n2")]
        #expect(host.watched.first?.json("members") == #"{"n1":0,"n2":0,"n3":null}"#)
        host.reports = [report("n1", data: ["meta_cluster": ["cluster_size": 3]])]
        #expect(host.watched.first?.json("members") == #"{"n1":null,"n2":null,"n3":null}"#)
        #expect(host.watched.first?.json("leader") == "null" && host.look()["nodes"] == nil)
    }

    @Test func aTransferOfTheMetaLeadershipIsNoLostQuorum() {
        lead()
        _ = host.look()
        let began = host.now
        host.onRequest = { _ in
            let followed = raft(host.now == began ? nil : "n2")
            host.reports =
                [report("n2", data: ["meta_cluster": raft("n2", [peer("n1"), peer("n3")])])]
                + ["n1", "n3"].map { report($0, data: ["meta_cluster": followed]) }
        }
        #expect(host.watched.first?.json("members") == #"{"n1":0,"n2":0,"n3":0}"#)
    }

    @Test func consumersOfThisServerAreWatchedAsTheirLeadersSeeThem() {
        let busy = raft("n2", [peer("n1"), peer("n3", current: false, lag: 900)])
        let own = [
            consumer("busy", raft("n2")), consumer("lonely", raft("n1")),
            consumer("brief", raft("n1"), isDurable: false),
        ]
        host.reports = [
            report("n1", [stream(raft("n1"), consumers: own)]),
            report("n2", [stream(raft("n1"), consumers: [consumer("busy", busy), consumer("elsewhere", raft("n2"))])]),
            report("n3", [stream(raft("n1"), consumers: [consumer("busy", raft("n2"))])]),
        ]
        #expect(
            host.watched.dropFirst().map(encode) == [
                #"{"handsOver":true,"key":["APP","s","busy"],"kind":"consumer","leader":"n2","members":{"n1":0,"n2":0,"n3":900},"relayed":true}"#,
                #"{"key":["APP","s","elsewhere"],"kind":"consumer","leader":"n2","members":{"n2":0},"relayed":true}"#,
                #"{"key":["APP","s","lonely"],"kind":"consumer","leader":"n1","members":{"n1":0},"relayed":true}"#,
            ])
    }

    @Test func tooManyConsumersAreNotListed() {
        host.reports = [report("n1", data: ["consumers": 20_000]), report("n2", data: ["consumers": 10_001])]
        #expect(host.look().json("unseen")?.contains("the consumers") == true)
        #expect(!host.requests.contains { $0.body.contains("consumer") })
    }
}
