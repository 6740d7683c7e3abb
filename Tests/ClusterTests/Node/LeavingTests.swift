import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// Stopping an agent is not leaving the cluster.
@Suite struct LeavingTests {
    /// An agent is upgraded while its broker runs on. Neither a replica nor a leader moves.
    @Test func anAgentThatIsStoppedKeepsEverything() throws {
        let harness = try ReplacementTests.settled(seed: 130) { $1.recoverAfter = .seconds(30) }
        let before = harness.brokers.groups.map(\.committed)
        harness.stopAgent(4)
        harness.run(for: .seconds(12))
        let states = (0..<4).map { harness.view(of: $0).members.first { $0.member.name == "e" }?.member.state }
        #expect(states.allSatisfy { $0 == .left })
        harness.restart(4)
        harness.run(for: .seconds(20))
        #expect(harness.brokers.groups.map(\.committed) == before)
    }

    /// The machine was shut down, and is not back in time.
    @Test func whoStaysAwayIsReplaced() throws {
        let harness = try ReplacementTests.settled(seed: 131) { $1.recoverAfter = .seconds(15) }
        let id = harness.nodes[4].id
        let isNamed = { harness.brokers.groups.contains { $0.committed!.voters.contains(id) } }
        harness.stopAgent(4)
        harness.crashBroker(4)
        harness.run(for: .seconds(12))
        #expect(isNamed())
        #expect(harness.run(atMost: .seconds(60)) { !isNamed() })
    }

    /// A host shuts down in order: first its agent, then its broker. No member reports that the broker is gone, and the
    /// groups elect no leaders by themselves.
    @Test func whoWasToBeBackSoonGivesUpTheLead() throws {
        let harness = try ReplacementTests.settled(seed: 133) {
            ($1.recoverAfter, $1.reportPatience) = (.seconds(600), .seconds(15))
        }
        let id = harness.nodes[4].id
        let leads = { harness.brokers.groups.contains { $0.committed!.leader == id } }
        #expect(leads())
        harness.stopAgent(4)
        harness.crashBroker(4)
        #expect(harness.run(atMost: .seconds(30)) { !leads() })
    }

    /// The node was emptied first. Plans must not give its replicas back to it as if it were only away.
    @Test(.long) func whoHasLeftIsGivenNothing() throws {
        let harness = try ReplacementTests.settled(seed: 134) { $1.recoverAfter = .seconds(600) }
        let id = harness.nodes[4].id
        let isNamed = {
            harness.brokers.groups.contains { $0.committed!.voters.contains(id) || $0.committed!.learners.contains(id) }
        }
        harness.command(.direct(.drain(node: "e", within: nil)), 4)
        #expect(harness.run(atMost: .seconds(60)) { !isNamed() })
        harness.command(.direct(.uncordon(node: "e")), 4)
        harness.command(.leave, 4)
        for _ in 0..<20 {
            harness.run(for: .seconds(2))
            #expect(!isNamed())
            #expect(harness.view(of: 0).plan?.moves.contains { $0.move.add.contains("e") && !$0.state.isOver } != true)
        }
        harness.restart(4)
        #expect(harness.run(atMost: .seconds(60)) { isNamed() })
    }

    private func departure(of name: String, seenBy index: Int, _ harness: Harness) -> Bool? {
        harness.view(of: index).members.first { $0.member.name == name && $0.member.state == .left }?.isGoneForGood
    }

    /// The leave reaches more members at once than an update does. None of them may take it for a restart meanwhile.
    @Test(.long, arguments: [[], ["a", "b", "c"]])
    func everyMemberHearsAtOnceThatALeaveIsForGood(voters: [String]) throws {
        let harness = Harness(count: 24, voters: voters, seed: 135)
        harness.start()
        harness.run(for: .seconds(10))
        harness.command(.leave, 23)
        // Every packet has arrived, and most updates have not been passed on yet.
        harness.run(for: .milliseconds(5))
        let first = (0..<23).compactMap { departure(of: "x", seenBy: $0, harness) }
        #expect(first.count >= 8 && !first.contains(false))
        harness.run(for: .seconds(5))
        #expect((0..<24).allSatisfy { departure(of: "x", seenBy: $0, harness) == true })
    }

    @Test(arguments: [[], ["a", "b", "c"]])
    func aLeaveForGoodSaysNothingOfTheNextStop(voters: [String]) throws {
        let harness = Harness(voters: voters, seed: 136)
        harness.start()
        harness.run(for: .seconds(10))
        harness.command(.leave, 4)
        harness.run(for: .seconds(1))
        harness.restart(4)
        // The member is back before its new attributes are.
        let isBack = { harness.view(of: 0).members.last?.member.state == .alive }
        try #require(harness.run(atMost: .seconds(5), until: isBack))
        #expect(harness.view(of: 0).members.last?.areAttributesCurrent == false)
        harness.run(for: .seconds(2))
        #expect(harness.view(of: 0).members.last?.areAttributesCurrent == true)
        harness.stopAgent(4)
        #expect((0..<5).allSatisfy { departure(of: "e", seenBy: $0, harness) == false })
    }

    @Test func aRemovedMemberIsGoneForGood() throws {
        let harness = try ReplacementTests.settled(seed: 137)
        harness.stopAgent(4)
        #expect(departure(of: "e", seenBy: 0, harness) == false)
        #expect(harness.remove("e", through: 0) == nil)
        #expect(departure(of: "e", seenBy: 0, harness) == true)
    }

    /// A node that leaves for good is replaced at once. If it ever returns, it is a node like any other.
    @Test(.long) func whoLeavesIsReplacedAtOnce() throws {
        let harness = try ReplacementTests.settled(seed: 132) { $1.recoverAfter = .seconds(600) }
        let id = harness.nodes[4].id
        let isNamed = { harness.brokers.groups.contains { $0.committed!.voters.contains(id) } }
        harness.command(.leave, 4)
        #expect(harness.run(atMost: .seconds(40)) { !isNamed() })
        harness.restart(4)
        #expect(harness.run(atMost: .seconds(60)) { isNamed() })
        #expect(harness.brokers.violations == [])
    }
}
