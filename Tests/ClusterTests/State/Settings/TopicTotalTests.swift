import Placement
import SWIM
import Testing

@testable import Cluster

/// All declared topics together have limits.
@Suite struct TopicTotalTests {
    private func large(_ count: Int, replicas: Int = 1, prefix: String = "big") -> [TopicDeclaration] {
        (0..<count).map { TopicDeclaration(name: "\(prefix)\($0)", partitions: 100_000, replicationFactor: replicas) }
    }

    /// Five nodes whose files declare `t`, and that have agreed on `u`. Each topic has six partitions.
    private func settled() throws -> Harness {
        let harness = Harness(topics: [TopicDeclaration(name: "t", partitions: 6, replicationFactor: 3)], seed: 170)
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.coordinator != nil && harness.isConverged })
        let agreed = [TopicDeclaration(name: "u", partitions: 6, replicationFactor: 3)]
        try #require(harness.order(0) { $0.declare(agreed, at: $1, into: &$2) } == nil)
        return harness
    }

    /// A voter that starts with these topics in its file, and in its stored state.
    private func restarted(filed: [TopicDeclaration], agreed: [TopicDeclaration]) -> ClusterNode {
        var configuration = ClusterConfiguration()
        configuration.voters = ["a"]
        let local = LocalMember(
            id: MemberID(high: 1, low: 1), name: "a", endpoint: Endpoint(ipv4: 1, port: 1), bootEpoch: 1)
        var node = ClusterNode(local: local, configuration: configuration, seed: 1, restored: PersistedState())
        // Only the orders know the topics, so that no table of their partitions is built.
        node.orders.declare(filed)
        node.orders.take(agreed.map { .topic($0) }, ending: nil, isInformed: true, at: Instant(nanoseconds: 0))
        return node
    }

    @Test func eachSumIsAllowedUpToItsLimit() {
        #expect(TopicTotal(large(4, replicas: 8)).excess() == nil)
        #expect(TopicTotal(large(200)).excess() == "20000000 partitions in total, but the limit is 400000")
        #expect(TopicTotal(large(3, replicas: 11)).excess() == "3300000 replicas in total, but the limit is 3200000")
        let huge = TopicDeclaration(name: "t", partitions: .max, replicationFactor: .max)
        #expect(TopicTotal(Array(repeating: huge, count: 70_000)).excess() != nil)
    }

    @Test func aDeclarationCountsWithTheFileAndEarlierDeclarations() throws {
        let harness = try settled()
        let refusal = harness.order(0) { $0.declare(large(4), at: $1, into: &$2) }
        #expect(refusal?.rule == "too-many-partitions")
        #expect(refusal?.text == "the declared topics would have 400012 partitions in total, but the limit is 400000")
        #expect(harness.view(of: 0).topics.map(\.declaration.name).sorted() == ["t", "u"])
        // A topic that is declared again counts once.
        var topics = large(4)
        (topics[0].name, topics[1].name) = ("t", "u")
        let objection = harness.nodes[0].brain.objection(toAgreeingOn: topics)
        #expect(objection == nil)
    }

    @Test func aReloadCountsWithTheAgreedTopics() {
        let node = restarted(filed: large(1), agreed: large(3, prefix: "agreed"))
        let (same, more) = (node.objection(toFiling: large(1, prefix: "other")), node.objection(toFiling: large(2)))
        #expect(same == nil && more?.text.contains("500000 partitions") == true)
    }

    @Test func aWithdrawalCountsTheFilesDeclaration() {
        let small = TopicDeclaration(name: "big0", partitions: 1, replicationFactor: 1)
        var node = restarted(
            filed: large(2),
            agreed: [small] + large(3, prefix: "agreed").dropLast() + [
                TopicDeclaration(name: "rest", partitions: 99_999, replicationFactor: 1)
            ])
        var effects = ClusterEffects()
        let refusal = node.withdraw(topic: "big0", at: Instant(nanoseconds: 0), into: &effects)
        #expect(refusal?.text.contains("499999 partitions") == true)
    }

    @Test func storedTopicsAboveTheLimitCanShrinkButNotGrow() {
        let node = restarted(filed: [], agreed: large(6))
        let smaller = node.objection(toTotalWith: [TopicDeclaration(name: "big0", partitions: 5, replicationFactor: 1)])
        let (reload, larger) = (node.objection(toFiling: []), node.objection(toTotalWith: large(7)))
        #expect(smaller == nil && reload == nil && larger?.rule == "too-many-partitions")
    }

    @Test func aResizeCountsTheReplicasOfAllTopics() throws {
        let harness = try settled()
        harness.run(for: .seconds(10))
        var other = large(1, replicas: 32)
        other[0].partitions -= 2
        harness.nodes[0].brain.orders.declare(harness.nodes[0].brain.orders.declaredTopics + other)
        let refusal = harness.nodes[0].brain.objection(to: Resize(pattern: "t", replicas: 8, mayLower: false))
        #expect(refusal?.text == "the declared topics would have 3200002 replicas in total, but the limit is 3200000")
    }
}
