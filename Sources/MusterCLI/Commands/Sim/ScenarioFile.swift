import Cluster
import Foundation
import MusterAPI
import PlacementFiles
import Sidecar
import SidecarConfiguration
import Simulator

/// Reads the scenario files that are named on the command line.
enum ScenarioFile {
    /// The largest scenario file, in bytes.
    static let sizeLimit = 16 << 20

    /// Reads a scenario, and checks that this machine has enough memory to run it.
    static func readToRun(_ path: String) throws -> Scenario { try parseToRun(text(of: path), path) }

    /// Parses a scenario, and checks that this machine has enough memory to run it.
    static func parseToRun(_ text: String, _ path: String) throws -> Scenario {
        let scenario = try parse(text, path)
        let (needed, memory) = (scenario.leastMemory, ProcessInfo.processInfo.physicalMemory)
        guard needed <= memory else {
            let count = scenario.partitionTotal
            let cause =
                count == 0 ? "too many nodes" : "\(scenario.nodes.count) nodes with \(count) partitions are too many"
            throw CommandFailure(
                "\(path): \(cause): the run needs \(Units.bytes(needed)) of memory, but this machine has "
                    + Units.bytes(memory), status: Exit.usage)
        }
        return scenario
    }

    /// Reads a scenario.
    static func read(_ path: String) throws -> Scenario { try parse(text(of: path), path) }

    /// The text of a scenario file.
    static func text(of path: String) throws -> String {
        do {
            return try InputFile(path, limit: sizeLimit).text()
        } catch {
            throw CommandFailure("\(error)", status: Exit.usage)
        }
    }

    private static func parse(_ text: String, _ path: String) throws -> Scenario {
        do {
            var scenario = try Scenario(parsing: text, file: path)
            let words = scenario.brokers.likenessName.flatMap(BrokerKind.init)?.words ?? BrokerWords()
            scenario.explain = { $0.statusProblems(in: words) }
            return scenario
        } catch {
            throw CommandFailure("\(error)", status: Exit.usage)
        }
    }
}
