import Cluster
import SWIM
import TestSupport
import Testing

@testable import Muster

/// An agent stops before it has caught up.
@Suite(.realTime) struct EarlyStopTests {
    private let local = Member(
        id: MemberID(high: 0, low: 1), name: "n1", endpoint: Endpoint(ipv4: 1, port: 1),
        incarnation: Incarnation(bootEpoch: 1), state: .alive)

    @Test(arguments: [true, false]) func aStreamOfChangesGetsOnlyACompleteSnapshot(hasCaughtUp: Bool) {
        var machine = SubscriptionMachine<StableSet, Int>()
        var deliveries: [SubscriptionMachine<StableSet, Int>.Delivery] = []
        let early = machine.subscribe(bufferLimit: 8, wantsRepeats: true)
        machine.start(StableSet(local: local), revision: 0, isWithheld: !hasCaughtUp, into: &deliveries)
        machine.end(into: &deliveries)
        let late = machine.subscribe(bufferLimit: 8, wantsRepeats: true)
        let counts = [early, late].map { machine.drain($0).elements.count }
        #expect(counts == (hasCaughtUp ? [1, 1] : [0, 0]))
    }

    @Test(arguments: [true, false]) func aStreamOfEventsGetsOnlyACompleteSnapshot(hasCaughtUp: Bool) {
        var feed = UpdateFeed([], expectsOthers: true)
        let edition = Edition(ClusterView(), number: 1, revision: 1, staleness: hasCaughtUp ? nil : .syncing)
        feed.take([MemberList([local]).snapshot(revision: 1)], areLast: true, edition, at: Instant(nanoseconds: 1))
        let hasLine = feed.next() != nil
        #expect(hasLine == hasCaughtUp)
    }
}
