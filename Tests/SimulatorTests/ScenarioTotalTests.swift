import TestSupport
import Testing

@testable import Simulator

/// Scenarios in which every number is within its limit, and a sum or a product is not.
@Suite struct ScenarioTotalTests {
    private func scenario(nodes: Int = 3, _ rest: String) throws(ScenarioError) -> Scenario {
        try Scenario(
            parsing:
                "format: 1\nname: x\nrun: {until: 1h}\nnodes: {count: \(nodes)}\nexpect: {always: [datagram-fits-mtu]}\n\(rest)",
            file: "x.yaml")
    }

    private func refusal(nodes: Int = 3, _ rest: String) -> String? {
        #expect(throws: ScenarioError.self) { try scenario(nodes: nodes, rest) }?.message
    }

    private func timeline(_ line: String, times count: Int) -> String {
        "timeline:\n" + String(repeating: "  - {\(line)}\n", count: count)
    }

    private func topics(_ count: Int, replicas: Int) -> String {
        "topics:\n" + (0..<count).map { "  - {name: t\($0), partitions: 100000, replicas: \(replicas)}\n" }.joined()
    }

    @Test func partitionsAndReplicasAreSummed() throws {
        #expect(try scenario(topics(4, replicas: 8)).partitionTotal == 400_000)
        #expect(
            refusal(topics(200, replicas: 1)) == "the topics have 20000000 partitions in total, but the limit is 400000"
        )
        #expect(
            refusal(topics(1, replicas: 33)) == "the topics have 3300000 replicas in total, but the limit is 3200000")
    }

    /// None of these lines is valid, so the count comes first.
    @Test(.long) func aTableIsCountedBeforeItIsRead() {
        let table = "topics: |\n  # a comment\n\n" + String(repeating: "  x\n", count: 400_001)
        #expect(refusal(table) == "the topics have 400001 partitions in total, but the limit is 400000")
        let line = "topics: |\n  " + String(repeating: "x", count: 1_100_000) + "\n"
        #expect(refusal(line) == "the line has 1100000 bytes, but the limit is 1048576")
    }

    /// The list is never closed, so the count comes before the text is loaded.
    @Test func valuesAreCountedBeforeTheyAreLoaded() {
        #expect(refusal("seeds: [" + String(repeating: "1, ", count: 101_000)) == "more than 100000 values")
    }

    @Test func nodesThatJoinAreSummed() {
        #expect(
            refusal(timeline("at: 1s, join: 10000", times: 10))
                == "100003 nodes with those of the timeline, but the limit is 100000")
    }

    @Test func nodesTimesValuesHaveALimit() {
        #expect(
            refusal(nodes: 100_000, timeline("at: 1s, loss: 1%", times: 100))
                == "100000 nodes times 520 values in the file is 52000000, but the limit is 50000000")
    }

    @Test(arguments: [
        "from: 0s, to: 100s, every: 2ms, pick: [cut]", "at: 0s, for: 100s, flap: {nodes: n1, down: 1ms, up: 1ms}",
        "at: 0s, for: 100s, pause: {nodes: n1, blocked: 1ms, open: 1ms}",
    ])
    func repeatsAreSummed(line: String) throws {
        _ = try scenario(timeline(line, times: 2))
        #expect(
            refusal(timeline(line, times: 3)) == "the timeline repeats 150000 faults in total, but the limit is 100000")
    }

    @Test func claimedMembersAreSummed() {
        let lines = timeline("at: 1s, stale-joiner: {into: n1, from: n2, count: 10000}", times: 11)
        #expect(refusal(lines) == "stale-joiner claims 110000 members in total, but the limit is 100000")
    }

    @Test func theMemoryOfARunGrowsWithNodesTimesPartitions() throws {
        #expect(try scenario(nodes: 1_000, topics(4, replicas: 3)).leastMemory > 100_000_000_000)
    }
}
