import Placement
import SWIM
import Testing

@testable import Cluster

/// How the ledger turns a broker's looks into reports.
@Suite struct PolledBrokerTests {
    private static func ids(_ numbers: UInt64...) -> [MemberID] { numbers.map(MemberID.fixture) }

    @Test func theLeaderNumbersAndTheOthersDoNot() throws {
        var first = LedgerBench()
        let lags: [String: UInt64?] = ["r1": 0, "r2": 0, "r4": nil]
        let looked = first.look(lags)
        let report = try #require(looked)
        #expect(report.partition == LedgerBench.orders && report.isCaughtUp && report.bytes == 1000)
        #expect(report.group == .fixture([1, 2, 4], index: 100, epoch: 0))
        #expect(report.wantedReplicas == 3 && report.votesAtOnce && report.inSync == Self.ids(2))
        // The number stays the same until something changes, even after a restart.
        #expect(first.look(lags, clock: 200) == report)
        var later = LedgerBench(memory: first.ledger.memory)
        #expect(later.look(lags, clock: 300)?.group.index == 100)
        #expect(later.look(["r1": 0, "r2": 0], clock: 90)?.group.index == 101)
        var second = LedgerBench(2)
        #expect(second.look(lags)?.group == .fixture([1, 2, 4], index: 1, epoch: 0))
    }

    /// Another node led the group and gave the lead back between two looks, and its clock is ahead.
    @Test func theNumberIsAboveWhatIsKnown() {
        var bench = LedgerBench()
        bench.look(["r1": 0, "r2": 0])
        bench.hear(index: 500)
        #expect(bench.look(["r1": 0, "r2": 0], clock: 200)?.group.index == 501)
    }

    /// Between two surveys, the ledger visits only the groups that have changed.
    @Test(arguments: 1...4 as ClosedRange<UInt64>) func changesAddUpToTheFullReport(seed: UInt64) throws {
        var random = RandomGenerator(seed: seed)
        var bench = LedgerBench(scale: Scale(factor: 1_000))
        var groups = [Look.Group?](repeating: nil, count: 4)
        var taken: [PartitionID: ReplicaReport] = [:]
        var surveys = 0
        for second in 0..<200 as Range<UInt64> {
            var lags: [String: UInt64?] = [:]
            for name in ["r1", "r2", "r3"] { lags[name] = [0, 0, 7, .some(nil), .none][Int(random.next() % 5)] }
            let place = Int(random.next() % 4)
            let leader = random.next() % 5 == 0 ? nil : lags.keys.min()
            groups[place] = lags.count < 2 ? nil : LedgerBench.group(lags, leader: leader, topic: "t\(place)")
            let polled = bench.look(groups.compactMap(\.self), second: second)
            let all = try #require(polled)
            switch bench.ledger.takeReports() {
            case .all(let reports)?:
                taken = Dictionary(uniqueKeysWithValues: reports.map { ($0.partition, $0) })
                surveys += 1
            case .changes(let reports, let removed)?:
                for partition in removed { taken[partition] = nil }
                for report in reports { taken[report.partition] = report }
            case nil: break
            }
            #expect(taken.values.sorted { $0.partition < $1.partition } == all)
            #expect(Set(bench.ledger.seenBrokers ?? []) == Set(all.flatMap(\.seenBrokers)))
        }
        #expect((6...25).contains(surveys))
    }

    @Test func anotherProtocolVersionDoesNotWaitForASurvey() {
        var bench = LedgerBench(scale: Scale(factor: 1_000))
        bench.look(["r1": 0, "r2": 0])
        let areAll = [11, 11, 10].map { version in
            bench.ledger.untold.version = version
            return if case .all? = bench.ledger.takeReports() { true } else { false }
        }
        #expect(areAll == [true, false, true])
    }

