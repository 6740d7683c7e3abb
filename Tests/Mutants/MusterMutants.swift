import Foundation
import MutantSwitch
import Simulator

/// Tests the scenarios: switches on the seeded bugs one by one, and runs the scenario and the seed that `findings.txt` has
/// for each. If that run passes, it searches for another one, and stores it.
///
/// It builds only in the copy of the package that `Tests/Tools/mutants` writes. `make mutants` builds and runs it. The
/// exit status is 1 if no scenario finds a bug, and 2 if the test cannot begin.
///
/// With `--shrink FILE` it shows the result of `muster sim shrink` for that file and each bug that makes it fail.
@main
struct MusterMutants {
    static func main() async {
        do {
            try await run()
        } catch {
            FileHandle.standardError.write(Data("\(error)\n".utf8))
            exit(2)
        }
    }

    private static func run() async throws {
        var arguments = Array(CommandLine.arguments.dropFirst())
        let shrinks = arguments.first == "--shrink"
        if shrinks { arguments.removeFirst() }
        guard let path = arguments.first else {
            throw Failure("usage: MusterMutants DIRECTORY [SEEDS] [MUTANT…], or --shrink FILE [SEEDS] [MUTANT…]")
        }
        let seeds = arguments.dropFirst().first.flatMap { UInt64($0) } ?? 20
        let names = Array(arguments.dropFirst(2))
        for name in names where !Mutant.names.contains(name) { throw Failure("there is no mutant '\(name)'") }
        let mutants = Mutant.names.sorted().filter { names.isEmpty || names.contains($0) }
        guard !shrinks else { return try shrink(path, with: mutants, seeds: seeds) }

        var (hunt, findings) = (Hunt(scenarios: try load(path)), try Findings())
        print(MutantRow.title)
        var survivors: [String] = []
        var stored = 0
        for mutant in mutants {
            let row = await hunt.row(of: mutant, stored: findings[mutant], seeds: max(1, seeds))
            print(row)
            fflush(nil)
            guard let finding = row.finding else {
                survivors.append(mutant)
                continue
            }
            if try findings.store(finding, for: mutant) { stored += 1 }
        }
        print("\n\(mutants.count - survivors.count) of \(mutants.count) seeded bugs were found")
        if stored > 0 { print("Tests/Mutants/findings.txt has other runs for \(stored) of them now: commit it") }
        guard survivors.isEmpty else {
            print("not found: \(survivors.joined(separator: ", "))")
            exit(1)
        }
    }

    private static func shrink(_ file: String, with mutants: [String], seeds: UInt64) throws {
        let shrinking = try Shrinking(file: file)
        for mutant in mutants {
            if let smallest = try shrinking.smallest(with: mutant, seeds: seeds) {
                print(try Shrinking.describe(smallest, mutant))
            } else {
                print("== \(mutant): no seed up to \(seeds) fails because of it\n")
            }
            fflush(nil)
        }
    }

    /// Scenarios with more nodes than this are too slow to be run many times.
    private static let largestCluster = 64

    private static func load(_ directory: String) throws -> [Scenario] {
        let files = try FileManager.default.subpathsOfDirectory(atPath: directory)
            .sorted { URL(filePath: $0).lastPathComponent < URL(filePath: $1).lastPathComponent }
        return try files.filter { $0.hasSuffix(".yaml") }.map { file in
            let path = "\(directory)/\(file)"
            return try Scenario(parsing: String(contentsOfFile: path, encoding: .utf8), file: path)
        }.filter { $0.nodes.count <= largestCluster }
    }

    /// Why the test could not begin.
    struct Failure: Error, CustomStringConvertible {
        var description: String

        init(_ description: String) {
            self.description = description
        }
    }
}
