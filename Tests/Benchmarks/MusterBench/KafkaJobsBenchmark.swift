import Foundation
import LocalCluster

/// A drain and two new brokers with real data: Muster, and Kafka's tool with its own plan.
enum KafkaJobsBenchmark {
    private struct Result: Decodable {
        var job: String
        var layout: String
        var by: String
        var seconds: Double
        var megabytes: Double
        var slowestWriteSeconds: Double
        var failedWrites: Double
        var busiestLinkPercent: Double
    }

    static func run() throws -> BenchTable {
        var table = BenchTable(title: "Six Kafka brokers with 600 MB each, on links of 100 Mbit/s")
        AgentBenchmark.say("four jobs with Kafka, twice each, for about 15 minutes")
        let script = OtherProgram.tests.appendingPathComponent("Integration/Kafka/measure-jobs").path
        let run = try OtherProgram(
            [script, try MusterBench.program(), "--json"], in: try LocalDirectory(prefix: "muster-jobs"))
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        guard let results = try? decoder.decode([Result].self, from: run.output) else {
            AgentBenchmark.say("Kafka is left out: \(run.complaint)")
            return table
        }
        let figures: [(name: String, value: KeyPath<Result, Double>, unit: String)] = [
            ("time", \.seconds, "s"), ("copied", \.megabytes, "MB"), ("slowest write", \.slowestWriteSeconds, "s"),
            ("failed writes", \.failedWrites, ""), ("load of the busiest link", \.busiestLinkPercent, "%"),
        ]
        for (own, tool) in zip(results.filter { $0.by == "muster" }, results.filter { $0.by == "tool" }) {
            for (name, value, unit) in figures {
                let other = tool[keyPath: value]
                table.add(
                    "\(own.job), \(own.layout), \(name)", own[keyPath: value], unit,
                    String(format: "Kafka's tool: %.1f", other), details: ["tool": other])
            }
        }
        return table
    }
}
