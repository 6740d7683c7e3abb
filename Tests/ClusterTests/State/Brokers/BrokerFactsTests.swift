import Placement
import SWIM
import Testing

@testable import Cluster

/// What brokers say about their nodes reaches the other members, and their plans.
@Suite struct BrokerFactsTests {
    @Test func theySurviveTheWire() throws {
        var attributes = NodeAttributes(tags: [.init(key: "a", value: "b")])
        attributes.facts = BrokerFacts(
            room: 1 << 60, rack: "eu-1", cluster: .max, tags: ["node:n1", "ssd"], unmoved: "stream ä")
        guard case .attributes(let read) = try StatePayload(.attributes, from: attributes.encoded()) else {
            throw WireError.badValue
        }
        #expect(read.facts == attributes.facts && read.tags == attributes.tags)
        #expect(BrokerFacts(tags: ["a,b"]).lesserLabels.isEmpty)
    }

    @Test(
        arguments: [
            ([(["r1"], "r1"), (["r2"], "r2"), ([], "r1"), (["x"], nil)], nil),
            ([(["eu", "r1"], "eu"), (["eu", "r2"], "eu")], nil),
            ([(["eu-a", "r1"], "-eu-a-r1")], nil),
            ([(["r1"], "r1"), (["r1"], "r2")], "n1 is in r1 by 'node.domain', but its broker is in rack r2"),
            (
                [(["eu", "r1"], "r1"), (["r1"], "r1")],
                "n1 is in r1 and n0 in eu/r1, but both brokers are in rack r1"
            ),
        ] as [([([String], String?)], String?)])
    func aDomainHasToNameTheBrokersRack(nodes: [([String], String?)], conflict: String?) {
        let found = RackConflict.first(
            among: nodes.enumerated().map { number, node in
                var attributes = NodeAttributes(domain: node.0)
                attributes.facts.rack = node.1
                return ("n\(number)", attributes)
            })
        #expect(found?.text == conflict.map { $0 + ", so rebalancing is off: fix or remove 'node.domain'" })
    }

    @Test func theGroupsWithTheFewestMembersAreNamedFirst() {
        func group(_ kind: String, _ name: String, _ members: [String]) -> WatchedGroup {
            WatchedGroup(
                .init(kind: kind, key: [name], name: name), leader: nil,
                members: members.map { Look.Member(name: $0, lag: 0) })
        }
        let many = (0..<500).map { group("consumer", "c\($0)", ["r1", "r2"]) }
        let watched = many + [group("queue", "far", ["r2"]), group("stream", "jour\nnal", ["r1"])]
        let text = UnmovedGroups(of: Look(.init(node: "r1"), groups: [], watched: watched), at: .init(nanoseconds: 0))
            .text
        #expect(text?.hasPrefix("stream journal, consumer c0, ") == true)
        #expect(text?.hasSuffix(" more") == true && text?.utf8.count ?? 0 <= BrokerFacts.longestText)
    }

    @Test func theConsumersOfAStreamThatHasMovedDoNotStayBehind() {
        let consumer = WatchedGroup(
            .init(kind: "consumer", key: ["jobs", "c"], name: "c"), leader: nil,
            members: [Look.Member(name: "r1", lag: 0)])
        var stream = Look.Group(
            PartitionID(topic: "jobs", index: 0), wants: 1, leader: "r2", members: [Look.Member(name: "r2", lag: 0)])
        stream.key = ["jobs"]
        let left = UnmovedGroups(
            of: Look(.init(node: "r1"), groups: [stream], watched: [consumer]), at: .init(nanoseconds: 0))
        #expect(left.text == nil && left.onlyCopies == "consumer c")
    }

    @Test func theLastReplicaOnAFailedDiskStaysKnown() {
        var bench = LedgerBench()
        var (shared, alone) = (
            LedgerBench.group(["r1": nil, "r2": 0], leader: "r2"),
            LedgerBench.group(["r1": nil], leader: nil, topic: "z")
        )
        (shared.failed, alone.failed) = (["r1"], ["r1"])
        #expect(bench.look([shared, alone])?.map(\.partition) == [alone.partition])
    }

