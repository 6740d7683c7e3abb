import Testing

@testable import NATSAdapter

@Suite struct ChangeTests {
    let host = FakeHost()
    static let move = "$JS.API.ACCOUNT.STREAM.MOVE.APP.s"
    static let remove = "$JS.API.STREAM.PEER.REMOVE.s"

    private func change(_ next: Object, now: [String], to goal: [String], _ more: Object = [:]) -> String {
        encode(
            host.ask(
                more.merging(["do": "change", "key": ["APP", "s"], "next": next, "now": now, "replicas": goal]) { $1 }))
    }

    private func add() -> String { change(["add": "n2"], now: ["n1"], to: ["n2"]) }

    @Test func changesForWhichNoTimeIsLeftAreDeferred() {
        host.reports = [report("n1"), report("n2")]
        host.answers[Self.move] = [[:]]
        host.onRequest = { [unowned host] in if $0 == Self.move { host.now += .seconds(3) } }
        let change: Object = ["key": ["APP", "s"], "next": ["add": "n2"], "now": ["n1"], "replicas": ["n2"]]
        let response = host.ask(["do": "changes", "contract": 9, "changes": Array(repeating: change, count: 4)])
        #expect((response["answers"] as? [Object])?.map(\.keys.first) == [nil, nil, nil, "deferred"])
        #expect(host.orders.count == 3)
    }

    @Test func aMoveNamesBothServersAndPassesOnARefusal() {
        host.reports = [report("n1"), report("n22"), report("n2")]
        host.answers[Self.move] = [["error": ["description": "no\n room"]]]
        #expect(add() == #"{"refused":"no room"}"#)
        #expect(host.orders == [Self.move + #" {"server":"n1","tags":["node:n2"]}"#])
    }

    @Test(arguments: [("2.9.10", true), ("2.10.27", true), ("2.11.0", false)])
    func nothingMovesWhileAnyServerIsOld(version: String, isOld: Bool) {
        let reason = "NATS \(version) can lose messages in a move; upgrade to 2.11 or later"
        host.reports = [report("n1"), report("n2"), report("n3", version: version)]
        host.answers = [Self.move: [[:]], "$JS.API.STREAM.INFO.s": [["cluster": ["leader": "n3"]]]]
        let answer = isOld ? encode(["refused": reason]) : "{}"
        #expect(add() == answer && change(["lead": "n3"], now: [], to: []) == answer)
        #expect(host.orders.isEmpty == isOld)
        for overview in [false, true] {
            let look = { host.ask(["do": "look", "contract": $0 as Int, "overview": overview]) }
            #expect(look(10)["unsafeMoves"] as? String == (isOld ? reason : nil))
            #expect(look(9)["unsafeMoves"] == nil && look(9)["groups"] != nil)
        }
    }

