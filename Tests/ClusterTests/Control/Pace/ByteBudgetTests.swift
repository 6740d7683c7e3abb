import SWIM
import Testing

@testable import Cluster

@Suite struct ByteBudgetTests {
    private let start = Instant(nanoseconds: 5_000_000_000)

    @Test(arguments: [MoveLane.recovery, .other]) func aDebtIsPaidAtTheRate(lane: MoveLane) {
        var budget = ByteBudget(rate: 1_000, at: start)
        budget.take(11_000, lane: lane)
        budget.advance(to: start + .seconds(10))
        #expect(!budget.hasRoom(in: lane))
        budget.advance(to: start + .seconds(11))
        #expect(budget.hasRoom(in: lane))
    }

    @Test func aRecoveryWaitsOnlyForRecoveries() {
        var budget = ByteBudget(rate: 1_000, at: start)
        budget.take(1_000_000_000, lane: .other)
        #expect(budget.hasRoom(in: .recovery) && !budget.hasRoom(in: .other))
        budget.take(5_000, lane: .recovery)
        #expect(!budget.hasRoom(in: .recovery))
        budget.advance(to: start + .seconds(6))
        #expect(budget.hasRoom(in: .recovery) && !budget.hasRoom(in: .other))
    }

    @Test func nothingIsSavedUpForLongAndNothingOverflows() {
        var budget = ByteBudget(rate: 1_000, at: start)
        budget.advance(to: start + .seconds(1_000_000))
        budget.take(1_001, lane: .recovery)
        #expect(!budget.hasRoom(in: .recovery))
        budget = ByteBudget(rate: .max, at: start)
        budget.take(.max, lane: .recovery)
        budget.take(.max, lane: .recovery)
        #expect(!budget.hasRoom(in: .recovery))
        budget.advance(to: Instant(nanoseconds: .max))
        #expect(budget.hasRoom(in: .recovery))
        var unlimited = ByteBudget(rate: 0, at: start)
        unlimited.take(.max, lane: .other)
        #expect(unlimited.hasRoom(in: .other))
    }

    /// Many small steps of time give as much as a large one.
    @Test func noPartOfAByteIsLost() {
        var budget = ByteBudget(rate: 3, at: start)
        budget.take(3 + 300, lane: .recovery)
        for tick in 1...99_000 as ClosedRange<UInt64> { budget.advance(to: start + .milliseconds(tick)) }
        #expect(!budget.hasRoom(in: .recovery))
        budget.advance(to: start + .milliseconds(101_000))
        #expect(budget.hasRoom(in: .recovery))
    }
}
