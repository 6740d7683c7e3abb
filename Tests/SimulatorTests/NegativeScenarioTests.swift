import Testing

@testable import Simulator

/// Runs that must fail do fail, and report the right reason.
@Suite struct NegativeScenarioTests {
    private func failures(_ lines: String) throws -> [SimulationReport.Result] {
        let scenario = try Scenario(
            parsing: """
                format: 1
                name: negative
                run: {warmup: 10s, until: 60s}
                nodes: {count: 5}
                \(lines)
                """, file: "negative.yaml")
        let report = Simulation.run(scenario, seed: 1)
        #expect(report.passed == !report.expectations.contains { !$0.passed })
        return report.expectations.filter { !$0.passed }
    }

    @Test func aCrashThatMustNotBeNoticed() throws {
        let failures = try failures(
            "timeline: [{at: 20s, crash: n5}]\nexpect: {never: [{member: n5, is: suspect}, {member: n5, is: dead}]}")
        #expect(failures.count == 2)
        #expect(failures[1].name == "never n5 is dead at all from 10s to 60s")
        #expect(failures[1].detail.hasSuffix(" s") && failures[1].detail.contains("saw n5 as dead at"))
    }

    @Test func aDeathWithoutACrash() throws {
        let failures = try failures("expect: {eventually: [{member: n2, is: dead, within: 30s, after: 20s}]}")
        #expect(
            failures.first?.detail
                == "at 50.000 s: n1 sees n2 as alive, n3 sees n2 as alive, n4 sees n2 as alive, n5 sees n2 as alive"
        )
    }

    @Test(arguments: [
        "{member: n1, is: alive, at: n5, within: 20s, after: 30s}", "{members: 5, at: n5, within: 20s, after: 30s}",
        "{local_health: \"<= 8\", at: n5, within: 20s, after: 30s}",
        "{views: agree, among: n5, within: 20s, after: 30s}",
    ]) func aWordOfNobodyWhoIsThere(claim: String) throws {
        let failures = try failures("timeline: [{at: 20s, crash: n5}]\nexpect: {eventually: [\(claim)]}")
        #expect(failures.first?.detail == "at 50.000 s: none of the observers is up")
    }

    @Test(arguments: [
        ("reports: member-missing, about: n5", true), ("reports: member-missing", true),
        ("reports: member-missing, about: n4", false), ("reports: member-missing, about: n", false),
        ("reports: no-leader, about: n5", false),
    ]) func aFaultIsExpectedByItsCode(claim: String, holds: Bool) throws {
        let failures = try failures(
            "timeline: [{at: 20s, crash: n5}]\nexpect: {eventually: [{\(claim), at: n1, within: 20s, after: 30s}]}")
        #expect(
            failures.map(\.detail) == (holds ? [] : ["at 50.000 s: n1 does not report it (it reports member-missing)"]))
    }

    @Test func agreementAcrossASplit() throws {
        let failures = try failures(
            """
            timeline: [{at: 20s, split: [[n1, n2], [n3, n4, n5]]}]
            expect: {eventually: [{views: agree, within: 20s, after: 40s}]}
            """)
        #expect(failures.first?.detail == "at 60.000 s: n1 sees n3 as dead")
    }

    @Test func measuresOutOfBounds() throws {
        let failures = try failures(
            """
            timeline: [{at: 20s, crash: n5}]
            expect: {measure: {deaths: "== 0", all_know: "< 1s", messages_per_node_second: "< 1"}}
            """)
        #expect(failures.count == 3)
        #expect(failures.first { $0.name == "deaths == 0" }?.detail == "4")
    }

    @Test func aMeasureOfWhatNeverHappened() throws {
        let failures = try failures("expect: {measure: {all_know: \"< 60s\"}}")
        #expect(failures.first?.detail == "no value: it did not happen, or never ended")
    }

    @Test func aPlanWithoutACoordinator() throws {
        let failures = try failures("expect: {eventually: [{plan: made, within: 30s}]}")
        #expect(failures.first?.detail == "no plan was made")
    }

    @Test func partitionsThatNobodyPlaces() throws {
        let failures = try failures(
            """
            voters: [n1]
            topics: [{name: t, partitions: 2, replicas: 3}]
            timeline: [{at: 0s, crash: n1}]
            expect: {eventually: [{partitions: replicated, within: 30s}, {partitions: known, within: 30s}]}
            """)
        #expect(failures.first?.detail == "at 40.000 s: t/0, t/1 not fully replicated")
        #expect(failures.count == 2)
    }

    /// The follower copies nothing during the warm-up, while those of another partition do. It gets its remedy
    /// after `report_patience`.
    @Test(arguments: [true, false]) func aFollowerThatMakesNoProgressNeedsARemedy(isLate: Bool) throws {
        let text = """
            format: 1
            name: stuck
            run: {warmup: 99s, until: 100s}
            nodes: {count: 3, config: {report_patience: \(isLate ? 200 : 60)s}}
            voters: [n1, n2, n3]
            topics: |
              logs/0 1MB n2 n1 n3
              orders/0 1MB n1 n2 n3 behind=n3
            brokers: {like: rabbitmq}
            timeline:
              - {at: 5s, append: {topic: logs, bytes: 40GB}}
              - {at: 10s, follow-remedies: {}}
            expect: {always: [remedies-work]}
            """
        let report = Simulation.run(try Scenario(parsing: text, file: "stuck.yaml"), seed: 1)
        guard isLate else { return #expect(report.passed) }
        #expect(report.expectations.contains { !$0.passed && $0.detail.contains("no remedy for under-replicated") })
        #expect(report.expectations.contains { $0.detail.contains("(lagging on n1, n3)") })
    }
}
