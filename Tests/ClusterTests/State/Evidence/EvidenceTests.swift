import Placement
import Testing

@testable import Cluster
@testable import SWIM

/// The one rule by which Muster believes brokers.
@Suite struct EvidenceTests {
    private struct Node {
        var state = MemberState.alive
        var (isAbsent, isDeaf, hasReportedAll) = (false, false, true)

        var standing: NodeStanding {
            var standing = NodeStanding(agent: state, answersAgent: !isAbsent)
            (standing.firstVersion, standing.isDeaf, standing.hasReportedAll) = (10, isDeaf, hasReportedAll)
            return standing
        }
    }

    /// A group of n1, n2 and n3. The first leads, and all three report that they hold everything.
    private struct Group {
        var signs = (0...3).map { _ in Node() }
        var reports: [ReplicaReport?]
        var versions: [UInt64] = [10, 10, 10, 10]
        var voting = ReplicaReport.Voting.atOnce

        init() {
            reports = [nil] + (1...3).map { _ in .fixture(0) }
            reports[1]?.peers = ReplicaReport.Peers()
        }

        var table: ReplicaTable {
            var table = ReplicaTable(topics: [], managing: ["*"])
            for (number, report) in reports.enumerated() {
                guard var report else { continue }
                report.voting = voting
                _ = table.replace(page: 0, of: .fixture(UInt64(number)), with: [report], version: versions[number])
            }
            return table
        }

        var evidence: NodeStandings {
            let ids = (1...3).map(MemberID.fixture)
            let standings = NodeStandings(zip(ids, signs.dropFirst()).map { ($0, $1.standing) })
            return standings.noting(table.contacts, of: ids)
        }

        var third: ReplicaCondition { evidence.condition(of: .fixture(3), in: .fixture([1, 2, 3]), table.rows[0]) }
        var thirdSigns: NodeStanding { evidence.standing(of: .fixture(3)) }
    }

    private func group(_ change: (inout Group) -> Void) -> Group {
        var group = Group()
        change(&group)
        return group
    }

    @Test func badNewsCountsFromAnyBrokerThatCanKnow() {
        #expect(Group().third == .inSync)
        #expect(group { $0.signs[3].isAbsent = true }.third == .unreached)
        #expect(group { $0.reports[1]?.peers?.unreached = [.fixture(3)] }.third == .unreached)
        #expect(group { $0.reports[1]?.peers?.behind = [.fixture(3)] }.third == .catchingUp)
        #expect(group { $0.reports[1]?.peers?.omitted = [.fixture(3)] }.third == .catchingUp)
        #expect(group { $0.reports[3]?.isCaughtUp = false }.third == .catchingUp)
        #expect(group { $0.signs[3].state = .suspect }.third == .unknown)
    }

    /// A follower's report of the next leader has overtaken that leader's own, and n3 has left the group since.
    @Test func aLeaderThatHasNotReportedYetIsNoFault() {
        func phase(_ change: (inout Group) -> Void) -> GroupPhase {
            var group = Group()
            group.reports[1]?.group.leader = .fixture(3)
            group.reports[3] = nil
            change(&group)
            return group.evidence.phase(of: .fixture([1, 2, 3]), group.table.rows[0])
        }
        #expect(phase { _ in } == .comingOrGoing)
        #expect(phase { $0.signs[3].state = .dead } == .established)
        #expect(phase { $0.reports[2]?.isCaughtUp = false } == .established)
        #expect(phase { $0.reports[1]?.group.leader = .fixture(1) } == .established)
    }

    @Test func goodNewsCountsOnlyWhileItIsFresh() {
        // The leader speaks for a broker whose agent is missing, but only while the leader's own report is valid.
        #expect(group { $0.signs[3].state = .dead }.third == .inSync)
        #expect(group { ($0.signs[3].state, $0.signs[1].isAbsent) = (.dead, true) }.third == .unknown)
        #expect(group { ($0.signs[3].state, $0.versions[1]) = (.dead, 9) }.third == .unknown)
        #expect(group { ($0.versions[3], $0.voting) = (9, .promoted) }.third == .unknown)
    }

    @Test func anOlderLookAtOtherMembersIsNoBadNews() {
        let older = ReplicaReport.fixture(0, voters: [1, 2, 3, 4], bytes: 5)
        #expect(group { $0.reports[3] = older }.third == .inSync)
        #expect(group { ($0.reports[3], $0.voting) = (older, .promoted) }.third == .catchingUp)
    }

    @Test func aFollowerSpeaksOnlyIfTheLeaderCannot() {
        var group = group { $0.reports[2]?.peers = ReplicaReport.Peers() }
        group.reports[2]?.peers?.unreached = [.fixture(3)]
        #expect(group.third == .inSync)
        group.signs[1].state = .dead
        #expect(group.third == .unreached)
    }

    @Test func aBrokerIsGoneOnlyIfNoOtherReachesIt() {
        #expect(Group().thirdSigns.canTake && !Group().thirdSigns.isBrokerGone)
        let unasked = group { $0.signs[3].isAbsent = true }.thirdSigns
        #expect(!unasked.canTake && !unasked.isBrokerGone)
        let unreached = group { $0.reports[1]?.peers?.unreached = [.fixture(3)] }.thirdSigns
        #expect(!unreached.canTake && unreached.isBrokerGone)
        #expect(group { ($0.signs[3].isAbsent, $0.voting) = (true, .promoted) }.thirdSigns.isBrokerGone)
        #expect(!group { $0.signs[3].isDeaf = true }.thirdSigns.canTake)
    }

