import Cluster
import MusterAPI
import Placement
import SWIM
import TestSupport
import Testing

@testable import Muster

/// Subscribers of running nodes.
@Suite(.realTime) struct NodeUpdatesTests {
    private let fixture: NodeFixture

    init() throws {
        fixture = try NodeFixture()
    }

    @Test func aMemberComesWithItsTagsAndLeavesForGood() async throws {
        let first = try fixture.node("first")
        let updates = first.updates(including: .tags)
        try await fixture.running(first) {
            let second = try fixture.node("second", seeds: ["\(first.localMember.endpoint)"]) {
                $0.attributes = NodeAttributes(domain: ["r2"], tags: [.init(key: "role", value: "gateway")])
            }
            try await fixture.running(second) {
                for await update in updates {
                    // On a busy machine the tags may be late.
                    if case .tags(let member) = update, member.tags == ["role": "gateway"] { break }
                    if case .member(_, let member) = update, member.tags == ["role": "gateway"] { break }
                }
                await second.leave()
            }
            for await case .member(.left, let member) in updates where member.departure == .forGood {
                #expect(member.name == "second" && member.domain == ["r2"] && member.tags == ["role": "gateway"])
                break
            }
            await first.leave()
        }
        let rest = await updates.reduce(into: []) { $0.append($1) }
        guard case .member(let change, let member)? = rest.last else { throw Unexpected() }
        #expect(change == .left && member.name == "first" && member.departure == .forGood)
    }

    private struct Unexpected: Error {}

    /// Reports what a test gives it.
    private struct Driver: BrokerDriver {
        let reports: AsyncStream<[ReplicaReport]>

        func run(_ context: BrokerContext) async throws {
            for await report in reports { context.report(report) }
        }
    }

    @Test func thePartitionsComeFirstAndThenTheirChanges() async throws {
        let (reports, broker) = AsyncStream.makeStream(of: [ReplicaReport].self)
        let node = try fixture.node("first", driver: Driver(reports: reports)) {
            $0.topics = [TopicDeclaration(name: "orders", partitions: 1200, replicationFactor: 1)]
        }
        try await fixture.running(node) {
            var updates = node.updates(including: .partitions).makeAsyncIterator()
            guard case .snapshot(let members, let partitions) = await updates.next() else { throw Unexpected() }
            #expect(members.map(\.name) == ["first"] && partitions.map(\.index) == Array(0..<1200))
            let id = node.localMember.id
            broker.yield([
                ReplicaReport(
                    partition: PartitionID(topic: "orders", index: 7),
                    group: GroupConfiguration(index: 1, epoch: 0, voters: [id], leader: id), bytes: 0, totalBytes: 0,
                    isCaughtUp: true)
            ])
            guard case .member(.updated, let member) = await updates.next() else { throw Unexpected() }
            #expect(member.formerBrokerState == .unknown && member.brokerState == .up)
            let route = RouteRecord(topic: "orders", index: 7, leader: "first", replicas: ["first"], inSync: ["first"])
            #expect(await updates.next() == .partitions(changed: [route], removed: []))
        }
    }

    @Test func aSlowSubscriberGetsAFreshSnapshot() async throws {
        let first = try fixture.node("first")
        let updates = first.updates(bufferLimit: 1)
        try await fixture.running(first) {
            let second = try fixture.node("second", seeds: ["\(first.localMember.endpoint)"])
            try await fixture.running(second) {
                _ = try await first.members { $0.count == 2 }
                guard case .snapshot(let members, _) = await updates.first(where: { _ in true }) else {
                    throw Unexpected()
                }
                #expect(members.map(\.name) == ["first", "second"] && first.subscriptions.events.lags == 1)
            }
        }
    }

    @Test func cancellationEndsTheSequenceAndTheSubscription() async throws {
        let node = try fixture.node("first")
        let task = Task { await node.updates().reduce(0) { count, _ in count + 1 } }
        while node.subscriptions.events.subscribers == 0 { await Task.yield() }
        task.cancel()
        #expect(await task.value == 0)
        while node.subscriptions.events.subscribers > 0 { await Task.yield() }
    }

    @Test func aViewWakesOnlyThoseThatNeedIt() async {
        let wakeUps = WakeUps()
        let (idle, eager) = (wakeUps.add(), wakeUps.add())
        wakeUps.set(needsViews: false, of: idle.id)
        for _ in 0..<3 { wakeUps.wakeForView() }
        wakeUps.remove(idle.id)
        wakeUps.remove(eager.id)
        #expect(await idle.signals.reduce(0) { count, _ in count + 1 } == 0)
        #expect(await eager.signals.reduce(0) { count, _ in count + 1 } == 1)
    }
}
