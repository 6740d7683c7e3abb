import SWIM
import Testing

@testable import Cluster

/// A leader that its group has replaced by an election does not get the lead back at once.
@Suite struct ElectionsTests {
    private let first = MemberID.fixture(1)
    private let second = MemberID.fixture(2)

    private func at(_ seconds: UInt64) -> Instant { Instant(nanoseconds: seconds * 1_000_000_000) }

    /// Returns the members that are not to lead.
    @discardableResult
    private func note(
        _ leader: MemberID?, in elections: inout Elections, _ seconds: UInt64, isAsked: Bool = false,
        isWell: Bool = true
    ) -> [MemberID] {
        var group = GroupConfiguration.fixture([1, 2, 3])
        group.leader = leader
        elections.note(group, isAsked: isAsked, isWell: { _ in isWell }, pause: .seconds(10), at: at(seconds))
        return elections.defeated
    }

    @Test func anElectionStandsForLongerEachTime() {
        var elections = Elections()
        note(first, in: &elections, 1)
        note(nil, in: &elections, 2)
        #expect(note(second, in: &elections, 3) == [first] && elections.deadline == at(13))
        #expect(note(second, in: &elections, 12) == [first] && note(second, in: &elections, 13) == [])
        // It leads again, and loses the lead again.
        note(first, in: &elections, 14, isAsked: true)
        #expect(note(second, in: &elections, 16) == [first] && elections.deadline == at(36))
        // The group itself elects it again.
        #expect(note(first, in: &elections, 20) == [second])
    }

    @Test func otherChangesOfLeadersSayNothing() {
        var elections = Elections()
        note(first, in: &elections, 1)
        #expect(note(second, in: &elections, 2, isAsked: true) == [], "Muster has asked for it")
        #expect(note(first, in: &elections, 3, isWell: false) == [], "it was gone")
    }
}
