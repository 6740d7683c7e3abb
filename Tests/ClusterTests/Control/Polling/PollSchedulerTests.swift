import Placement
import SWIM
import Testing

@testable import Cluster

@Suite struct PollSchedulerTests {
    /// A scheduler with the default settings, and its clock in milliseconds.
    private struct Bench {
        var scheduler = PollScheduler(
            .init(
                interval: .seconds(2), pollTimeout: .seconds(10), changeTimeout: .seconds(30), expireAfter: .seconds(30)
            ),
            at: Instant(nanoseconds: 0))
        var time: UInt64 = 0
        var now: Instant { Instant(nanoseconds: .milliseconds(time)) }

        /// Waits for the next action.
        mutating func next() -> PollScheduler.Action? {
            if let action = scheduler.next(at: now) { return action }
            guard let deadline = scheduler.deadline else { return nil }
            time = max(time, (deadline.nanoseconds + 999_999) / 1_000_000)
            return scheduler.next(at: now)
        }

        /// Waits for the next poll. The node has no changes meanwhile.
        mutating func poll() throws -> Poll {
            while true {
                switch try #require(next() as PollScheduler.Action?) {
                case .poll(let poll): return poll
                case .change: scheduler.changeEnded(.nothingToDo, at: now)
                default: break
                }
            }
        }

        mutating func answer(
            after duration: UInt64, isNarrow: Bool = false, _ edit: (inout AdapterOutput) -> Void = { _ in }
        ) {
            var output = AdapterOutput()
            edit(&output)
            time += duration
            scheduler.pollEnded(.answered(Poll.Answer(output, isNarrow: isNarrow)), at: now)
        }

