import Cluster
import MusterAPI
import SWIM
import TestSupport
import Testing

@testable import Muster

@Suite(.realTime) struct StalenessTests {
    private func time(_ seconds: UInt64) -> Instant { Instant(nanoseconds: .seconds(seconds)) }

    private func member(_ number: UInt64, _ state: MemberState = .alive, hasTags: Bool = true) -> MemberView {
        let member = Member(
            id: MemberID(high: 0, low: number), name: "n\(number)", endpoint: Endpoint(ipv4: 1, port: 1),
            incarnation: Incarnation(bootEpoch: 1), state: state)
        var view = MemberView(member: member, stateAge: 0, attributes: NodeAttributes(), replicas: 0, leaders: 0)
        view.areAttributesCurrent = hasTags
        return view
    }

    /// A node that knew n2 and n3 before its restart.
    private var restarted: StalenessWatch {
        StalenessWatch(
            .forgotten, former: [2, 3].map { member($0).member.id }, probeInterval: .seconds(1), at: time(0))
    }

    private func hear(_ watch: inout StalenessWatch, _ members: [MemberView], at seconds: UInt64) {
        _ = watch.noteHeard(at: time(seconds))
        watch.update(members, hasJoined: true, at: time(seconds))
    }

    @Test func theFirstSnapshotWaitsForAllFormerMembersAndTheirTags() {
        var watch = restarted
        for members in [[member(2)], [member(2, hasTags: false), member(3, .dead)]] {
            hear(&watch, members, at: 1)
            #expect(watch.isWithheld && watch.staleness == .syncing)
        }
        hear(&watch, [member(2), member(3, .dead, hasTags: false)], at: 1)
        #expect(!watch.isWithheld && watch.staleness == nil)
    }

    @Test func tagsAreAwaitedForLongerThanMembers() {
        var watch = restarted
        for seconds: UInt64 in [1, 6, 30] {
            hear(&watch, [member(2, hasTags: false)], at: seconds)
            #expect(watch.staleness == .syncing)
        }
        #expect(watch.deadline == time(31) && !watch.isWithheld)
        hear(&watch, [member(2, hasTags: false)], at: 31)
        #expect(watch.staleness == nil)
    }

    @Test func aNodeThatHearsNobodySaysSoAfterItsPatience() {
        var watch = restarted
        #expect(watch.deadline == time(5))
        watch.update([], hasJoined: true, at: time(5))
        #expect(!watch.isWithheld && watch.staleness == .forgotten && watch.deadline == nil)
        // n3 may have been removed meanwhile.
        hear(&watch, [member(2)], at: 60)
        #expect(watch.staleness == .syncing && watch.deadline == time(65))
        hear(&watch, [member(2)], at: 65)
        #expect(watch.staleness == nil)
    }

    @Test func silenceIsStaleUntilTheSilentMembersAreBack() {
        var watch = restarted
        hear(&watch, [member(2), member(3)], at: 1)
        #expect(watch.deadline == time(6))
        watch.update([member(2, .suspect), member(3)], hasJoined: true, at: time(6))
        #expect(watch.staleness == .isolated && watch.deadline == nil)
        hear(&watch, [member(2), member(3, .dead)], at: 30)
        #expect(watch.staleness == .syncing)
        hear(&watch, [member(2), member(3)], at: 31)
        #expect(watch.staleness == nil)
    }

    @Test func membersThatHaveLeftAreNotExpectedToBeHeard() {
        var watch = restarted
        hear(&watch, [member(2), member(3)], at: 1)
        watch.update([member(2, .left), member(3, .left)], hasJoined: true, at: time(60))
        #expect(watch.staleness == nil && watch.deadline == nil)
    }

    @Test func aSubscriberGetsASnapshotWheneverTheStalenessChanges() {
        var view = ClusterView()
        view.members = [member(1), member(2)]
        var feed = UpdateFeed(.partitions, expectsOthers: true)
        func take(_ staleness: Staleness?, isFirst: Bool = false, at seconds: UInt64) -> [String] {
            let edition = Edition(view, number: seconds + 1, revision: 1, staleness: staleness)
            let snapshot = MembershipEvents.Element.snapshot(view.members.map(\.member), revision: 1)
            feed.take(isFirst ? [snapshot] : [], areLast: false, edition, at: time(seconds))
            if feed.takeSnapshotRequest() { feed.take([snapshot], areLast: false, edition, at: time(seconds)) }
            return Array(AnyIterator { feed.next() }).filter { $0.type == .snapshot }.map { $0.stale ?? "current" }
        }
        view.members[1].hasReported = false
        #expect(take(nil, isFirst: true, at: 0) == [])
        #expect(take(nil, at: 5) == [Staleness.unreported.text])
        view.members[1].hasReported = true
        #expect(take(nil, at: 6) == ["current"])
        #expect(take(.isolated, at: 7) == [Staleness.isolated.text])
        #expect(take(.syncing, at: 8) == [])
        #expect(take(nil, at: 9) == ["current"])
        view.members[1].hasReported = false
        #expect(take(nil, at: 10) == [])
    }
}
