import CoreMetrics
import TestSupport
import Testing

@testable import Muster
@testable import Sidecar

@Suite(.realTime) struct MetricsRegistryTests {
    private let registry = MetricsRegistry()

    /// The lines of a family without its description.
    private func lines(of name: String) -> [String] {
        PrometheusText.encode(registry.families().filter { $0.name == name })
            .split(separator: "\n").filter { !$0.hasPrefix("#") }.map(String.init)
    }

    @Test func aCounterIsOneHoweverOftenItIsMade() {
        for path in ["b", "a", "b"] {
            Counter(label: "muster_x_total", dimensions: [("path", path)], factory: registry).increment(by: 2)
        }
        #expect(lines(of: "muster_x_total") == [#"muster_x_total{path="a"} 2"#, #"muster_x_total{path="b"} 4"#])
        #expect(registry.families().map(\.kind) == [.counter])
    }

    @Test func gauges() {
        let meter = Meter(label: "muster_x", factory: registry)
        meter.set(5)
        meter.increment(by: 1.5)
        meter.decrement(by: 3.0)
        Gauge(label: "muster_y", factory: registry).record(4)
        #expect(lines(of: "muster_x") == ["muster_x 3.5"] && lines(of: "muster_y") == ["muster_y 4"])
    }

    @Test func aTimerIsAHistogramInSeconds() {
        let timer = Timer(label: "muster_probe_rtt_seconds", factory: registry)
        timer.recordNanoseconds(100_000)
        timer.recordNanoseconds(250_000_000)
        timer.recordNanoseconds(20_000_000_000)
        let lines = lines(of: "muster_probe_rtt_seconds")
        #expect(lines.first == #"muster_probe_rtt_seconds_bucket{le="0.0001"} 1"#, "a bound counts what reaches it")
        #expect(lines.contains(#"muster_probe_rtt_seconds_bucket{le="0.1"} 1"#))
        #expect(lines.contains(#"muster_probe_rtt_seconds_bucket{le="0.3"} 2"#))
        #expect(
            lines.suffix(3) == [
                #"muster_probe_rtt_seconds_bucket{le="+Inf"} 3"#, "muster_probe_rtt_seconds_sum 20.2501",
                "muster_probe_rtt_seconds_count 3",
            ])
    }

    @Test func whatIsDestroyedIsGone() {
        let counter = Counter(label: "muster_x_total", factory: registry)
        counter.increment()
        counter.destroy()
        #expect(registry.families().isEmpty)
    }

    /// A node records totals about once a second. The backend adds their increases.
    @Test func aNodesTotalsAreCountedOnce() {
        var metrics = NodeMetrics(registry)
        var statistics = NodeStatistics()
        for bytes in [5, 5, 12] as [UInt64] {
            statistics.bytesSent = bytes
            statistics.packetsDropped = [(reason: "auth", count: bytes)]
            metrics.record(statistics)
        }
        #expect(
            lines(of: "muster_packet_bytes_total") == [
                #"muster_packet_bytes_total{direction="received"} 0"#,
                #"muster_packet_bytes_total{direction="sent"} 12"#,
            ])
        #expect(lines(of: "muster_packets_dropped_total").contains(#"muster_packets_dropped_total{reason="auth"} 12"#))
    }

    /// Without a description, Prometheus' users would see nothing but names.
    @Test func everythingThatANodeRecordsIsDescribed() {
        _ = NodeMetrics(registry)
        let families = registry.families()
        #expect(families.count == 13)
        #expect(families.filter { RecordedMetric.named($0.name) == nil }.map(\.name) == [])
    }
}
