import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// What happens to a report when its broker is gone.
@Suite struct BrokerAbsenceTests {
    private let start = Instant(nanoseconds: 1_000_000_000)
    private let id = MemberID.fixture(1)

    private func report(_ index: Int) -> ReplicaReport {
        ReplicaReport(
            partition: PartitionID(topic: "t", index: index),
            group: GroupConfiguration(index: 3, epoch: 2, voters: [id], leader: id), bytes: 5, totalBytes: 5,
            isCaughtUp: true)
    }

    /// Publishes what is due, and returns what other nodes then know.
    private func publish(_ hosted: inout HostedReplicas, _ state: inout ReplicatedState) -> [ReplicaReport] {
        _ = hosted.publish(into: &state, at: start)
        return state.partitions.rows.flatMap { $0.holders.map(\.report) }.sorted { $0.partition < $1.partition }
    }

    private func state() -> ReplicatedState { ReplicatedState(local: id, bootEpoch: 1, topics: []) }

    @Test func nothingCountsAndNothingIsLostUntilTheNextReport() {
        var (hosted, state) = (HostedReplicas(), state())
        hosted.update([report(1), report(2)], at: start)
        #expect(publish(&hosted, &state) == [report(1), report(2)] && state.hasFullReport(of: id))
        hosted.noteBrokerAbsent(at: start)
        let stale = publish(&hosted, &state)
        #expect(stale.map(\.partition) == [report(1), report(2)].map(\.partition))
        #expect(stale.allSatisfy { !$0.isCaughtUp && $0.group == report(1).group && $0.bytes == 5 })
        #expect(!state.hasFullReport(of: id), "who has not said what it holds receives nothing new")
        #expect(state.isBrokerAbsent(id))
        hosted.noteBrokerAbsent(at: start)
        #expect(hosted.publish(into: &state, at: start).isEmpty, "it is said once")
        hosted.update([report(2)], at: start)
        #expect(publish(&hosted, &state) == [report(2)] && state.hasFullReport(of: id) && !state.isBrokerAbsent(id))
    }

    /// A process that starts without its broker withdraws the report of its earlier run.
    @Test func aBrokerThatNeverReports() {
        var (hosted, state) = (HostedReplicas(), state())
        hosted.noteBrokerAbsent(at: start)
        #expect(publish(&hosted, &state) == [] && state.isBrokerAbsent(id) && !state.hasFullReport(of: id))
        hosted.update([], at: start)
        #expect(publish(&hosted, &state) == [] && state.hasFullReport(of: id))
    }

    /// The groups do not elect by themselves. The node answers, so no member sees it as dead.
    @Test func anotherOneLeadsWhileTheBrokerIsGone() throws {
        let harness = try ReplacementTests.settled(seed: 89) { $1.recoverAfter = .seconds(600) }
        let victim = harness.nodes[3].id
        let voters = harness.brokers.groups.map { $0.committed!.voters }
        let copied = harness.brokers.copied
        let isLeading = { harness.brokers.groups.contains { $0.committed!.leader == victim } }
        try #require(isLeading())
        harness.crashBroker(3)
        harness.run(for: .seconds(5))
        harness.command(.brokerAbsent, 3)
        #expect(harness.run(atMost: .seconds(10)) { !isLeading() })
        harness.run(for: .seconds(20))
        #expect(harness.brokers.groups.map { $0.committed!.voters } == voters && !isLeading())
        let holds = harness.view(of: try #require(harness.coordinator)).coordination.holds
        #expect(holds.first { $0.rule == "broker-silent" }?.subject == .node("d"), "\(holds)")
        harness.restartBroker(3)
        #expect(harness.run(atMost: .seconds(30)) { isLeading() }, "it gets its share of the leaders again")
        #expect(harness.brokers.groups.map { $0.committed!.voters.sorted() } == voters.map { $0.sorted() })
        #expect(harness.brokers.copied == copied && harness.brokers.violations == [])
    }

    /// A broker that crashes again and again is given up like one with a dead node.
    @Test(.long) func whatABrokerHeldIsReplacedInTheEnd() throws {
        let harness = try ReplacementTests.settled(seed: 90) { $1.recoverAfter = .seconds(15) }
        let victim = harness.nodes[3].id
        let isNamed = { harness.brokers.groups.contains { $0.committed!.voters.contains(victim) } }
        harness.crashBroker(3)
        harness.command(.brokerAbsent, 3)
        harness.run(for: .seconds(12))
        #expect(isNamed())
        #expect(harness.run(atMost: .seconds(60)) { !isNamed() })
        #expect(harness.nodes[3].isUp && harness.brokers.violations == [])
    }
}
