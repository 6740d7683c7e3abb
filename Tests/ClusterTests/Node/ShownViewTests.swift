import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// What a view shows of the past, of sizes that are not known yet, and of replicas that no group names.
@Suite struct ShownViewTests {
    /// An ended directive is shown for a minute, also in a view that was made before and only grew older.
    @Test(.long) func endedDirectivesAreForgotten() throws {
        let harness = try ReplacementTests.settled(seed: 900)
        harness.command(.direct(.cordon(node: "d")), 0)
        harness.run(for: .seconds(1))
        harness.command(.direct(.uncordon(node: "d")), 0)
        harness.run(for: .seconds(1))
        var old = harness.view(of: 4)
        #expect(old.directives.map(\.directive) == [.uncordon(node: "d")])
        old.age(by: .seconds(50))
        #expect(old.directives.count == 1)
        old.age(by: .seconds(10))
        #expect(old.directives.isEmpty)
        harness.run(for: .seconds(60))
        for index in 0..<5 { #expect(harness.view(of: index).directives.isEmpty) }
    }

    /// The minute begins at the end of a directive, not when it was given, because an operator may have waited for the
    /// end for hours.
    @Test(.long) func theEndOfAnOldDirectiveIsNews() throws {
        let harness = try ReplacementTests.settled(seed: 901)
        harness.command(.direct(.maintenance(node: "e", duration: .seconds(100))), 0)
        harness.run(for: .seconds(90))
        let isOver = { harness.view(of: 3).directives.first?.state == .void }
        #expect(!isOver())
        #expect(harness.run(atMost: .seconds(20)) { isOver() })
        harness.run(for: .seconds(30))
        #expect(isOver())
        harness.run(for: .seconds(31))
        #expect(harness.view(of: 3).directives.isEmpty)
    }

    /// For every receiver a new partition has the size that the first replica reports.
    @Test(.long) func theFirstPlacementIsNotDoneBeforeAllHaveIt() {
        let harness = Harness(topics: ReplacementTests.topics, seed: 902)
        harness.start()
        var totals: Set<UInt64> = []
        let isPlaced = harness.run(atMost: .seconds(60)) {
            for move in harness.view(of: 3).plan?.moves ?? [] where !move.state.isOver {
                totals.insert(move.bytesTotal)
            }
            return harness.shortfall == nil
        }
        #expect(isPlaced)
        #expect(totals.subtracting([0]) == [3_000_000])
    }

    /// A node that returns after it was replaced still holds replicas that no group names.
    @Test(.long) func whatARemovedNodeStillHoldsIsSeen() throws {
        let harness = try ReplacementTests.settled(seed: 903)
        harness.split([4], side: 1)
        harness.run(for: .seconds(40))
        #expect(harness.shortfall == nil)
        harness.split([4], side: 0)
        let leftovers = { harness.view(of: 0).partitions.flatMap(\.leftovers) }
        #expect(harness.run(atMost: .seconds(60)) { !leftovers().isEmpty })
        #expect(leftovers().allSatisfy { $0.member == harness.nodes[4].id && $0.bytes > 0 })
        #expect(harness.run(atMost: .seconds(60)) { leftovers().isEmpty })
    }

    /// A node that has started after a death shows how long the member has been dead, not how long the node has known
    /// it.
    @Test func aDeathIsAsOldAsOthersKnow() throws {
        let harness = Harness(topics: [], seed: 905)
        harness.start()
        harness.run(for: .seconds(5))
        harness.crash(4)
        harness.run(for: .seconds(200))
        harness.crash(3)
        harness.restart(3)
        harness.run(for: .seconds(5))
        let dead = try #require(harness.view(of: 3).members.first { $0.member.state == .dead })
        #expect(dead.stateAge >= .seconds(150) && dead.stateAge < .seconds(210))
    }

    /// A successor cannot be emptied before it has taken over, because everything would be copied twice.
    @Test(.long) func aSuccessorIsNotDrainedBeforeItHasTakenOver() throws {
        let harness = try ReplacementTests.settled(seed: 904)
        let objection = { harness.nodes[0].brain.objection(to: .drain(node: "e", within: nil))?.rule }
        #expect(objection() == nil)
        harness.command(.direct(.replace(node: "d", successor: "e")), 0)
        #expect(objection() == .successorNotFree)
        #expect(harness.run(atMost: .seconds(120)) { objection() == nil })
        #expect(harness.view(of: 0).directives.first?.state == .done)
    }
}
