import Testing

@testable import Simulator

/// Scenarios as a newcomer writes them.
@Suite struct FirstScenarioTests {
    private func scenario(
        size: String = "1MB", replicas: Int = 3, timeline: String, run: String = "", more: String = ""
    ) throws -> Scenario {
        try Scenario(
            parsing: """
                format: 1
                name: first
                run: {warmup: 30s, until: 90s\(run)}
                nodes: {count: 6, racks: 3}
                topics: [{name: orders, partitions: 12, replicas: \(replicas), size: \(size)}]
                timeline: [\(timeline)]
                expect: {measure: {write_outage: "< 20s"}}
                \(more)
                """, file: "first.yaml")
    }

    private func failures(_ scenario: Scenario) -> [String] {
        Simulation.run(scenario, seed: 1).expectations.filter { !$0.passed }.map { "\($0.name): \($0.detail)" }
    }

    @Test func topicsAreCreatedWithoutNamedVoters() throws {
        let lost = try scenario(replicas: 1, timeline: "{at: 60s, crash: rack(r1)}")
        #expect(failures(lost).contains { $0.hasPrefix("write_outage") })
        #expect(failures(try scenario(timeline: "{at: 60s, crash: n6}")) == [])
    }

    @Test(arguments: ["", "brokers: {like: kafka}\nvoters: [n1, n2, n3]"])
    func partitionsOfARealSizeAreInPlace(brokers: String) throws {
        let harmless = try scenario(size: "50GB", timeline: "{at: 40s, for: 5s, agent-stop: n6}", more: brokers)
        let impact = try #require(Simulation.run(harmless, seed: 1).faults.first)
        #expect(impact.outages.isEmpty && impact.lacking == 0 && impact.copiedBytes == 0)
    }

    @Test func soAreSmallOnesOnSlowLinks() throws {
        let harmless = try scenario(
            size: "100MB", timeline: "{at: 40s, for: 5s, agent-stop: n6}", more: "brokers: {bandwidth: 5MB/s}")
        #expect(Simulation.run(harmless, seed: 1).faults.first?.lacking == 0)
    }

    @Test func theyAreCopiedOnRequest() throws {
        let filling = try scenario(size: "50GB", timeline: "{at: 40s, for: 5s, agent-stop: n6}", run: ", data: copied")
        #expect(Simulation.run(filling, seed: 1).faults.first?.lacking == 12)
    }

    @Test func aScenarioThatTestsNothingFails() throws {
        #expect(failures(try scenario(timeline: "")).contains { $0.contains("the timeline has no fault") })
        let withoutQuorum = try scenario(
            timeline: #"{at: 0s, cut: "n1 <-> *"}, {at: 0s, cut: "n2 <-> *"}, {at: 60s, crash: n6}"#)
        #expect(failures(withoutQuorum).contains { $0.contains("before any partition was created") })
    }

    @Test(arguments: [("kill", "crash: n3"), ("partition", "split:"), ("hang", "pause:"), ("disk_full", "disk-fills")])
    func aGuessedVerbGetsTheRealOne(verb: String, advice: String) {
        let error = #expect(throws: ScenarioError.self) { try scenario(timeline: "{at: 40s, \(verb): n3}") }
        #expect(error?.message.contains(advice) == true && error?.line == 6)
    }
}