    /// Kafka makes the second replica in its list the leader if the first one dies.
    @Test func theLeadersOfADeadBrokerDoNotAllGoToOneHeir() {
        var heirs: [String] = []
        for topic in 0..<40 {
            var bench = LedgerBench()
            var group = LedgerBench.group(["r1": 0, "r2": 0, "r4": nil], topic: "t\(topic)")
            group.voting = .none
            bench.look([group])
            var step = LedgerBench.step(.addLearner(.fixture(3)), goal: [1, 2])
            step.partition = group.partition
            guard case .change(let change)? = bench.turns([step]).first?.outcome else { continue }
            #expect(change.replicas.first == "r1" && change.replicas.sorted() == ["r1", "r2", "r3"])
            heirs.append(change.replicas[1])
        }
        #expect(heirs.count == 40 && (10...30).contains(heirs.count { $0 == "r2" }))
    }

    /// The broker may have run for long without an agent, and then no reported group names its node.
    @Test func aDrainIsNotDoneBeforeTheBrokerHasAnswered() {
        let harness = Harness(count: 3)
        harness.hasBrokers = false
        harness.start()
        harness.nodes[0].brain.polledBroker = PolledBroker(
            local: harness.nodes[0].id, memory: SavedBrokerState(), changeTimeout: .seconds(30))
        harness.run(for: .seconds(5))
        harness.command(.direct(.drain(node: "c", within: nil)), 0)
        #expect(harness.view(of: 0).directives.map(\.state) == [.active])
        harness.command(.brokerAbsent, 2)
        harness.run(for: .seconds(2))
        #expect(harness.view(of: 0).directives.map(\.state) == [.active])
        harness.command(.report([]), 2)
        harness.run(for: .seconds(2))
        #expect(harness.view(of: 0).directives.map(\.state) == [.done])
    }

    @Test func theViewChangesOnceTheBrokerForgetsANode() {
        let harness = Harness(count: 1, voters: ["a"])
        func changesView(_ input: AdapterInput) -> Bool {
            var effects = ClusterEffects()
            harness.nodes[0].brain.take(input, at: harness.now, into: &effects)
            return effects.viewChanged
        }
        var look = Look(.init(node: "1"), groups: [])
        look.rules.nodes = ["1", "3"]
        _ = changesView(.attach(SavedBrokerState(), changeTimeout: .seconds(30)))
        for _ in 0..<2 { _ = changesView(.look(look, beganAt: harness.now, clock: 1)) }
        #expect(!changesView(.look(look, beganAt: harness.now, clock: 1)))
        look.rules.nodes = ["1"]
        #expect(changesView(.look(look, beganAt: harness.now, clock: 1)))
    }

    @Test func aDrainThatDoesNotFitIsRefusedUnlessACapacityIsSet() throws {
        let harness = try ReplacementTests.settled(seed: 170)
        var rules = BrokerRules()
        rules.room = .init(capacity: 1_000, free: 100)
        for index in 0..<4 { harness.announce(rules, index) }
        harness.run(for: .seconds(3))
        let objection = harness.nodes[4].brain.obstacle(to: .drain(node: "e", within: nil), at: harness.now)
        #expect(objection?.text.contains("the other nodes have no capacity") == true, "\(objection?.text ?? "")")
        #expect(harness.view(of: 4).warnings.map(\.rule) == ["disk-full"])
        #expect(
            harness.view(of: 4).remedies(for: ClusterHealth(harness.view(of: 4))).map(\.host) == ["a", "b", "c", "d"])
        #expect(ClusterHealth(harness.view(of: 4)).isGreen)
        for index in 0..<4 {
            harness.nodes[index].brain.configuration.attributes.capacity = 1 << 40
            harness.announce(rules, index)
        }
        harness.run(for: .seconds(3))
        #expect(harness.nodes[4].brain.obstacle(to: .drain(node: "e", within: nil), at: harness.now) == nil)
    }
}
