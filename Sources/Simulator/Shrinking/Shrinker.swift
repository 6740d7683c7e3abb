import Cluster
import InputDiagnostics
import MusterText

/// Reduces a scenario that fails with a seed to a smaller one that fails in the same way.
///
/// It only removes things: faults, network problems, nodes, topics, and idle time at the beginning. It keeps what lets
/// the cluster recover: the end of each fault, and the time until something is expected. If more than faults was
/// removed, the smaller cluster must pass without any faults. Otherwise it would fail for another reason.
package struct Shrinker {
    /// The progress so far.
    package struct Progress: Hashable, Sendable {
        /// The number of runs.
        package var runs = 0
        package var faults = 0
        package var nodes = 0
        package var partitions = 0
        package var seconds = 0.0
    }

    /// How many other seeds are tried when nodes are removed, because the random choices then fall on other nodes.
    static let otherSeeds = 6
    /// A timeline with at most this number of faults is easy to read.
    static let fewFaults = 5
    /// How many other seeds are tried if a failure seems to need more faults than that. With another seed fewer may be
    /// enough.
    private static let seedsForFewFaults = 24

    /// The smallest scenario so far.
    private(set) var best: ScenarioNode
    /// The seed with which it fails.
    package private(set) var seed: UInt64
    /// The failed expectation, as in reports.
    package private(set) var failure: (name: String, detail: String)
    package private(set) var progress = Progress()
    /// The size of the original scenario.
    package let original: Progress

    let shape: FailureShape
    /// Whether it fails only with faults.
    private(set) var needsFaults = true
    private let file: String
    private let isCancelled: () -> Bool
    private let report: (Shrinker) -> Void

    /// Begins with a scenario file.
    ///
    /// - Parameters:
    ///   - text: the content of the file.
    ///   - file: its name, for errors.
    ///   - isSealed: whether datagrams are sealed even if the file does not say so.
    ///   - isCancelled: called between runs; true stops the search.
    ///   - report: called after each run.
    /// - Returns: nil if the scenario does not fail with the seed.
    package init?(
        _ text: String, file: String, seed: UInt64, isSealed: Bool = false,
        isCancelled: @escaping () -> Bool = { false },
        report: @escaping (Shrinker) -> Void = { _ in }
    ) throws(ScenarioError) {
        try self.init(
            ScenarioNode(parsing: text, file: file), file: file, course: Course(seed: seed), isSealed: isSealed,
            isCancelled: isCancelled, report: report)
    }

    /// Begins with a course of a scenario.
    init?(
        _ document: ScenarioNode, file: String, course: Course, isSealed: Bool, isCancelled: @escaping () -> Bool,
        report: @escaping (Shrinker) -> Void = { _ in }
    ) throws(ScenarioError) {
        var document = document
        if isSealed, document["run"]?["sealed"] == nil { document["run"]?["sealed"] = ScenarioNode("true") }
        let scenario = try ScenarioParser.parse(document, file: file)
        let seed = course.seed
        let breaches = Simulation.run(scenario.expanded(on: course), seed: seed).breaches
        guard let first = breaches.earliest else { return nil }
        (self.file, self.seed, self.isCancelled, self.report) = (file, seed, isCancelled, report)
        shape = FailureShape(first, names: scenario.nodes.map(\.name))
        failure = (first.name, first.detail)
        try document.drawFaults(of: scenario, on: course, file: file)
        // The description would no longer fit.
        document["about"] = nil
        // The usual place of `seeds` in a file.
        if document["seeds"] == nil, let place = document.entries.firstIndex(where: { $0.key == "run" }) {
            document.entries.insert(
                .init(key: "seeds", position: document.position, value: ScenarioNode("")), at: place)
        }
        document["seeds"] = ScenarioNode(content: .list([ScenarioNode("\(seed)")]), position: document.position)
        best = document
        progress.runs = 1
        original = Shrinker.size(of: document, scenario, runs: 1)
        progress = original
        endTime = first.time
    }

    /// When the smallest scenario so far fails; nil if only the end of the run shows it.
    private(set) var endTime: UInt64?

    /// The smallest scenario so far as a file, with a comment about its origin.
    package var text: String {
        """
        # The smallest part of \(file.printable) that was found to fail in the same way.
        #
        # Why this exists: \("\(failure.name): \(failure.detail)".printable)

        """ + best.yaml()
    }

    /// Makes the scenario smaller until nothing more can be removed, or `isCancelled` returns true.
    package mutating func run() {
        keepCause()
        var before: Progress
        repeat {
            before = progress
            dropAdversities()
            dropTopics()
            dropPlacedPartitions()
            dropPlacement()
            dropSettings()
            dropNodes()
            shortenFaults()
            beginEarlier()
            keepFewFaults()
            before.runs = progress.runs
        } while before != progress && !isCancelled()
        cutEnd(rest: 1)
    }

    /// Removes the faults that the failure does not need, and everything after the failure.
    mutating func keepCause() {
        keepOneExpectation()
        // The failure may happen a little later once other things are removed.
        cutEnd(rest: 10)
        needsFaults = fails(best.withoutFaults, seed) == nil
        // This comes before the passes that weaken the faults.
        keepFewFaults()
    }

    private mutating func keepFewFaults() {
        dropFaults()
        if progress.faults > Shrinker.fewFaults { dropFaults(otherSeeds: Shrinker.seedsForFewFaults) }
    }

    /// Accepts a candidate as the new best one if it fails in the same way.
    ///
    /// - Parameters:
    ///   - takesFaultsOnly: whether only faults were removed.
    ///   - seeds: further seeds to try.
    mutating func accept(_ candidate: ScenarioNode, takesFaultsOnly: Bool = false, otherSeeds: Int = 0) -> Bool {
        for seed in [seed] + (0..<UInt64(otherSeeds)).filter({ $0 != seed }) {
            guard !isCancelled() else { return false }
            guard let breach = fails(candidate, seed) else { continue }
            guard takesFaultsOnly || !needsFaults || fails(candidate.withoutFaults, seed) == nil else { return false }
            guard !isCancelled(), let scenario = try? ScenarioParser.parse(candidate, file: file) else { return false }
            best = candidate
            best["seeds"] = ScenarioNode(content: .list([ScenarioNode("\(seed)")]), position: best.position)
            (self.seed, failure, endTime) = (seed, (breach.name, breach.detail), breach.time)
            progress = Shrinker.size(of: best, scenario, runs: progress.runs)
            report(self)
            return true
        }
        return false
    }

    /// The failure of a candidate, if it is of the same kind; nil also for an invalid scenario.
    private mutating func fails(_ candidate: ScenarioNode, _ seed: UInt64) -> Breach? {
        guard let scenario = try? ScenarioParser.parse(candidate, file: file) else { return nil }
        progress.runs += 1
        defer { report(self) }
        let names = scenario.nodes.map(\.name)
        let shape = shape
        return Simulation.firstBreach(of: scenario, seed: seed) { shape.covers(FailureShape($0, names: names)) }
    }

    private static func size(of document: ScenarioNode, _ scenario: Scenario, runs: Int) -> Progress {
        Progress(
            runs: runs, faults: document["timeline"]?.elements.count ?? 0, nodes: scenario.nodes.count,
            partitions: scenario.configuration.topics.reduce(0) { $0 + $1.partitions },
            seconds: Double(scenario.until) / 1e9)
    }
}

extension Simulation {
    /// Runs a scenario until an expectation fails that `isMeant` accepts, and returns that failure.
    static func firstBreach(of scenario: Scenario, seed: UInt64, where isMeant: (Breach) -> Bool) -> Breach? {
        var engine = Engine(scenario, seed: seed)
        var (time, seen) = (UInt64(0), 0)
        while time < scenario.until {
            time = min(scenario.until, time + 1_000_000_000)
            engine.run(until: time)
            if let breach = engine.observer.breaches[seen...].first(where: isMeant) { return breach }
            seen = engine.observer.breaches.count
        }
        _ = engine.finish()
        return engine.observer.breaches[seen...].first(where: isMeant)
    }
}
