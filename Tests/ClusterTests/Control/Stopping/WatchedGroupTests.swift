import Placement
import SWIM
import Testing

@testable import Cluster

/// What the broker's own rules mean for health and for a stop.
@Suite struct WatchedGroupTests {
    private static func watched(
        _ name: String, _ lags: [String: UInt64?], leader: String? = "r2", handsOver: Bool = false
    ) -> WatchedGroup {
        var group = WatchedGroup(
            WatchedGroup.ID(kind: "consumer", key: [name], name: name), leader: leader,
            members: LedgerBench.group(lags).members)
        (group.isRelayed, group.handsOver) = (true, handsOver)
        return group
    }

    @Test func aStopIsHeldAgainstEveryWatchedGroup() {
        var bench = LedgerBench()
        bench.watched = [
            Self.watched("alone", ["r1": 0], leader: "r1"),
            Self.watched("elsewhere", ["r2": 0, "r3": nil, "r4": nil]),
            Self.watched("led", ["r1": 0, "r2": 0, "agentless": 0], leader: "r1", handsOver: true),
            Self.watched("short", ["r1": 0, "r2": 0, "r4": nil]),
            Self.watched("stopping", ["r1": 0, "r2": 0, "r3": 0]),
            Self.watched("unreached", ["r1": nil, "r2": 0, "r4": nil]),
        ]
        bench.look([])
        var answer = StopAnswer()
        bench.ledger.judgeWatched(stopOf: .fixture(1), into: &answer) { $0 != .fixture(3) }
        #expect(answer.unprotectedWatched.map(\.name) == ["alone"])
        #expect(answer.ledWatched.map(\.name) == ["led"])
        #expect(answer.endangeredWatched.map(\.name) == ["short", "stopping", "unreached"])
        #expect(!answer.isYes)
    }

    /// Adapters show no member of a group without a leader as reached.
    @Test(arguments: [true, false]) func aGroupWithoutALeaderNeedsEveryRunningMember(isBrokerGone: Bool) {
        var bench = LedgerBench()
        bench.watched = [Self.watched("electing", ["r1": nil, "r2": nil, "r3": nil], leader: nil)]
        bench.look([])
        var answer = StopAnswer()
        bench.ledger.judgeWatched(
            stopOf: .fixture(2), isBrokerGone: isBrokerGone, into: &answer
        ) { _ in true }
        #expect(answer.isYes == isBrokerGone)
    }

    @Test func aComplaintEndsWithItsCommand() {
        let sentence = BrokerComplaint(.alarm, text: "split", remedy: "rejoin r3").sentence(about: "a", others: 2)
        #expect(sentence.hasSuffix("no new replicas (and 2 more like it); run: rejoin r3"))
    }

    @Test func aDeadControllerWithoutAnAgentIsNamed() {
        var bench = LedgerBench()
        bench.watched = [Self.watched("controllers", ["r1": 0, "r2": 0, "r3": 0, "r4": nil, "9": nil])]
        bench.watched[0].id.kind = WatchedGroup.quorum
        bench.look([])
        #expect(bench.ledger.complaints.map(\.text) == ["controllers 9, r4 are down; 3 of 5 are left"])
    }

    @Test(arguments: [
        ("controllers", "controller 11 is down; 2 of 3 are left"),
        ("meta group", "meta group member 11 is down; 2 of 3 are left"),
    ])
    func aWarningSaysHowManyMembersOfAQuorumAreLeft(name: String, statement: String) {
        var bench: LedgerBench = LedgerBench()
        bench.watched = [Self.watched(name, ["r1": 0, "r2": 0, "11": nil])]
        bench.watched[0].id.kind = WatchedGroup.quorum
        bench.look([])
        let sentences: [String] = bench.ledger.complaints.map { $0.sentence(about: "n1", others: 0) }
        #expect(sentences == ["\(statement) (reported by n1): start the missing members, or check their network"])
    }

    @Test func aWarningListsUnavailableGroups() {
        let complaint: BrokerComplaint = BrokerComplaint(.watchedGroup, text: "consumer a, consumer b")
        let sentence: String = complaint.sentence(about: "n1", others: 0)
        #expect(sentence.hasPrefix("members of consumer a, consumer b are down or out of sync (reported by n1)"))
    }

    @Test func aNewLeaderHasAMomentToHearItsFollowers() {
        var bench = LedgerBench()
        bench.heading.relays = true
        bench.look(["r1": 0, "r2": 0, "r3": 0])
        #expect(bench.look(["r1": 9, "r2": 0, "r3": 9], leader: "r2", second: 1)?.isCaughtUp == true)
        #expect(bench.look(["r1": 9, "r2": 0, "r3": 9], leader: "r2", second: 3)?.isCaughtUp == false)
    }

    @Test func anElectionIsNoLackUnlessItLasts() {
        var bench = LedgerBench()
        bench.watched = [Self.watched("billing", ["r1": 0, "r2": 0, "r3": 0])]
        bench.look([])
        bench.watched = [Self.watched("billing", ["r1": nil, "r2": nil, "r3": nil], leader: nil)]
        bench.look([], second: 1)
        #expect(bench.ledger.complaints.isEmpty)
        bench.look([], second: 3)
        #expect(bench.ledger.complaints.map(\.kind) == [.watchedGroup])
    }

    @Test func aFollowerDoesNotVouchForOthers() {
        var bench = LedgerBench()
        bench.watched = [Self.watched("followed", ["r1": 0, "r2": 0, "r3": 0])]
        bench.watched[0].isRelayed = false
        bench.look([])
        var answer = StopAnswer()
        bench.ledger.judgeWatched(stopOf: .fixture(1), into: &answer) { _ in true }
        #expect(answer.endangeredWatched.count == 1)
    }

