import Placement
import SWIM
import Testing

@testable import Cluster

/// How plans treat nodes that failed to copy a replica.
@Suite struct AvoidingTests {
    /// Rack `r2` has lost `n8`, which held the second replicas of the first partitions. `n5` has failed to copy a
    /// replica, and holds nothing.
    private func basis(lost: Int, with others: [String] = ["n2"]) -> PlanBasis {
        var basis = PlanBasis()
        for name in ["n1", "n3", "n5"] + others {
            basis.nodes.append(Node(id: name, domain: [["n1": "r1", "n3": "r3"][name] ?? "r2"]))
        }
        basis.nodes.append(Node(id: "n8", domain: ["r2"], state: .dead))
        for index in 0..<4 {
            let second = index < lost ? "n8" : others.first ?? "n5"
            basis.partitions.append(
                Partition(
                    id: PartitionID(topic: "t", index: index), replicationFactor: 3, replicas: ["n1", second, "n3"],
                    bytes: 1))
        }
        basis.nodes[2].state = .cordoned
        basis.avoided = ["n5"]
        return basis
    }

    /// Otherwise the node would get another replica in place of the one that it could not copy.
    @Test func nothingIsSentToANodeThatFailed() throws {
        let coordinator = Workbench().coordinator
        let plan = try coordinator.plan(basis(lost: 1))
        #expect(plan.moves.filter { !$0.add.isEmpty }.map(\.add) == [["n2"]])
        #expect(plan.replicaMoves == 1 && plan.lowerBound == 1)
        var trusting = basis(lost: 1)
        trusting.nodes[2].state = .up
        trusting.avoided = []
        #expect(try coordinator.plan(trusting).moves.flatMap(\.add).contains("n5"))
    }

    /// No other node is left that could hold a third replica.
    @Test func aReplicaIsWorthATry() throws {
        let plan = try Workbench().coordinator.plan(basis(lost: 4, with: []))
        #expect(plan.moves.filter { $0.class == .recover }.map(\.add) == [["n5"], ["n5"], ["n5"], ["n5"]])
    }

    /// A copy without progress is its node's fault, unless it is complete and only lacks its vote.
    @Test(arguments: [500, 1_000] as [UInt64]) func whoeverCannotCopyIsLeftAlone(copied: UInt64) throws {
        var bench = Workbench()
        bench.setGroup(0, voters: [1, 2, 3])
        bench.add(0, .drain, add: [4], remove: [3], target: [1, 2, 4])
        bench.look()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, copied)], configuration: 2)
        bench.look()
        bench.look(after: .seconds(60))
        #expect(bench.state(0) == (copied < 1_000 ? .removing : .stalled))
        let failures = bench.coordinator.outbox.takeFailures()
        #expect(failures.map(\.member) == (copied < 1_000 ? [.fixture(4)] : []))
        guard let partition = failures.first?.partition else { return }
        #expect(partition.index == 0)
        let probation = Probation(until: bench.now + .seconds(180), failedCopy: partition)
        bench.describe("n4") { $0.probation = probation }
        #expect(bench.coordinator.situation.probations.map(\.reason.rule) == ["target-avoided"])
        bench.now = probation.until
        #expect(bench.coordinator.situation.probations == [])
    }
}
