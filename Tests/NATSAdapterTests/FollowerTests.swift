import Testing

@testable import NATSAdapter

/// n1 leads a stream, its consumer and the meta group. n3 is the follower that may stall.
@Suite struct FollowerTests {
    enum Kind: CaseIterable { case stream, consumer, meta }

    private static let interval = Duration.milliseconds(100)

    let host = FakeHost()

    /// Sets what the servers say of n3 in one of the groups. It is in sync in the others.
    ///
    /// - Parameters:
    ///   - end: the leader's last message, of which n3 lacks `lag`.
    ///   - state: n3's copy of the consumer.
    ///   - isLarge: whether a listing is so large that the adapter keeps it for five polls.
    private func set(
        _ kind: Kind, lag: Int = 0, silence: Duration = .milliseconds(1), end: Int = 300, state: Object = [:],
        isLarge: Bool = false
    ) {
        func led(_ each: Kind) -> Object {
            let follower = peer("n3", current: lag == 0, active: Int(silence / .nanoseconds(1)), lag: lag)
            return raft("n1", [peer("n2"), each == kind ? follower : peer("n3")], ["cluster_size": 3])
        }
        let followed = consumer("billing", raft("n1"))
        var second = stream(raft("n1"), end: end, consumers: [followed])
        if isLarge { second["padding"] = String(repeating: "x", count: 100_000) }
        let first = stream(led(.stream), end: end, consumers: [consumer("billing", led(.consumer))])
        let third = stream(
            raft("n1"), end: kind == .stream ? end - lag : end, consumers: [followed.merging(state) { $1 }])
        host.reports = [
            report("n1", [first], data: ["meta_cluster": led(.meta)]), report("n2", [second]), report("n3", [third]),
        ]
    }

    /// Polls a moment later, and returns the lag of n3.
    private func poll(_ kind: Kind, fresh: Bool = false, after pause: Duration = interval) -> Int? {
        host.now += pause
        let look = host.look(fresh: fresh)
        let groups = look[kind == .stream ? "groups" : "watched"] as? [Object]
        return ((kind == .meta ? groups?.first : groups?.last)?["members"] as? Object)?["n3"] as? Int
    }

    @Test(arguments: Kind.allCases, [false, true])
    func aStalledFollowerIsOutOfSyncInTheSecondPoll(kind: Kind, isLarge: Bool) {
        set(kind, isLarge: isLarge)
        #expect(poll(kind) == 0)
        set(kind, lag: 2, end: 302, isLarge: isLarge)
        #expect(poll(kind) == 0)
        set(kind, lag: 3, end: 303, isLarge: isLarge)
        #expect(poll(kind) == 3 && poll(kind) == 3)
        set(kind, end: 303, isLarge: isLarge)
        #expect(poll(kind, fresh: true) == 0)
    }

    @Test(arguments: Kind.allCases, [false, true])
    func anIdleFollowerThatMissesHeartbeatsIsOutOfSync(kind: Kind, isLarge: Bool) {
        set(kind, silence: .milliseconds(1100), isLarge: isLarge)
        #expect(poll(kind) == 0)
        set(kind, silence: .milliseconds(3100), isLarge: isLarge)
        #expect(poll(kind) == 1)
    }

    @Test(arguments: Kind.allCases) func aFreshPollComparesWithNoEarlierOne(kind: Kind) {
        set(kind)
        #expect(poll(kind) == 0)
        set(kind, lag: 3, end: 303)
        #expect(poll(kind, fresh: true) == 3)
    }

    @Test(arguments: Kind.allCases) func aPollAMinuteAgoIsNoMeasure(kind: Kind) {
        set(kind)
        #expect(poll(kind) == 0)
        set(kind, lag: 3, end: 303)
        #expect(poll(kind, after: .seconds(60)) == 3)
    }

    @Test(arguments: Kind.allCases, [false, true]) func aPollWaitsForAFollowerThatIsOnlyLate(kind: Kind, fresh: Bool) {
        set(kind)
        #expect(poll(kind) == 0)
        let arrival = host.now + Self.interval + .milliseconds(fresh ? 1900 : 900)
        host.onRequest = { _ in
            if host.now < arrival { set(kind, lag: 3, silence: .seconds(2), end: 303) } else { set(kind, end: 303) }
        }
        #expect(poll(kind, fresh: fresh) == 0)
    }

    @Test func aFollowerThatIsKnownToLagDelaysNoPoll() {
        set(.stream, lag: 3)
        #expect(poll(.stream) == 3)
        let before = host.now
        #expect(poll(.stream, after: .zero) == 3 && host.now == before)
    }

    @Test func aFreshPollListsABusyStreamTwiceHoweverSlowThatIs() {
        var end = 300
        host.onRequest = { _ in
            (end, host.now) = (end + 5, host.now + .seconds(3))
            set(.stream, lag: 5, end: end)
        }
        #expect(poll(.stream, fresh: true) == 0 && host.listings == 2)
    }

    @Test func aLargeListingIsKeptWhileDataIsInFlightNowAndThen() {
        for (index, lag) in [0, 4, 0, 5, 2].enumerated() {
            set(.stream, lag: lag, end: 300 + 10 * index, isLarge: true)
            #expect(poll(.stream) == 0 && host.listings == 1)
        }
    }

    @Test(arguments: [Kind.consumer, .meta]) func aFollowerWhoseLagFluctuatesStaysInSync(kind: Kind) {
        var lags = [5, 9, 4, 256, 7, 7, 2]
        host.onRequest = { _ in
            lags.append(lags.removeFirst())
            set(kind, lag: lags[0])
        }
        for fresh in [false, false, true, false, false] { #expect(poll(kind, fresh: fresh) == 0) }
    }

    @Test(arguments: ["delivered", "ack_floor"]) func aBusyConsumerWithAConstantLagStaysInSync(counter: String) {
        var sequence = 0
        host.onRequest = { _ in
            sequence += 1
            set(.consumer, lag: 1, state: [counter: ["consumer_seq": sequence]])
        }
        for fresh in [false, false, true, false] { #expect(poll(.consumer, fresh: fresh) == 0) }
    }
}
