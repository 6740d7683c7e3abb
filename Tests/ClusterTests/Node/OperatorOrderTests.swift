import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// Refusals and formats of the orders whose courses the scenarios test.
@Suite struct OperatorOrderTests {
    private func give(_ order: OperatorOrder, _ harness: Harness, through index: Int = 3) -> String? {
        harness.order(index) { $0.accept(order, at: $1, into: &$2) }?.rule
    }

    /// `muster voters set` tries again after this refusal, and after no other one.
    @Test func aVoterThatHasJustJoinedIsNotCalledDead() throws {
        let harness = Harness(topics: ReplacementTests.topics, seed: 301)
        harness.start()
        var newcomer: String?
        try #require(
            harness.run(atMost: .seconds(5)) {
                newcomer = harness.view(of: 3).members.first { $0.attributes == nil }?.member.name
                return newcomer != nil
            })
        #expect(give(.voters([try #require(newcomer)]), harness) == "voter-joining")
    }

    @Test(.long) func votersThatCannotWorkAreRefused() throws {
        let harness = try ReplacementTests.settled(seed: 301)
        #expect(give(.voters(["a", "b"]), harness) == "bad-voters")
        #expect(give(.voters(["a", "a", "b"]), harness) == "bad-voters")
        #expect(give(.voters(["a", "b", "x"]), harness) == "unknown-node")
        harness.crash(4)
        harness.run(for: .seconds(20))
        #expect(give(.voters(["a", "b", "e"]), harness) == "voter-not-alive")
        #expect(harness.view(of: 0).nextVoters == nil)
        for index in [0, 1] { harness.crash(index) }
        harness.run(for: .seconds(40))
        #expect(give(.voters(["d"]), harness) == "no-quorum")
        #expect(give(.voters(["d"], isForced: true), harness) == nil)
        #expect(
            harness.run(atMost: .seconds(20)) { harness.view(of: 2).coordination.coordinator == harness.nodes[3].id })
    }

    @Test func aMemberBefore080IsReported() throws {
        let harness = try ReplacementTests.settled(seed: 306)
        func warnings(whileSpeaking version: Int) -> [String] {
            harness.nodes[4].brain.describeItself(at: harness.now) { $0.protocolVersion = version }
            harness.run(for: .seconds(3))
            return harness.view(of: 0).warnings.filter { $0.rule == "older-release" }.map(\.text)
        }
        let text =
            "e runs a release before 0.8.0, which drops this agent's reports and operations: upgrade Muster there now, "
            + "or stop the agent until you do"
        #expect(warnings(whileSpeaking: 1) == [text])
        #expect(warnings(whileSpeaking: 9) == [text])
        #expect(warnings(whileSpeaking: 10) == [])
    }

    @Test func whatOnlyTheBrokerCanDoIsRefusedWithItsCommand() {
        let harness = Harness { _, configuration in
            configuration.brokerTopics = BrokerTopics(
                ownsReplicas: true, create: "make {topic} {partitions}x{replicas}")
        }
        let wish = TopicDeclaration(name: "APP/my orders", partitions: 4, replicationFactor: 2)
        let refusal = harness.nodes[0].brain.objection(ofBrokerTo: wish)
        #expect(refusal?.text == "only the broker can create APP/my orders; run: make 'my orders' 4x2")
    }

    @Test(.long) func aVoterIsNeededOnceAnotherOneIsMissing() throws {
        let harness = try ReplacementTests.settled(seed: 302)
        let whole = VoterStanding(harness.view(of: 3))
        #expect(whole.spare == 1 && !whole.needs("a"))
        harness.crash(1)
        harness.run(for: .seconds(20))
        let standing = VoterStanding(harness.view(of: 3))
        #expect(standing.spare == 0 && standing.needs("a") && !standing.needs("b") && !standing.needs("d"))
        #expect(standing.command(without: ["a"]) == "muster voters set c d e")
    }

    @Test func severalDrainsAreTakenWholeOrNotAtAll() throws {
        let harness = try ReplacementTests.settled(seed: 303)
        func drains(_ names: String...) -> OperatorOrder { .directives(names.map { .drain(node: $0, within: nil) }) }
        #expect(give(drains("e", "x"), harness) == "unknown-node")
        #expect(give(drains("a", "b", "c", "d", "e"), harness) == "nowhere-to-go")
        #expect(
            harness.nodes[3].brain.trial(of: .order(drains("c", "d", "e")), at: harness.now).preflight.obstacle?.rule
                == .nowhereToGo)
        #expect(harness.view(of: 3).directives.isEmpty)
        #expect(give(drains("d", "e"), harness) == nil)
        #expect(harness.view(of: 3).directives.count == 2)
    }

    @Test(.long) func fewerReplicasNeedTheFlag() throws {
        let harness = try ReplacementTests.settled(seed: 304)
        #expect(give(.resize(Resize(pattern: "*", replicas: 2, mayLower: false)), harness) == "lowers-replicas")
        #expect(give(.resize(Resize(pattern: "*", replicas: 6, mayLower: false)), harness) == "few-nodes")
        #expect(give(.resize(Resize(pattern: "none*", replicas: 2, mayLower: true)), harness) == "unknown-topic")
        #expect(give(.resize(Resize(pattern: "*", replicas: 2, mayLower: true)), harness) == nil)
        harness.run(for: .seconds(3))
        #expect(harness.view(of: 0).partitions.allSatisfy { $0.replicationFactor == 2 })
    }

    @Test func aRollIsRefusedBesideAnotherOneAndDuringAPause() throws {
        let harness = try ReplacementTests.settled(seed: 305)
        func turn(_ token: UInt64) -> OperatorOrder {
            .roll(Roll(token: token, list: 0, nodes: ["e"], accepted: []))
        }
        #expect(give(turn(1), harness) == nil)
        #expect(give(turn(2), harness) == "roll-under-way")
        #expect(
            give(.endRoll(token: 2, isFinished: true), harness) == nil && harness.view(of: 3).rollStage == .handingOver)
        #expect(give(.endRoll(token: 1, isFinished: false), harness) == nil && harness.view(of: 3).rollStage == .over)
        harness.command(.direct(.pause), 3)
        #expect(give(turn(2), harness) == "paused")
    }

    @Test(arguments: [
        DirectiveEntry.Content.roll(Roll(token: 3, list: 7, nodes: ["a"], accepted: [.acceptDataLoss, .acceptUnseen])),
        .disk(DiskOrder(DiskName(node: "a", path: "/d1"), isDrain: true, acceptsStalls: true)),
    ])
    func acceptedRisksAreSaved(content: DirectiveEntry.Content) {
        let now = Instant(nanoseconds: 0)
        let record = DirectiveEntry(content, stamp: 3, author: MemberID(high: 1, low: 2), elapsed: 0, asOf: now)
        let bytes = RunningTimes(directives: [record], observations: []).bytes(at: now)
        #expect(record.firstVersion == ProtocolVersion.acceptance)
        #expect(RunningTimes(restored: bytes).directives.map(\.content) == [content])
    }

    @Test(arguments: [
        DirectiveEntry.Content.voters(["a", "b", "c"]),
        .roll(Roll(token: .max, list: 7, nodes: ["a"], accepted: [.acceptStalls])),
        .failback(Failback(node: "a", page: 2, marks: [0, 9, .max])), .resize(Resize(pattern: "o*", replicas: 3)),
        .rivalry(PartitionID(topic: "o", index: 4)),
    ])
    func ordersAndVotersAreSavedWholeOrNotAtAll(content: DirectiveEntry.Content) {
        let now = Instant(nanoseconds: 0)
        let record = DirectiveEntry(content, stamp: 3, author: MemberID(high: 1, low: 2), elapsed: 0, asOf: now)
        let list = VoterList(["a", "b", "c"]).step(towards: ["d"]).written(in: 4)
        let saved = RunningTimes(directives: [record], voters: list, observations: [])
        let bytes = saved.bytes(at: now)
        let restored = RunningTimes(restored: bytes)
        #expect(restored.directives.map(\.content) == [content] && restored.voters == list)
        for length in 0..<bytes.count {
            let cut = RunningTimes(restored: Array(bytes.prefix(length)))
            #expect(cut.voters == nil && cut.directives.allSatisfy { $0.content == content })
        }
    }
}
