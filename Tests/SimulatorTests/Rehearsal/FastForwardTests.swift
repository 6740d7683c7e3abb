import TestSupport
import Testing

@testable import Simulator

/// Long copies are fast-forwarded, and the figures stay those of a full simulation.
@Suite struct FastForwardTests {
    private func cluster(_ broker: String, size: String, fault: String = "crash: n5", config: String = "")
        -> RehearsedCluster
    {
        let table = (0..<10).map { index in
            "t/\(index) \(size) " + (0..<3).map { "n\((index + $0) % 5 + 1)" }.joined(separator: " ")
        }
        return RehearsedCluster(timeline: "{at: 60s, \(fault)}", nodes: 5, broker: broker, config: config, table: table)
    }

    @Test(.long, arguments: [("kafka", "crash: n5"), ("nats", "direct: {drain: n5}")])
    func terabytesCostLittleMoreThanGigabytes(broker: String, fault: String) throws {
        let small = try cluster(broker, size: "5GB", fault: fault).report()
        let large = try cluster(broker, size: "5TB", fault: fault).report()
        #expect(large.passed && large.faults[0].copiedBytes == 1_000 * small.faults[0].copiedBytes, "\(large)")
        #expect(large.events <= 3 * small.events)
    }

    @Test(
        .long,
        arguments: [("kafka", ""), ("nats", "maximum_moves: 1"), ("rabbitmq", "maximum_bytes_per_second: 80MB/s")])
    func theEstimateIsCloseToAFullSimulation(broker: String, config: String) throws {
        var cluster = cluster(broker, size: "10GB", config: config)
        let fast = try cluster.report().faults[0]
        cluster.run = "until: 15m"
        let full = try cluster.report().faults[0]
        #expect(fast.estimatedSeconds != nil && full.estimatedSeconds == nil && fast.copiedBytes == full.copiedBytes)
        let ratio = try #require(fast.recoveredSeconds) / #require(full.recoveredSeconds)
        #expect((0.95...1.3).contains(ratio))
    }

    @Test(.long) func skippedTimeCountsAgainstTheLimits() throws {
        var cluster = RehearsedCluster(timeline: "{at: 30s, crash: n3}", table: ["t/0 1TB n1 n2 n3 needs=3"])
        #expect(try (10_000...11_000).contains(cluster.report().faults[0].outages[0].seconds))
        cluster.run = "until: 1h, ends: settled"
        #expect(try !cluster.report().passed)
    }

    @Test(.long) func aLaterFaultStillMeetsTheCopy() throws {
        let timeline = "{at: 30s, crash: n3}, {at: 300s, loss: 1%}"
        let faults = try RehearsedCluster(timeline: timeline, table: ["t/0 100GB n1 n2 n3"]).report().faults
        #expect(faults[1].copiedBytes > 70_000_000_000)
    }

    @Test func reportingProgressChangesNothing() throws {
        let cluster = RehearsedCluster(timeline: "{at: 10s, crash: n3}", run: "until: 12s")
        var seconds: [Double] = []
        let report = Simulation.run(
            try cluster.scenario(), seed: 1, progress: { seconds.append($0.seconds) }, elapsed: Simulation.measure)
        #expect(try report.traceHash == cluster.report().traceHash)
        #expect(seconds == (1...11).map { Double($0) })
    }
}
