import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// A replica that is not reported for a moment is not lost.
@Suite struct AbsenceTests {
    private let partition = PartitionID(topic: "orders", index: 1)
    private let patience = AbsentReplicas.Patience(silence: .seconds(3), loss: .seconds(10), learnerLoss: .seconds(5))

    private func at(_ seconds: UInt64) -> Instant { Instant(nanoseconds: seconds * 1_000_000_000) }

    private func roster(_ hasReported: Bool = true) -> Roster {
        Roster(
            (1...3).map {
                Roster.Entry(
                    id: .fixture($0), name: "n\($0)", state: .alive, since: at(0), attributes: nil,
                    hasReported: hasReported)
            })
    }

    /// The state in which these nodes report the group of nodes 1 to 3.
    private func state(_ owners: [UInt64]) -> ReplicatedState {
        var state = ReplicatedState.fixture(0, present: [1, 2, 3])
        for owner in owners {
            _ = state.merge(Entries.replicas(owner, page: 0, 10, [.fixture(1)]), isPresent: true)
        }
        return state
    }

    @Test func onlyALastingAbsenceIsALoss() throws {
        let table = state([1, 2]).partitions
        var absent = AbsentReplicas(patience: patience, at: at(0))
        func health(_ id: UInt64) throws -> GroupHealth.Replica {
            let row = try #require(table.row(of: partition))
            return GroupHealth(
                of: [.fixture(id)], in: .fixture([1, 2, 3]), row: row, roster: roster(), absent: absent)[.fixture(id)]
        }
        absent.update(from: table, roster: roster(), at: at(1))
        var isNew = absent.advance(to: at(3))
        #expect(try !isNew && health(3) == .copying)
        // Another look does not restart the time.
        absent.update(from: table, roster: roster(), at: at(3))
        isNew = absent.advance(to: at(4))
        #expect(try isNew && health(3) == .silent && health(1) == .caughtUp)
        isNew = absent.advance(to: at(10))
        #expect(try !isNew && health(3) == .silent)
        #expect(absent.awaited.map(\.count) == [1] && absent.awaited[0].until == at(11))
        isNew = absent.advance(to: at(11))
        #expect(try isNew && health(3) == .unreported && absent.awaited.isEmpty)
        isNew = absent.advance(to: at(12))
        #expect(!isNew)
        // The time restarts if the replica was there in between, or if its node has not reported what it holds.
        absent.update(from: state([1, 2, 3]).partitions, roster: roster(), at: at(13))
        absent.update(from: table, roster: roster(), at: at(14))
        isNew = absent.advance(to: at(16))
        #expect(try !isNew && health(3) == .copying)
        absent.update(from: table, roster: roster(false), at: at(16))
        isNew = absent.advance(to: at(40))
        #expect(!isNew && !absent.isLost(partition, at: .fixture(3)))
    }

    @Test func aReportIsFullWhenEveryPageIsThere() {
        var state = ReplicatedState.fixture(0, present: [1])
        let id = MemberID.fixture(1)
        _ = state.merge(Entries.inventory(1, 10, pages: 2), isPresent: true)
        _ = state.merge(Entries.replicas(1, page: 0, 11, [.fixture(0)]), isPresent: true)
        // Page 1 is lost. The inventory that announces a third page is under way.
        _ = state.merge(Entries.replicas(1, page: 2, 14, [.fixture(2)]), isPresent: true)
        #expect(!state.hasFullReport(of: id) && !state.isBrokerAbsent(id))
        _ = state.takeChanges()
        _ = state.merge(Entries.inventory(1, 13, pages: 3), isPresent: true)
        // The change makes the coordinator check again whether the report is full.
        #expect(state.takeChanges().contains(.attributes) && !state.hasFullReport(of: id))
        #expect(!state.isBrokerAbsent(id), "what is missing is on its way")
        _ = state.merge(Entries.replicas(1, page: 1, 12, [.fixture(1)]), isPresent: true)
        #expect(state.hasFullReport(of: id))
        _ = state.merge(Entries.inventory(1, 15, pages: 0), isPresent: true)
        #expect(state.hasFullReport(of: id))
    }

