import TestSupport
import Testing

@testable import Cluster
@testable import Muster
@testable import PacketSecurity
@testable import SWIM

@Suite(.realTime) struct EngineValuesTests {
    private func seconds(_ count: UInt64) -> Instant { Instant(nanoseconds: 0) + .seconds(count) }

    @Test func aWarningOfAKindIsAdmittedOncePerInterval() {
        var limiter = WarningLimiter<String>(interval: .seconds(30))
        func admit(_ kind: String, _ time: UInt64) -> UInt64? { limiter.admit(kind, at: seconds(time)) }
        #expect(admit("a", 0) == 0)
        #expect(admit("a", 1) == nil)
        #expect(admit("b", 1) == 0)
        #expect(admit("a", 29) == nil)
        #expect(admit("a", 30) == 2)
        #expect(admit("a", 31) == nil)
        #expect(admit("a", 61) == 1)
    }

    @Test func slowViewsAreSeldomPublished() {
        var pace = PublishingPace()
        #expect(pace.deadline == nil)
        (pace.isViewStale, pace.areStatisticsStale) = (true, true)
        #expect(pace.isViewDue(at: seconds(1)) && pace.areStatisticsDue(at: seconds(1)))
        pace.noteStatistics(at: seconds(10))
        for (milliseconds, pause) in [(0, 20), (5, 500), (50, 1_000), (300, 3_000)] as [(UInt64, UInt64)] {
            let end = seconds(10) + .milliseconds(milliseconds)
            pace.noteView(from: seconds(10), to: end)
            #expect(pace.deadline == nil && !pace.isViewDue(at: seconds(99)))
            pace.isViewStale = true
            #expect(pace.deadline == end + .milliseconds(pause))
            #expect(pace.isViewDue(at: end + .milliseconds(pause)) && !pace.isViewDue(at: end))
        }
        pace.areStatisticsStale = true
        #expect(pace.deadline == seconds(12) && !pace.areStatisticsDue(at: seconds(10)))
        #expect(pace.areStatisticsDue(at: seconds(11)))
    }

    @Test func anExpiredViewIsPublishedAgain() {
        var pace = PublishingPace()
        pace.noteView(from: seconds(9), to: seconds(10))
        pace.viewExpiry = seconds(60)
        #expect(pace.deadline == seconds(60) && pace.isViewDue(at: seconds(60)) && !pace.isViewDue(at: seconds(59)))
        pace.viewExpiry = seconds(11)
        #expect(pace.deadline == seconds(20))
    }

    @Test func aViewExpiresWhenAMissingMemberCountsAsGone() {
        let member = Member(
            id: MemberID(high: 1, low: 1), name: "a", endpoint: Endpoint(ipv4: 0x7F00_0001, port: 1),
            incarnation: Incarnation(bootEpoch: 1))
        let young = MemberView(member: member, stateAge: .seconds(10), attributes: nil, replicas: 0, leaders: 0)
        let settings = ClusterConfiguration()
        var view = ClusterView()
        view.members = [young, young]
        view.members[1].member.state = .dead
        #expect(view.lifetime(with: settings) == .seconds(50))
        view.age(by: .seconds(50))
        #expect(view.lifetime(with: settings) == .seconds(14 * 60))
        view.age(by: .seconds(14 * 60))
        #expect(view.lifetime(with: settings) == nil)
    }

    /// Publishing all counters costs as much as several packets.
    @Test func theCountersOfPacketsArePublishedAlone() {
        var pace = PublishingPace()
        pace.noteStatistics(at: seconds(10))
        #expect(!pace.isTrafficDue(at: seconds(99)))
        pace.isTrafficStale = true
        #expect(pace.deadline == seconds(12))
        #expect(pace.isTrafficDue(at: seconds(11)) && !pace.areStatisticsDue(at: seconds(11)))
        pace.noteTraffic(at: seconds(11))
        #expect(pace.deadline == nil && !pace.isTrafficDue(at: seconds(99)))
        pace.isTrafficStale = true
        #expect(!pace.areStatisticsDue(at: seconds(14)) && pace.areStatisticsDue(at: seconds(15)))
        // All other changes are published soon.
        pace.areStatisticsStale = true
        #expect(pace.areStatisticsDue(at: seconds(11)))
    }

    @Test func lossesAreNamedAndSorted() {
        var traffic = TrafficCounters()
        traffic.record(.sendBuffers)
        traffic.record(.receiveError, count: 3)
        traffic.recordSent(bytes: 10)
        traffic.recordReceived(bytes: 0)
        #expect(traffic.packetsSent == 1 && traffic.bytesSent == 10 && traffic.packetsReceived == 1)
        // Unknown error numbers are counted, too.
        traffic.record(TrafficCounters.Loss(sending: 9999))
        var drops = DropCounters()
        drops.add(.unknownKey, count: 2)
        let lost = traffic.lost(and: drops, undecided: 0)
        #expect(lost.map(\.reason) == ["receive_error", "send_buffers", "send_other", "unknown_key"])
        #expect(lost.map(\.count) == [3, 1, 1, 2])
    }

