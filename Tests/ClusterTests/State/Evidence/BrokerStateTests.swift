import Placement
import SWIM
import Testing

@testable import Cluster

@Suite struct BrokerStateTests {
    private let harness = Harness(topics: [TopicDeclaration(name: "t", partitions: 6, replicationFactor: 3)])

    init() throws {
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.coordinator != nil && harness.isConverged })
        harness.run(for: .seconds(3))
    }

    private func state(of name: String, at index: Int) -> MemberView.BrokerState? {
        harness.view(of: index).members.first { $0.member.name == name }?.brokerState
    }

    private func tell(_ input: AdapterInput, _ index: Int) {
        _ = harness.order(index) { node, now, effects in
            node.take(input, at: now, into: &effects)
            return nil
        }
    }

    @Test func aStopReachesEveryMemberAtOnceAndFailsHealth() {
        #expect(state(of: "e", at: 0) == .up)
        var rules = BrokerRules()
        rules.isStopped = true
        harness.announce(rules, 4)
        harness.run(for: .milliseconds(50))
        #expect((0..<5).allSatisfy { state(of: "e", at: $0) == .down })
        #expect(ClusterHealth(harness.view(of: 0)).faults.map(\.reason.rule) == ["broker-down"])
        harness.announce(BrokerRules(), 4)
        harness.run(for: .seconds(1))
        #expect(state(of: "e", at: 0) == .up)
    }

    /// An earlier poll may show a replica that a drain has moved since.
    @Test func onlyAPollAfterTheQuestionShowsUnknownReplicas() {
        for (index, name) in [(4, "r5"), (0, "r1")] {
            harness.crashBroker(index)
            tell(.attach(SavedBrokerState(), changeTimeout: .seconds(30)), index)
            let groups = index == 0 ? [LedgerBench.group(["r5": 0], leader: "r5")] : []
            tell(.look(Look(.init(node: name), groups: groups), beganAt: harness.now, clock: 1), index)
            harness.run(for: .seconds(1))
        }
        func unreported(askedAt: Instant) -> Int {
            harness.nodes[0].brain.stopAnswer(for: harness.nodes[4].id, askedAt: askedAt, at: harness.now).unreported
        }
        #expect(unreported(askedAt: harness.now) == 0)
        #expect(unreported(askedAt: harness.now.earlier(by: .seconds(2))) == 1)
    }

    @Test func aFailedPollIsNoProofAndAnEarlierPollNoReturn() {
        let look = Look(.init(node: "5"), groups: [])
        harness.crashBroker(4)
        tell(.attach(SavedBrokerState(), changeTimeout: .seconds(30)), 4)
        tell(.look(look, beganAt: harness.now, clock: 1), 4)
        tell(.look(nil, beganAt: harness.now, clock: 1), 4)
        #expect(state(of: "e", at: 4) == .unknown)
        let beganAt = harness.now
        harness.run(for: .milliseconds(10))
        tell(.stopped, 4)
        tell(.look(look, beganAt: beganAt, clock: 2), 4)
        #expect(state(of: "e", at: 4) == .down)
        tell(.look(look, beganAt: harness.now, clock: 3), 4)
        #expect(state(of: "e", at: 4) == .up)
    }

    @Test(
        arguments: [
            (.init(state: .up), .init(source: .nobody), 60),
            (.init(state: .up), .init(source: .nobody, isAgentDead: true), 3),
            (.init(state: .up), .init(state: .down, source: .peers), 0), (.init(state: .up), .init(source: .agent), 0),
            (.init(state: .down, source: .proof), .init(state: .up, source: .peers), 15),
            (.init(state: .down, source: .proof), .init(state: .up), 0),
        ] as [(BrokerFinding, BrokerFinding, UInt64)])
    func aStateOutlastsItsAgentForALimitedTime(former: BrokerFinding, new: BrokerFinding, seconds: UInt64) {
        var (watch, id, start) = (BrokerStateWatch(), MemberID(high: 1, low: 1), Instant(nanoseconds: 0))
        watch.update([(id, former)], ClusterConfiguration(), at: start)
        let change = (0...100).first { watch.update([(id, new)], ClusterConfiguration(), at: start + .seconds($0)) }
        #expect(change == seconds && watch[id] == new.state && watch.deadline == nil)
    }

    /// These brokers create no topic that was declared later.
    @Test func aNewTopicIsNoFaultUntilItIsLate() throws {
        let topic = TopicDeclaration(name: "u", partitions: 3, replicationFactor: 2)
        try #require(harness.order(0) { $0.declare([topic], at: $1, into: &$2) } == nil)
        #expect(harness.view(of: 0).creating.count == 3)
        for _ in 0..<50 {
            #expect(ClusterHealth(harness.view(of: 0)).faults == [])
            harness.run(for: .milliseconds(200))
        }
        harness.run(for: .seconds(22))
        #expect(ClusterHealth(harness.view(of: 0)).faults.contains { $0.reason.rule == "no-leader" })
    }

    @Test func aDeadMemberWithoutBrokerOrVoteIsMissedOnlyForAWhile() throws {
        let harness = Harness { _, configuration in configuration.attributes.isBrokerless = true }
        harness.hasBrokers = false
        harness.start()
        harness.run(for: .seconds(20))
        harness.crash(2)
        harness.crash(4)
        func missing() -> [String] { ClusterHealth(harness.view(of: 0)).missing.map(\.name) }
        try #require(harness.run(atMost: .seconds(10)) { missing() == ["c", "e"] })
        harness.run(for: .seconds(20))
        #expect(missing() == ["c"])
    }
}
