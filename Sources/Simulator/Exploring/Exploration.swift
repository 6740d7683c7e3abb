/// A scenario that is searched for failures. Each run takes another course. Courses can run concurrently.
package struct Exploration: Sendable {
    /// The result of a run.
    package struct Outcome: Sendable {
        package var course: Course
        var situations: [Coverage.Situation]
        /// The kind of its failure; nil if it passed.
        var shape: FailureShape?
    }

    package let scenario: Scenario
    private let text: String
    private let file: String

    /// - Parameters:
    ///   - text: the content of the file.
    ///   - file: its name.
    ///   - isSealed: whether datagrams are sealed even if the file does not say so.
    package init(_ text: String, file: String, isSealed: Bool = false) throws(ScenarioError) {
        let scenario = try Scenario(parsing: text, file: file)
        self.scenario = isSealed ? scenario.sealed() : scenario
        (self.text, self.file) = (text, file)
    }

    /// Runs the scenario on a course. Returns nil if it was cancelled before the end.
    package func run(_ course: Course, isCancelled: () -> Bool = { false }) -> Outcome? {
        let drawn = scenario.expanded(on: course)
        var engine = Engine(drawn, seed: course.seed, isLogging: true)
        var coverage = Coverage(drawn.timeline)
        var time: UInt64 = 0
        while time < scenario.until {
            guard !isCancelled() else { return nil }
            time = min(scenario.until, time + 1_000_000_000)
            engine.run(until: time)
            for transition in engine.observer.log?.take() ?? [] { coverage.add(transition) }
        }
        _ = engine.finish()
        let breach = engine.observer.breaches.earliest
        let shape = breach.map { FailureShape($0, names: scenario.nodes.map(\.name)) }
        return Outcome(course: course, situations: coverage.situations, shape: shape)
    }

    /// Finds the faults that a failure needs. Returns nil if the course does not fail.
    package func failure(on course: Course, isCancelled: @escaping () -> Bool = { false }) -> Failure? {
        guard let document = try? ScenarioNode(parsing: text, file: file),
            var shrinker = try? Shrinker(
                document, file: file, course: course, isSealed: scenario.isSealed, isCancelled: isCancelled)
        else { return nil }
        shrinker.keepCause()
        return Failure(shrinker, course)
    }
}

extension Exploration {
    /// A failure, with the faults that it needs.
    package struct Failure: Sendable {
        /// The expectation that failed.
        package var name: String
        /// What happened instead.
        package var detail: String
        /// The kinds of faults that it needs, sorted. If there are none, the cluster fails without faults.
        package var causes: [String]
        package var seed: UInt64
        /// A scenario file that fails like this with ``seed``.
        package var text: String
        /// How many runs have failed like this.
        package internal(set) var count = 1

        let shape: FailureShape

        fileprivate init(_ shrinker: Shrinker, _ course: Course) {
            (name, detail) = shrinker.failure
            (seed, text, shape) = (shrinker.seed, shrinker.text, shrinker.shape)
            causes = Set((shrinker.best["timeline"]?.elements ?? []).compactMap(\.kindOfFault)).sorted()
        }

        /// Whether the same expectation fails and the same kinds of faults are needed.
        package func isSame(as other: Failure) -> Bool {
            shape.isAbout(other.shape) && causes == other.causes
        }
    }
}

extension ScenarioNode {
    /// The verb of a line of the timeline; for `direct`, the directive.
    fileprivate var kindOfFault: String? {
        guard let entry = entries.first(where: { ScenarioParser.verbs.contains($0.key) }) else { return nil }
        guard entry.key == "direct" else { return entry.key }
        return entry.value.text ?? entry.value.entries.first?.key
    }
}