        /// One whole poll of 100 ms, and the request for changes after it.
        mutating func start() throws {
            _ = try poll()
            answer(after: 100)
            #expect(next() == .change(timeout: .seconds(30)))
            scheduler.changeEnded(.nothingToDo, at: now)
        }
    }

    private static func step(_ index: Int) -> ReplicaStep {
        let id = MemberID(high: 0, low: 1)
        return ReplicaStep(
            partition: PartitionID(topic: "a", index: index), epoch: 1, generation: 1, action: .addLearner(id),
            expectedIndex: 1, expectedVoters: [], leader: id)
    }

    @Test(arguments: [(100, 2_000), (1_500, 3_000), (8_000, 13_000)] as [(UInt64, UInt64)])
    func aRegularPollLeavesTheBrokerARest(duration: UInt64, nextAt: UInt64) throws {
        var bench = Bench()
        _ = try bench.poll()
        bench.answer(after: duration)
        #expect(try bench.poll().scope == .whole)
        #expect(bench.time == nextAt)
    }

    @Test func aNewStepCausesANarrowPollAndItsEndDoesNot() throws {
        var bench = Bench()
        try bench.start()
        bench.scheduler.stepsChanged(to: [Self.step(0), Self.step(1)], at: bench.now)
        #expect(try bench.poll().scope == .narrow)
        #expect(bench.time == 300)
        bench.answer(after: 10, isNarrow: true)
        bench.scheduler.stepsChanged(to: [Self.step(0)], at: bench.now)
        #expect(try bench.poll().scope == .whole)
        #expect(bench.time == 2_000)
    }

    @Test func aQuestionSkipsTheRestButNotTheRunningPoll() throws {
        var bench = Bench()
        _ = try bench.poll()
        bench.scheduler.requestFreshPoll()
        #expect(bench.scheduler.next(at: bench.now) == nil)
        bench.answer(after: 1_500)
        #expect(try bench.poll().scope == .fresh)
        #expect(bench.time == 1_500)
    }

    @Test func aPacedCopyIsPolledTwiceASecond() throws {
        var bench = Bench()
        _ = try bench.poll()
        bench.answer(after: 10) { $0.isPaced = true }
        #expect(try bench.poll().scope == .narrow)
        #expect(bench.time == 510)
    }

    @Test func changesGoOnUntilNoneIsLeftAndThenTheirEffectIsPolled() throws {
        var bench = Bench()
        _ = try bench.poll()
        bench.answer(after: 10)
        for outcome in [ChangeOutcome.begun, .notBegun, .nothingToDo] {
            #expect(bench.next() == .change(timeout: .seconds(30)))
            bench.time += 300
            bench.scheduler.changeEnded(outcome, at: bench.now)
        }
        #expect(try bench.poll().scope == .narrow)
        #expect(bench.time == 1_110)
    }

    @Test func noChangeFollowsAFailedPoll() throws {
        var bench = Bench()
        _ = try bench.poll()
        bench.scheduler.pollEnded(.failed, at: bench.now)
        guard case .poll? = bench.next() else { throw CancellationError() }
        #expect(bench.time == 2_000)
    }

    @Test func aPollIsOverdueBeforeTheLastOneExpires() throws {
        var bench = Bench()
        try bench.start()
        let poll = try bench.poll()
        #expect(bench.next() == .reportOverdue(beganAt: poll.beganAt) && bench.time == 5_000)
        #expect(bench.next() == .expire && bench.time == 30_100)
        #expect(bench.next() == nil)
    }

    @Test func aPollBeyondTheConfiguredTimeoutIsAlwaysOverdue() throws {
        var bench = Bench()
        _ = try bench.poll()
        bench.answer(after: 9_000)
        let poll = try bench.poll()
        #expect(poll.timeout == .seconds(18) && poll.patience < .seconds(10))
    }

    @Test(arguments: [true, false]) func onlyFullPollsLowerThePatience(isNarrow: Bool) {
        var patience = PollPatience()
        patience.note(.seconds(4), isNarrow: false)
        for _ in 0..<500 { patience.note(.milliseconds(20), isNarrow: isNarrow) }
        #expect(patience.limit == .seconds(isNarrow ? 8 : 3))
    }

    @Test func anAdapterThatStartsSlowlyGetsMoreTimeUntilItResponds() throws {
        var bench = Bench()
        var timeouts: [UInt64] = []
        for _ in 0..<5 {
            let poll = try bench.poll()
            #expect(poll.patience < poll.timeout)
            timeouts.append(poll.timeout / .seconds(1))
            bench.time += poll.timeout / .milliseconds(1)
            bench.scheduler.pollEnded(.timedOut, at: bench.now)
        }
        #expect(timeouts == [10, 20, 40, 75, 75])
        _ = try bench.poll()
        bench.answer(after: 100)
        #expect(try bench.poll().timeout == .seconds(10))
    }

    @Test func aBrokerThatStaysSlowKeepsItsLongerTimeout() throws {
        var bench = Bench()
        _ = try bench.poll()
        bench.answer(after: 9_000)
        #expect(try bench.poll().timeout == .seconds(18))
    }

    @Test func aChangeThatTimesOutGivesTheNextOneMoreTime() throws {
        var bench = Bench()
        _ = try bench.poll()
        bench.answer(after: 10)
        #expect(bench.next() == .change(timeout: .seconds(30)))
        bench.scheduler.changeEnded(.timedOut, at: bench.now)
        #expect(bench.next() == .change(timeout: .seconds(60)))
    }

    @Test(arguments: [false, true]) func aReloadWaitsForTheRunningPoll(hasThrottled: Bool) throws {
        var bench = Bench()
        _ = try bench.poll()
        if hasThrottled { bench.scheduler.willThrottle() }
        bench.scheduler.reload(at: bench.now)
        #expect(bench.scheduler.next(at: bench.now) == nil)
        bench.scheduler.pollEnded(.failed, at: bench.now)
        #expect(bench.next() == .replaceAdapter(removesThrottles: hasThrottled))
        #expect(bench.scheduler.next(at: bench.now) == nil)
        bench.scheduler.adapterReplaced()
        #expect(try bench.poll().scope == .whole)
        #expect(bench.time == 0)
    }

    @Test(arguments: [false, true]) func aStopSparesTheAdapterOnlyIfItHasToRemoveAThrottle(hasThrottled: Bool) throws {
        var bench = Bench()
        _ = try bench.poll()
        if hasThrottled { bench.scheduler.willThrottle() }
        bench.scheduler.stop(at: bench.now)
        #expect(bench.next() == .cancelRequests && bench.time == (hasThrottled ? 2_000 : 0))
        #expect(bench.next() == nil)
        bench.answer(after: 10)
        #expect(bench.next() == .stop(removesThrottles: hasThrottled))
        #expect(bench.next() == nil)
    }
}
