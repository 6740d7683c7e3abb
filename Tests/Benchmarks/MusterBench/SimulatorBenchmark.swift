import Foundation
import LocalCluster
import SystemCalls

/// How long `muster sim run FILE` takes for a scenario, as it reports itself: on one core, with checks and trace.
enum SimulatorBenchmark {
    private struct Report: Decodable {
        var wallSeconds: Double
    }

    /// - Parameter earlier: the program of an earlier release, which then rehearses the lost rack, too.
    static func run(against earlier: String?) throws -> BenchTable {
        var table = BenchTable(title: "Simulator: a scenario's run, one core, checks and trace on")
        for nodes in [100, 300, 1_000] {
            table.add(
                "\(nodes) nodes join and run for 30 s", try seconds(nodes: nodes), "s", nodes == 1_000 ? "budget 5" : ""
            )
        }
        // The additional time of a longer run is that of its quiet part, which is long enough to dominate.
        let quietSeconds = 3_000
        let quiet = try seconds(nodes: 1_000, quietSeconds: quietSeconds) - seconds(nodes: 1_000)
        table.add("1000 quiet nodes", Double(quietSeconds) / quiet, "× real time", "budget 500")
        let (small, large) = (try seconds(partitions: 1_000), try seconds(partitions: 10_000))
        table.add("a drain among 1000 partitions", small, "s")
        table.add("the same among 10000", large / small, "×", "budget 12")
        for broker in ["kafka", "rabbitmq", "nats"] {
            let text = try lostRack(like: broker, by: earlier)
            let time = try seconds(text)
            table.add("a rack of 12 nodes with 5000 partitions of 1 MB is lost, like \(broker)", time, "s", "budget 30")
            if let earlier {
                table.add("the same beside the earlier release", time / (try seconds(text, by: earlier)), "×")
            }
        }
        return table
    }

    /// What `muster sim init` writes, with the loss of a rack: 15 minutes of waiting, and the whole repair.
    ///
    /// - Parameter program: an earlier release has to write the file, because it cannot read a newer one.
    private static func lostRack(like broker: String, by program: String?) throws -> String {
        let command = BoundedCommand(
            path: try program ?? MusterBench.program(),
            arguments: ["sim", "init", "--nodes", "12", "--racks", "3", "--topic", "orders:5000:3", "--like", broker],
            environment: ProcessInfo.processInfo.environment, timeout: .seconds(60), outputLimit: 1 << 20)
        let text = String(decoding: try command.run().output.get(), as: UTF8.self)
        return text.replacing(/crash: n\d+/, with: "crash: r1").replacing(" 64MB ", with: " 1MB ")
    }

    /// The drain in `Tests/Soak`, with another number of partitions.
    private static func seconds(partitions: Int) throws -> Double {
        let text = try String(contentsOf: OtherProgram.tests.appendingPathComponent("Soak/drain.yaml"), encoding: .utf8)
        // The limits for each move hold only at the scenario's own size.
        let lines = text.split(separator: "\n").filter { !$0.contains("_per_move") }
        return try seconds(
            lines.joined(separator: "\n").replacing("partitions: 10000", with: "partitions: \(partitions)"))
    }

    /// - Parameter quietSeconds: for how long the nodes run on after the first 30 s.
    private static func seconds(nodes: Int, quietSeconds: Int = 0) throws -> Double {
        let text = """
            format: 1
            name: quiet
            about: Nodes join, and nothing happens to them.
            run: {warmup: 15s, until: \(30 + quietSeconds)s}
            nodes: {count: \(nodes)}
            links:
              default: {latency: {uniform: {min: 1ms, max: 10ms}}}
            expect:
              always: [no-resurrection, self-never-accused, events-match-views]
              eventually:
                - {views: agree, within: 15s, after: 15s}
            """
        return try seconds(text)
    }

    /// The median of three runs of a scenario, which are identical.
    private static func seconds(_ text: String, by program: String? = nil) throws -> Double {
        let directory = try LocalDirectory(prefix: "muster-bench")
        defer { directory.remove() }
        let file = directory.path + "/scenario.yaml"
        try text.write(toFile: file, atomically: true, encoding: .utf8)
        let command = BoundedCommand(
            path: try program ?? MusterBench.program(), arguments: ["sim", "run", file, "--seed", "1", "--json"],
            environment: ProcessInfo.processInfo.environment, timeout: .seconds(300), outputLimit: 1 << 20)
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        let times = try (0..<3).map { _ in
            try decoder.decode(Report.self, from: Data(command.run().output.get())).wallSeconds
        }
        return times.sorted()[1]
    }
}
