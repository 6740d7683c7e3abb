import Foundation
import SWIM
import TestSupport
import Testing

@testable import Simulator

/// The files in `Simulations`.
enum ScenarioLibrary {
    static let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .appendingPathComponent("../../Simulations").standardized

    private static let files = ((try? FileManager.default.subpathsOfDirectory(atPath: folder.path)) ?? [])
        .filter { $0.hasSuffix(".yaml") }.map { folder.appendingPathComponent($0) }

    static let names = files.map { $0.deletingPathExtension().lastPathComponent }.sorted()

    /// Some of each family. `.ci/run` runs all files, with all the seeds that they name.
    static let sample = [
        "single-crash", "partition-heals", "graceful-leave", "coordinator-death", "last-replica-is-copied",
        "copy-would-stop-writes",
        "remedies-end-an-outage", "forged-death", "sealed-start",
    ]

    static func file(of name: String) throws -> URL {
        try #require(files.first { $0.lastPathComponent == name + ".yaml" })
    }

    static func text(of name: String) throws -> String {
        try String(contentsOf: file(of: name), encoding: .utf8)
    }

    static func scenario(_ name: String) throws -> Scenario {
        try Scenario(parsing: try text(of: name), file: name + ".yaml")
    }
}

@Suite struct ScenarioLibraryTests {
    @Test func theFilesAreFound() {
        #expect(ScenarioLibrary.names.count > 100)
    }

    /// Commands find a scenario by its name, in whichever folder it is.
    @Test func noTwoFilesHaveOneName() {
        #expect(Set(ScenarioLibrary.names).count == ScenarioLibrary.names.count)
    }

    @Test(arguments: ScenarioLibrary.sample)
    func holds(name: String) throws {
        let scenario = try ScenarioLibrary.scenario(name)
        let report = Simulation.run(scenario, seed: try #require(scenario.seeds.first))
        #expect(report.passed, "\(report)")
        #expect(!report.expectations.isEmpty)
    }

    @Test(.long, arguments: ScenarioLibrary.names)
    func saysWhatItIsFor(name: String) throws {
        let text = try ScenarioLibrary.text(of: name)
        #expect(text.hasPrefix("# "))
        #expect(text.contains("# Why this exists:"))
        let scenario = try ScenarioLibrary.scenario(name)
        #expect(scenario.name == name)
        #expect(!scenario.about.isEmpty)
    }
}
