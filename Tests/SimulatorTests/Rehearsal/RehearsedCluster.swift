@testable import Simulator

/// A small scenario like those of `muster sim init`. The warm-up ends at 10 s.
struct RehearsedCluster {
    var timeline: String
    var run = "until: 100d, ends: settled"
    var nodes = 4
    var broker = "kafka"
    var config = ""
    var table = ["orders/0 10MB n1 n2 n3 needs=2"]

    func scenario() throws -> Scenario {
        let text = """
            format: 1
            name: x
            run: {warmup: 10s, \(run)}
            timeline: [\(timeline)]
            expect: {measure: {recovery: "< 100d"}}
            brokers: {like: \(broker)}
            voters: [n1, n2, n3]
            nodes: {count: \(nodes), config: {recover_after: 30s, act: on-events, \(config)}}
            topics: |
              \(table.joined(separator: "\n  "))

            """
        return try Scenario(parsing: text, file: "x")
    }

    func report() throws -> SimulationReport { Simulation.run(try scenario(), seed: 1) }
}
