import TestSupport
import Testing

@testable import Simulator

/// The shrinker finds smaller scenarios that fail in the same way.
@Suite struct ShrinkerTests {
    /// The shrunk scenario of the first seed that fails with certain words in the detail.
    private func shrunk(
        _ text: String, seeds: ClosedRange<UInt64> = 1...1, saying words: String = ""
    ) throws -> (shrinker: Shrinker, scenario: Scenario) {
        var failing: Shrinker?
        for seed in seeds where failing == nil {
            failing = try Shrinker(text, file: "large.yaml", seed: seed)
            if let detail = failing?.failure.detail, !words.isEmpty, !detail.contains(words) { failing = nil }
        }
        var shrinker = try #require(failing)
        shrinker.run()
        let scenario = try Scenario(parsing: shrinker.text, file: "small.yaml")
        // The written file fails as the shrinker reports.
        let report = Simulation.run(scenario, seed: shrinker.seed)
        #expect(scenario.seeds == [shrinker.seed])
        #expect(report.expectations.filter { !$0.passed }.map(\.detail) == [shrinker.failure.detail])
        return (shrinker, scenario)
    }

    @Test(.long) func keepsTheOneFaultThatMatters() throws {
        let (shrinker, scenario) = try shrunk(
            """
            format: 1
            name: many
            seeds: {count: 20}
            run: {warmup: 20s, until: 200s, quiet: 40s}
            nodes: {count: 24, racks: 3}
            links: {default: {loss: 1%}}
            timeline:
              - {from: 25s, to: 70s, every: about 6s, pick: [pause]}
              - {at: 80s, for: 30s, cut: n17 <-> *}
              - {at: 90s, for: 2s, pause: n4}
              - {at: 150s, crash: n9}
            expect:
              always: [no-resurrection]
              never: [{member: n17, is: dead, from: 80s}, {member: n2, is: left}]
              eventually: [{views: agree, within: 20s, after: quiet}]
            """)
        #expect(shrinker.original.faults > 5 && shrinker.original.nodes == 24)
        #expect(scenario.timeline.count == 1 && scenario.expectations.count == 1)
        #expect(scenario.timeline.first?.text.contains("cut n") == true)
        #expect(scenario.nodes.count <= 4 && scenario.until < 80_000_000_000)
        #expect(shrinker.failure.detail.contains("as dead at"))
    }

    @Test(.long) func doesNotTakeAwayWhatHeals() throws {
        // If the shrinker removed the end of the split, the views would never agree. That would be another failure.
        let (_, scenario) = try shrunk(
            """
            format: 1
            name: heals
            run: {warmup: 15s, until: 90s}
            nodes: {count: 8}
            timeline:
              - {at: 20s, split: [["n[1-4]"], ["n[5-8]"]]}
              - {at: 30s, for: 1s, pause: n3}
              - {at: 50s, heal: all}
            expect: {eventually: [{views: agree, within: 100ms, after: 50s}]}
            """)
        #expect(scenario.timeline.count == 2 && scenario.timeline.last?.action == .heal)
    }

    @Test func aDirectiveIsTakenBackOnceAndOnlyByItsOwn() throws {
        let lines = try ScenarioNode(
            parsing: """
                - {at: 1s, direct: {drain: n3}}
                - {at: 2s, direct: {drain: n4}}
                - {at: 3s, direct: pause}
                - {at: 4s, direct: {uncordon: n3}}
                - {at: 5s, direct: resume}
                - {at: 6s, direct: {uncordon: n4}}
                - {at: 7s, direct: resume}
                """, file: "x"
        ).elements
        func times(without place: Int) -> [String?] {
            FaultLines(lines).without(place..<place + 1).map { $0["at"]?.text }
        }
        #expect(times(without: 0) == ["2s", "3s", "5s", "6s"])
        #expect(times(without: 1) == ["1s", "3s", "4s", "5s"])
        #expect(times(without: 2) == ["1s", "2s", "4s", "6s"])
        #expect(times(without: 3) == ["1s", "2s", "3s", "4s", "5s", "6s"])
    }

    /// Without anti-entropy some updates are lost for good. Each fault makes that more likely. Usually a refutation is
    /// lost, and some node keeps an older one.
    @Test(.long) func ofManyFaultsThatAddUpAFewAreLeft() throws {
        let (shrinker, scenario) = try shrunk(
            """
            format: 1
            name: swarm
            about: After half a minute of losses all views agree.
            run: {warmup: 10s, until: 75s, quiet: 25s}
            nodes: {count: 12, config: {retransmit: 2, without: [anti-entropy]}}
            timeline:
              - {from: 12s, to: 48s, every: about 1500ms, pick: [loss]}
            expect: {eventually: [{views: agree, within: 15s, after: quiet}]}
            """, seeds: 26...100, saying: ", not ")
        #expect(shrinker.original.faults > 20 && scenario.timeline.count <= 5)
        #expect(scenario.about.isEmpty)
    }

    @Test func aRunThatPassesCannotBeMadeSmaller() throws {
        let text = """
            format: 1
            name: fine
            run: {until: 20s}
            nodes: {count: 3}
            expect: {always: [no-resurrection]}
            """
        #expect(try Shrinker(text, file: "x", seed: 1) == nil)
    }

    @Test func stopsWhenAskedAndKeepsTheSmallest() throws {
        let text = """
            format: 1
            name: stop
            run: {warmup: 10s, until: 60s}
            nodes: {count: 5}
            timeline: [{at: 20s, crash: n5}, {at: 21s, for: 1s, pause: n1}, {at: 22s, for: 1s, pause: n2}]
            expect: {never: [{member: n5, is: dead}]}
            """
        var runs = 0
        var shrinker = try #require(
            try Shrinker(text, file: "x", seed: 1, isCancelled: { runs >= 4 }, report: { runs = $0.progress.runs }))
        shrinker.run()
        #expect(runs <= 6)
        #expect(!Simulation.run(try Scenario(parsing: shrinker.text, file: "x"), seed: shrinker.seed).passed)
    }

    @Test func namesFollowTheNodesThatStay() throws {
        let document = try ScenarioNode(
            parsing: """
                nodes: {count: 20}
                timeline: [{at: 1s, cut: n7 -> n12}, {at: 2s, crash: "n[15-20]"}, {at: 3s, restart: {n7: lose}}]
                expect: {eventually: [{members: 19, within: 1s}, {members: "== 2", within: 1s}]}
                """, file: "x")
        let cut = ClusterCut(document, count: 20)
        #expect(cut.least == 6)
        let small = try #require(cut.reduced(to: 6))
        #expect(
            small["timeline"]?.elements.map(ScenarioParser.text) == [
                "{at: 1s, cut: n3 -> n4}", "{at: 2s, crash: n[5-6]}", "{at: 3s, restart: {n3: lose}}",
            ])
        #expect(small["expect"]?["eventually"]?.elements.map { $0["members"]?.text } == ["5", "== 2"])
        #expect(cut.reduced(to: 5) == nil)
    }
}