    @Test(arguments: [
        ("n1", ["n4", "n3", "n5"], true), ("n2", ["n3", "n4", "n5"], false), ("n1", ["n4", "n2", "n3"], false),
        ("n1", ["n3", "n2", "n4"], true),
    ])
    func aReplacedLeaderStepsDownFirstIfThatSavesAnElection(going: String, goal: [String], handsOver: Bool) {
        let (info, stepDown) = ("$JS.API.STREAM.INFO.s", "$JS.API.STREAM.LEADER.STEPDOWN.s")
        host.greeting["version"] = "2.11.0"
        host.reports = [
            report("n1", [stream(raft("n1", [peer("n2"), peer("n3")]))]), report("n4"),
            report("n2", [stream(raft("n1"))]), report("n3", [stream(raft("n1"))]),
        ]
        host.answers = [info: [["cluster": ["leader": "n1"]]], stepDown: [[:]], Self.move: [[:]]]
        host.onRequest = { [unowned host] in
            if $0 == stepDown { host.answers[info] = [["cluster": ["leader": "n3"]]] }
        }
        let answer = change(["add": "n4"], now: ["n1", "n2", "n3"], to: goal, ["replaces": going, "leader": goal[0]])
        #expect(answer == "{}")
        #expect(
            host.orders.filter { !$0.hasPrefix(info) }
                == (handsOver ? [stepDown + #" {"placement":{"preferred":"n3"}}"#] : [])
                + [Self.move + #" {"server":"\#(going)","tags":["node:n4"]}"#])
    }

    @Test(arguments: [false, true]) func aMoveIsRefusedIfItsTargetFailsDuringTheElection(isFull: Bool) {
        let (info, stepDown) = ("$JS.API.STREAM.INFO.s", "$JS.API.STREAM.LEADER.STEPDOWN.s")
        host.reports = [report("n1"), report("n4")]
        host.answers = [info: [["cluster": ["leader": "n1"]]], stepDown: [[:]], Self.move: [[:]]]
        host.onRequest = { [unowned host] in
            guard $0 == stepDown else { return }
            host.answers[info] = [["cluster": ["leader": "n2"]]]
            host.reports = isFull ? [report("n4", data: ["disabled": true])] : []
        }
        let answer = change(["add": "n4"], now: ["n1", "n2", "n3"], to: ["n2", "n3", "n4"], ["leader": "n2"])
        #expect(answer == encode(["refused": isFull ? "JetStream is disabled on n4" : "n4 is not responding to n1"]))
        #expect(!host.orders.contains { $0.hasPrefix(Self.move) })
    }

    @Test func aRebuildInPlaceIsRefusedWithAdvice() {
        let members = ["n1", "n2", "n3"]
        #expect(change(["drop": "n3"], now: members, to: members).contains("restart n3") && host.orders.isEmpty)
    }

    @Test func aServersBareNameServesAsItsTag() {
        host.reports = [report("n1"), report("n2", tags: ["n2"])]
        host.answers[Self.move] = [[:]]
        #expect(add() == "{}")
        #expect(host.orders == [Self.move + #" {"server":"n1","tags":["n2"]}"#])
    }

    @Test func nothingMovesToAServerThatIsSilentOrLacksItsTag() {
        host.reports = [report("n1"), report("n22")]
        #expect(add() == #"{"refused":"n2 is not responding to n1"}"#)
        host.reports = [report("n1"), report("n2", tags: [])]
        #expect(add() == #"{"refused":"n2 lacks the tag node:n2"}"#)
        #expect(host.orders.isEmpty)
    }

    @Test(arguments: [("SSD", "{}"), ("!old", "{}"), ("nvme", "n2 lacks the tag nvme"), ("!ssd", "n2 has the tag ssd")])
    func aForgottenServerIsRemovedOnlyIfTheTargetFits(tag: String, answer: String) {
        host.reports = [report("n1"), report("n2", tags: ["node:n2", "ssd"])]
        host.answers = [
            Self.move: [["error": ["err_code": 10044]]], Self.remove: [[:]],
            "$JS.API.STREAM.INFO.s": [["config": ["placement": ["tags": [tag]]], "state": ["consumer_count": 0]]],
        ]
        #expect(add().contains(answer))
        #expect(host.orders.contains(Self.remove + #" {"peer":"n1"}"#) == (answer == "{}"))
    }

    @Test func anAccountThatIsNotLoadedIsAskedFirst() {
        host.reports = [report("n1"), report("n2")]
        host.answers = [Self.move: [["error": ["err_code": 10039]]], "$JS.API.STREAM.INFO.s": [[:]]]
        host.greeting["version"] = "2.12.2"
        host.onRequest = { [unowned host] in if $0.contains("INFO") { host.answers[Self.move] = [[:]] } }
        #expect(add() == "{}")
    }

    /// A stream on n1, n2 and n4 is being moved from n4 to n3.
    private func moving(isOldAlive: Bool = false, copied: Int = 7, isAnnounced: Bool = true, version: String = "2.14.5")
    {
        let desired: Object = ["origin": ["replicas": 3], "replicas": ["n1", "n2", "n3"].map { peer($0) }]
        let cluster = raft("n1", ["n2", "n3", "n4"].map { peer($0) }, isAnnounced ? ["desired": desired] : [:])
        host.reports =
            (isOldAlive ? [report("n4", [stream(raft("n1"))])] : []) + [
                report("n1", [stream(cluster)], version: version), report("n2", [stream(raft("n1"))]),
                report("n3", [stream(raft("n1"), end: copied)]),
            ]
    }

    private func drop() -> String {
        change(["drop": "n4"], now: ["n1", "n2", "n3", "n4"], to: ["n1", "n2", "n3"], ["acceptsLoss": true])
    }

    @Test(arguments: [true, false]) func aMoveThatWaitsForADeadServerIsEnded(isAnnounced: Bool) {
        moving(isAnnounced: isAnnounced)
        _ = host.look()
        host.sockets[0].deliver(Self.move, ["server": "n4"])
        #expect(host.stream.json("becomes") == #"["n1","n2","n3"]"#)
        host.now += .seconds(5)
        #expect(host.stream["becomes"] == nil)
        host.answers[Self.remove] = [["error": ["err_code": 10075, "description": "peer remap failed"] as Object]]
        #expect(drop() == "{}" && host.orders == [Self.remove + #" {"peer":"n4"}"#])
    }

    @Test(arguments: [(true, 7), (false, 6)])
    func aMoveIsLeftToNATSWhileTheOldServerLivesOrTheCopyRuns(isOldAlive: Bool, copied: Int) {
        moving(isOldAlive: isOldAlive, copied: copied)
        _ = host.look()
        host.now += .seconds(60)
        #expect(host.stream["becomes"] != nil)
        #expect(drop() == "{}" && host.orders.isEmpty)
    }

    @Test func since215ADeadSourceIsRemovedDuringTheCopy() {
        moving(copied: 6, version: "2.15.1")
        host.answers[Self.remove] = [[:]]
        #expect(drop() == "{}" && host.orders == [Self.remove + #" {"peer":"n4"}"#])
    }

    /// The agent then asks for another server in its place.
    @Test func aReceiverThatHasReplacedItsSourceIsNotJustDropped() {
        host.reports = [report("n1", [stream(raft("n1", [peer("n2"), peer("n3")]))]), report("n2"), report("n3")]
        #expect(change(["drop": "n3"], now: ["n1", "n2", "n3"], to: ["n1", "n2"]).contains("num_replicas"))
        #expect(host.orders.isEmpty)
    }

    @Test func theServerThatReplacesARemovedPeerIsAMemberAtOnce() {
        let desired: Object = ["replicas": ["n1", "n2", "n3"].map { peer($0) }]
        host.reports = [
            report("n1", [stream(raft("n1", [peer("n2")], ["desired": desired]))]), report("n2", [stream(raft("n1"))]),
            report("n3"),
        ]
        #expect(host.stream.json("members") == #"{"n1":0,"n2":0,"n3":7}"# && host.stream["becomes"] == nil)
    }

    @Test func onlyAUserOfTheAccountCanEndAMove() {
        host.files["users"] = "nats://sys:pw@h"
        moving()
        #expect(drop().contains("users has no user for the account APP"))
    }

    @Test func onlyTheMoveThatTheAgentHasSeenIsCancelled() {
        moving(copied: 0)
        let (all, subject) = (["n1", "n2", "n3", "n4"], "$JS.API.ACCOUNT.STREAM.CANCEL_MOVE.APP.s")
        host.answers[subject] = [["error": ["description": "stream move not in progress"]]]
        #expect(change(["cancel": true], now: ["n1", "n2", "n4"], to: []).contains("its replicas are on"))
        #expect(change(["cancel": true], now: all, to: [], ["becomes": ["n1", "n3", "n4"]]).contains("being moved to"))
        #expect(host.orders.isEmpty)
        for next in [["cancel": true], ["drop": "n3"]] as [Object] {
            #expect(change(next, now: all, to: ["n1", "n2", "n4"], ["becomes": ["n3", "n2", "n1"]]) == "{}")
        }
        #expect(host.orders == [subject + " {}", subject + " {}"])
    }

    @Test func aLeaderStepsDownOnceAndForTheNamedServer() {
        let wish = #"{"placement":{"preferred":"n2"}}"#
        host.reports = [report("n1"), report("n2")]
        host.answers = [
            "$JS.API.STREAM.INFO.s": [["cluster": ["leader": "n1"]]], "$JS.API.STREAM.LEADER.STEPDOWN.s": [[:]],
        ]
        #expect(change(["lead": "n2"], now: [], to: []) == #"{"refused":"NATS did not elect n2"}"#)
        #expect(host.orders.filter { $0.contains("STEPDOWN") } == ["$JS.API.STREAM.LEADER.STEPDOWN.s \(wish)"])
    }

    @Test func onlyConsumersThatThisServerFollowsAreTakenOver() {
        host.greeting["version"] = "2.11.0"
        let consumers = [consumer("led", raft("n1", [peer("n2")])), consumer("followed", raft("n2"))]
        host.reports = [report("n1", [stream(raft("n1"), consumers: consumers)])]
        #expect(host.look()["takesOver"] as? Bool == true)
        host.requests = []
        let groups: [Object] = ["led", "followed", "gone"].map { ["kind": "consumer", "key": ["APP", "s", $0]] }
        _ = host.ask(["do": "take-over", "groups": groups])
        #expect(host.orders == [#"$JS.API.CONSUMER.LEADER.STEPDOWN.s.followed {"placement":{"preferred":"n1"}}"#])
    }

    @Test func onlyWhatThisServerLeadsIsHandedOver() {
        let consumers = [
            consumer("mute", raft("n1", [peer("n2")])), consumer("led", raft("n1", [peer("n2")])),
            consumer("followed", raft("n2", [peer("n3")])), consumer("lonely", raft("n1")),
        ]
        host.reports = [report("n1", [stream(raft("n1"), consumers: consumers)])]
        let prefix = "$JS.API.CONSUMER.LEADER.STEPDOWN.s."
        host.answers = [prefix + "led": [[:]], Subject.metaStepDown: [[:]]]
        let groups: [Object] =
            [["kind": "quorum", "key": ["meta group"]]]
            + ["mute", "led", "followed", "lonely", "gone"].map { ["kind": "consumer", "key": ["APP", "s", $0]] }
        let answers = host.ask(["do": "hand-over", "groups": groups])["answers"] as? [Object]
        #expect(answers?.map { $0.keys.joined() } == ["", "failed", "", "", "refused", ""])
        #expect(host.orders == [prefix + "mute {}", prefix + "led {}", Subject.metaStepDown + " {}"])
    }
}
