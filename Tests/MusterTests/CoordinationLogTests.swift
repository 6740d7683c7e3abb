import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster
@testable import Muster

/// A coordinator logs each event once.
@Suite(.realTime) struct CoordinationLogTests {
    private let start = Instant(nanoseconds: 1_000_000_000_000)

    private func view(
        epoch: UInt64? = 7, holds: [HoldView] = [], generation: UInt64 = 0, _ moves: [(Int, PlanView.MoveState)] = []
    ) -> ClusterView {
        var view = ClusterView()
        view.coordination.isLocal = epoch != nil
        view.coordination.epoch = epoch ?? 0
        view.coordination.holds = holds
        if generation > 0 {
            view.plan = PlanView(
                epoch: epoch ?? 0, generation: generation,
                moves: moves.map { index, state in
                    .init(move: Self.move(index), state: state, bytesDone: 0, bytesTotal: 0)
                }, refused: [], lowerBound: 0)
        }
        return view
    }

    private static func move(_ index: Int) -> Move {
        Move(
            partition: PartitionID(topic: "t", index: index), class: .balance, add: ["n1"], remove: ["n2"],
            leaderBefore: nil, leaderAfter: nil, bytes: 1, reasons: [Reason(rule: "uneven", text: "why")])
    }

    @Test func aTenureFromItsBeginningToItsEnd() {
        var log = CoordinationLog()
        #expect(log.note(view(epoch: nil), at: start).isEmpty)
        #expect(log.note(view(), at: start).map(\.event) == ["coordination-won"])
        let planned = log.note(view(generation: 1, [(0, .waiting), (1, .waiting)]), at: start)
        #expect(planned.map(\.event) == ["plan-made"] && planned[0].details["moves"] == "2")
        let begun = log.note(view(generation: 1, [(0, .adding), (1, .waiting)]), at: start)
        #expect(begun.map(\.event) == ["move-begun"])
        #expect(begun[0].details["partition"] == "t/0" && begun[0].details["reason"] == "why")
        #expect(log.note(view(generation: 1, [(0, .catchingUp), (1, .waiting)]), at: start).isEmpty)
        let done = log.note(EndedMove(move: Self.move(0), state: .done, duration: .seconds(3)))
        #expect(done.map(\.event) == ["move-done"] && done[0].details["seconds"] == "3" && !done[0].isTrouble)
        // This move ended before any view showed it.
        let stalled = log.note(EndedMove(move: Self.move(1), state: .stalled, duration: nil))
        #expect(stalled.map(\.event) == ["move-begun", "move-given-up"] && stalled[1].isTrouble)
        #expect(log.note(view(generation: 1, [(0, .done), (1, .stalled)]), at: start).isEmpty)
        #expect(log.note(view(epoch: nil), at: start).map(\.event) == ["coordination-lost"])
    }

    /// Holds that end within seconds are not logged. Longer ones are logged once, even if their text changes.
    @Test func holdsThatLastAreTold() {
        var log = CoordinationLog()
        _ = log.note(view(), at: start)
        let brief = HoldView(rule: "stabilizing", text: "a moment")
        #expect(log.note(view(holds: [brief]), at: start).isEmpty)
        #expect(log.deadline == start + CoordinationLog.patience)
        #expect(log.note(view(), at: start + .seconds(2)).isEmpty && log.deadline == nil)

        func away(_ text: String) -> HoldView { HoldView(rule: "recover-delay", text: text, subject: .node("n3")) }
        #expect(log.note(view(holds: [away("15 m")]), at: start + .seconds(10)).isEmpty)
        let begun = log.advance(to: start + .seconds(15))
        #expect(begun.map(\.event) == ["hold-begun"] && begun[0].details == ["rule": "recover-delay", "member": "n3"])
        #expect(log.deadline == nil && log.note(view(holds: [away("14 m")]), at: start + .seconds(70)).isEmpty)
        #expect(log.note(view(), at: start + .seconds(80)).map(\.event) == ["hold-ended"])
    }
}
