import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// Every node gives the same description of the members that the coordinator gives to the planner.
@Suite struct PlannerNodeTests {
    /// A node's description of each member.
    private func nodes(_ harness: Harness, of index: Int) -> [PlannerNode] {
        let holds = harness.view(of: index).coordination.holds
        return harness.nodes[index].brain.plannerNodes(holds: holds, at: harness.now)
    }

    /// Compares the descriptions of all nodes with the coordinator's input for the planner. Returns the coordinator's.
    private func agreed(_ harness: Harness) throws -> [String: PlannerNode] {
        let index = try #require(harness.coordinator)
        let tenure = harness.nodes[index].brain.coordinator
        let coordinator = try #require(tenure)
        for observer in harness.nodes.indices where harness.nodes[observer].isUp {
            let said = nodes(harness, of: observer)
            #expect(said.map(\.member) == coordinator.situation.roster.entries.map(\.id))
            for (told, said) in zip(coordinator.nodes, said) {
                if let told { #expect(said.node == told, "by \(harness.nodes[observer].name)") }
            }
        }
        return Dictionary(uniqueKeysWithValues: nodes(harness, of: index).map { ($0.node.id, $0) })
    }

    @Test func whatOperatorsOrder() throws {
        let harness = try ReplacementTests.settled(seed: 421)
        #expect(try agreed(harness).values.allSatisfy { $0.node.state == .up && $0.remark == nil })
        harness.command(.direct(.pause), 0)
        harness.command(.direct(.replace(node: "e", successor: "b")), 1)
        harness.command(.direct(.cordon(node: "c")), 2)
        harness.run(for: .seconds(3))
        let nodes = try agreed(harness)
        #expect(nodes["e"]?.node.state == .draining && nodes["e"]?.remark?.state == "replaced")
        #expect(nodes["e"]?.remark?.reason.text == "b takes over the replicas of e")
        #expect(nodes["b"]?.node.state == .up && nodes["b"]?.remark?.reason.rule == "replacement")
        #expect(nodes["c"]?.node.state == .cordoned && nodes["c"]?.remark == nil)
    }

    @Test(.long) func whoMayComeBack() throws {
        let harness = try ReplacementTests.settled(seed: 422) { $1.recoverAfter = .seconds(60) }
        harness.crash(4)
        let isHeld = { harness.view(of: 0).coordination.holds.contains { $0.rule == "recover-delay" } }
        try #require(harness.run(atMost: .seconds(20), until: isHeld))
        harness.run(for: .seconds(2))
        let away = try #require(try agreed(harness)["e"])
        #expect(away.node.state != .dead && away.remark?.state == "dead")
        #expect(away.remark?.reason.rule == "recover-delay" && away.remark?.remaining != nil)
        // Its replicas are copied to other nodes. Then no plan concerns it any more.
        try #require(harness.run(atMost: .seconds(120)) { harness.shortfall == nil })
        harness.run(for: .seconds(5))
        let gone = try #require(try agreed(harness)["e"])
        #expect(gone.node.state == .dead && gone.remark == nil)
    }
}