    @Test func aHigherNumberIsNoticedBetweenSurveys() throws {
        var bench = LedgerBench(scale: Scale(factor: 1_000))
        let own = bench.look(["r1": 0, "r2": 0])
        _ = bench.ledger.takeReports()
        _ = bench.table.replace(page: 0, of: .fixture(1), with: [try #require(own)], version: 1)
        bench.look(["r1": 0, "r2": 0], second: 1)
        #expect(bench.ledger.unsettled.isEmpty)
        bench.hear(index: 500)
        #expect(bench.look(["r1": 0, "r2": 0], second: 2)?.group.index == 501)
    }

    @Test func aCopyShowsHowFarItIs() {
        var bench = LedgerBench(3)
        let shares = [800, 400, 1600, 0].map { (lag: UInt64) in
            bench.look(["r1": 0, "r3": lag]).map { "\($0.bytes)/\($0.totalBytes) \($0.isCaughtUp)" }
        }
        #expect(shares == ["0/1000 false", "500/1000 false", "0/1000 false", "1000/1000 true"])
    }

    @Test func aFollowerThatLosesGroundStillShowsProgress() {
        var bench = LedgerBench(3)
        let reported = [(lag: 100, stored: 300), (lag: 200, stored: 400), (lag: 300, stored: 5_000)].map { poll in
            var group = LedgerBench.group(["r1": 0, "r3": UInt64(poll.lag)], leader: "r1")
            group.stored = UInt64(poll.stored)
            return bench.look([group])?.first?.bytes
        }
        #expect(reported == [300, 400, 1_000])
    }

    @Test func aPositionStandsStillOnceTwoPollsAgree() {
        var bench = LedgerBench(3)
        let reported = [(lag: 9, position: 5), (9, 5), (9, 6), (0, 7)].map { (poll: (lag: UInt64, position: UInt64)) in
            var group = LedgerBench.group(["r1": 0, "r3": poll.lag])
            (group.position, group.stored) = (poll.position, 1)
            return bench.look([group])?.first?.position.map { "\($0.value) \($0.isStill) \($0.isRising)" }
        }
        #expect(reported == ["5 false false", "5 true false", "6 false true", nil])
    }

    @Test func aLateLeaderSaysNothingAboutItsFollowers() {
        var bench = LedgerBench(2)
        let lags: [String: UInt64?] = ["r2": 0, "r3": 0, "r4": 0]
        #expect(bench.look(lags, leader: "r4")?.peers != nil && bench.ledger.complaints.isEmpty)
        bench.heading.late = ["r3", "r4"]
        #expect(bench.look(lags, leader: "r4", second: 5)?.peers == nil)
        // The agent of r3 reports for itself.
        #expect(bench.ledger.complaints == [BrokerComplaint(.lateBroker, text: "r4")])
    }

    /// An earlier adapter may mean by null that it does not know how far a member is.
    @Test(arguments: [true, false]) func theLeaderSaysWhichFollowersAreNotInSync(relays: Bool) throws {
        var bench = LedgerBench()
        bench.heading.relays = relays
        let report = bench.look(["r1": 0, "r2": 0, "r3": 7, "r4": nil])
        let peers = try #require(report?.peers)
        #expect(peers.behind == Self.ids(3))
        #expect(peers.unreached == (relays ? Self.ids(4) : []) && peers.omitted == (relays ? [] : Self.ids(4)))
    }

    @Test func aFollowerSpeaksForALeaderWhoseAgentCannot() {
        var bench = LedgerBench(2)
        #expect(bench.look(["r1": 0, "r2": 0, "r3": 7])?.peers == nil)
        #expect(bench.look(["r1": 0, "r2": 0, "r3": nil])?.peers?.unreached == Self.ids(3), "bad news is always told")
        bench.absent = [1]
        #expect(bench.look(["r1": 0, "r2": 0, "r3": 7])?.peers?.behind == Self.ids(3))
        bench.heading.relays = false
        #expect(bench.look(["r1": 0, "r2": 0, "r3": nil])?.peers == nil)
    }

    @Test func aFailedLookEndsTheReportsAndTheChanges() {
        var bench = LedgerBench()
        bench.look(["r1": 0, "r2": 0, "r4": 0])
        bench.ledger.fail(lookBeganAt: bench.now)
        #expect(bench.ledger.reports == nil && bench.outcome(LedgerBench.step(.addLearner(.fixture(3)))) == nil)
    }

    @Test func aGroupMayLackItsLeaderForAMoment() {
        var bench = LedgerBench(2)
        let whole = bench.look(["r1": 0, "r2": 0])
        #expect(bench.look(["r1": nil, "r2": nil], leader: nil, second: 2) == whole)
        // The question whether a node can stop gets no such patience.
        #expect(bench.ledger.look.map { $0.standing(of: $0.groups[0]).inSync } == 0)
        let later = bench.look(["r1": nil, "r2": nil], leader: nil, second: 4)
        #expect(later?.isCaughtUp == false && later?.group.leader == nil)
    }

    /// A first report with missing groups would look like a loss to other members. Later, a group's last report stays
    /// valid for a while.
    @Test func aMemberThatNoAgentKnowsIsWaitedFor() {
        var bench = LedgerBench()
        let (small, large) = (LedgerBench.group(["r1": 0, "r2": 0]), LedgerBench.group(["r1": 0, "r2": 0, "r9": 5]))
        bench.members[1].broker = nil
        #expect(bench.look([small], second: 0) == nil && bench.ledger.stranger(in: small) == "r2")
        bench.members[1].broker = "r2"
        #expect(bench.look([small], second: 1)?.count == 1 && bench.ledger.groupsWithStrangers == [])
        #expect(bench.look([large], second: 2)?.first?.group.voters.count == 2)
        #expect(bench.ledger.groupsWithStrangers == [large])
        #expect(bench.look([large], second: 7) == [] && bench.ledger.groupsWithStrangers == [large])
        #expect(bench.ledger.unjudged(on: .fixture(2), isKnown: { _ in true }) == 1)
        // A name that was known stays known when its agent is gone for good.
        bench.members.remove(at: 1)
        #expect(bench.look([small], second: 8)?.first?.group.voters == Self.ids(1, 2))
    }

    /// This agent joined after another member was gone for good.
    @Test func theVotersTellWhatTheBrokersOfTheMissingAreCalled() {
        var bench = LedgerBench()
        bench.members.removeLast()
        #expect(bench.look(["r1": 0, "r4": nil]) == nil)
        bench.agentless = [BrokerIdentity(name: "r4", member: .fixture(4))]
        #expect(bench.look(["r1": 0, "r4": nil])?.group.voters == Self.ids(1, 4))
    }

    /// A host returned with an empty disk, as a new member with the same broker.
    @Test func ofTwoWithOneBrokerThePresentOneCounts() {
        var bench = LedgerBench(3)
        bench.members[1].member.state = .dead
        bench.members[2].broker = "r2"
        let remembered = [BrokerIdentity(name: "r2", member: .fixture(2)), .init(name: "r9", member: .fixture(4))]
        let names = BrokerNames(bench.members, remembered: remembered)
        #expect(names["r2"] == .fixture(3) && names.name(of: .fixture(2)) == "r2")
        // The broker of the last member is now called r4.
        #expect(names["r9"] == nil)
        bench.members[1].member.state = .alive
        bench.members[1].member.incarnation = Incarnation(bootEpoch: 10)
        bench.heading.node = "r2"
        #expect(bench.rival()?.name == "n2" && bench.ledger.reports == nil)
    }

    /// Otherwise the followers' reports from before the move would count until the next leader's agent has looked.
    @Test func aLeaderThatHasLeftItsGroupSpeaksForItForAMoment() {
        var bench = LedgerBench()
        let led = bench.look(["r1": 0, "r2": 0, "r3": 0])
        #expect(led != nil && bench.look(["r2": 0, "r3": 0], leader: "r2", second: 1) == led)
        #expect(bench.look(["r2": 0, "r3": 0], leader: "r2", second: 3) == nil)
    }

    /// The ledger reads only the groups that have changed, and a recording holds only those.
    @Test(arguments: 0..<20 as Range<UInt64>) func whatHasChangedIsEnough(seed: UInt64) {
        var random = RandomGenerator(seed: seed)
        var bench = LedgerBench()
        var former: [Look.Group] = []
        for round in 0..<20 as Range<UInt64> {
            let groups = ["a", "b", "c", "d"].compactMap { topic -> Look.Group? in
                let kept = former.first { $0.partition.topic == topic }
                guard random.below(2) == 0 else { return kept }
                let lags = ["r1", "r2", "r3"].filter { _ in random.below(4) > 0 }.map {
                    ($0, random.below(2) as UInt64?)
                }
                return lags.last.map {
                    LedgerBench.group(.init(uniqueKeysWithValues: lags), leader: $0.0, topic: topic)
                }
            }
            let look = Look(bench.heading, groups: groups)
            let before = Look(bench.heading, groups: former)
            #expect(LookChanges(from: before, to: look).applied(to: before) == look)
            var anew = LedgerBench(memory: bench.ledger.memory)
            // For a moment a group whose leader changes keeps its last report.
            bench.look(groups, clock: 100 + round, second: 10 * round)
            #expect(
                bench.look(groups, clock: 100 + round, second: 10 * round + 2) == anew.look(groups, clock: 100 + round))
            former = groups
        }
    }
}
