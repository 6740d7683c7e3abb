import Placement
import SWIM
import Testing

@testable import Cluster

/// One node replaces another, as far as it can.
@Suite struct SuccessionTests {
    /// `n9` replaces `n3`.
    private func bench(
        partitions: Int, factor: Int, capacity: UInt64? = nil, constraints: [PlacementRule.Demand] = []
    ) -> Workbench {
        var bench = Workbench {
            $0.topics = [
                TopicDeclaration(
                    name: "t", partitions: partitions, replicationFactor: factor, constraints: constraints)
            ]
        }
        bench.direct(.replace(node: "n3", successor: "n9"))
        bench.describe("n9") { $0.attributes?.capacity = capacity }
        return bench
    }

    /// A group without a majority cannot be changed, and holds up no other group.
    @Test func whatCannotBeTakenOverHoldsUpNothing() {
        var bench = bench(partitions: 8, factor: 2)
        bench.setStates([3: .dead])
        bench.setGroup(0, voters: [1, 3])
        for index in 1..<8 { bench.setGroup(index, voters: [1, 2]) }
        bench.plan()
        #expect(bench.move(0) == nil)
        #expect(bench.coordinator.unplaced.planned.map(\.reason.rule) == ["group-without-majority"])
        #expect(bench.goals.contains { $0.move.class == .balance })
    }

    @Test func theOnlyReplicaIsLostWithItsNode() {
        var bench = bench(partitions: 1, factor: 1)
        bench.setStates([3: .dead])
        bench.setGroup(0, voters: [3])
        bench.plan()
        #expect(bench.move(0) == nil && bench.coordinator.unplaced.planned.count == 1)
    }

    /// The replica of a cancelled move stays on the old node, and other replicas are balanced nevertheless.
    @Test func whatIsCancelledHoldsUpNothing() {
        var bench = bench(partitions: 8, factor: 2)
        bench.setGroup(0, voters: [1, 3])
        for index in 1..<8 { bench.setGroup(index, voters: [1, 2]) }
        let partition = PartitionID(topic: "t", index: 0)
        var register = bench.coordinator.situation.directives
        _ = register.merge(.fixture(.cancel(partition: partition), stamp: 2), at: bench.now)
        bench.coordinator.followDirectives(register, in: bench.state.partitions)
        bench.plan()
        #expect(bench.move(0) == nil && bench.goals.contains { $0.move.class == .balance })
    }

    /// The successor has room for one of two replicas beside its own. The other one goes elsewhere.
    @Test func aSuccessorTakesNoMoreThanItCanHold() {
        var bench = bench(partitions: 3, factor: 3, capacity: 2_500)
        for index in 0..<2 { bench.setGroup(index, voters: [1, 2, 3]) }
        bench.setGroup(2, voters: [1, 2, 9])
        bench.plan()
        let moves = (0..<3).map { bench.move($0)?.move }
        #expect(moves[0]?.remove == ["n3"] && moves[0]?.add == ["n9"])
        #expect(moves[1]?.remove == ["n3"] && moves[1]?.add == ["n6"])
        #expect(moves[2] == nil)
    }

    /// `n6` has begun to replace the lost `n3`, so a successor would be one replica too many.
    @Test func whatSomebodyElseTakesIsLeftToIt() {
        var bench = bench(partitions: 1, factor: 3)
        bench.setStates([3: .dead])
        bench.setGroup(0, voters: [1, 2, 3], learners: [(6, 500)])
        bench.plan()
        #expect(Set(bench.move(0)?.change.target ?? []) == [.fixture(1), .fixture(2), .fixture(6)])
        #expect(bench.move(0)?.move.add == ["n6"] && bench.move(0)?.move.cause == .unfinished)
    }

