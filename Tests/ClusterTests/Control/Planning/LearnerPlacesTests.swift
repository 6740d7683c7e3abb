import Placement
import SWIM
import Testing

@testable import Cluster

/// How plans treat learners without a move: a former coordinator has left them, and its plan is not known.
@Suite struct LearnerPlacesTests {
    private func bench(voters: [UInt64], learners: [(UInt64, UInt64)]) -> Workbench {
        var bench = Workbench {
            $0.topics = [TopicDeclaration(name: "t", partitions: 1, replicationFactor: 3)]
        }
        bench.setGroup(0, voters: voters, learners: learners)
        return bench
    }

    private func target(_ bench: Workbench) -> Set<MemberID> { Set(bench.move(0)?.change.target ?? []) }
    private func ids(_ numbers: UInt64...) -> Set<MemberID> { Set(numbers.map { .fixture($0) }) }

    @Test func aLearnerWhoseVoteIsNeededGetsIt() {
        var bench = bench(voters: [1, 2], learners: [(6, 10), (9, 10)])
        bench.plan()
        #expect(target(bench) == ids(1, 2, 6))
    }

    @Test func aLearnerThatNobodyNeedsIsRemoved() {
        var bench = bench(voters: [1, 2, 3], learners: [(4, 10)])
        bench.plan()
        #expect(target(bench) == ids(1, 2, 3) && bench.move(0)?.move.remove == ["n4"])
        #expect(bench.move(0)?.move.reasons.map(\.rule) == ["unfinished"])
    }

    /// A drained node would only pass the replica on. If a node has failed to copy it, another one may be able to.
    @Test(arguments: [true, false]) func whoeverIsEmptiedOrHasFailedGetsNothing(isDrained: Bool) {
        var bench = bench(voters: [1, 2], learners: [(6, 10)])
        if isDrained {
            bench.direct(.drain(node: "n6", within: nil))
        } else {
            let probation = Probation(until: bench.now + .seconds(180), failedCopy: PartitionID(topic: "t", index: 0))
            bench.describe("n6") { $0.probation = probation }
            // Its copy is kept until it has provably stalled, too.
            bench.now = bench.now + .seconds(61)
        }
        bench.plan()
        #expect(target(bench).count == 3 && !target(bench).contains(.fixture(6)))
    }

    /// The previous coordinator's plan says what the learner is for.
    @Test func whatAFormerCoordinatorHasBegunGoesOn() throws {
        var bench = bench(voters: [1, 2, 3], learners: [(4, 500)])
        let move = Move(
            partition: PartitionID(topic: "t", index: 0), class: .balance, add: ["n4"], remove: ["n1"],
            leaderBefore: "n1", leaderAfter: "n2", bytes: 1_000, reasons: [Reason(rule: "test", text: "")])
        bench.inherit([PlannedMove(ordinal: 0, move: move, state: .waiting)])
        bench.now = bench.now + .seconds(60)
        bench.choose(isHeld: true)
        let progress = try #require(bench.move(0))
        #expect(progress.state == .catchingUp && progress.change.target == [2, 3, 4].map { .fixture($0) })
        #expect(progress.former?.target == [1, 2, 3].map { .fixture($0) } && progress.change.leader == .fixture(2))
        #expect(bench.coordinator.target.generation == 1)
    }
}
