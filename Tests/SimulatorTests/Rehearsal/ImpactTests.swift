import Cluster
import TestSupport
import Testing

@testable import Simulator

/// The figures of each fault, the limits on them, and the end of a run that has settled.
@Suite struct ImpactTests {
    /// `orders` has a replica in each rack. `audit` has two in r1, and needs two in sync.
    private func scenario(_ timeline: String, limits: String = #"recovery: "< 1h""#, brokers: String = "") throws
        -> Scenario
    {
        let text = """
            format: 1
            name: x
            run: {warmup: 20s, until: 2h, ends: settled}
            timeline: [\(timeline)]
            expect: {measure: {\(limits)}}
            brokers: {like: kafka, bandwidth: 10MB/s, disk: 1GB\(brokers)}
            voters: [n1, n2, n3]
            nodes: {count: 6, racks: 3, config: {recover_after: 60s, act: on-events}, own: {n6: {used: 300MB}}}
            topics: |
              orders/0 100MB n1 n2 n3 needs=2
              orders/1 100MB n5 n6 n4 needs=2
              audit/0 50MB n2 n1 n4 needs=2

            """
        return try Scenario(parsing: text, file: "x")
    }

    @Test(.long) func aLostNodeIsReplaced() throws {
        let report = Simulation.run(try scenario("{at: 30s, crash: n3}"), seed: 1)
        let impact = try #require(report.faults.first)
        #expect(report.passed && impact.hasRecovered && impact.causes.isEmpty, "\(report)")
        #expect(impact.fault == "crash n3" && impact.nodes == ["n3"] && impact.atSeconds == 30)
        #expect((2...10).contains(impact.detectedSeconds ?? 0))
        // Kafka waits nine seconds for a follower.
        #expect(impact.outages.map(\.topic) == ["orders"] && impact.outages[0].partitions == 1)
        #expect((8.5...9.5).contains(impact.outages[0].seconds))
        // A minute of waiting, and ten seconds of copying.
        #expect((70...110).contains(impact.recoveredSeconds ?? 0) && impact.copiedBytes == 100_000_000)
        #expect(impact.fullestDisk == FaultImpact.Disk(node: "n6", bytes: 500_000_000, percent: 50))
        #expect(report.simulatedSeconds < 300)
    }

    @Test(.long) func aLaterFaultHasItsOwnFigures() throws {
        let faults = "{at: 30s, for: 20s, broker-crash: n3}, {at: 100s, crash: n6}, {at: 400s, loss: 1%}"
        let impacts = Simulation.run(try scenario(faults), seed: 1).faults
        #expect(impacts.map(\.copiedBytes) == [0, 100_000_000, 0])
        #expect((20...21).contains(impacts[0].recoveredSeconds ?? 0) && impacts[0].detectedSeconds ?? 99 < 15)
        #expect(impacts[2].recoveredSeconds == 0 && impacts[2].outages.isEmpty && impacts[2].detectedSeconds == nil)
    }

    @Test(.long) func eachLimitCanFail() throws {
        func results(_ limits: String) throws -> [Bool] {
            Simulation.run(try scenario("{at: 30s, crash: n3}", limits: limits), seed: 1).expectations.map(\.passed)
        }
        let tight = #"write_outage: "< 8s", recovery: "< 60s", copied: "< 100MB", disk_peak: "< 50%""#
        #expect(try results(tight) == [false, false, false, false])
        let loose = #"write_outage: "< 10s", recovery: "< 2m", copied: "<= 100MB", disk_peak: "<= 50%""#
        #expect(try results(loose) == [true, true, true, true])
    }

    @Test(.long) func withoutItsOwnQuorumABrokerRepairsNothing() throws {
        let lost = try scenario("{at: 30s, crash: r3}", brokers: ", quorum: [n1, n3, n6], needs_quorum: true")
        let report = Simulation.run(lost, seed: 1)
        let impact = try #require(report.faults.first)
        #expect(!report.passed && impact.recoveredSeconds == nil && impact.lacking == 2 && impact.copiedBytes == 0)
        #expect(impact.outages.map(\.ended) == [false] && !impact.causes.isEmpty)
    }

    @Test(.long) func theRackThatStopsWritesIsTheWorst() throws {
        let losses = try scenario("{at: 30s, crash: n3}").losing(each: .rack)
        #expect(losses.map(\.name) == ["r1", "r2", "r3"])
        let runs = losses.map { Simulation.run($0.scenario, seed: 1).faults }
        #expect(runs.map { $0.map(\.nodes) } == [[["n1", "n4"]], [["n2", "n5"]], [["n3", "n6"]]])
        #expect(runs[0][0].outages[0].topic == "audit" && runs[0][0].outages[0].seconds > 60)
        #expect(runs[0].isWorse(than: runs[1]) && runs[0].isWorse(than: runs[2]) && !runs[1].isWorse(than: runs[0]))
    }

    @Test(.long) func thePageShowsTheCopiesOfAForeignBroker() throws {
        let (history, report) = Simulation.history(of: try scenario("{at: 30s, crash: n3}"), seed: 1)
        let copies = history.spans.filter { $0.kind == .copy }
        #expect(copies.map(\.lane) == [5] && copies.map(\.texts) == [["orders/0"]])
        #expect(Double(history.end) / 1e9 == report?.simulatedSeconds)
    }

    /// Brokers and checks skip the groups that have not changed.
    @Test(.long, arguments: ["orders-amid-faults", "copy-to-dead-broker", "target-refused", "first-rollout"])
    func followingChangeChangesNothing(name: String) throws {
        let scenario = try ScenarioLibrary.scenario(name)
        var engine = Engine(scenario, seed: 2)
        engine.brokers.unsettle(until: .max)
        engine.run(until: scenario.until)
        let thorough = engine.report()
        #expect(
            thorough
                == Simulation.run(scenario, seed: 2) {
                    $0(); return 0
                })
    }
}