    /// `n4` has begun to replace the lost `n1`. The replica of `n3` still goes to its successor.
    @Test func aSuccessorIsNeededBesideARecovery() {
        var bench = bench(partitions: 1, factor: 3)
        bench.setStates([1: .dead])
        let since = bench.now.earlier(by: .seconds(3_600))
        bench.describe("n1") { ($0.since, $0.isConfirmed) = (since, true) }
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 500)])
        bench.plan()
        #expect(Set(bench.move(0)?.change.target ?? []) == [.fixture(2), .fixture(4), .fixture(9)])
    }

    /// `n3` and `n6` share a rack, and `n6` keeps its replicas. So the replica of `n3` goes to the free rack: beside
    /// `n6` it would be no safer than before.
    @Test func aFreeRackComesBeforeASuccessor() {
        var bench = crowdedBench()
        bench.setGroup(1, voters: [4, 5, 3])
        bench.plan()
        let move = bench.move(0)?.move
        #expect(move?.remove == ["n3"] && ["n2", "n5", "n8"].contains(move?.add.first) && move?.add.count == 1)
        // A replica that is alone in its rack goes to the successor.
        #expect(bench.move(1)?.move.remove == ["n3"] && bench.move(1)?.move.add == ["n9"])
    }

    /// No node in the free rack may have the replica. The old node must be emptied nevertheless.
    @Test func aRackThatCannotBeUsedIsNotFree() {
        var bench = crowdedBench(constraints: [.exclude([.domain(["dc", "r2"])])])
        bench.plan()
        for index in 0..<2 {
            #expect(bench.move(index)?.move.remove == ["n3"] && bench.move(index)?.move.add == ["n9"])
        }
    }

    /// The free rack has room for one of two replicas. The successor takes the other one.
    @Test func whatDoesNotFitInAFreeRackIsTakenOver() {
        var bench = crowdedBench()
        bench.describe("n2", "n5", "n8") { $0.attributes?.capacity = $0.name == "n5" ? 1_500 : 500 }
        bench.plan()
        let moves = (0..<2).compactMap { bench.move($0)?.move }
        #expect(moves.map(\.remove) == [["n3"], ["n3"]])
        #expect(moves.map(\.add).sorted { $0[0] < $1[0] } == [["n5"], ["n9"]])
    }

    /// A new machine is often cordoned until its purpose is known.
    @Test(arguments: [Directive.cordon(node: "n9"), .maintenance(node: "n9", duration: .seconds(60))])
    func anEmptySuccessorIsKnownToThePlanner(directive: Directive) {
        var bench = bench(partitions: 2, factor: 3)
        for index in 0..<2 { bench.setGroup(index, voters: [1, 2, 3]) }
        bench.direct(directive, stamp: 2)
        bench.plan()
        #expect(bench.coordinator.unplaced.inputError == nil)
        #expect(bench.move(0)?.move.add == ["n9"])
    }

    /// `n6` is drained, too. One of the two replicas in its rack goes to another node there, which may as well be the
    /// successor.
    @Test func aSuccessorIsNoWorseThanAnotherNeighbour() {
        var bench = crowdedBench(isNeighbourKept: false)
        bench.direct(.drain(node: "n6", within: nil), stamp: 3)
        bench.describe("n7") { $0.attributes?.domain = ["dc", "r3"] }
        bench.plan()
        for index in 0..<2 {
            let target = bench.move(index)?.change.target ?? []
            #expect(target.contains(.fixture(9)) && !target.contains(.fixture(3)) && !target.contains(.fixture(6)))
        }
    }

    /// Nothing is balanced while a node with a successor is emptied, wherever its replicas go.
    @Test func nothingIsEvenedOutBesideAReplacement() {
        var bench = crowdedBench(partitions: 8)
        for index in 2..<8 { bench.setGroup(index, voters: [1, 2, 9]) }
        bench.plan()
        #expect(bench.goals.map(\.move.remove) == [["n3"], ["n3"]])
    }

    /// Two replicas of the partitions 0 and 1 are in the rack of `n3`, and the rack `r2` is free.
    ///
    /// - Parameter isNeighbourKept: whether `n6`, which has the other one, keeps its replicas.
    private func crowdedBench(
        partitions: Int = 2, constraints: [PlacementRule.Demand] = [], isNeighbourKept: Bool = true
    ) -> Workbench {
        var bench = bench(partitions: partitions, factor: 3, constraints: constraints)
        if isNeighbourKept {
            bench.direct(.maintenance(node: "n6", duration: .seconds(600)), stamp: 2)
        }
        bench.setGroup(0, voters: [6, 1, 3])
        bench.setGroup(1, voters: [6, 4, 3])
        return bench
    }
}
