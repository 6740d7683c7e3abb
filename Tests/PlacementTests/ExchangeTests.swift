import Placement
import TestSupport
import Testing

/// Exchanges that even out more than the counts: topics and leaders.
@Suite struct ExchangeTests {
    /// The node with the lowest id leads everywhere, so many leaders have to move through several nodes.
    @Test(.long) func leadersOfSortedListsAreEvenedOut() throws {
        var cluster = Cluster.standard(partitions: 6_000, nodes: 40, racks: 5, topics: 20)
        cluster = cluster.applying(try cluster.plan())
        for index in cluster.partitions.indices { cluster.partitions[index].replicas.sort() }
        let plan = try cluster.plan()
        #expect(plan.before.leaderSpread > 200 && plan.after.leaderSpread == 0 && plan.replicaMoves == 0)
        #expect(plan.leaderChanges < 3_600, "\(plan.leaderChanges)")
        #expect(try cluster.applying(plan).plan().isEmpty)
        let shuffled = try cluster.shuffled(seed: 3).plan()
        #expect(shuffled == plan)
    }

    /// Few changes of leader are more important than small replicas.
    @Test(.long) func theExactSolverChangesNoMoreLeadersThanTheFastOne() throws {
        for seed in UInt64(1)...60 {
            var random = SplitMix(seed: seed)
            let racks = random.draw(2...5)
            var cluster = Cluster.standard(
                partitions: random.draw(10...60), nodes: racks * random.draw(1...2), racks: racks, topics: 3, factor: 2)
            cluster = cluster.applying(try cluster.plan())
            for index in cluster.partitions.indices {
                cluster.partitions[index].bytes = 1 << UInt64(random.draw(10...30))
                if random.chance(30) { cluster.partitions[index].replicas.swapAt(0, 1) }
            }
            cluster.nodes.append(Node(id: "x", domain: ["r0"]))
            let (fast, exact) = try (cluster.plan(), cluster.solved(by: .exact).plan())
            #expect(exact.replicaMoves <= fast.replicaMoves, "seed \(seed)")
            #expect(exact.after.leaderSpread <= fast.after.leaderSpread, "seed \(seed)")
            if exact.replicaMoves == fast.replicaMoves, exact.after.leaderSpread == fast.after.leaderSpread {
                #expect(exact.leaderChanges <= fast.leaderChanges, "seed \(seed)")
            }
        }
    }

    /// One partition on all nodes is no more work than many partitions on a few nodes each.
    @Test(.long, arguments: [8, 400]) func aPartitionMayHaveThousandsOfReplicas(racks: Int) throws {
        var cluster = Cluster.standard(partitions: 500, nodes: 3_000, racks: racks, topics: 2)
        cluster = cluster.applying(try cluster.plan())
        cluster.partitions[0].replicationFactor = 2_000
        let plan = try cluster.plan()
        #expect(plan.replicaMoves == 1_997 && plan.after.missing == 0 && plan.after.spreadExcess == 0)
    }
}
