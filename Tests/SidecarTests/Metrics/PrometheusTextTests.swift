import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct PrometheusTextTests {
    @Test func familiesComeInTheOrderOfTheirNames() {
        let families = [
            MetricFamily("muster_b", "Two.", by: "state", [("up", 1), ("down", 0)]),
            MetricFamily("muster_a_total", "One.", kind: .counter, 7),
            MetricFamily("muster_c", "None.", by: "rule", [(String, Int)]()),
        ]
        #expect(
            PrometheusText.encode(families) == """
                # HELP muster_a_total One.
                # TYPE muster_a_total counter
                muster_a_total 7
                # HELP muster_b Two.
                # TYPE muster_b gauge
                muster_b{state="up"} 1
                muster_b{state="down"} 0

                """)
    }

    /// Names come from other members. They must not end a line or a quoted text.
    @Test func textStaysText() {
        let family = MetricFamily("muster_x", "a\\b\nc \"d\"", by: "name", [("a\"} 5\r\nb\\n\"", 1)])
        #expect(
            PrometheusText.encode([family]) == #"# HELP muster_x a\\b\nc "d""# + "\n# TYPE muster_x gauge\n"
                + #"muster_x{name="a\"} 5"# + "\r" + #"\nb\\n\""} 1"# + "\n")
    }

    @Test(arguments: [
        (0.1, "0.1"), (3, "3"), (-2, "-2"), (1e15, "1000000000000000"), (.infinity, "+Inf"), (-.infinity, "-Inf"),
        (.nan, "NaN"), (1e300, "1e+300"),
    ])
    func numbers(value: Double, text: String) {
        #expect(PrometheusText.number(value) == text)
    }
}
