import SWIM
import Testing

@testable import Cluster

/// A member that has died or left keeps its labels in every list.
@Suite struct AbsentMembersTests {
    private func settled(retention: Nanoseconds = .seconds(3_600)) -> Harness {
        let harness = Harness(count: 5, voters: []) { index, configuration in
            configuration.attributes.tags = [.init(key: "role", value: "web\(index)")]
            configuration.membership.retention = retention
        }
        harness.hasBrokers = false
        harness.start()
        harness.run(for: .seconds(20))
        return harness
    }

    private func role(of subject: Int, at observer: Int, in harness: Harness) -> String? {
        harness.nodes[observer].brain.publishedAttributes(of: harness.nodes[subject].id)?.tags.first?.value
    }

    @Test(arguments: [false, true]) func anAgentThatWasDownFetchesThem(hasLeft: Bool) {
        let harness = settled()
        harness.crash(1)
        if hasLeft { harness.stopAgent(4) } else { harness.crash(4) }
        harness.run(for: .seconds(30))
        harness.restart(1)
        harness.run(for: .milliseconds(500))
        let member = harness.view(of: 1).members.first { $0.member.id == harness.nodes[4].id }
        #expect(member?.member.state == (hasLeft ? .left : .dead) && member?.areAttributesAwaited == false)
        #expect(member?.attributes?.domain == ["dc", "r2"] && role(of: 4, at: 1, in: harness) == "web4")
    }

    @Test(arguments: [8, 90] as [UInt64]) func anAgentThatWasCutOffGetsTheLastOnes(seconds: UInt64) {
        let harness = settled()
        harness.split([1], side: 1)
        harness.reconfigure(4) { $0.attributes.tags = [.init(key: "role", value: "gateway")] }
        harness.run(for: .seconds(1))
        harness.crash(4)
        harness.run(for: .seconds(seconds))
        harness.split([1], side: 0)
        harness.run(for: .seconds(5))
        #expect(role(of: 4, at: 1, in: harness) == "gateway")
    }

    @Test func oneAgentThatKnowsThemIsEnough() {
        let harness = settled()
        harness.crash(4)
        harness.run(for: .seconds(30))
        for index in 0...2 {
            let former = harness.nodes[index].brain.membership.membersToRecall(at: harness.now)
            harness.restart(index)
            harness.nodes[index].brain.recall(former, at: harness.now)
        }
        harness.run(for: .seconds(30))
        #expect((0...2).map { role(of: 4, at: $0, in: harness) } == ["web4", "web4", "web4"])
    }

    @Test func labelsThatNobodyKnowsAreRarelyRequested() {
        let harness = settled()
        let former = harness.nodes[0].brain.membership.membersToRecall(at: harness.now)
        for index in 0...4 { harness.crash(index) }
        for index in 0...3 {
            harness.restart(index)
            harness.nodes[index].brain.recall(former, at: harness.now)
        }
        harness.run(for: .seconds(150))
        let (sent, member) = (harness.sentOwn, harness.view(of: 1).members.last)
        #expect(member?.member.state == .dead && member?.attributes == nil && member?.areAttributesAwaited == false)
        harness.run(for: .seconds(120))
        #expect(harness.sentOwn - sent == 8)
    }

    @Test func theyAreDroppedWithTheMember() {
        let harness = settled(retention: .seconds(60))
        harness.crash(4)
        harness.run(for: .seconds(20))
        harness.restart(1)
        harness.run(for: .seconds(5))
        #expect(role(of: 4, at: 1, in: harness) == "web4")
        harness.run(for: .seconds(60))
        #expect(role(of: 4, at: 1, in: harness) == nil)
    }
}
