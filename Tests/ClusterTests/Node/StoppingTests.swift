import SWIM
import TestSupport
import Testing

@testable import Cluster

/// A node asks whether it can stop.
@Suite struct StoppingTests {
    private static func ask(_ harness: Harness, _ index: Int) -> StopAnswer {
        var answer = StopAnswer()
        _ = harness.order(index) { node, now, effects in
            answer = node.prepareStop(at: now, into: &effects) ?? answer
            return nil
        }
        return answer
    }

    private static func leads(_ harness: Harness, _ index: Int) -> Bool {
        harness.brokers.groups.contains { $0.committed!.leader == harness.nodes[index].id }
    }

    @Test(.long) func aNodeThatIsAboutToStopHandsItsLeadersOver() throws {
        let harness = try ReplacementTests.settled(seed: 140)
        try #require(Self.leads(harness, 4))
        let first = Self.ask(harness, 4)
        #expect(!first.isYes && first.isEarly && !first.led.isEmpty && first.unprotected.isEmpty)
        // Any other node can answer, too, and nothing happens because of that.
        #expect(!harness.nodes[0].brain.stopAnswer(for: harness.nodes[4].id, at: harness.now).isYes)
        #expect(harness.run(atMost: .seconds(30)) { !Self.leads(harness, 4) })
        #expect(harness.run(atMost: .seconds(10)) { Self.ask(harness, 4).isYes })
        #expect(harness.brokers.violations == [])
        // Nothing but leaders has moved.
        #expect(harness.brokers.groups.contains { $0.committed!.voters.contains(harness.nodes[4].id) })

        _ = harness.order(4) { node, now, effects in
            node.cancelStop(at: now, into: &effects)
            return nil
        }
        #expect(harness.run(atMost: .seconds(60)) { Self.leads(harness, 4) })
    }

    @Test(.long) func itsLeadersComeBackWithItsBroker() throws {
        let harness = try ReplacementTests.settled(seed: 141)
        #expect(harness.run(atMost: .seconds(30)) { Self.ask(harness, 4).isYes })
        harness.run(for: .seconds(60))
        #expect(!Self.leads(harness, 4))
        harness.crashBroker(4)
        harness.command(.brokerAbsent, 4)
        harness.run(for: .seconds(5))
        harness.restartBroker(4)
        #expect(harness.run(atMost: .seconds(60)) { Self.leads(harness, 4) })
    }

    /// A node asks whether it can stop, and then does not stop.
    @Test(.long) func theRequestEndsByItself() throws {
        let harness = try ReplacementTests.settled(seed: 142)
        #expect(harness.run(atMost: .seconds(30)) { Self.ask(harness, 4).isYes })
        harness.run(for: StopRequest.lifetime - .seconds(30))
        #expect(!Self.leads(harness, 4))
        #expect(harness.run(atMost: .seconds(90)) { Self.leads(harness, 4) })
    }

    /// Every partition of a dead member lacks a replica, so the other members have to stay.
    @Test(.long) func noNodeStopsThatAPartitionNeeds() throws {
        let harness = try ReplacementTests.settled(seed: 143) { $1.recoverAfter = .seconds(600) }
        harness.crash(0)
        harness.run(for: .seconds(40))
        let answer = Self.ask(harness, 4)
        #expect(!answer.isYes && !answer.endangered.isEmpty)
        harness.run(for: .seconds(60))
        #expect(!Self.ask(harness, 4).isYes)
        harness.restart(0)
        #expect(harness.run(atMost: .seconds(90)) { Self.ask(harness, 4).isYes })
    }

    @Test(.long, arguments: [(3, 4), (4, 3)]) func aNodeThatStopsAnywayCountsAsGone(first: Int, second: Int) throws {
        let harness = try ReplacementTests.settled(seed: 143)
        try #require(!Self.ask(harness, first).isYes)
        _ = harness.order(first) { node, now, effects in
            node.stopAnyway(at: now, into: &effects)
            return nil
        }
        harness.run(for: .seconds(3))
        #expect(Self.ask(harness, second).earlier == [harness.nodes[first].id])
    }

    /// All brokers fail because of a new configuration. The nodes can be stopped to correct it.
    @Test func aBrokerThatIsDownContributesNothing() throws {
        let harness = try ReplacementTests.settled(seed: 144) { $1.recoverAfter = .seconds(600) }
        for index in 0..<5 {
            harness.crashBroker(index)
            harness.command(.brokerAbsent, index)
        }
        #expect(harness.run(atMost: .seconds(30)) { Self.ask(harness, 4).isYes })
    }

    @Test func stagesAreToldAsLabels() throws {
        for stage in [StopStage.asked, .agreed] {
            var attributes = NodeAttributes()
            attributes.stopping = stage
            let bytes = attributes.encoded()
            var reader = PacketReader(bytes.span.bytes)
            #expect(try NodeAttributes(from: &reader).stopping == stage)
        }
    }

    @Test func aNodeThatStopsAlreadyGoesFirst() {
        let (a, b) = (MemberID(high: 0, low: 1), MemberID(high: 0, low: 2))
        #expect(StopTurn(.agreed, of: b) < StopTurn(.asked, of: a))
        #expect(StopTurn(.asked, of: a) < StopTurn(.asked, of: b))
    }
}
