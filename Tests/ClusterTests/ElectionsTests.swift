import Placement
import SWIM
import Testing

@testable import Cluster

/// A leader that its group has replaced by an election does not get the lead back at once.
@Suite struct ElectionsTests {
    private let partition = PartitionID(topic: "orders", index: 1)
    private let first = MemberID.fixture(1)
    private let second = MemberID.fixture(2)

    private func at(_ seconds: UInt64) -> Instant { Instant(nanoseconds: seconds * 1_000_000_000) }

    private func table(led leader: MemberID?, votesAtOnce: Bool = true) -> ReplicaTable {
        var state = ReplicatedState.fixture(0, present: [1, 2, 3])
        var report = ReplicaReport.fixture(1)
        report.group.leader = leader
        report.votesAtOnce = votesAtOnce
        _ = state.merge(Entries.replicas(1, page: 0, 10, [report]), isPresent: true)
        return state.partitions
    }

    private func update(
        _ elections: inout Elections, _ leader: MemberID?, _ seconds: UInt64, asked: Set<PartitionID> = [],
        isWell: Bool = true, votesAtOnce: Bool = true
    ) {
        elections.update(
            from: table(led: leader, votesAtOnce: votesAtOnce), asked: asked, group: { $0.newestGroup { _ in true } },
            isWell: { _ in isWell }, pause: .seconds(10), at: at(seconds))
    }

    @Test func anElectionStandsForLongerEachTime() {
        var elections = Elections()
        update(&elections, first, 1)
        update(&elections, nil, 2)
        update(&elections, second, 3)
        #expect(
            elections.defeated(of: partition, at: at(12)) == [first] && elections.end(for: first, at: at(4)) == at(13))
        #expect(elections.defeated(of: partition, at: at(13)) == [] && elections.defeats(at: at(13)).isEmpty)
        // It leads again, and loses the lead again.
        update(&elections, first, 14, asked: [partition])
        update(&elections, second, 16)
        #expect(elections.defeated(of: partition, at: at(35)) == [first])
        // The group itself elects it again.
        update(&elections, first, 20)
        #expect(elections.defeated(of: partition, at: at(20)) == [second])
    }

    @Test func otherChangesOfLeadersSayNothing() {
        var elections = Elections()
        update(&elections, first, 1)
        update(&elections, second, 2, asked: [partition])
        #expect(elections.defeats(at: at(2)).isEmpty, "Muster has asked for it")
        update(&elections, first, 3, isWell: false)
        #expect(elections.defeats(at: at(3)).isEmpty, "it was gone")
        elections = Elections()
        update(&elections, first, 1, votesAtOnce: false)
        update(&elections, second, 2, votesAtOnce: false)
        #expect(elections.defeats(at: at(2)).isEmpty, "brokers that follow Muster elect when it asks them to")
    }
}
