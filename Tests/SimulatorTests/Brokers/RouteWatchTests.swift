import Testing

@testable import Simulator

@Suite struct RouteWatchTests {
    private var watch = RouteWatch()

    /// The subscriber knows that node 0 leads.
    init() {
        elect(0, at: 1)
        _ = watch.check(0, knowing: 2)
    }

    private mutating func elect(_ leader: Int, at time: UInt64) {
        let truth = RouteWatch.Truth(leader: leader, index: watch.truth.index + 1, serving: [0, 1, 2], isClear: true)
        watch.note(truth, at: time)
    }

    private mutating func faults(_ announced: [Int?], knowing horizon: UInt64? = nil) -> [RouteWatch.Fault?] {
        announced.map { watch.check($0, knowing: horizon) }
    }

    @Test mutating func aLeaderMustStay() {
        let found = faults([0, nil, 1])
        #expect(found == [nil, .dropped, .dropped])
    }

    @Test mutating func aNewLeaderMustArriveInTime() {
        elect(1, at: 10)
        let found = faults([0], knowing: 10) + faults([0, 1], knowing: 11)
        #expect(found == [nil, .late, nil])
    }

    @Test mutating func aDeposedLeaderMayReturnOnlyAfterAnElection() {
        elect(1, at: 10)
        var found = faults([0, nil, 0])
        elect(0, at: 11)
        found += faults([0])
        #expect(found == [nil, nil, .outdated, nil])
    }
}
