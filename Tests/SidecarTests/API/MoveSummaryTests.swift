import MusterAPI
import TestSupport
import Testing

@testable import Cluster
@testable import Sidecar

/// `status` says "repairing" and gives a time left only while something is copied, or is about to be.
@Suite(.realTime) struct MoveSummaryTests {
    private func repair(
        _ index: Int, _ state: PlanRecord.MoveState, waitsFor rule: String? = nil, idleSeconds: Double = 0
    ) -> PlanRecord.Move {
        PlanRecord.Move(
            topic: "orders", index: index, class: .recover, add: ["n4"], remove: ["n3"], leaderBefore: "n1",
            leaderAfter: "n1", state: state, bytesDone: 0, bytesTotal: 1_000, idleSeconds: idleSeconds,
            wait: rule.map { ReasonRecord(rule: $0, text: "the cause") }, reasons: [])
    }

    private func summary(_ moves: PlanRecord.Move...) -> Status.Moves {
        Status.Moves(
            PlanRecord(epoch: 1, generation: 1, moves: moves, refused: [], lowerBound: 0),
            PlanView(epoch: 1, generation: 1, moves: [], refused: [], lowerBound: 0))
    }

    @Test func aMoveThatWaitsForItsTurnIsARepair() {
        let moves = summary(repair(0, .catchingUp), repair(1, .waiting, waitsFor: "budget"))
        #expect(moves.repairs == 2 && moves.blocked == nil && moves.remainingSeconds != nil)
    }

    @Test func aBlockedMoveHasACauseAndNoTimeLeft() {
        let moves = summary(repair(0, .catchingUp), repair(1, .catchingUp, waitsFor: "quorum-first"))
        #expect(moves.repairs == 1 && moves.remainingSeconds == nil)
        #expect(moves.blocked?.map(\.partition) == ["orders/1"])
    }

    @Test(arguments: ["recovery-first", "broker-limit", "leader-first", "superseded"])
    func aPlanThatCannotBeginHasNoTimeLeft(rule: String) {
        let moves = summary(repair(0, .waiting, waitsFor: rule), repair(1, .waiting, waitsFor: "behind"))
        #expect(moves.repairs == 0 && moves.remainingSeconds == nil)
        #expect(summary(repair(0, .catchingUp), repair(1, .waiting, waitsFor: rule)).remainingSeconds != nil)
    }

    @Test func movesBehindStalledOnesAreNoRepairs() {
        let moves = summary(repair(0, .catchingUp, idleSeconds: 30), repair(1, .waiting, waitsFor: "budget"))
        #expect(moves.repairs == 0 && moves.remainingSeconds == nil)
        #expect(moves.blocked?.map(\.reason.rule) == ["no-progress"])
    }
}