    @Test func aGroupIsDeletedOnlyIfAVoterSaysThatItLacksIt() {
        var group = group { ($0.reports[2], $0.reports[3], $0.signs[1].state) = (nil, nil, .dead) }
        #expect(group.evidence.group(of: group.table.rows[0]) == nil)
        (group.signs[2].hasReportedAll, group.signs[3].isAbsent) = (false, true)
        #expect(group.evidence.group(of: group.table.rows[0]) != nil)
    }

    @Test func aGroupThatItsLeaderDoesNotReportComesOrGoes() {
        func phase(_ group: Group) -> GroupPhase { group.evidence.phase(of: .fixture([1, 2, 3]), group.table.rows[0]) }
        #expect(phase(Group()) == .established)
        #expect(phase(group { $0.reports[1] = nil }) == .comingOrGoing)
        #expect(phase(group { ($0.reports[1], $0.signs[1].isAbsent) = (nil, true) }) == .established)
        var lagging = group { $0.reports[1] = nil }
        lagging.reports[3]?.isCaughtUp = false
        #expect(phase(lagging) == .established)
    }

    /// Every probe of the node is answered, but almost none of the others' probes arrives.
    @Test func aNodeThatHearsOnlyAnswersIsNotReached() {
        var watch = ReachWatch()
        var statistics = MembershipStatistics()
        func look(answers: UInt64, refutations: UInt64, questions: UInt64 = 0, isAlone: Bool = false) -> Bool {
            statistics.directAcks += answers
            statistics.refutations += refutations
            statistics.received[Int(MessageKind.ping.rawValue)] += questions
            watch.note(statistics, isAlone: isAlone)
            return watch.isUnreached
        }
        #expect(!look(answers: 5, refutations: 4), "too few answers for a verdict")
        #expect(look(answers: 1, refutations: 0))
        #expect(look(answers: 10, refutations: 2, questions: 5), "a few probes arrive")
        #expect(look(answers: 20, refutations: 0), "no suspicion for a while, and still no probe")
        #expect(!look(answers: 20, refutations: 9, questions: 20), "as many probes as expected")
        #expect(!look(answers: 50, refutations: 1), "not suspected: others may ask less often")
        #expect(look(answers: 10, refutations: 2))
        #expect(!look(answers: 10, refutations: 2, isAlone: true), "no other member is there to ask")
    }

    // MARK: - On the wire

    @Test func aLeaderCanSayThatNoFollowerIsInSync() {
        func omitted(inSync: [MemberID] = [], hasNone: Bool? = nil) -> [MemberID]? {
            var report = ReplicaReport.fixture(0, voters: [1, 2, 3])
            (report.inSync, report.hasNoneInSync) = (inSync, hasNone)
            return report.readable(inVersion: ProtocolVersion.oldest, of: .fixture(1)).peers?.omitted
        }
        #expect(omitted() == nil)
        #expect(omitted(hasNone: true) == [.fixture(2), .fixture(3)])
        #expect(omitted(inSync: [.fixture(1)]) == [.fixture(2), .fixture(3)])
    }

    @Test func onlyALeaderPublishesTheStateOfItsFollowers() throws {
        var report = ReplicaReport.fixture(0, voters: [1, 2, 3, 4])
        report.inSync = [.fixture(2)]
        var told = report.readable(inVersion: ProtocolVersion.oldest, of: .fixture(1))
        #expect(told.peers?.omitted == [.fixture(3), .fixture(4)])
        #expect(report.readable(inVersion: ProtocolVersion.oldest, of: .fixture(2)).peers == nil)
        (told.peers!.behind, told.peers!.unreached) = ([.fixture(2)], [.fixture(3)])
        let page = Entries.page([told])
        #expect(try StatePayload(.replicas, from: page.encoded()) == .replicas([told]))
        #expect(page.encoded().count <= page.size)
        told.peers?.behind = [.fixture(9)]
        #expect(!told.isWellFormed)
    }

    @Test func troublesAreReadBack() throws {
        var attributes = NodeAttributes()
        attributes.troubles = NodeAttributes.Troubles(unreported: 12, isDeaf: true)
        guard case .attributes(let read) = try StatePayload(.attributes, from: attributes.encoded()) else {
            Issue.record("no attributes")
            return
        }
        #expect(read.troubles == attributes.troubles && read.tags == [])
    }

    /// A voter publishes the creators only once they are on its disk, and has them again after a restart.
    @Test func creatorsAreSavedBeforeTheyArePublished() {
        var memory = VoterMemory()
        let creators = [MemberID.fixture(1), .fixture(2)].sorted()
        memory.note(creators: creators + creators)
        #expect(memory.takePages(lastVersion: 1, force: false).isEmpty)
        memory.noteSaved()
        let pages = memory.takePages(lastVersion: 1, force: false)
        #expect(pages.last?.payload == .existencePages([], creators: creators))
        var state = ReplicatedState(local: .fixture(1), bootEpoch: 1, topics: [])
        #expect(VoterMemory(restored: memory.bytes, into: &state).creators == creators)
    }
}
