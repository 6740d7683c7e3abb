import ArgumentParser
import Foundation
import LocalCluster

/// `make bench`: prints the figures and their limits. It is not a test, because other processes may disturb the
/// machine.
@main
struct MusterBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "muster-bench",
        abstract: "Measures the core, packets, planner and simulator, idle agents and their answers, and crashes.",
        discussion: """
            Every figure is the median of several runs on this machine.

              muster-bench                    everything, as tables
              muster-bench --json             one JSON document
              muster-bench core planner       only these sections
            """)

    /// A part of the report.
    enum Section: String, CaseIterable, ExpressibleByArgument {
        case core, packets, planner, load, simulator, agent, interface, detection, brokers, jobs, size
    }

    @Flag(help: "Print one JSON document instead of tables.")
    var json = false

    @Option(help: "A command that plans by load, to compare with. It gets a cluster file, and prints an assignment.")
    var reference: String?

    @Option(help: "The program of an earlier release, to compare with in simulator, interface, detection and size.")
    var against: String?

    @Argument(
        help: """
            The sections to run: core, packets, planner, load, simulator, agent, interface, detection, brokers, jobs, \
            size. All of them if none is named.
            """)
    var sections: [Section] = []

    /// The path of the program that `make bench` has built.
    static func program() throws -> String {
        let own = URL(fileURLWithPath: ChildProcess.ownExecutable ?? CommandLine.arguments[0])
        let program = own.deletingLastPathComponent().appendingPathComponent("muster").path
        guard FileManager.default.isExecutableFile(atPath: program) else {
            throw LocalClusterError("\(program) is missing: `make bench` builds it")
        }
        return program
    }

    func run() async throws {
        var tables: [BenchTable] = []
        for section in sections.isEmpty ? Section.allCases : sections {
            let table =
                switch section {
                case .core: CoreBenchmark.run()
                case .packets: PacketBenchmark.run()
                case .planner: try PlannerBenchmark.run()
                case .load: try LoadBenchmark.run(against: reference.map(ReferencePlanner.init))
                case .simulator: try SimulatorBenchmark.run(against: against)
                case .agent: try await AgentBenchmark.run()
                case .interface: try await InterfaceBenchmark.run(against: against)
                case .detection: try await DetectionBenchmark.run(against: against)
                case .brokers: try BrokerCostBenchmark.run()
                case .jobs: try KafkaJobsBenchmark.run()
                case .size: try SizeBenchmark.run(against: against)
                }
            if !json { print(table.text) }
            tables.append(table)
        }
        if json { print(try BenchTable.json(tables)) }
    }
}
