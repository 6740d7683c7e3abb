import Testing

@testable import NATSAdapter

/// The stream is on n1, n2 and n3, of which n3 is dead. The plan wants n4.
@Suite struct PeerRemovalTests {
    let host = FakeHost()
    static let (move, remove, info) = (ChangeTests.move, ChangeTests.remove, "$JS.API.STREAM.INFO.s")

    init() {
        host.greeting["version"] = "2.15.1"
        host.answers = [Self.move: [[:]], Self.remove: [[:]], Self.info: [["state": ["consumer_count": 0]]]]
        run()
    }

    /// Each of the four servers has a zone of its own.
    private func run(fifth: Object? = nil, peers more: [Object] = [], third: Object? = nil, leader: String = "2.15.1") {
        let peers = [peer("n2"), third ?? peer("n3", current: false, active: 60_000_000_000), peer("n4")] + more
        host.reports =
            [1, 2, 4].map { number in
                report(
                    "n\(number)", tags: ["node:n\(number)", "az:\(number)"], version: number == 1 ? leader : "2.15.1",
                    data: ["meta_cluster": raft("n1", number == 1 ? peers : []), "config": ["unique_tag": "az:"]])
            } + [fifth].compactMap(\.self)
    }

    /// The subjects of the requests that change the stream.
    private func repair(isDead: Bool = true) -> [String] {
        let answer = host.ask([
            "do": "change", "key": ["APP", "s"], "next": ["add": "n4"], "now": ["n1", "n2", "n3"],
            "replicas": ["n1", "n2", "n4"], "replacedIsDead": isDead, "acceptsLoss": isDead,
        ])
        #expect(answer.isEmpty)
        return host.requests.filter { $0.body != "{}" }.map(\.subject).filter([Self.move, Self.remove].contains)
    }

    @Test func theOnlyFreeServerNeedsNoMove() {
        #expect(repair() == [Self.remove])
        #expect(host.orders.last == Self.remove + #" {"peer":"n3"}"#)
    }

