import Placement
import SWIM
import Testing

@testable import Cluster

@Suite struct NodeRecordTests {
    /// One voter's record of a node that it has seen running.
    private struct Bench {
        var record = NodeRecord(of: .fixture(1))
        var now = Instant(nanoseconds: 0)
        let limits: NodeRecord.Limits
        var leaderships = 1

        init(departures: Int = 2, isSeenWell: Bool = true) {
            limits = NodeRecord.Limits(
                departures: departures, window: .seconds(100), quiet: .seconds(50), copyPause: .seconds(30),
                grace: .seconds(3), patience: .seconds(10))
            if isSeenWell { see() }
        }

        /// The seconds of probation that are left.
        var left: UInt64 { record.probation(limits, at: now).map { ($0.until - now) / .seconds(1) } ?? 0 }

        mutating func wait(_ seconds: UInt64) { now = now + .seconds(seconds) }

        mutating func see(_ contact: NodeStanding.Contact = .reached, isExcused: Bool = false) {
            var standing = NodeStanding(agent: .alive)
            standing.hasReportedAll = true
            standing.note(contact)
            record.note(
                .init(standing: standing, contact: contact, leaderships: leaderships, isExcused: isExcused), limits,
                at: now)
        }

        mutating func fail(for seconds: UInt64 = 20, isExcused: Bool = false) {
            see(.unreached, isExcused: isExcused)
            wait(seconds)
            see(.unreached)
            see()
        }

        mutating func restartAgent() {
            record.noteDeparture(isPlanned: true, limits, at: now)
            wait(5)
            record.noteReturn(limits, at: now)
            see()
        }

        mutating func adopt(_ seconds: UInt64) {
            record.adopt(Probation(until: now + .seconds(seconds), isFlapping: true), limits, at: now)
        }

        mutating func failCopy() { record.noteFailedCopy(of: PartitionID(topic: "t", index: 0), limits, at: now) }
    }

    @Test func eachRelapseWaitsLongerUpToALimit() {
        var bench = Bench()
        let waits = (0..<5).map { _ in
            bench.fail()
            return bench.left
        }
        #expect(waits == [0, 50, 400, 3_200, 3_200])
    }

    @Test(arguments: [(390, 50), (400, 0)] as [(UInt64, UInt64)])
    func aFailureIsRememberedForTheSecondWait(gap: UInt64, left: UInt64) {
        var bench = Bench()
        bench.fail()
        bench.wait(gap)
        bench.fail(for: 5)
        #expect(bench.left == left)
    }

    /// However the failures are spaced within that memory.
    @Test(arguments: 1...20 as ClosedRange<UInt64>) func atMostTwoRelapsesFindTheNodeTrusted(seed: UInt64) {
        var bench = Bench()
        bench.fail()
        let trusted = (0..<30 as Range<UInt64>).count { turn in
            bench.wait(RandomGenerator.mix(seed << 8 | turn) % 390)
            defer { bench.fail(for: 5) }
            return bench.left == 0
        }
        #expect((1...2).contains(trusted))
    }

    @Test func theWaitDoesNotRunWhileTheNodeIsOut() {
        var bench = Bench()
        bench.fail()
        bench.see(.unreached)
        bench.wait(3)
        bench.see(.unreached)
        bench.wait(1_000)
        #expect(bench.left == 50)
        bench.see()
        bench.wait(49)
        #expect(bench.left == 1)
    }

    @Test func plannedStopsAndSlowStartsAreNoFailures() {
        var bench = Bench(isSeenWell: false)
        bench.fail()
        bench.fail(isExcused: true)
        bench.fail(isExcused: true)
        bench.fail()
        #expect(bench.left == 0)
    }

    @Test(arguments: [true, false]) func aBriefOutageCountsIfItCostsALeadership(isDeposed: Bool) {
        var bench = Bench()
        for _ in 0..<2 {
            bench.leaderships = 1
            bench.see()
            bench.fail(for: 1)
            // The new leader's report comes after the node is back.
            bench.wait(1)
            if isDeposed { bench.leaderships = 0 }
            bench.see()
            bench.wait(10)
        }
        #expect(bench.left == (isDeposed ? 40 : 0))
    }