    @Test func theOnlyControllerStopsOnlyIfForced() {
        var bench = LedgerBench()
        bench.watched = [Self.watched("controllers", ["r1": 0], leader: "r1")]
        bench.watched[0].id.kind = WatchedGroup.quorum
        bench.look([])
        var answer = StopAnswer()
        bench.ledger.judgeWatched(stopOf: .fixture(1), into: &answer) { _ in true }
        #expect(!answer.isYes && answer.isFinal)
        answer.unseen = "account B"
        #expect(!answer.isFinal)
    }

    @Test(arguments: ["nowhere", "nodes", "partition", "watched"])
    func theOnlyAgentCountsTheNodesThatItsBrokerNames(place: String) {
        var bench = LedgerBench()
        bench.members = [bench.members[0]]
        bench.rules.nodes = place == "nodes" ? ["r1", "r2"] : ["r1"]
        bench.watched = [Self.watched("controllers", ["r1": 0], leader: "r1")]
        bench.watched[0].id.kind = WatchedGroup.quorum
        if place == "watched" { bench.watched.insert(Self.watched("billing", ["r2": 0]), at: 0) }
        bench.look(place == "partition" ? [LedgerBench.group(["r2": 0], leader: "r2")] : [])
        var answer = StopAnswer()
        bench.ledger.judgeWatched(stopOf: .fixture(1), into: &answer) { _ in true }
        #expect(answer.stalledWatched.isEmpty == (place == "nowhere"))
        #expect(answer.missingFlags == [.acceptStalls])
    }

    @Test func aConsumerThatNeedsAllItsMembersStopsOnlyIfForced() {
        var bench = LedgerBench()
        bench.watched = [Self.watched("billing", ["r1": 0, "r2": 0, "r3": 0])]
        bench.watched[0].needs = 3
        bench.look([])
        var answer = StopAnswer()
        bench.ledger.judgeWatched(stopOf: .fixture(1), into: &answer) { _ in true }
        #expect(!answer.isYes && answer.isFinal)
    }

    @Test func aStallMustBeAccepted() {
        var answer = StopAnswer()
        answer.stalled = [LedgerBench.orders]
        #expect(!answer.isYes && answer.isFinal)
        answer.endangered = [LedgerBench.orders]
        #expect(!answer.isFinal)
    }

    @Test func eachRiskHasItsOwnFlag() {
        var answer = StopAnswer()
        (answer.unprotected, answer.lost, answer.unseen) = ([LedgerBench.orders], [LedgerBench.orders], "account B")
        let flags: [RiskFlag] = [.acceptStalls, .acceptDataLoss, .acceptUnseen]
        for flag in flags {
            answer.accepted = flags.filter { $0 != flag } + [.force, .yes]
            #expect(!answer.isYes && answer.missingFlags == [flag])
        }
        answer.accepted = flags
        #expect(answer.isYes)
        answer.endangered = [LedgerBench.orders]
        #expect(!answer.isYes)
    }

    @Test func complaintsReachOtherMembers() throws {
        var bench = LedgerBench()
        (bench.rules.alarms, bench.rules.failedDisks) = (["disk", "memory"], ["/data/b"])
        bench.rules.unseen = [String(repeating: "ä", count: 200)]
        bench.rules.room = BrokerRules.Room(capacity: 100, free: 1)
        bench.watched = [
            Self.watched("behind", ["r1": 0, "r2": 0, "r3": 7], leader: "r1"),
            Self.watched("lost", ["r1": 0, "r2": nil]),
            Self.watched("short", ["r1": 0, "r2": 0, "r3": nil], leader: "r1"),
        ]
        (bench.heading.isOfOtherCluster, bench.rules.cluster) = (true, "far")
        bench.heading.late = ["r4"]
        bench.look([])
        var attributes = NodeAttributes()
        attributes.troubles.complaints =
            bench.ledger.complaints + [BrokerComplaint(.overduePoll, text: "3 s"), .stopped]
        guard case .attributes(let heard) = try StatePayload(.attributes, from: attributes.encoded()) else {
            throw WireError.badValue
        }
        #expect(Set(heard.troubles.complaints.map(\.kind)) == Set(BrokerComplaint.Kind.allCases) && heard.tags.isEmpty)
        let texts: Set = [
            "disk, memory", "/data/b", String(repeating: "ä", count: 50), "consumer lost", "consumer short (r3)",
            "consumer behind (r3)", "far", "3 s", "r4", "the disk", "",
        ]
        #expect(Set(heard.troubles.complaints.map(\.text)) == texts)
    }

    @Test func aFullDiskIsHarmlessOnlyIfAllItsGroupsReserveTheirSpace() {
        func complaints(_ groups: [Look.Group]) -> [BrokerComplaint.Kind] {
            var bench = LedgerBench()
            bench.rules.room = BrokerRules.Room(capacity: 100, free: 1)
            bench.look(groups)
            return bench.ledger.complaints.map(\.kind)
        }
        var bounded = LedgerBench.group(["r1": 0, "r2": 0], topic: "bounded")
        bounded.reserves = 1_000
        let elsewhere = LedgerBench.group(["r2": 0, "r3": 0], leader: "r2", topic: "elsewhere")
        #expect(complaints([bounded, elsewhere]) == [])
        #expect(complaints([bounded, LedgerBench.group(["r1": 0, "r2": 0])]) == [.fullDisk])
    }

    @Test func aComplaintHasNoControlCharacters() {
        #expect(BrokerComplaint(.alarm, text: "a\u{1B}[2J\n\u{9B}b").text == "a[2Jb")
    }
}