    @Test func aDrainMoves() { #expect(repair(isDead: false) == [Self.move]) }

    @Test func aServerThatNATSStillHearsIsMoved() {
        run(third: peer("n3"))
        #expect(repair() == [Self.move])
    }

    @Test func aFormerMetaLeaderNeedsNoMove() {
        run(third: peer("n3", current: false, active: 0))
        let began = host.now
        #expect(repair() == [Self.remove])
        #expect(host.now == began)
    }

    @Test func anOlderMetaLeaderMoves() {
        run(leader: "2.14.5")
        #expect(repair() == [Self.move])
    }

    @Test func aStreamWithConsumersNeedsNoMoveEither() {
        host.answers[Self.info] = [["state": ["consumer_count": 1]]]
        #expect(repair() == [Self.remove])
    }

    /// NATS could also choose n5, and responds to a move as 2.15 does.
    private func offerChoice(third: Object = peer("n3", current: false, active: 60_000_000_000)) {
        run(fifth: report("n5", tags: ["az:5"]), peers: [peer("n5")])
        let desired: Object = ["origin": ["replicas": 3], "replicas": ["n1", "n2", "n4"].map { peer($0) }]
        host.answers[Self.move] = [["cluster": raft("n1", [peer("n2"), third], ["desired": desired])]]
    }

    @Test func theDeadServerIsRemovedAsSoonAsTheMoveHasBegun() {
        offerChoice()
        #expect(repair() == [Self.move, Self.remove])
        #expect(host.orders.last == Self.remove + #" {"peer":"n3"}"#)
    }

    @Test func aLiveServerStaysUntilTheMoveEnds() {
        offerChoice(third: peer("n3"))
        #expect(repair() == [Self.move])
        offerChoice()
        host.requests = []
        #expect(repair(isDead: false) == [Self.move])
    }

    @Test func theRemovalIsRepeatedWhileNATSIsUnavailable() {
        offerChoice()
        host.onRequest = { [unowned host] _ in
            let isFirst = host.orders.count { $0.hasPrefix(Self.remove) } == 1
            host.answers[Self.remove] = [isFirst ? ["error": ["err_code": 10008]] : [:]]
        }
        #expect(repair() == [Self.move, Self.remove, Self.remove])
    }

    @Test(arguments: [(2, false), (3, true)])
    func before215OnlyAConsumerOnTheDeadServerAloneRulesOutAMove(consumers: Int, removes: Bool) {
        host.greeting["version"] = "2.14.5"
        let shared = consumer("shared", raft("n1", [peer("n2"), peer("n3")]))
        let ephemeral = consumer("ephemeral", raft("n2"), isDurable: false)
        host.reports = [
            report("n1", [stream(raft("n1"), consumers: [shared])]),
            report("n2", [stream(raft("n1"), consumers: [shared, ephemeral])]), report("n4"),
        ]
        host.answers[Self.info] = [["state": ["consumer_count": consumers]]]
        #expect(repair() == [removes ? Self.remove : Self.move])
        let meta = raft("n1", [peer("n2"), peer("n3"), peer("n5", current: false, active: 60_000_000_000)])
        host.reports[0] = report("n1", [stream(raft("n1"), consumers: [shared])], data: ["meta_cluster": meta])
        host.requests = []
        #expect(repair() == [Self.move], "NATS could choose the dead n5")
    }

    @Test(arguments: [true, false]) func aRepairIsNotCancelledBackToTheRemovedServer(isTargetLost: Bool) {
        let members = ["n1", "n2", "n4"]
        let desired: Object = ["origin": ["replicas": 3], "replicas": members.map { peer($0) }]
        host.reports =
            [report("n1", [stream(raft("n1", [peer("n2"), peer("n4")], ["desired": desired]))]), report("n2")]
            + (isTargetLost ? [] : [report("n4")])
        let answer = host.ask([
            "do": "change", "key": ["APP", "s"], "next": ["cancel": true], "now": members, "becomes": members,
            "acceptsLoss": true,
        ])
        #expect(answer.isEmpty && host.orders == (isTargetLost ? [Self.remove + #" {"peer":"n4"}"#] : []))
    }

    @Test(arguments: [0, 1]) func withoutThePermissionOnlyAStreamWithoutConsumersIsRepaired(consumers: Int) {
        offerChoice()
        host.forbidden = [Self.remove]
        host.answers[Self.info] = [["state": ["consumer_count": consumers]]]
        let answer = host.ask([
            "do": "change", "key": ["APP", "s"], "next": ["add": "n4"], "now": ["n1", "n2", "n3"],
            "replicas": ["n1", "n2", "n4"], "replacedIsDead": true, "acceptsLoss": true,
        ])
        #expect(encode(answer).contains("allow the user of APP") == (consumers > 0))
        #expect(host.orders.contains { $0.hasPrefix(Self.move) } == (consumers == 0))
    }

    @Test func anAccountWithoutAUserMoves() {
        host.files["users"] = "nats://sys:pw@h"
        #expect(repair() == [Self.move])
    }

    @Test func aServerThatIsOfflineCouldBeChosen() {
        run(peers: [peer("n5", current: false, active: 60_000_000_000)])
        #expect(repair() == [Self.move])
    }

    @Test(arguments: [
        (["az:5"], [], "c", true), (["az:4"], [], "c", true), (["az:1"], ["!AZ:9"], "c", true),
        (["az:5", "ssd"], ["SSD"], "c", true), (["az:1"], [], "c", false), (["az:5"], ["ssd"], "c", false),
        (["az:5", "old"], ["!old"], "c", false), (["az:5", "!jetstream"], [], "c", false), (["az:5"], [], "far", false),
    ])
    func aFifthServerMattersIfNATSCouldChooseIt(tags: [String], placement: [String], cluster: String, matters: Bool) {
        run(
            fifth: report("n5", tags: tags, cluster: cluster, data: ["config": ["unique_tag": "az:"]]),
            peers: [peer("n5")])
        host.answers[Self.info] = [["config": ["placement": ["tags": placement]], "state": ["consumer_count": 0]]]
        #expect(repair() == [matters ? Self.move : Self.remove])
    }

    @Test(arguments: [(10075, true), (10040, false)]) func aRefusedRemovalIsTriedAsAMove(code: Int, moves: Bool) {
        host.answers[Self.remove] = [["error": ["err_code": code]]]
        #expect(repair() == [Self.remove] + (moves ? [Self.move] : []))
    }
}