    @Test func silenceOfItsLeadersDoesNotSplitAnOutage() {
        var bench = Bench()
        for contact in [.unreached, .unreached, .untold, .unreached, .unreached, .reached] as [NodeStanding.Contact] {
            bench.see(contact)
            bench.wait(4)
        }
        #expect(bench.left == 0)
    }

    @Test func anAgentThatStopsTooOftenIsFlappingUntilItIsQuiet() {
        var bench = Bench()
        for _ in 0..<3 {
            #expect(bench.left == 0)
            bench.restartAgent()
        }
        bench.wait(49)
        #expect(bench.left == 1)
        bench.restartAgent()
        #expect(bench.left == 50)
    }

    @Test func stopsOutsideTheWindowDoNotCount() {
        var bench = Bench()
        for _ in 0..<20 {
            bench.restartAgent()
            #expect(bench.left == 0)
            bench.wait(55)
        }
    }

    @Test func withoutALimitNoNodeIsFlapping() {
        var bench = Bench(departures: 0)
        for _ in 0..<5 {
            bench.restartAgent()
            bench.fail()
        }
        #expect(bench.left == 0)
        bench.failCopy()
        #expect(bench.left == 30)
    }

    @Test func failedCopiesOfOneProbationCountOnce() {
        var bench = Bench()
        bench.failCopy()
        bench.wait(20)
        bench.failCopy()
        #expect(bench.left == 30 && bench.record.probation(bench.limits, at: bench.now)?.isFlapping == false)
        bench.wait(30)
        bench.failCopy()
        #expect(bench.left == 240)
    }

    @Test func aRestartAfterAFailedCopyIsNoRelapse() {
        var bench = Bench()
        bench.failCopy()
        bench.fail()
        #expect(bench.record.probation(bench.limits, at: bench.now)?.isFlapping == false)
    }

    @Test func aRestartedVoterContinuesWhereTheOthersAre() {
        var bench = Bench()
        bench.adopt(300)
        // It does not get longer when others repeat what this voter has published.
        bench.wait(1)
        bench.adopt(300)
        #expect(bench.left == 299)
        bench.wait(299)
        bench.adopt(1)
        #expect(bench.left == 0)
        bench.fail()
        #expect(bench.left == 3_200)
    }

    /// The node still looks well to this voter until the suspicion arrives.
    @Test(arguments: [(0, 45), (4, 41), (10, 400)] as [(UInt64, UInt64)])
    func aFailureThatOthersReportFirstCountsOnce(delay: UInt64, left: UInt64) {
        var bench = Bench()
        bench.fail()
        bench.adopt(50)
        bench.see()
        bench.wait(delay)
        bench.fail(for: 5)
        #expect(bench.left == left)
    }

    @Test func theShortestProbationProvesNoFailure() {
        var bench = Bench()
        bench.adopt(50)
        bench.wait(60)
        bench.fail()
        #expect(bench.left == 0)
    }

    @Test func aBriefOutageAfterPlannedStopsIsNoFailure() {
        var bench = Bench()
        for _ in 0..<3 { bench.restartAgent() }
        bench.fail(for: 1)
        bench.wait(60)
        bench.fail()
        #expect(bench.left == 0)
    }

    @Test func anExcusedOutageLeavesTheRecordAsItWas() {
        var bench = Bench()
        bench.fail()
        bench.see(.unreached)
        bench.wait(5)
        bench.see(.unreached)
        #expect(bench.left == 50)
        bench.record.excuseOutage(at: bench.now)
        bench.see()
        #expect(bench.left == 0)
        bench.fail()
        #expect(bench.left == 50)
    }

    @Test func aSuspicionDoesNotProlongAProbation() {
        var bench = Bench()
        for _ in 0..<2 { bench.fail() }
        bench.wait(40)
        bench.record.note(.init(standing: NodeStanding(agent: .suspect), leaderships: 1), bench.limits, at: bench.now)
        bench.see()
        #expect(bench.left == 10)
    }

    @Test func noProbationWithoutEndIsAdopted() {
        var bench = Bench()
        bench.record.adopt(Probation(until: Instant(nanoseconds: .max), isFlapping: true), bench.limits, at: bench.now)
        #expect(bench.left == 3_200)
    }

    @Test func aClearedRecordIgnoresLateReports() {
        var bench = Bench()
        for _ in 0..<3 { bench.fail() }
        bench.record.clear(at: bench.now)
        bench.adopt(400)
        bench.fail()
        #expect(bench.left == 0)
    }
}
