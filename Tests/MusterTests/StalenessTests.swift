import Cluster
import MusterAPI
import TestSupport
import Testing

@testable import Muster
@testable import SWIM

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

    private var restarted: StalenessWatch { StalenessWatch(.forgotten, probeInterval: .seconds(1), at: time(0)) }

    private func update(
        _ watch: inout StalenessWatch, _ members: [MemberView], hasDoubts: Bool = false, isCutOff: Bool = false,
        at seconds: UInt64
    ) {
        let facts = StalenessWatch.Facts(
            expectsPackets: members.contains { $0.member.state != .left }, hasJoined: true, hasDoubts: hasDoubts,
            isCutOff: isCutOff)
        watch.update(
            facts, members: { members.map(\.member) },
            hasTags: { members.allSatisfy { $0.areAttributesCurrent || !$0.member.state.isPresent } }, at: time(seconds)
        )
    }

    private func hear(
        _ watch: inout StalenessWatch, _ members: [MemberView], hasDoubts: Bool = false, at seconds: UInt64
    ) {
        _ = watch.noteContact(at: time(seconds))
        update(&watch, members, hasDoubts: hasDoubts, at: seconds)
    }

    @Test func theFirstSnapshotWaitsForAllFormerMembersAndTheirTags() {
        var watch = restarted
        hear(&watch, [member(2)], hasDoubts: true, at: 1)
        #expect(watch.isWithheld && watch.staleness == .syncing)
        hear(&watch, [member(2, hasTags: false), member(3, .dead)], at: 1)
        #expect(watch.isWithheld && watch.staleness == .syncing)
        hear(&watch, [member(2), member(3, .dead, hasTags: false)], at: 1)
        #expect(!watch.isWithheld && watch.staleness == nil)
    }

    @Test func aListWithDoubtsNeverBecomesCurrent() {
        var watch = restarted
        hear(&watch, [member(2), member(3)], at: 1)
        update(&watch, [member(2), member(3, .dead)], hasDoubts: true, isCutOff: true, at: 4)
        #expect(watch.staleness == .isolated)
        for seconds: UInt64 in [5, 100] { hear(&watch, [member(2), member(3, .dead)], hasDoubts: true, at: seconds) }
        #expect(watch.staleness == .syncing && watch.deadline == time(105))
        hear(&watch, [member(2), member(3, .dead)], at: 101)
        #expect(watch.staleness == nil)
    }

    @Test func doubtsMakeACurrentListStale() {
        var watch = restarted
        hear(&watch, [member(2), member(3)], at: 1)
        hear(&watch, [member(2), member(3, .dead)], hasDoubts: true, at: 2)
        #expect(watch.staleness == .syncing)
        hear(&watch, [member(2), member(3)], at: 3)
        #expect(watch.staleness == nil)
    }

    @Test func aFirstMemberThatWasNeverAnsweredIsIsolatedToo() {
        var watch = StalenessWatch(nil, probeInterval: .seconds(1), at: time(0))
        update(&watch, [member(2, .dead)], hasDoubts: true, isCutOff: true, at: 4)
        #expect(watch.staleness == .isolated)
        update(&watch, [member(2, .left)], at: 9)
        #expect(watch.staleness == nil)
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
        update(&watch, [], at: 5)
        #expect(!watch.isWithheld && watch.staleness == .forgotten && watch.deadline == nil)
        hear(&watch, [member(2)], at: 60)
        #expect(watch.staleness == nil)
    }

    @Test func silenceIsStaleUntilTheSilentMembersAreBack() {
        var watch = restarted
        hear(&watch, [member(2), member(3)], at: 1)
        #expect(watch.deadline == time(6))
        update(&watch, [member(2, .suspect), member(3)], at: 6)
        #expect(watch.staleness == .isolated && watch.deadline == nil)
        hear(&watch, [member(2), member(3, .dead)], at: 30)
        #expect(watch.staleness == .syncing)
        hear(&watch, [member(2), member(3)], at: 31)
        #expect(watch.staleness == nil)
    }

    @Test func membersThatHaveLeftAreNotExpectedToBeHeard() {
        var watch = restarted
        hear(&watch, [member(2), member(3)], at: 1)
        update(&watch, [member(2, .left), member(3, .left)], at: 60)
        #expect(watch.staleness == nil && watch.deadline == nil)
    }

    @Test(arguments: [false, true]) func aDeathThatMakesTheListStaleIsMarked(isSnapshotWaiting: Bool) {
        var view = ClusterView()
        view.members = [member(1), member(2)]
        var feed = UpdateFeed([], expectsOthers: true)
        let snapshot = MembershipEvents.Element.snapshot(view.members.map(\.member), revision: 1)
        feed.take([snapshot], areLast: false, Edition(view, number: 1, revision: 1), at: time(0))
        #expect(feed.next()?.stale == nil)
        let death = MembershipEvent(kind: .died, member: member(2, .dead).member)
        let edition = Edition(view, number: 2, revision: 1, staleness: .isolated)
        feed.take(
            [.change(death, revision: 2)] + (isSnapshotWaiting ? [snapshot] : []), areLast: false, edition, at: time(4))
        #expect(feed.next()?.stale == Staleness.isolated.text && feed.needsSnapshot != isSnapshotWaiting)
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
