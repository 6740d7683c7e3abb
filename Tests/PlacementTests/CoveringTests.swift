import Placement
import Testing

@Suite("Every rack is used before any is used twice")
struct CoveringTests {
    /// One partition on nodes whose domains are the letters of their names.
    private func cluster(_ nodes: String, replicas: String, factor: Int) -> Cluster {
        Cluster(
            nodes: nodes.split(separator: " ").map { Node(id: String($0), domain: $0.dropLast().map(String.init)) },
            partitions: [
                Partition(
                    id: PartitionID(topic: "t", index: 0), replicationFactor: factor,
                    replicas: replicas.split(separator: " ").map(String.init))
            ])
    }

    @Test("Four replicas leave none of three racks empty, however small it is", arguments: [nil, 50] as [UInt32?])
    func smallRack(loadTolerance: UInt32?) throws {
        var cluster = Cluster.standard(partitions: 60, nodes: 13, racks: 2, topics: 3, factor: 4)
        cluster.nodes[12].domain = ["small"]
        cluster.policy.loadTolerance = loadTolerance
        let plan = try cluster.plan()
        #expect(plan.assignment.allSatisfy { $0.replicas.contains("n1012") })
        #expect(plan.after.spreadExcess == 0)
        #expect(try cluster.applying(plan).plan().isEmpty)
        let explanation = try Assignment(nodes: cluster.nodes, partitions: plan.assignment)
            .explain(plan.assignment[0].id)
        #expect(explanation?.nodes.map(\.low) == Array(repeating: 15, count: 12) + [60])
    }

    @Test("A partition that leaves a rack empty is spread with one copy, and says why")
    func emptyRack() throws {
        let plan = try cluster("a1 a2 b1 b2 c1", replicas: "a1 a2 b1 b2", factor: 4).plan()
        #expect(plan.before.spreadExcess == 1 && plan.after.spreadExcess == 0 && plan.lowerBound == 1)
        #expect(plan.moves.map(\.class) == [.spread] && plan.moves.map(\.add) == [["c1"]])
        #expect(plan.moves.first?.reasons.first?.text.hasSuffix("while another failure domain has too few") == true)
    }

    @Test("A drained replica stays in its rack if it is the last one there")
    func drain() throws {
        var cluster = cluster("a1 a2 b1 b2 c1 c2", replicas: "a1 a2 b1 c1", factor: 4)
            .setting(.draining) { $0.id == "c1" }
        cluster.nodes[3].weight = 9_000
        cluster.policy.purposes = [.drain]
        #expect(try cluster.plan().moves.map(\.add) == [["c2"]])
        let explanation = try Assignment(nodes: cluster.nodes, partitions: cluster.partitions)
            .explain(cluster.partitions[0].id)
        #expect(explanation?.nodes.filter { $0.isAllowed && !$0.holds }.map(\.node) == ["c2"])
    }

    @Test("Of two zones, the one with a free rack gets the third replica")
    func zones() throws {
        let plan = try cluster("ax1 ax2 bx1 by1", replicas: "ax1 ax2 bx1", factor: 3).plan()
        #expect(plan.moves.map(\.add) == [["by1"]])
    }

    @Test("A drain waits for the only node of a free rack, and a repair does not")
    func expectedNode() throws {
        var cluster = cluster("a1 a2 b1 c1 c2", replicas: "a1 b1 c1", factor: 3).setting(.cordoned) { $0.id == "c2" }
        cluster.policy.expected = ["c2"]
        let drain = try cluster.setting(.draining) { $0.id == "c1" }.plan()
        #expect(drain.isEmpty && drain.refused.map(\.reason.rule) == ["drain-blocked"])
        #expect(drain.refused.first?.reason.text.contains("until c2 is available") == true)
        #expect(try cluster.setting(.dead) { $0.id == "c1" }.plan().moves.map(\.add) == [["a2"]])
        #expect(try cluster.setting(.draining) { $0.id == "a1" }.plan().moves.map(\.add) == [["a2"]])
    }

    @Test("Avoided nodes get only what has no other place, the least avoided first")
    func avoidedNodes() throws {
        for (factor, added) in [
            (2, ["a2"]), (3, ["a2", "a3"]), (4, ["a2", "a3", "b1"]), (5, ["a2", "a3", "b1", "c1"]),
        ] {
            var cluster = cluster("a1 a2 a3 b1 c1", replicas: "a1", factor: factor).setting(.cordoned) { $0.id == "b1" }
            cluster.policy.lastResorts = ["b1"]
            for (node, reluctance) in [("a1", Reluctance.refused), ("a3", .delayed), ("c1", .refused)] {
                var rule = PlacementRule(.exclude([.node(node)]))
                rule.reluctance = reluctance
                cluster.policy.rules.append(rule)
            }
            let plan = try cluster.plan()
            #expect(plan.moves.flatMap(\.add).sorted() == added && plan.moves.allSatisfy(\.remove.isEmpty))
            #expect(plan.moves.flatMap(\.reasons).count { $0.rule == "last-resort" } == factor - 2)
            #expect(plan.refused.isEmpty && plan.lowerBound == factor - 1)
        }
    }
}
