import Testing

@testable import Simulator

/// The comparison of a run with the same run in which Muster does nothing.
@Suite struct TwinTests {
    private typealias Members = OutageLedger.Members

    private let whole = Members(replicas: [0, 1, 2], leader: 0)

    /// A partition that a fault hits at time 100.
    private func ledger(_ members: Members, hit node: Int, stops: Range<UInt64>?, hasRelapsed: Bool = false)
        -> OutageLedger
    {
        var ledger = OutageLedger(groups: 1)
        ledger.hits = [.init(at: 100, nodes: [node], relapsed: hasRelapsed ? [node] : [], members: [members])]
        ledger.outages[0] = stops.map { [.init(times: $0)] } ?? []
        return ledger
    }

    private func isWorse(_ acting: OutageLedger, _ idle: OutageLedger) -> Bool {
        TwinComparison(acting: acting, idle: idle, end: 1_000, jitter: 1, electionTime: 4).result(for: 0).isWorse
    }

    @Test func theSameFaultMayNotCostMore() {
        let idle = ledger(whole, hit: 0, stops: 100..<102)
        #expect(!isWorse(ledger(whole, hit: 0, stops: 100..<103), idle))
        #expect(isWorse(ledger(whole, hit: 0, stops: 100..<104), idle))
    }

    @Test func aReceiversFaultIsCompared() {
        let repairing = Members(replicas: [0, 2], receivers: [3], leader: 0)
        #expect(isWorse(ledger(repairing, hit: 3, stops: 100..<140), ledger(whole, hit: 3, stops: nil)))
    }

    @Test func aSharedReplicasFaultIsComparedAfterMusterHasActed() {
        let moving = Members(replicas: [0, 2], receivers: [3], leader: 0)
        #expect(isWorse(ledger(moving, hit: 2, stops: 100..<140), ledger(whole, hit: 2, stops: nil)))
        let movingAgain = Members(replicas: [0, 3], receivers: [4], leader: 0)
        #expect(isWorse(ledger(movingAgain, hit: 3, stops: 100..<140), ledger(whole, hit: 3, stops: nil)))
    }

    @Test func anAcceptedRiskIsExcusedOnlyWhileItLasts() {
        var acting = OutageLedger(groups: 1)
        acting.note(0, takesWrites: false, isTransfer: false, isAccepted: true, at: 10)
        #expect(!isWorse(acting, OutageLedger(groups: 1)))
        acting.note(0, takesWrites: false, isTransfer: false, at: 50)
        #expect(isWorse(acting, OutageLedger(groups: 1)))
    }

    @Test func theReplicaOfAFinishedMoveIsNotCompared() {
        let moved = Members(replicas: [0, 2, 3], leader: 3)
        #expect(!isWorse(ledger(moved, hit: 3, stops: 100..<140), ledger(whole, hit: 3, stops: nil)))
        // What came before the fault still is.
        #expect(isWorse(ledger(moved, hit: 3, stops: 50..<60), ledger(whole, hit: 3, stops: nil)))
    }

    @Test func aReturnedLeaderIsExcusedForAnElectionUntilItsThirdRelapse() {
        let returned = Members(replicas: [0, 1, 2], leader: 1, isLeaderChosen: true)
        let idle = ledger(whole, hit: 1, stops: nil)
        #expect(!isWorse(ledger(returned, hit: 1, stops: 100..<103), idle))
        #expect(isWorse(ledger(returned, hit: 1, stops: 100..<110), idle))
        #expect(isWorse(ledger(returned, hit: 1, stops: 100..<103, hasRelapsed: true), idle))
    }

    @Test func transfersAreShownButNotCompared() {
        var acting = OutageLedger(groups: 1)
        acting.note(0, takesWrites: false, isTransfer: true, at: 10)
        acting.note(0, takesWrites: true, isTransfer: false, at: 15)
        #expect(!isWorse(acting, OutageLedger(groups: 1)))
        #expect(acting.refusedTime(of: 0, in: 0..<1_000, withExcused: true) == 5)
        // A group that stays without a leader afterwards.
        acting.note(0, takesWrites: false, isTransfer: true, at: 20)
        acting.note(0, takesWrites: false, isTransfer: false, at: 25)
        #expect(isWorse(acting, OutageLedger(groups: 1)))
    }

    @Test func theTwinGetsTheFaultsThatDependOnMuster() throws {
        let text = """
            format: 1
            name: x
            run: {warmup: 10s, until: 60s}
            nodes: {count: 4, config: {act: on-events}}
            voters: [n1, n2, n3]
            topics: |
              orders/0 100MB n1 n2 n3
            brokers: {like: kafka, bandwidth: 10MB/s}
            timeline:
              - {at: 15s, direct: {drain: n3}}
              - {when: {copied: 50%}, for: 5s, broker-crash: target}
              - {at: 50s, for: 5s, broker-crash: n1}
            expect: {always: [no-harm]}
            """
        let scenario = try Scenario(parsing: text, file: "x")
        let (plain, compared) = (
            Simulation.run(scenario, seed: 1), Simulation.run(scenario.comparedWithDoingNothing(), seed: 1)
        )
        #expect(plain.idleRun == nil && plain.traceHash == compared.traceHash && compared.passed)
        let idle = try #require(compared.idleRun)
        #expect(idle.faults.map(\.nodes) == [[], ["n4"], ["n1"]])
        #expect(idle.faults.map(\.atSeconds) == compared.faults.map(\.atSeconds))
        #expect(compared.faults[0].copiedBytes > 0 && idle.faults.allSatisfy { $0.copiedBytes == 0 })
        #expect(idle.refusedWrites.map(\.topic) == ["orders"] && idle.refusedWrites[0].secondsWithoutMuster > 0)
    }
}
