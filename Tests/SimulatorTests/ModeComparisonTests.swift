import TestSupport
import Testing

@testable import Simulator

/// An operation on Kafka gets the same answer with agents and without.
@Suite struct ModeComparisonTests {
    private static func run(_ timeline: String, replicas: Int = 3) throws -> SimulationReport {
        let text = """
            format: 1
            name: asked
            run: {warmup: 15s, until: 40s, data: in-place}
            nodes: {count: 4, config: {act: on-events}}
            voters: [n1]
            topics: [{name: orders, partitions: 4, replicas: \(replicas)}]
            brokers: {like: kafka, cordons: true, needs: 2, caps_needs: true}
            timeline: [\(timeline)]
            expect: {always: [writes-kept]}
            """
        return Simulation.run(try Scenario(parsing: text, file: "asked"), seed: 1)
    }

    @Test func aRefusalIsRecordedWithItsCode() throws {
        let report = try Self.run("{at: 20s, remove: {nodes: n2, careful: true}}")
        #expect(report.answers.map(\.verdict) == ["node-alive"])
    }

    @Test func writesThatStopAfterAnAcceptedOperationAreReported() throws {
        let drain = "{at: 20s, direct: {drain: n2, careful: true}}"
        let kept = try Self.run(drain)
        #expect(kept.passed && kept.answers.map(\.verdict) == ["accepted"] && kept.answers.map(\.moves) == [3])
        let stopped = try Self.run(drain + ", {at: 35s, broker-crash: [n3, n4]}")
        #expect(stopped.expectations.contains { $0.name == "always writes-kept" && !$0.passed })
    }

    @Test func aCordonedBrokerKeepsItsLeaders() throws {
        let draw = try #require(
            (1...100).lazy.map { (seed: $0, draw: OperationDraw(seed: $0)) }.first {
                let text = $0.draw.text(in: .commands)
                return text.contains("broker-drain") && !text.contains("crash") && !text.contains("replicas: 1")
            })
        let failures = try ModeComparison(seed: draw.seed).failures
        #expect(!failures.contains { $0.name == "both modes start alike" })
    }

    @Test(.long) func drawsAreValidAndOfEveryKind() throws {
        let draws = (1...200).map { OperationDraw(seed: $0) }
        let texts = draws.flatMap { draw in OperationDraw.Mode.allCases.map(draw.text) }
        for text in texts { _ = try Scenario(parsing: text, file: "drawn") }
        #expect(Set(draws.map(\.operation.name)).count == 7)
        let words = [
            "rack: r3", "disk: /d2", "disks:", "needs: 1", "needs: 2", "broker-drain", "disk-fails", "disk-fills",
        ]
        for word in words + (1...4).map({ "replicas: \($0), size" }) {
            #expect(texts.contains { $0.contains(word) }, "\(word)")
        }
    }

    @Test(.long) func bothModesGiveTheSameAnswers() throws {
        let comparisons = try (1...60).map { try ModeComparison(seed: $0) }
        #expect(comparisons.count { $0.answers.withAgents?.isAccepted == true && $0.difference == nil } >= 10)
        #expect(!comparisons.contains { $0.failures.contains { $0.name == "both modes start alike" } })
        for comparison in comparisons {
            #expect(comparison.difference == nil || comparison.difference?.reason != nil, "seed \(comparison.seed)")
            let broken = comparison.failures.filter {
                ["always writes-kept", "always green-is-true"].contains($0.name)
            }
            #expect(broken.isEmpty, "seed \(comparison.seed)")
        }
    }
}
