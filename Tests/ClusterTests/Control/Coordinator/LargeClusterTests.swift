import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// Among many partitions, ticks and views are made on other threads while the node goes on.
@Suite struct LargeClusterTests {
    /// Drains a node beside so many other groups that ticks are deferred. Returns the first tick that has a step.
    private func firstStep(in harness: Harness, at index: Int) throws -> CoordinatorTick.Result {
        let owner = harness.nodes[index].id
        harness.inventions[owner] = (0..<1_000).map {
            ReplicaReport(
                partition: PartitionID(topic: "other", index: $0),
                group: GroupConfiguration(index: 1, epoch: 0, voters: [owner], leader: owner), bytes: 1, totalBytes: 1,
                isCaughtUp: true)
        }
        harness.run(for: .seconds(5))
        harness.nodes[index].brain.defersTicks = true
        harness.command(.direct(.drain(node: "e", within: nil)), index)
        for _ in 0..<100 {
            harness.run(atMost: .seconds(5)) { harness.nodes[index].brain.openTick != nil }
            let tick = harness.nodes[index].brain.openTick
            let result = try #require(tick).run()
            if result.coordinator.target.goals.contains(where: { $0.transfer != nil && !$0.receivers.isEmpty }) {
                return result
            }
            end(result, in: harness, at: index)
        }
        throw CancellationError()
    }

    private func end(_ result: CoordinatorTick.Result, in harness: Harness, at index: Int) {
        _ = harness.order(index) { node, now, effects in
            node.endTick(result, at: now, into: &effects)
            return nil
        }
    }

    @Test(.long, arguments: [false, true]) func aPauseHoldsForTheTickThatRuns(isPaused: Bool) throws {
        let harness = try ReplacementTests.settled(seed: 90)
        let (index, before) = (try #require(harness.coordinator), harness.brokers.copied)
        let result = try firstStep(in: harness, at: index)
        if isPaused { harness.command(.direct(.pause), index) }
        harness.nodes[index].brain.defersTicks = false
        end(result, in: harness, at: index)
        harness.run(for: .seconds(3))
        #expect((harness.brokers.copied == before) == isPaused)
    }

    @Test func viewsFromBeforeANodesReportDoNotEndItsDrain() throws {
        let harness = try ReplacementTests.settled(seed: 91)
        harness.command(.direct(.drain(node: "e", within: nil)), 0)
        let view = harness.nodes[0].brain.view(at: harness.now, showing: PartitionViews())
        #expect(view.directives.map(\.state) == [.active])
    }

    /// The next step may take longer than `stabilize` to arrive, and plans would then avoid its target.
    @Test func anOutdatedStepIsNoRefusalOfItsTarget() {
        var bench = LedgerBench()
        bench.look(["r1": 0, "r2": 0, "r4": 0])
        #expect(bench.outcome(LedgerBench.step(.addLearner(.fixture(3)), index: 1)) == "other-configuration")
        #expect(bench.ledger.reports?.map(\.refusal) == [nil])
    }

    @Test func emptyPartitionsTakeTimeToo() {
        var configuration = ClusterConfiguration()
        configuration.act = .always
        (configuration.maximumMoves, configuration.maximumMovesIn) = (100, 100)
        let times = [0, 100, 1_000].map { MoveTime.overhead(of: [Move](), and: $0, voting: .none, configuration) }
        #expect(times == [0, .milliseconds(3_500), .seconds(35)])
    }
}
