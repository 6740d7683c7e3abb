import Placement
import TestSupport
import Testing

@Suite("Plans that are not for everything")
struct PurposeTests {
    /// Two nodes lead everything, but with these replicas each node could lead two partitions.
    private func uneven() -> Cluster {
        let nodes = (0..<6).map { Node(id: "n\($0)", domain: ["r\($0 % 3)"]) }
        let partitions = (0..<12).map { index in
            Partition(
                id: PartitionID(topic: "t", index: index), replicationFactor: 3,
                replicas: index % 2 == 0 ? ["n0", "n2", "n4"] : ["n1", "n3", "n5"], bytes: 10)
        }
        return Cluster(nodes: nodes, partitions: partitions)
    }

    @Test(
        "With leaders alone nothing is copied, and they end as even as the replicas allow",
        arguments: Policy.Solver.allCases)
    func leadersAlone(solver: Policy.Solver) throws {
        var cluster = uneven().solved(by: solver)
        cluster.policy.purposes = [.leader]
        let plan = try cluster.plan()
        #expect(plan.replicaMoves == 0 && plan.before.leaderSpread == 6 && plan.after.leaderSpread == 0)
        #expect(try cluster.applying(plan).plan().isEmpty)
    }

    @Test("What is lost is led by others, even if it is not brought back")
    func lostLeaders() throws {
        var cluster = uneven().setting(.dead) { $0.id == "n0" }
        cluster.policy.purposes = [.leader]
        let plan = try cluster.plan()
        #expect(plan.replicaMoves == 0 && plan.refused.isEmpty && plan.after.missing == 6)
        #expect(plan.assignment.allSatisfy { $0.replicas.count == 3 && $0.replicas[0] != "n0" })
    }

    @Test("A dead node that is one too many goes as urgently as a missing one comes: it still counts for the majority")
    func deadSurplus() throws {
        let nodes = (0..<4).map { Node(id: "n\($0)", state: $0 == 3 ? .dead : .up) }
        let id = PartitionID(topic: "t", index: 0)
        let partition = Partition(id: id, replicationFactor: 3, replicas: ["n0", "n1", "n2", "n3"])
        let plan = try Cluster(nodes: nodes, partitions: [partition]).plan()
        #expect(plan.moves.map(\.class) == [.recover] && plan.moves.first?.remove == ["n3"] && plan.replicaMoves == 0)
    }

    /// A plan for one purpose does nothing for another, in any state of the cluster.
    @Test(
        "For any purposes: nothing else is done, and a second plan is empty", .long,
        arguments: [(Policy.Solver.fast, false), (.exact, false), (.fast, true)])
    func anyPurposes(solver: Policy.Solver, isByLoad: Bool) throws {
        for seed in UInt64(0)..<600 {
            var random = SplitMix(seed: seed)
            var cluster = Cluster.random(
                seed: seed, Cluster.Variety(hasRules: true, hasCapacities: seed % 3 == 0, isByLoad: isByLoad))
            let classes = Move.Class.allCases.filter { _ in random.chance(40) }
            cluster.policy.purposes = Set(classes)
            cluster.policy.solver = solver
            let plan = try cluster.plan()
            // A partition that has lost its leader gets another one in any case.
            #expect(plan.moves.allSatisfy { classes.contains($0.class) || $0.class == .leader }, "seed \(seed)")
            if classes == [.recover] { #expect(plan.replicaMoves <= plan.before.missing, "seed \(seed)") }
            if !classes.contains(.recover) { #expect(plan.after.missing >= plan.before.missing, "seed \(seed)") }
            #expect(plan.after.missing <= plan.before.missing, "seed \(seed)")
            #expect(plan.lowerBound <= plan.replicaMoves, "seed \(seed)")
            #expect(try plan.before == cluster.score() && plan.after == cluster.applying(plan).score(), "seed \(seed)")
            let again = try cluster.applying(plan).plan()
            #expect(again.isEmpty && again.refused == plan.refused, "seed \(seed) \(classes): \(again.moves)")
        }
    }
}
