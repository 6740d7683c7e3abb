import Placement
import SWIM
import Testing

@testable import Cluster

/// Topics that no node's file declares.
@Suite struct AgreedTopicsTests {
    private let topics = [TopicDeclaration(name: "t", partitions: 6, replicationFactor: 3)]

    /// Five nodes without any topic. Their brokers are ready for one.
    private func settled(seed: UInt64) throws -> Harness {
        let harness = Harness(topics: topics, seed: seed) { _, configuration in
            configuration.topics = []
            configuration.recoverAfter = .seconds(4)
        }
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.coordinator != nil && harness.isConverged })
        harness.run(for: .seconds(5))
        return harness
    }

    private func voters(_ harness: Harness) -> [Int] { harness.brokers.groups.map { $0.committed?.voters.count ?? 0 } }

    @Test func whatIsSaidToAnybodyIsDoneAndOutlivesTheVoters() throws {
        let harness = try settled(seed: 150)
        #expect(voters(harness) == [0, 0, 0, 0, 0, 0])
        #expect(harness.order(4) { $0.declare(topics, at: $1, into: &$2) } == nil)
        #expect(harness.run(atMost: .seconds(30)) { harness.shortfall == nil })
        #expect((0..<5).allSatisfy { harness.view(of: $0).topics.map(\.isAgreed) == [true] })
        for index in 0..<3 { harness.crashAgent(index) }
        for index in 0..<3 { harness.restart(index) }
        #expect(harness.view(of: 0).topics.map(\.declaration) == topics)
        harness.run(for: .seconds(10))
        harness.crash(4)
        #expect(harness.run(atMost: .seconds(60)) { harness.shortfall == nil })
        #expect(harness.brokers.violations == [])
    }

    @Test func fewerReplicasAndNoConcernAtAll() throws {
        let harness = try settled(seed: 151)
        #expect(harness.order(0) { $0.declare(topics, at: $1, into: &$2) } == nil)
        #expect(harness.run(atMost: .seconds(30)) { harness.shortfall == nil })
        harness.run(for: .seconds(5))
        let fewer = [TopicDeclaration(name: "t", partitions: 6, replicationFactor: 2)]
        #expect(harness.order(3) { $0.declare(fewer, at: $1, into: &$2) } == nil)
        #expect(harness.run(atMost: .seconds(60)) { voters(harness) == [2, 2, 2, 2, 2, 2] })
        harness.run(for: .seconds(5))
        // The partitions of a topic that is not declared any more stay, and are not repaired.
        #expect(harness.order(2) { $0.withdraw(topic: "t", at: $1, into: &$2) } == nil)
        #expect(harness.run(atMost: .seconds(10)) { (0..<5).allSatisfy { harness.view(of: $0).topics.isEmpty } })
        #expect(harness.view(of: 0).partitions.count == 6)
        let before = harness.brokers.groups.map(\.committed?.voters)
        harness.crash(4)
        harness.run(for: .seconds(30))
        #expect(harness.brokers.groups.map(\.committed?.voters) == before)
        #expect(harness.order(2) { $0.withdraw(topic: "t", at: $1, into: &$2) }?.rule == "unknown-topic")
    }

    @Test func theAgreementCountsBeforeTheFile() throws {
        let harness = Harness(topics: topics, seed: 152)
        harness.start()
        #expect(harness.run(atMost: .seconds(60)) { harness.shortfall == nil })
        #expect(harness.order(1) { $0.withdraw(topic: "t", at: $1, into: &$2) }?.rule == "declared-in-file")
        let fewer = [TopicDeclaration(name: "t", partitions: 6, replicationFactor: 2)]
        #expect(harness.order(1) { $0.declare(fewer, at: $1, into: &$2) } == nil)
        #expect(harness.run(atMost: .seconds(60)) { voters(harness) == [2, 2, 2, 2, 2, 2] })
        #expect(harness.order(1) { $0.withdraw(topic: "t", at: $1, into: &$2) } == nil)
        #expect(harness.run(atMost: .seconds(60)) { harness.shortfall == nil })
    }

    @Test func aTopicIsReadAsItWasWritten() throws {
        var topic = TopicDeclaration(name: "orders", partitions: 24, replicationFactor: 3)
        topic.constraints = [
            .pin("n1"), .exclude([.node("n2"), .domain(["eu", "r1"])]), .within([.domain(["eu"])]),
            .excludeLeader([.node("n3")]),
        ]
        let record = DirectiveEntry(.topic(topic), stamp: 7, author: .fixture(1), elapsed: 0, asOf: nil)
        let bytes = record.encoded(at: nil)
        var reader = PacketReader(bytes.span.bytes)
        #expect(try DirectiveEntry(from: &reader) == record)
        for count in 0..<bytes.count {
            let part = Array(bytes[..<count])
            #expect(throws: WireError.self) {
                var reader = PacketReader(part.span.bytes)
                _ = try DirectiveEntry(from: &reader)
            }
        }
    }
}
