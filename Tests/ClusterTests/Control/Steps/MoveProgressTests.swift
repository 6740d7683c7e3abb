import Placement
import SWIM
import Testing

@testable import Cluster

/// How far a move is, how fast it is, and when it counts as stalled.
@Suite struct MoveProgressTests {
    /// A recovery of one replica that is being copied to member 4.
    private func copying(bytes: UInt64 = 0) -> Workbench {
        var bench = Workbench()
        bench.setStates([3: .dead])
        bench.setGroup(0, voters: [1, 2, 3])
        bench.add(0, .recover, add: [4], remove: [3], target: [1, 2, 4])
        bench.look()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, bytes)], configuration: 2)
        bench.look()
        return bench
    }

    private func copy(_ bench: inout Workbench, _ bytes: UInt64, after time: Nanoseconds) {
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, bytes)], configuration: 2)
        bench.look(after: time)
    }

    @Test func aCopyThatDoesNotMoveIsStalled() {
        var bench = copying()
        #expect(bench.state(0) == .catchingUp)
        bench.look(after: .seconds(59))
        #expect(bench.state(0) == .catchingUp)
        bench.look(after: .seconds(2))
        #expect(bench.action(0) == .removeLearner(.fixture(4)))
        #expect(bench.move(0)?.toldMove.reasons.first?.text == "the copy to n4 has made no progress")
        bench.setGroup(0, voters: [1, 2, 3], configuration: 3)
        bench.look()
        #expect(bench.state(0) == .stalled && bench.action(0) == nil)
    }

    @Test func aSlowCopyIsNotStalled() {
        var bench = copying()
        for round in 1...20 as ClosedRange<UInt64> { copy(&bench, round * 10, after: .seconds(50)) }
        #expect(bench.state(0) == .catchingUp)
    }

    @Test func aCopyThatKeepsRestartingIsReportedAndKept() {
        var bench = copying(bytes: 500)
        for _ in 0..<10 {
            copy(&bench, 100, after: .seconds(20))
            copy(&bench, 500, after: .seconds(20))
            _ = bench.toldPages()
        }
        #expect(bench.state(0) == .catchingUp && bench.move(0)!.told.idle >= 200)
        copy(&bench, 600, after: .seconds(20))
        _ = bench.toldPages()
        #expect(bench.move(0)!.told.idle <= 20)
    }

    @Test func aCopyMayBeginAnew() {
        var bench = copying()
        copy(&bench, 900, after: .seconds(50))
        copy(&bench, 10, after: .seconds(50))
        copy(&bench, 20, after: .seconds(50))
        copy(&bench, 30, after: .seconds(50))
        #expect(bench.state(0) == .catchingUp)
    }

    /// Repeated changes of the leader are no progress.
    @Test func electionsAreNoProgress() {
        var bench = copying(bytes: 500)
        for round in 0..<8 as Range<UInt64> {
            bench.setGroup(
                0, voters: [1, 2, 3], learners: [(4, 500)], leader: 1 + round % 2, configuration: 3 + round)
            bench.look(after: .seconds(20))
        }
        #expect(bench.state(0) == .stalled)
    }

    /// Time does not count against a move while no step may be taken.
    @Test func aBrakeStopsTheClock() {
        var bench = copying()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 1_000)], configuration: 2)
        bench.look(after: .seconds(1), brake: .paused)
        for _ in 0..<5 { bench.look(after: .seconds(30), brake: .paused) }
        #expect(bench.state(0) == .catchingUp)
        bench.look(after: .seconds(1))
        #expect(bench.action(0) == .promote(.fixture(4), demoting: .fixture(3)))
    }

    @Test func thePaceIsMeasured() {
        var pace = CopyPace()
        let start = Instant(nanoseconds: 0)
        pace.measure(1_000, at: start)
        pace.measure(2_000, at: start + .seconds(1))
        #expect(pace.bytesPerSecond == 0)
        for second in 2...30 as ClosedRange<UInt64> { pace.measure(1_000 + second * 500, at: start + .seconds(second)) }
        #expect(pace.bytesPerSecond == 500 && pace.rounded == 496)
        // The copy is slower now, which the average shows after a while.
        for second in 31...90 as ClosedRange<UInt64> {
            pace.measure(16_000 + (second - 30) * 100, at: start + .seconds(second))
        }
        #expect((100...110).contains(pace.bytesPerSecond))
        pace.measure(0, at: start + .seconds(91))
        pace.measure(.max, at: start + .seconds(93))
        pace.measure(.max, at: start + .seconds(95))
        #expect(pace.rounded > 0)
    }

    @Test func whatIsLeftIsToldInTime() {
        var view = PlanView.MoveView(
            move: copying().move(0)!.move, state: .catchingUp, bytesDone: 250, bytesTotal: 1_250)
        #expect(view.remaining == nil)
        view.bytesPerSecond = 100
        #expect(view.remaining == .seconds(10))
        view.bytesDone = 1_250
        #expect(view.remaining == nil)
        view.bytesTotal = .max
        view.bytesDone = 0
        #expect(view.remaining == .max)
    }

    /// Rate and idle time are published every few seconds, and not with each report.
    @Test func progressIsToldNowAndThen() {
        var bench = copying()
        _ = bench.toldPages()
        var told = 0
        for round in 1...20 as ClosedRange<UInt64> {
            copy(&bench, round * 20, after: .seconds(1))
            told += bench.toldPages()
        }
        #expect((1...4).contains(told), "\(told)")
        #expect(bench.move(0)!.told.bytesPerSecond == 20)
        for _ in 0..<11 {
            bench.look(after: .seconds(5))
            _ = bench.toldPages()
        }
        #expect(bench.move(0)!.told.idle >= 50)
    }
}
