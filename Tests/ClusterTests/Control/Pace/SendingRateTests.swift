import SWIM
import Testing

@testable import Cluster

@Suite struct SendingRateTests {
    /// A sender with an endless copy, whose broker keeps to the throttle.
    private struct Link {
        var capacity: UInt64
        var now = Instant(nanoseconds: .seconds(1_000))
        var rate = SendingRate(at: Instant(nanoseconds: .seconds(1_000)))
        var laggards = 0
        var isUrgent = false

        var sent: UInt64 { min(capacity, rate.throttle) }

        /// Returns the seconds in which the link was full.
        @discardableResult
        mutating func run(for seconds: Int) -> Int {
            (0..<seconds).count { _ in
                now = now + .seconds(1)
                rate.note(.init(lacking: 1 << 40, achieved: sent, gainedAt: now, isUrgent: isUrgent), at: now)
                rate.note(laggards: laggards, at: now)
                return sent == capacity
            }
        }
    }

    @Test(
        arguments: [
            (["r1": 0, "r2": nil, "r3": 9], 2, true), (["r1": 0, "r2": 0, "r3": 9], 2, false),
            (["r1": 0, "r2": 9], 1, false), (["r1": 0, "r2": 0, "r3": nil, "r4": 9], 3, false),
        ] as [([String: UInt64?], Int, Bool)])
    func onlyTheCopyOfALastReplicaIsUrgent(lags: [String: UInt64?], wants: Int, isUrgent: Bool) {
        var group = LedgerBench.group(lags)
        (group.wants, group.voting) = (wants, .none)
        #expect(Throttle(bytesPerSecond: 1, groups: [group]).isUrgent == isUrgent)
    }

    @Test(arguments: [40_000_000, 120_000_000, 3_000_000_000] as [UInt64])
    func aLinkIsSeldomFullAndMostlyUsed(capacity: UInt64) {
        var link = Link(capacity: capacity)
        #expect(link.run(for: 3_600) < 100)
        #expect((capacity / 2..<capacity).contains(link.sent), "\(link.sent)")
    }

    @Test func aSearchWaitsForABrokerThatGetsEachRateLate() {
        var link = Link(capacity: 3_000_000_000)
        var onTheWay = Array(repeating: link.sent, count: 4)
        for _ in 0..<50 {
            link.now = link.now + .seconds(1)
            link.rate.note(.init(lacking: 1 << 40, achieved: onTheWay.removeFirst(), gainedAt: link.now), at: link.now)
            onTheWay.append(link.sent)
        }
        #expect(link.sent > link.capacity / 2, "\(link.sent)")
    }

    @Test func aSlowLinkIsThrottledOnlyForItsFollowers() {
        var link = Link(capacity: 12_000_000)
        #expect(link.run(for: 40) == 40 && link.rate.usual < link.capacity)
        link.laggards = 1
        link.run(for: 5)
        #expect(link.sent < link.capacity / 2)
    }

    @Test func theRateFallsWhileFollowersLagAndRecovers() {
        var link = Link(capacity: 120_000_000)
        link.run(for: 40)
        let usual = link.sent
        link.laggards = 3
        link.run(for: 25)
        #expect(link.sent <= usual / 4)
        link.laggards = 0
        link.run(for: 200)
        #expect(link.sent >= usual)
    }

    @Test func theRateFallsForFollowersThatLagAtTheFirstCount() {
        var link = Link(capacity: 120_000_000, laggards: 3)
        link.run(for: 60)
        #expect(link.sent < 10_000_000)
    }

    @Test func followersThatLagAtAnyRateSlowCopiesDownOnlyForAWhile() {
        var link = Link(capacity: 120_000_000, laggards: 3)
        link.run(for: 300)
        #expect(link.sent > 100_000_000)
        link.laggards = 4
        link.run(for: 25)
        #expect(link.sent < 30_000_000)
    }

    @Test func anUrgentRepairYieldsToNoLaggardAndExcusesNone() {
        var link = Link(capacity: 120_000_000, laggards: 3)
        link.run(for: 30)
        link.isUrgent = true
        link.run(for: 100)
        #expect(link.sent == link.capacity)
        link.run(for: 300)
        link.isUrgent = false
        link.run(for: 30)
        #expect(link.sent < 10_000_000)
    }

    @Test func searchesDuringALongCopyChargeItOnce() {
        var link = Link(capacity: 120_000_000)
        for second in 0..<1_000 as Range<UInt64> {
            link.now = link.now + .seconds(1)
            link.rate.note(.init(lacking: (999 - second) * link.capacity, achieved: link.capacity), at: link.now)
        }
        link.rate.note(SendingRate.Sample(), at: link.now + .seconds(100))
        #expect(link.rate.permitsStart(in: .other, isUrgent: false, isThrottled: false))
    }

    @Test func aStarvedCopyDoesNotSpeedUpTheNextOnes() {
        var link = Link(capacity: 120_000_000)
        link.run(for: 20)
        let stalledAt = link.now
        for _ in 0..<45 {
            link.now = link.now + .seconds(1)
            link.rate.note(.init(lacking: 1 << 40, achieved: link.sent, gainedAt: stalledAt), at: link.now)
        }
        #expect(link.sent == link.capacity)
        link.rate.noteEnd(of: 1, after: 0)
        #expect(link.run(for: 60) < 10)
    }

    @Test func anUrgentRepairFillsTheLink() {
        var link = Link(capacity: 120_000_000, isUrgent: true)
        link.run(for: 10)
        #expect(link.run(for: 100) == 100)
    }
}