    @Test func agesInTheViewGrow() {
        let local = LocalMember(
            id: MemberID(high: 1, low: 1), name: "a", endpoint: Endpoint(ipv4: 0x7F00_0001, port: 1), bootEpoch: 1)
        let published = PublishedState(local: local)
        #expect(published.view(at: seconds(5)).members.isEmpty)
        var view = ClusterView()
        let member = Member(id: local.id, name: "a", endpoint: local.endpoint, incarnation: Incarnation(bootEpoch: 1))
        view.members = [MemberView(member: member, stateAge: .seconds(7), attributes: nil, replicas: 0, leaders: 0)]
        published.publish(view, revision: 1, at: seconds(10))
        #expect(published.view(at: seconds(10)).members[0].stateAge == .seconds(7))
        let kept = published.view(at: seconds(10))
        #expect(published.view(at: seconds(100)).members[0].stateAge == .seconds(97))
        #expect(published.view(at: seconds(101)).members[0].stateAge == .seconds(98))
        #expect(kept.members[0].stateAge == .seconds(7))
        // A clock that is read late does not make members younger.
        #expect(published.view(at: seconds(50)).members[0].stateAge == .seconds(98))
    }

    /// A counter that has not risen for a while no longer causes a warning.
    @Test func troublesAreAsOldAsTheirLastCount() {
        var watch = TroubleWatch()
        var statistics = NodeStatistics()
        statistics.packetsDropped = [(reason: "auth", count: 3)]
        watch.note(statistics, at: seconds(10))
        watch.note(statistics, at: seconds(70))
        #expect(watch.ages(at: seconds(70)) == ["auth": .seconds(60)])
        statistics.packetsDropped = [(reason: "auth", count: 4)]
        watch.note(statistics, at: seconds(71))
        statistics.troubles = watch.ages(at: seconds(71))
        let local = LocalMember(
            id: MemberID(high: 1, low: 1), name: "a", endpoint: Endpoint(ipv4: 0x7F00_0001, port: 1), bootEpoch: 1)
        // An idle node publishes nothing, but the ages still grow.
        let published = PublishedState(local: local)
        published.publish(statistics, at: seconds(71))
        #expect(published.statistics(at: seconds(100)).troubles == ["auth": .seconds(29)])
    }

    @Test func peersAreWrittenDownSoonAndThenSeldom() {
        var memory = PeerMemory()
        #expect(memory.deadline.nanoseconds == .max)
        memory.start(at: seconds(1))
        #expect(memory.deadline == seconds(6))
        memory.note(hasPeers: false, at: seconds(6))
        #expect(memory.deadline == seconds(11))
        memory.note(hasPeers: true, at: seconds(11))
        #expect(memory.deadline == seconds(71))
    }

    /// A node uses the addresses of its last run if no seed answers. The last member of a cluster has no use for them.
    @Test func theLastMemberForgetsTheOthersOnce() {
        var memory = PeerMemory()
        func forgets(_ isLastMember: Bool) -> Bool { memory.forgets(isLastMember) }
        #expect(!forgets(false))
        #expect(forgets(true))
        #expect(!forgets(true), "the empty list was saved already")
        memory.note(hasPeers: true, at: seconds(1))
        #expect(forgets(true))
    }

    @Test func aNodeThatHearsOnlyAnswersNamesItsAddress() {
        var watch = SeveranceWatch(Endpoint(ipv4: 0x7F00_0001, port: 7946), at: seconds(0))
        #expect(watch.look(MembershipStatistics(), isDeaf: false, at: seconds(1)) == nil)
        let fault = watch.look(MembershipStatistics(), isDeaf: true, at: seconds(2))
        #expect(fault?.text.contains("arrive at 127.0.0.1:7946") == true)
    }

    /// A node only misses an address that was on its host. The address of a router in front of the host never was.
    @Test func anAddressThatIsGoneIsMissed() {
        let address = Endpoint(ipv4: 0x0A09_0003, port: 7946)
        var watch = HomeWatch(address, at: seconds(0)) { _ in true }
        watch.look(at: seconds(1)) { _ in false }
        #expect(watch.fault == nil, "not checked yet")
        watch.look(at: seconds(2), isReached: true) { _ in
            Issue.record("pings arrive, so the address is there")
            return false
        }
        #expect(watch.fault == nil)
        watch.look(at: seconds(4)) { _ in false }
        #expect(watch.fault?.text.hasPrefix("this host no longer has its advertised address 10.9.0.3") == true)
        watch.look(at: seconds(6)) { _ in true }
        #expect(watch.fault == nil)
        var foreign = HomeWatch(address, at: seconds(0)) { _ in false }
        foreign.look(at: seconds(2)) { _ in false }
        #expect(foreign.fault == nil)
        #expect(HomeWatch.isHere(Endpoint(ipv4: 0x7F00_0001, port: 1)))
        #expect(!HomeWatch.isHere(Endpoint(ipv4: 0xC000_0201, port: 1)), "an address for examples")
    }

    @Test func bootEpochsNeverFall() {
        #expect(BootEpoch.next(after: nil, unixMilliseconds: 1_763_705_166_000) == 1_763_705_166)
        #expect(BootEpoch.next(after: 5, unixMilliseconds: 0) == 6)
        #expect(BootEpoch.next(after: .max, unixMilliseconds: 0) == .max)
        // Today's numbers fit into the 40 bits of an incarnation, with room for thousands of years.
        #expect(BootEpoch.next(after: nil, unixMilliseconds: BootEpoch.systemMilliseconds()) < 1 << 36)
    }
}
