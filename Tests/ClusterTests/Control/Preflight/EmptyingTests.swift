import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// Before the first move it is known whether a node can be emptied.
@Suite struct EmptyingTests {
    private let drain = Directive.drain(node: "e", within: nil)

    private func obstacle(_ harness: Harness, _ index: Int, to directive: Directive) -> DirectiveObjection? {
        harness.nodes[index].brain.obstacle(to: directive, at: harness.now)
    }

    @Test(.long) func whateverIsAskedAnswersAlike() throws {
        let harness = try ReplacementTests.settled(seed: 170)
        for index in 0..<5 {
            #expect(obstacle(harness, index, to: drain) == nil)
            #expect(obstacle(harness, index, to: .replace(node: "e", successor: "a")) == nil)
            #expect(obstacle(harness, index, to: .cordon(node: "e")) == nil)
            #expect(obstacle(harness, index, to: .drain(node: "nobody", within: nil)) == nil)
        }
        // With the two others cordoned, a partition on a, c and e has no other place.
        for name in ["b", "d"] { harness.command(.direct(.cordon(node: name)), 0) }
        harness.run(for: .seconds(3))
        let held = harness.view(of: 0).members.first { $0.member.name == "e" }?.replicas ?? 0
        #expect(held > 0)
        let objections = (0..<5).map { obstacle(harness, $0, to: drain) }
        #expect(objections.allSatisfy { $0 != nil && $0 == objections[0] })
        #expect(objections[0]?.rule == .nowhereToGo)
        #expect(objections[0]?.text.hasPrefix("e cannot be drained: ") == true, "\(objections[0]?.text ?? "")")
        // The question changes nothing, and the order itself is still accepted.
        #expect(harness.view(of: 0).directives.count == 2)
        #expect(harness.nodes[0].brain.objection(to: drain) == nil)
        harness.command(.direct(.uncordon(node: "b")), 1)
        harness.command(.direct(.uncordon(node: "d")), 1)
        harness.run(for: .seconds(3))
        #expect((0..<5).allSatisfy { obstacle(harness, $0, to: drain) == nil })
        harness.command(.direct(drain), 3)
        #expect(
            harness.run(atMost: .seconds(60)) {
                harness.view(of: 0).members.first { $0.member.name == "e" }?.replicas == 0
            })
    }
}