    /// A broker leaves out a replica in a report or two, as may happen during a restart.
    @Test func aReplicaThatIsNotNamedForAMomentKeepsItsVote() throws {
        let harness = try ReplacementTests.settled(seed: 86)
        let before = harness.brokers.groups.map { $0.committed! }
        let node = harness.nodes[2]
        let reports = harness.brokers.reports(of: node.id)
        try #require(reports.contains { $0.group.leader == node.id })
        let steps = harness.nodes.map(\.steps.count)
        harness.command(.report(reports.filter { $0.group.leader != node.id }), 2)
        harness.run(for: .milliseconds(600))
        harness.command(.report(reports), 2)
        harness.run(for: .seconds(10))
        #expect(harness.brokers.groups.map { $0.committed! } == before)
        #expect(harness.nodes.map(\.steps.count) == steps)
        #expect(harness.brokers.violations == [])
    }

    /// A broker reports before it has opened its logs. Other replicas lead meanwhile, and nothing is taken from it.
    @Test func aBrokerThatSpeaksTooEarlyLosesNothing() throws {
        let harness = try ReplacementTests.settled(seed: 88) { $1.recoverAfter = .seconds(60) }
        let voters = harness.brokers.groups.map { $0.committed!.voters }
        let copied = harness.brokers.copied
        let node = harness.nodes[3]
        let reports = harness.brokers.reports(of: node.id)
        harness.crashBroker(3)
        harness.command(.report([]), 3)
        let isLeading = { harness.brokers.groups.contains { $0.committed!.leader == node.id } }
        #expect(harness.run(atMost: .seconds(10)) { !isLeading() })
        harness.run(for: .seconds(20))
        #expect(harness.brokers.groups.map { $0.committed!.voters } == voters)
        let holds = harness.view(of: try #require(harness.coordinator)).coordination.holds
        let hold = try #require(holds.first { $0.rule == "replicas-unreported" })
        #expect(hold.subject == .node("d") && hold.remaining != nil)
        #expect(hold.text.contains(" \(reports.count) replicas "))
        harness.restartBroker(3)
        harness.run(for: .seconds(10))
        #expect(harness.brokers.groups.map { $0.committed!.voters } == voters)
        #expect(harness.brokers.copied == copied && harness.shortfall == nil && harness.brokers.violations == [])
    }

    @Test(.long) func oneMembersStrangersStopNothing() throws {
        let harness = try ReplacementTests.settled(seed: 87)
        let coordinator = try #require(harness.coordinator)
        var report = ReplicaReport.fixture(0, topic: "zzz")
        report.group.voters = (50..<60).map { .fixture($0) }
        report.group.leader = nil
        harness.inventions[harness.nodes[4].id] = [report]
        harness.run(for: .seconds(3))
        #expect(harness.view(of: coordinator).partitions.contains { $0.id.topic == "zzz" })
        harness.crash(3)
        harness.run(for: .seconds(3))
        let holds = harness.view(of: coordinator).coordination.holds
        #expect(!holds.contains { $0.rule == "mass-failure" }, "\(holds)")
        #expect(
            harness.run(atMost: .seconds(60)) { harness.shortfall == nil },
            "\(harness.shortfall ?? ""): \(harness.view(of: coordinator).coordination.holds)")
    }

    /// A member gave its replica up and is to have one again. Its last report is about the old one.
    @Test func whatALearnerSaidBeforeItWasAddedDoesNotCount() {
        var bench = Workbench()
        let absent = AbsentReplicas(patience: patience, at: bench.now)
        func health(in group: GroupConfiguration) -> GroupHealth.Replica? {
            let row = bench.state.partitions.row(of: PartitionID(topic: "t", index: 0))
            return row.map { row in
                GroupHealth(
                    of: [.fixture(4)], in: group, row: row, roster: bench.coordinator.situation.roster, absent: absent)[
                        .fixture(4)]
            }
        }
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 1_000)], configuration: 5)
        #expect(health(in: .fixture([1, 2, 3], learners: [4], index: 5)) == .caughtUp)
        #expect(health(in: .fixture([1, 2, 3], learners: [4], index: 7)) == .copying)
        #expect(health(in: .fixture([1, 2, 4], index: 7)) == .caughtUp, "a voter may be behind the leader's news")
    }
}
