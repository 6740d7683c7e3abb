import Foundation
import LocalCluster

/// Real agents beside a large cluster whose moves are complete at once.
enum SizeBenchmark {
    /// A line of `Tests/Integration/Size`.
    private struct Phase: Decodable {
        var phase: String
        var done: Bool
        var seconds, moved, processor, gossip, memory, usualMemory, deaths, alarms: Double
    }

    private static let sizes: [(agents: Int, partitions: Int, memoryBudget: Int?)] = [
        (12, 2_000, nil), (12, 20_000, 80), (30, 50_000, nil), (12, 100_000, 300),
    ]

    /// - Parameter earlier: the program of an earlier release, which then runs the two smaller sizes, too.
    static func run(against earlier: String?) throws -> BenchTable {
        var table = BenchTable(title: "Agents with Kafka's defaults beside a stand-in: one run, all on this machine")
        try add(sizes[...], of: try MusterBench.program(), named: "", to: &table)
        if let earlier { try add(sizes.prefix(2), of: earlier, named: "earlier release, ", to: &table) }
        return table
    }

    private static func add(
        _ sizes: ArraySlice<(agents: Int, partitions: Int, memoryBudget: Int?)>, of program: String,
        named prefix: String,
        to table: inout BenchTable
    ) throws {
        var drains: [Phase] = []
        for (agents, partitions, memoryBudget) in sizes {
            let name = "\(prefix)\(agents) agents, \(partitions) partitions"
            AgentBenchmark.say("\(name), for some minutes")
            let phases = try measure(program, agents: agents, partitions: partitions)
            for phase in phases where phase.phase != "idle" {
                let budget = partitions == 20_000 && phase.phase != "start" ? "budget 60; " : ""
                let moved = "\(Int(phase.moved)) replicas moved\(phase.done ? "" : ", NOT OVER")"
                table.add("\(name): \(phase.phase)", phase.seconds, "s", phase.phase == "start" ? "" : budget + moved)
            }
            if let idle = phases.first(where: { $0.phase == "idle" }) {
                let budget = memoryBudget.map { "budget \($0); " } ?? ""
                table.add("\(name): memory", idle.usualMemory, "MiB", "\(budget)median; largest \(Int(idle.memory))")
            }
            table.add("\(name): false deaths", phases.last?.deaths ?? 0, "", "budget 0")
            table.add("\(name): false alarms", phases.map(\.alarms).reduce(0, +), "", "budget 0")
            drains += phases.filter { $0.phase == "drain" && $0.moved > 0 && partitions <= 20_000 }
        }
        guard drains.count == 2 else { return }
        for (name, cost) in [("processor time", \Phase.processor), ("gossip", \Phase.gossip)] {
            let (small, large) = (
                drains[0][keyPath: cost] / drains[0].moved, drains[1][keyPath: cost] / drains[1].moved
            )
            table.add("\(prefix)\(name) for a moved replica, 20000 beside 2000", large / small, "×", "budget 2")
        }
    }

    private static func measure(_ program: String, agents: Int, partitions: Int) throws -> [Phase] {
        let script = OtherProgram.tests.appendingPathComponent("Integration/Size").path
        let patience = partitions > 20_000 ? "900" : "200"
        let directory = try LocalDirectory(prefix: "muster-size")
        defer { directory.remove() }
        let run = try OtherProgram(
            ["python3", "-B", script, program, "\(agents)", "\(partitions)", "--patience", patience], in: directory)
        let lines = run.output.split(separator: UInt8(ascii: "\n"))
        guard !lines.isEmpty else { throw LocalClusterError("the agents have not run: \(run.complaint)") }
        return try lines.map { try JSONDecoder().decode(Phase.self, from: $0) }
    }
}
