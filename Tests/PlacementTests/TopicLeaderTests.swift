import Placement
import Testing

@Suite("The leaders of a topic")
struct TopicLeaderTests {
    private static let policies: [Policy] = [
        Policy(loadTolerance: 50), Policy(balancesTopics: true), Policy(solver: .exact, balancesTopics: true),
    ]

    /// Three brokers hold a topic of large partitions and an empty topic. Any further brokers are new.
    private func cluster(brokers: Int, large: Int, _ policy: Policy) -> Cluster {
        func topic(_ name: String, partitions: Int, bytes: UInt64) -> [Partition] {
            (0..<partitions).map { index in
                Partition(
                    id: PartitionID(topic: name, index: index), replicationFactor: 3,
                    replicas: (0..<3).map { "\((index + $0) % 3)" }, bytes: bytes)
            }
        }
        return Cluster(
            nodes: (0..<brokers).map { Node(id: "\($0)") },
            partitions: topic("events", partitions: large, bytes: 40 << 30)
                + topic("__consumer_offsets", partitions: 50, bytes: 0), policy: policy)
    }

    /// How many large partitions each broker leads, in ascending order.
    private func largeLeaders(in cluster: Cluster) -> [Int] {
        cluster.nodes.map { node in
            cluster.partitions.count { $0.id.topic == "events" && $0.replicas[0] == node.id }
        }.sorted()
    }

    @Test(arguments: policies, [(4, [1, 1, 1, 1]), (8, [2, 2, 2, 2]), (4, [0, 1, 1, 1, 1])])
    func newBrokersLeadTheirShareOfALargeTopic(policy: Policy, topic: (partitions: Int, leaders: [Int])) throws {
        var cluster: Cluster = cluster(brokers: topic.leaders.count, large: topic.partitions, policy)
        let plan: Plan = try cluster.plan()
        #expect(largeLeaders(in: cluster.applying(plan)) == topic.leaders)
        #expect(try Soundness(cluster: cluster).violation() == nil)
        cluster.policy.purposes.remove(.leader)
        #expect(try cluster.plan().replicaMoves == plan.replicaMoves)
    }

    @Test(arguments: policies) func leadersOfALargeTopicSpreadWithoutACopy(policy: Policy) throws {
        var cluster: Cluster = cluster(brokers: 3, large: 3, policy)
        cluster.partitions[2].replicas = ["0", "1", "2"]
        cluster.partitions[3].replicas = ["2", "0", "1"]
        let plan: Plan = try cluster.plan()
        #expect(largeLeaders(in: cluster.applying(plan)) == [1, 1, 1])
        #expect(plan.replicaMoves == 0 && plan.moves.count <= 2)
    }

    @Test func sizesDoNotMoveLeadersIfTheTrafficIsKnown() throws {
        var cluster: Cluster = cluster(brokers: 3, large: 3, Policy(loadTolerance: 50))
        cluster.partitions[2].replicas = ["0", "1", "2"]
        cluster.partitions[3].replicas = ["2", "0", "1"]
        for index in cluster.partitions.indices { cluster.partitions[index].load = 100 }
        #expect(try cluster.plan().isEmpty)
    }

    @Test(arguments: policies, UInt64(0)..<8) func plansWithALargeTopicSettle(policy: Policy, seed: UInt64) throws {
        var cluster: Cluster = Cluster.random(seed: seed, Cluster.Variety(hasRules: true))
        for index in cluster.partitions.indices where cluster.partitions[index].id.topic == "t0" {
            cluster.partitions[index].bytes *= 1_000
        }
        let rules: [PlacementRule] = cluster.policy.rules
        cluster.policy = policy
        cluster.policy.rules = rules
        #expect(try Soundness(cluster: cluster).violation() == nil)
        #expect(try cluster.shuffled(seed: seed).plan().assignment == cluster.plan().assignment)
    }
}
