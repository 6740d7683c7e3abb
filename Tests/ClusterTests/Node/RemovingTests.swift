import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// An operator removes a node that will not return.
@Suite struct RemovingTests {
    private func state(of name: String, at harness: Harness, _ index: Int) -> MemberState? {
        harness.view(of: index).members.first { $0.member.name == name }?.member.state
    }

    @Test(.long) func othersGetItsReplicasAtOnceAndNobodyMissesIt() throws {
        let harness = try ReplacementTests.settled(seed: 140) { $1.recoverAfter = .seconds(3600) }
        let id = harness.nodes[4].id
        let isNamed = { harness.brokers.groups.contains { $0.committed!.voters.contains(id) } }
        harness.crash(4)
        #expect(harness.run(atMost: .seconds(30)) { (0..<4).allSatisfy { state(of: "e", at: harness, $0) == .dead } })
        harness.run(for: .seconds(20))
        #expect(isNamed())
        #expect(harness.remove("e", through: 3) == nil)
        // The member is listed for as long as a group names it, and then by no node.
        #expect(state(of: "e", at: harness, 3) == .left)
        #expect(harness.run(atMost: .seconds(60)) { !isNamed() })
        #expect(harness.run(atMost: .seconds(10)) { (0..<4).allSatisfy { state(of: "e", at: harness, $0) == nil } })
        #expect(harness.remove("e", through: 0)?.rule == "unknown-node")
        // The removal was a mistake: if the node returns, it is a member like any other.
        harness.restart(4)
        #expect(harness.run(atMost: .seconds(20)) { (0..<5).allSatisfy { state(of: "e", at: harness, $0) == .alive } })
    }

    /// A partition is not created again while its data may come back. After its last member is removed, an operator can
    /// create it again.
    @Test(arguments: [false, true])
    func aTopicBeginsAnew(isStopped: Bool) throws {
        let topics = [TopicDeclaration(name: "t", partitions: 6, replicationFactor: 1)]
        let harness = Harness(topics: topics, seed: 141) { _, configuration in configuration.recoverAfter = .seconds(3)
        }
        harness.start()
        let isCreated = { harness.brokers.groups.allSatisfy { $0.committed != nil } }
        try #require(harness.run(atMost: .seconds(60)) { isCreated() })
        harness.run(for: .seconds(5))
        if isStopped { harness.stopAgent(2) }
        harness.crash(2)
        harness.run(for: .seconds(20))
        let lost = harness.brokers.groups.filter { $0.committed!.voters == [harness.nodes[2].id] }.map(\.partition)
        #expect(!lost.isEmpty)
        func refused(_ rule: String) -> [PartitionID] {
            harness.view(of: 0).plan?.refused.filter { $0.reason.rule == rule }.map(\.partition) ?? []
        }
        func declareAnew() {
            for index in [0, 1, 3, 4] { harness.reconfigure(index) { $0.topics = [] } }
            harness.run(for: .seconds(3))
            for index in [0, 1, 3, 4] { harness.reconfigure(index) { $0.topics = topics } }
            harness.run(for: .seconds(5))
        }
        func isBegun() -> Bool {
            // Their first creation is shown until there is another plan.
            harness.view(of: 0).plan?.moves.contains {
                lost.contains($0.move.partition) && $0.move.leaderBefore == nil && $0.state != .done
            } ?? false
        }
        #expect(refused("no-live-replica") == lost)
        declareAnew()
        #expect(refused("no-live-replica") == lost && !isBegun())
        #expect(harness.remove("c", through: 4) == nil)
        harness.run(for: .seconds(5))
        #expect(refused("no-live-replica") == lost && !isBegun())
        declareAnew()
        #expect(isBegun() && refused("no-live-replica").isEmpty && refused("replicas-lost").isEmpty)
    }

    /// The removal may be known before the operator's confirmation of the loss.
    @Test func whoWasRemovedDoesNotRestart() {
        let now = Instant(nanoseconds: .seconds(100))
        let situation = Situation(ClusterConfiguration(), at: now)
        var entry = Roster.Entry(
            id: .fixture(4), name: "d", state: .left, since: now, attributes: NodeAttributes(), hasReported: true)
        #expect(situation.isRestarting(entry))
        entry.isRemoved = true
        #expect(!situation.isRestarting(entry))
    }

    @Test func whoIsAliveStays() throws {
        let harness = Harness(count: 4, seed: 9)
        harness.start()
        #expect(harness.run(atMost: .seconds(30)) { harness.nodes[0].brain.membership.presentCount == 4 })
        #expect(harness.remove("b", through: 0)?.rule == "node-alive")
        #expect(harness.remove("a", through: 0, isForced: true)?.text.contains("muster leave") == true)
        #expect(harness.remove("x", through: 0)?.rule == "unknown-node")
        #expect(state(of: "b", at: harness, 0) == .alive)
        // A forced removal drops it everywhere, and the node refutes that.
        #expect(harness.remove("b", through: 0, isForced: true) == nil)
        #expect(state(of: "b", at: harness, 0) == nil)
        #expect(harness.run(atMost: .seconds(10)) { (0..<4).allSatisfy { state(of: "b", at: harness, $0) == .alive } })
    }
}
