import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// A replica that is not reported for a moment is not lost.
@Suite struct AbsenceTests {
    private let partition = PartitionID(topic: "orders", index: 1)

    private func at(_ seconds: UInt64) -> Instant { Instant(nanoseconds: seconds * 1_000_000_000) }

    private func roster(_ hasReported: Bool = true) -> Roster {
        Roster(
            (1...3).map {
                Roster.Entry(
                    id: .fixture($0), name: "n\($0)", state: .alive, since: at(0), attributes: nil,
                    hasReported: hasReported)
            })
    }

    @Test func onlyALastingAbsenceIsALoss() {
        var configuration = ClusterConfiguration()
        configuration.act = .always
        configuration.recoverAfter = .seconds(10)
        var (situation, table) = (Situation(configuration, at: at(0)), ReplicaTable(topics: []))
        func condition(at seconds: UInt64, reportedBy owners: [UInt64] = [1, 2], hasReported: Bool = true)
            -> ReplicaCondition?
        {
            for owner in 1...3 as ClosedRange<UInt64> {
                let reports: [ReplicaReport] = owners.contains(owner) ? [.fixture(1)] : []
                _ = table.replace(page: 0, of: .fixture(owner), with: reports, version: seconds)
            }
            situation.now = at(seconds)
            situation.update(to: roster(hasReported), in: table)
            return situation.diagnosis(of: partition, in: table)?[.fixture(3)]?.condition
        }
        #expect([1, 3, 4, 10].map { condition(at: $0) } == [.unknown, .unknown, .unreached, .unreached])
        #expect(situation.absences == [.unreported(name: "n3", replicas: 1, until: at(11))])
        #expect(condition(at: 11) == .failed && situation.absences.isEmpty)
        // The time restarts if the replica was there in between, or if its node has not reported what it holds.
        #expect(condition(at: 13, reportedBy: [1, 2, 3]) == .inSync)
        #expect([14, 16].map { condition(at: $0) } == [.unknown, .unknown])
        #expect([16, 40].map { condition(at: $0, hasReported: false) } == [.unknown, .unknown])
    }

    @Test func aFormerLeaderIsMissedOnlyIfTheOthersKeepNamingIt() {
        var configuration = ClusterConfiguration()
        configuration.act = .always
        configuration.recoverAfter = .seconds(900)
        var (situation, table) = (Situation(configuration, at: at(0)), ReplicaTable(topics: [], managing: ["*"]))
        var report = ReplicaReport.fixture(1)
        report.voting = .none
        for owner: UInt64 in [2, 3] { _ = table.replace(page: 0, of: .fixture(owner), with: [report], version: 1) }
        func absences(at seconds: UInt64) -> [Hold] {
            situation.now = at(seconds)
            situation.update(to: roster(), in: table)
            return situation.absences
        }
        #expect(absences(at: 1).isEmpty && absences(at: 60).isEmpty)
        #expect(absences(at: 61) == [.unreported(name: "n1", replicas: 1, until: at(901))])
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
        func condition(inGroupOf voters: [UInt64], learners: [UInt64], index: UInt64) -> ReplicaCondition? {
            var bench = Workbench()
            bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 1_000)], configuration: 5)
            var report = ReplicaReport.fixture(0, topic: "t", voters: voters, learners: learners)
            report.group.index = index
            _ = bench.state.merge(Entries.replicas(1, page: 0, 100, [report]), isPresent: true)
            bench.diagnose()
            return bench.coordinator.situation.diagnosis(of: report.partition, in: bench.state.partitions)?[
                .fixture(4)]?
                .condition
        }
        #expect(condition(inGroupOf: [1, 2, 3], learners: [4], index: 5) == .inSync)
        #expect(condition(inGroupOf: [1, 2, 3], learners: [4], index: 7) == .catchingUp)
        #expect(
            condition(inGroupOf: [1, 2, 4], learners: [], index: 7) == .inSync,
            "a voter may be behind the leader's news")
    }

    /// The reports of the other members may be older.
    @Test func aWithdrawnReportTakesNoChangeBack() {
        var table = ReplicaTable(topics: [TopicDeclaration(name: "orders", partitions: 2, replicationFactor: 2)])
        func report(_ owner: UInt64, voters: [UInt64], learners: [UInt64], index: UInt64) {
            var report = ReplicaReport.fixture(1, voters: voters, learners: learners)
            report.group.index = index
            _ = table.replace(page: 0, of: .fixture(owner), with: [report], version: index)
        }
        var index: UInt64? { table.row(of: partition)?.newestGroup { _ in true }?.index }
        report(2, voters: [2, 1], learners: [3], index: 2)
        report(1, voters: [2, 3], learners: [1], index: 3)
        _ = table.replace(page: 0, of: .fixture(1), with: [], version: 4)
        #expect(index == 3)
        report(2, voters: [2, 3], learners: [], index: 4)
        #expect(index == 4)
    }
}
