import Placement
import SWIM
import Testing

@testable import Cluster

@Suite struct RouteRuleTests {
    /// What one node knows of three members. At first member 1 leads.
    private final class Knowledge {
        private static let ids = (0...3).map { MemberID(high: 0, low: $0) }
        private let voting: ReplicaReport.Voting
        private var table = ReplicaTable(topics: [])
        private(set) var views = PartitionViews()
        var nodes = [NodeStanding](repeating: NodeStanding(agent: .alive), count: 4)

        init(_ voting: ReplicaReport.Voting = .atOnce) {
            self.voting = voting
            for owner in 1...3 { report(owner, leader: 1, index: owner == 1 || voting == .promoted ? 10 : 1) }
            _ = route()
        }

        func report(
            _ owner: Int, leader: Int?, index: UInt64 = 1, of partition: Int = 0, voters: [Int] = [1, 2, 3],
            isCaughtUp: Bool = true, unreached: [Int]? = nil
        ) {
            let group = GroupConfiguration(
                index: index, epoch: 0, voters: voters.map { Self.ids[$0] }, leader: leader.map { Self.ids[$0] })
            var report = ReplicaReport(
                partition: PartitionID(topic: "t", index: partition), group: group, bytes: 0, totalBytes: 0,
                isCaughtUp: isCaughtUp)
            report.voting = voting
            if let unreached {
                report.peers = ReplicaReport.Peers()
                report.peers?.unreached = unreached.map { Self.ids[$0] }
            }
            _ = table.replace(page: UInt16(partition), of: Self.ids[owner], with: [report], version: 1)
        }

        func voidReport(of owner: Int) { _ = table.replace(page: 0, of: Self.ids[owner], with: [], version: 1) }

        /// The agent runs again, and has not polled its broker yet.
        func restart(_ owner: Int) {
            nodes[owner] = NodeStanding(agent: .alive)
            nodes[owner].firstVersion = 1 << 32
        }

        func route(of partition: Int = 0) -> Route? {
            let evidence = NodeStandings((1...3).map { (id: Self.ids[$0], standing: nodes[$0]) })
            views = PartitionSurvey(table: table, evidence: evidence, nodes: 3).views(after: views)
            return views.route(of: PartitionID(topic: "t", index: partition))
        }

        func leader(of partition: Int = 0) -> Int? { route(of: partition)?.leader.map { Int($0.low) } }
    }

    @Test(arguments: [ReplicaReport.Voting.atOnce, .promoted], [[1], [2], [1, 2, 3]])
    func agentRestartsChangeNoRoute(voting: ReplicaReport.Voting, agents: [Int]) throws {
        let known = Knowledge(voting)
        let before = try #require(known.route())
        #expect(known.leader() == 1 && before.inSync.count == 3)
        for state in [MemberState.suspect, .left] {
            for agent in agents { known.nodes[agent] = NodeStanding(agent: state) }
            #expect(known.route() == before)
        }
        for agent in agents { known.restart(agent) }
        #expect(known.route() == before)
    }

    @Test func aDeadLeaderGoesOnceItsFollowersNoticeAndDoesNotReturn() {
        let known = Knowledge()
        known.nodes[1] = NodeStanding(agent: .dead)
        #expect(known.leader() == 1)
        for owner in 2...3 { known.report(owner, leader: nil) }
        #expect(known.leader() == nil)
        known.nodes[1] = NodeStanding(agent: .dead, isSeen: true)
        #expect(known.leader() == nil)
        known.restart(1)
        #expect(known.leader() == nil)
        // The clock of the new leader's agent is behind.
        known.report(2, leader: 2, index: 5)
        #expect(known.leader() == 2)
    }

    @Test(arguments: [[1, 2, 3], [1, 3, 2], [2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]])
    func pollsInAnyOrderChangeTheLeaderOnce(order: [Int]) {
        let known = Knowledge()
        let leaders = order.map { owner in
            known.report(owner, leader: 2, index: owner == 2 ? 20 : 1)
            return known.leader()
        }
        #expect(leaders == [1, 2, 2])
    }

    @Test func theOldClaimOfAHungLeaderDoesNotCountAgain() {
        let known = Knowledge()
        known.report(2, leader: 2, index: 20)
        known.report(3, leader: 2)
        #expect(known.leader() == 2)
        known.nodes[2] = NodeStanding(agent: .left)
        #expect(known.leader() == 2)
    }

    @Test func aLateFollowerDoesNotBringBackADeposedLeader() {
        let known = Knowledge()
        known.nodes[1] = NodeStanding(agent: .dead)
        known.report(2, leader: 2, index: 20)
        #expect(known.leader() == 2)
        known.report(2, leader: nil)
        #expect(known.leader() == nil)
        known.nodes[2] = NodeStanding(agent: .suspect)
        #expect(known.leader() == nil, "nor when the same reports are weighed again")
        // Its broker has won another election.
        known.report(2, leader: 1)
        #expect(known.leader() == 1)
    }

    @Test func aNumberedGroupDoesNotGoBackToALowerIndex() {
        let known = Knowledge(.promoted)
        known.report(2, leader: 2, index: 11)
        #expect(known.leader() == 2)
        known.nodes[2] = NodeStanding(agent: .left)
        #expect(known.leader() == 2)
        known.nodes[2] = NodeStanding(agent: .dead)
        #expect(known.leader() == nil)
    }

    @Test(arguments: [false, true]) func anAgentsDeathCountsIfBrokersCannotTellWhomTheyHear(canTell: Bool) {
        let known = Knowledge(.promoted)
        known.report(1, leader: 1, index: 10, unreached: canTell ? [] : nil)
        known.nodes[1] = NodeStanding(agent: .dead)
        #expect(known.leader() == (canTell ? 1 : nil))
        known.nodes[2] = NodeStanding(agent: .dead)
        #expect(known.leader() == nil)
        known.restart(1)
        #expect(known.leader() == nil)
    }

    @Test func aFailedPollCountsOnlyWithoutFollowers() {
        let known = Knowledge()
        known.report(1, leader: 1, index: 10, of: 1, voters: [1])
        #expect(known.leader(of: 1) == 1)
        known.nodes[1] = NodeStanding(agent: .alive, answersAgent: false)
        known.report(1, leader: 1, index: 0, isCaughtUp: false)
        known.report(1, leader: 1, index: 0, of: 1, voters: [1], isCaughtUp: false)
        #expect(known.leader() == 1 && known.leader(of: 1) == nil)
    }

    @Test func theOnlyReplicaLeadsUntilOtherGroupsMissItsBroker() {
        let known = Knowledge()
        known.report(3, leader: 3, index: 10, of: 1, voters: [3])
        known.nodes[3] = NodeStanding(agent: .left)
        #expect(known.leader(of: 1) == 3)
        known.report(1, leader: 1, index: 10, unreached: [3])
        #expect(known.leader(of: 1) == nil && known.route()?.inSync.count == 2)
    }

    @Test func aViewWithHalfAReportWaitsForALimitedTime() {
        let known = Knowledge()
        let told = known.views
        known.voidReport(of: 1)
        _ = known.route()
        var delay = RouteDelay()
        let holds = [0, RouteDelay.limit - 1, RouteDelay.limit].map {
            delay.holds(awaitsReports: known.views.awaitsReports(since: told), at: Instant(nanoseconds: $0))
        }
        #expect(holds == [true, true, false])
        known.nodes[1].hasReportedAll = true
        _ = known.route()
        #expect(!known.views.awaitsReports(since: told))
    }
}
