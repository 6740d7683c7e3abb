import Placement
import Testing

@Suite("Clusters that get new nodes")
struct GrowthTests {
    private typealias Topic = (name: String, partitions: Int, factor: Int, bytes: UInt64)

    /// Nodes in three racks. The old ones hold the partitions in turn, as Kafka assigns them.
    private func cluster(old: Int, new: Int, _ topics: [Topic]) -> Cluster {
        var partitions: [Partition] = []
        for topic in topics {
            partitions += (0..<topic.partitions).map { index in
                Partition(
                    id: PartitionID(topic: topic.name, index: index), replicationFactor: topic.factor,
                    replicas: (index..<index + topic.factor).map { "n\($0 % old)" }, bytes: topic.bytes)
            }
        }
        return Cluster(
            nodes: (0..<old + new).map { Node(id: "n\($0)", domain: ["r\($0 % 3)"]) }, partitions: partitions,
            policy: Policy(loadTolerance: 50))
    }

    /// How many partitions of a topic have each node among their first replicas.
    private func counts(of topic: String, first: Int = .max, in cluster: Cluster) -> [Int] {
        cluster.nodes.map { node in
            cluster.partitions.count { $0.id.topic == topic && $0.replicas.prefix(first).contains(node.id) }
        }
    }

    @Test(arguments: [[], ["n3", "n4"]]) func aNewNodeTakesHalfOfEachTopicInItsRack(takers: [String]) throws {
        var cluster = cluster(old: 3, new: 2, [("orders", 12, 3, 115), ("big", 6, 3, 380), ("idle", 6, 3, 0)])
        cluster.policy.takers = takers
        let after = cluster.applying(try cluster.plan())
        #expect(counts(of: "orders", in: after) == [6, 6, 12, 6, 6])
        #expect(counts(of: "big", in: after) == [3, 3, 6, 3, 3])
        #expect(counts(of: "idle", in: after) == [3, 3, 6, 3, 3])
        #expect(try after.plan().isEmpty)
    }

    @Test(arguments: [nil, UInt64(0)]) func replicasAndLeadersSpreadWithoutThroughput(load: UInt64?) throws {
        var cluster = cluster(old: 6, new: 3, [("a", 48, 3, 10), ("b", 24, 3, 400), ("c", 48, 3, 0)])
        for index in cluster.partitions.indices { cluster.partitions[index].load = load }
        let plan = try cluster.plan()
        let after = cluster.applying(plan)
        for topic in ["a", "c"] {
            let (replicas, leaders) = (counts(of: topic, in: after), counts(of: topic, first: 1, in: after))
            #expect(replicas == Array(repeating: 16, count: 9))
            #expect(leaders.allSatisfy { (4...7).contains($0) }, "\(leaders)")
        }
        #expect(plan.replicaMoves == 120)
    }

    @Test(arguments: [nil, UInt32(50)], [Set(Move.Class.allCases), [.drain]])
    func replicasStayInTheirRackWhenAllNodesAreReplaced(tolerance: UInt32?, purposes: Set<Move.Class>) throws {
        var cluster = cluster(old: 6, new: 6, [("a", 24, 1, 100), ("b", 24, 2, 100), ("c", 12, 3, 100)])
        for index in 0..<6 { cluster.nodes[index].state = .draining }
        cluster.policy = Policy(loadTolerance: tolerance, purposes: purposes)
        func racks(_ ids: [String]) -> [String] {
            cluster.nodes.filter { ids.contains($0.id) }.flatMap(\.domain).sorted()
        }
        let plan = try cluster.plan()
        #expect(plan.replicaMoves == 108 && plan.after.replicaSpread == 0)
        #expect(plan.moves.count { racks($0.add) != racks($0.remove) } == 0)
    }
}
