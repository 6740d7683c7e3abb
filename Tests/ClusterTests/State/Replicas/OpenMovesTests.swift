import Placement
import SWIM
import Testing

@testable import Cluster

@Suite struct OpenMovesTests {
    private let partition = PartitionID(topic: "t", index: 0)
    private let start = Instant(nanoseconds: 0)

    private func report(_ voters: [UInt64]) -> ReplicaReport {
        var report = ReplicaReport(
            partition: partition, group: .fixture(voters), bytes: 1, totalBytes: 1, isCaughtUp: true)
        report.voting = .atOnce
        return report
    }

    private func add(_ joiner: UInt64, to voters: [UInt64], goal: [UInt64], in moves: inout OpenMoves) {
        var step = ReplicaStep(
            partition: partition, epoch: 1, generation: joiner, action: .addLearner(.fixture(joiner)), expectedIndex: 1,
            expectedVoters: voters.map { .fixture($0) }, leader: .fixture(1))
        step.goal = ReplicaStep.Goal(voters: goal.map { .fixture($0) }, leader: nil)
        let mustSave = moves.update([step], own: { _ in report(voters) }, patience: .seconds(10), at: start)
        #expect(mustSave)
    }

    private func surplus(among voters: [UInt64], after seconds: UInt64, in moves: inout OpenMoves) -> [MemberID]? {
        _ = moves.update([], own: { _ in report(voters) }, patience: .seconds(10), at: start + .seconds(seconds))
        return moves.labelled([report(voters)], at: start + .seconds(seconds))[0].surplusVoters
    }

    @Test func aMoveSurvivesARestart() {
        var moves = OpenMoves()
        add(4, to: [1, 2, 3], goal: [1, 2, 4], in: &moves)
        let saved = RunningTimes(directives: [], observations: [], openMoves: moves).bytes(at: start)
        moves = RunningTimes(restored: saved).openMoves
        #expect(surplus(among: [1, 2, 3, 4], after: 60, in: &moves) == [.fixture(3)])
    }

    @Test func aMoveStaysOpenIfItsSecondMemberNeverJoins() {
        var moves = OpenMoves()
        add(4, to: [1, 2, 3], goal: [1, 4, 5], in: &moves)
        add(5, to: [1, 2, 3, 4], goal: [1, 4, 5], in: &moves)
        #expect(surplus(among: [1, 2, 3, 4], after: 60, in: &moves) == [.fixture(2)])
    }

    @Test func aMemberThatJoinsMuchLaterIsTheOperatorsWish() {
        var moves = OpenMoves()
        add(4, to: [1, 2, 3], goal: [1, 2, 4], in: &moves)
        #expect(moves.labelled([report([1, 2, 3, 4])], at: start + .seconds(60))[0].surplusVoters == nil)
        #expect(surplus(among: [1, 2, 3, 4], after: 60, in: &moves) == nil)
    }

    @Test func aMoveEndsWithTheLocalReplica() {
        var moves = OpenMoves()
        add(4, to: [1, 2, 3], goal: [2, 3, 4], in: &moves)
        #expect(surplus(among: [1, 2, 3, 4], after: 1, in: &moves) == [.fixture(1)])
        let mustSave = moves.update([], own: { _ in nil }, patience: .seconds(10), at: start + .seconds(2))
        #expect(mustSave)
        #expect(surplus(among: [1, 2, 3, 4], after: 3, in: &moves) == nil)
    }

    @Test(arguments: [[UInt64(1), 2, 3], [1, 2, 4]])
    func aLaterVoterIsTheOperatorsWish(votersAtTheEnd voters: [UInt64]) {
        var moves = OpenMoves()
        add(4, to: [1, 2, 3], goal: [1, 2, 4], in: &moves)
        #expect(surplus(among: voters, after: 10, in: &moves) == nil)
        #expect(surplus(among: [1, 2, 3, 4], after: 20, in: &moves) == nil)
    }
}
