import TestSupport
import Testing

@testable import Simulator

/// The explorer reports each new failure once.
@Suite struct ExplorerTests {
    /// A cluster with a short suspicion timeout: a node that is paused for more than a few seconds is declared dead.
    private static let text = """
        format: 1
        name: hasty
        run: {warmup: 10s, until: 60s, quiet: 20s}
        nodes: {count: 5, config: {suspicion: 1}}
        timeline: [{from: 12s, to: 40s, every: about 8s, pick: [pause, loss]}]
        expect:
          never: [{member: all, is: dead}]
        """

    @Test func aCourseIsTheSameUntilItTurns() throws {
        let scenario = try Exploration(ExplorerTests.text, file: "x").scenario
        let (one, other) = (Course(seed: 3), Course(seed: 3).turning(at: 25_000_000_000, seed: 8))
        var first = Engine(scenario.expanded(on: one), seed: 3)
        var second = Engine(scenario.expanded(on: other), seed: 3)
        first.run(until: 24_999_000_000)
        second.run(until: 24_999_000_000)
        #expect(first.trace.value == second.trace.value)
        first.run(until: 60_000_000_000)
        second.run(until: 60_000_000_000)
        #expect(first.trace.value != second.trace.value)
        // The later faults are those of the other seed, and no others.
        let (own, drawn) = (scenario.expanded(on: other).timeline, scenario.expanded(seed: 8).timeline)
        #expect(own.filter { $0.at >= 25_000_000_000 } == drawn.filter { $0.at >= 25_000_000_000 })
    }

    @Test func aCourseIsReadAsItIsWritten() throws {
        let course = Course(seed: 417).turning(at: 95_000_000_000, seed: 88).turning(at: 120_500_000_000, seed: 3)
        #expect(course.description == "417 95s:88 120500ms:3")
        #expect(Course(course.description) == course)
        #expect(course.turning(at: 95_000_000_000, seed: 1).description == "417 95s:1")
        for text in ["", "x", "4 95s", "4 95:1", "4 95s:", "4 95s:-1", "4 9s:1 9s:2", "4 9s:1:2", "4 0s:1"] {
            #expect(Course(text) == nil, "\(text)")
        }
    }

    @Test(.long) func eachFailureIsToldOnceWithWhatItTakes() throws {
        let exploration = try Exploration(ExplorerTests.text, file: "hasty.yaml")
        var explorer = Explorer(exploration.scenario, seed: 1)
        var told = 0
        for _ in 0..<40 {
            let outcome = try #require(exploration.run(explorer.next()))
            guard explorer.learn(outcome) else { continue }
            if explorer.add(try #require(exploration.failure(on: outcome.course))) { told += 1 }
        }
        #expect(explorer.runs == 40 && told == explorer.failures.count)
        #expect(explorer.failures.contains { $0.causes == ["pause"] })
        #expect(Set(explorer.failures.map { "\($0.name) \($0.causes)" }).count == told)
        #expect(explorer.failures.reduce(0) { $0 + $1.count } > told, "equal failures are counted, not reported again")
        for failure in explorer.failures {
            let scenario = try Scenario(parsing: failure.text, file: "failure.yaml")
            #expect(scenario.timeline.count < 5)
            let breach = Simulation.run(scenario, seed: failure.seed).breaches.earliest
            #expect(breach?.detail == failure.detail)
        }
        // A later exploration with this corpus finds the same without new courses.
        let corpus = try #require(explorer.corpus)
        #expect(!corpus.isEmpty && corpus.count < 40)
        var later = Explorer(exploration.scenario, seed: 1_000, earlier: corpus)
        #expect(later.corpus == nil)
        for course in corpus {
            #expect(later.next() == course)
            if later.learn(try #require(exploration.run(course))) {
                _ = later.add(try #require(exploration.failure(on: course)))
            }
        }
        #expect(later.corpus == corpus && later.situations == explorer.situations)
        #expect(later.failures.map(\.name) == explorer.failures.map(\.name))
    }

    @Test(.long) func goesBackToWhereSomethingNewHappened() throws {
        let exploration = try Exploration(ExplorerTests.text, file: "hasty.yaml")
        var explorer = Explorer(exploration.scenario, seed: 1)
        var turned = 0
        for _ in 0..<20 {
            let course = explorer.next()
            if course.stretches.count > 1 { turned += 1 }
            _ = explorer.learn(try #require(exploration.run(course)))
        }
        #expect((3...17).contains(turned))
    }

    @Test(.long) func drawnScenariosAreValidAndOfEveryKind() throws {
        let texts = (1...300 as ClosedRange<UInt64>).map(ScenarioDraw.text)
        for text in texts { _ = try Scenario(parsing: text, file: "drawn") }
        #expect(Set(texts).count == texts.count && ScenarioDraw.text(seed: 7) == texts[6])
        let words = [
            "like: kafka", "like: rabbitmq", "like: nats", "racks:", "broker-crash", "agent-crash", "cut:", "rollback",
            "never-worse", "when: {copied", "nodes: target", " -> *", " -> n[", "] -> n",
        ]
        for word in words + BrokerFault.allCases.map(\.rawValue) {
            #expect(texts.contains { $0.contains(word) }, "\(word)")
        }
    }
}
