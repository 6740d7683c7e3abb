import Placement
import SWIM
import Testing

@testable import Cluster

/// An upgrade starts no move: what 0.5.0 has balanced stays, although it misses today's targets.
@Suite struct SettledLoadTests {
    /// Three nodes that lead so many equal partitions. The third leads none of the only large topic.
    private func basis(leading counts: [Int], factor: Int) -> PlanBasis {
        var basis = PlanBasis()
        basis.isByLoad = true
        for (node, count) in counts.enumerated() {
            basis.nodes.append(Node(id: "n\(node)"))
            for index in basis.partitions.count..<basis.partitions.count + count {
                basis.partitions.append(
                    Partition(
                        id: PartitionID(topic: node < 2 ? "orders" : "queue\(index)", index: index),
                        replicationFactor: factor, replicas: (node..<node + factor).map { "n\($0 % 3)" }, bytes: 1 << 30
                    ))
            }
        }
        return basis
    }

    @Test func anEmptierNodeAndAnUnevenTopicTriggerNothing() {
        #expect(basis(leading: [26, 26, 23], factor: 1).need == LoadTrigger.Need.none)
    }

    @Test(arguments: [1, 3]) func aPeakThatNoPlanLowersMovesNothing(factor: Int) throws {
        let basis = basis(leading: [6, 5, 5], factor: factor)
        #expect(basis.need > LoadTrigger.Need.none)
        #expect(try Workbench().coordinator.plan(basis).moves.isEmpty)
        let offline = Planner(policy: Policy(loadTolerance: LoadTrigger.tolerance))
        #expect(try !offline.plan(nodes: basis.nodes, partitions: basis.partitions).moves.isEmpty)
    }
}
