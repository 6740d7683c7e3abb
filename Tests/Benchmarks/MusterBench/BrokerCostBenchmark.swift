import Foundation
import LocalCluster

/// What an agent and its adapter cost beside each real broker that is installed.
enum BrokerCostBenchmark {
    /// Percent of a core, and bytes per second.
    private struct Cost: Decodable {
        var agent, adapter, gossip: Double

        var processor: Double { agent + adapter }
    }

    static func run() throws -> BenchTable {
        var table = BenchTable(title: "An agent beside 1,000 groups that are written to: medians of three agents")
        let script = OtherProgram.tests.appendingPathComponent("Integration/Shared/measure-cost").path
        for broker in ["nats", "rabbitmq", "kafka"] {
            AgentBenchmark.say("three agents beside \(broker), for some minutes")
            let run = try OtherProgram(
                [script, try MusterBench.program(), broker, "--json", "--stop-with-input"],
                in: try LocalDirectory(prefix: "muster-cost"))
            guard let costs = try? JSONDecoder().decode([Cost].self, from: run.output) else {
                AgentBenchmark.say("\(broker) is left out: \(run.complaint)")
                continue
            }
            let figures: [(name: String, values: [Double], unit: String, budget: Double)] = [
                ("agent and adapter", costs.map(\.processor).sorted(), "% of a core", 1),
                ("gossip", costs.map { $0.gossip / 1e3 }.sorted(), "kB/s", 1),
            ]
            for (name, values, unit, budget) in figures {
                let worst = values.last ?? 0
                table.add(
                    "\(broker), \(name)", values[values.count / 2], unit,
                    "budget \(Int(budget)); worst \(String(format: "%.2f", worst))",
                    details: ["budget": budget, "worst": worst])
            }
        }
        return table
    }
}
