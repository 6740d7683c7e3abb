import Logging
import MusterAPI
import SWIM
import TestSupport
import Testing

@testable import Cluster
@testable import Muster
@testable import Sidecar

/// The answers to orchestrators.
@Suite(.realTime) struct AgentHealthTests {
    private func queries(_ change: (inout NodeStatistics) -> Void = { _ in }, view: ClusterView = Self.alone)
        -> AgentQueries
    {
        var statistics = NodeStatistics()
        change(&statistics)
        return AgentQueries(source: FakeSource(view, statistics: statistics), cluster: "c", hasSeeds: true)
    }

    /// A node that has found no other member yet.
    private static var alone: ClusterView {
        var view = ClusterView()
        view.members = [FakeSource.twoMembers.members[0]]
        return view
    }

    /// The first of several agents that are started in order. The others are started only once it is ready.
    @Test func theFirstIsReadyAlone() {
        let readiness = queries().ability()
        #expect(readiness.ready && readiness.reason == nil)
        #expect(
            readiness.checks?.map(\.name) == ["node", "state", "address", "name", "cluster", "members", "broker"])
        #expect(queries().readiness().ready == false, "programs beside it wait for others")
    }

    /// Such an agent cannot tell whether the others are down or it is cut off.
    @Test func anAgentThatKnowsOthersAndHearsNoneIsNotReady() {
        let restarted = { (statistics: inout NodeStatistics) in statistics.remembersOthers = true }
        #expect(
            queries(restarted).ability().reason
                == "no answers are arriving from the members that it knew before restarting")
        #expect(
            queries(view: FakeSource.twoMembers).ability().reason
                == "no answers are arriving from the other members: n2")
        // An orchestrator may wait for this agent before it starts the others. Until then their names have no
        // addresses.
        let first = queries {
            restarted(&$0)
            $0.findsNobody = true
        }
        #expect(first.ability().ready && !first.readiness().ready && first.status().unreadyReason != nil)
        // Members that have left, and that no partition counts on, are not missed.
        var view = FakeSource.twoMembers
        view.members[1].member.state = .left
        view.partitions = []
        #expect(queries(view: view).ability().ready)
        view.members[1].member.state = .alive
        #expect(queries(view: view).ability().ready)
        view.catchingUpFor = .seconds(60)
        #expect(queries(view: view).ability().reason?.hasPrefix("just started") == true)
    }

    /// The broker's replicas are unknown.
    @Test func aBrokerThatHasNotReportedIsNotWell() throws {
        let settings = BrokerSettings(
            expireAfter: .seconds(30), bookmarkInterval: .seconds(5), resyncInterval: .seconds(300))
        let exchange = BrokerExchange(
            driver: "watch", cluster: "c", settings: settings, logger: Logger(label: "test"))
        var view = FakeSource.twoMembers
        view.members[1].member.state = .alive
        view.partitions = []
        view.coordination.holds = []
        let queries = AgentQueries(
            source: FakeSource(view, statistics: NodeStatistics()), cluster: "c", hasSeeds: true, broker: exchange)
        #expect(queries.ability().reason == "the broker has not reported yet" && !queries.readiness().ready)
        let status = queries.status()
        #expect(!status.ready && status.healthy == false && status.unreadyReason == "the broker has not reported yet")
        #expect(status.headline == "not healthy: the broker has not reported yet")
        // A broker inside the agent.
        view.members[0].hasReported = false
        #expect(self.queries(view: view).ability().reason == "the broker has not reported yet")
        let members = AgentQueries(
            source: FakeSource(view, statistics: NodeStatistics()), cluster: "c", hasSeeds: true, hasBroker: false)
        #expect(members.ability().ready && members.status().healthy == true, "an agent without a driver")
        view.members[0].hasReported = true
        #expect(self.queries(view: view).status().healthy == true)
    }

    /// The actual cause comes first, and its consequences are left out.
    @Test func theTrueCauseIsNamed() {
        let full = queries {
            $0.isSilenced = true
            $0.stateFault = "no space left to write /state/promises"
            $0.unansweredJoins = 40
        }
        #expect(full.ability().reason?.hasSuffix("no space left to write /state/promises") == true)
        #expect(full.status().warnings.map(\.rule) == ["state-not-written"])
        let lost = queries {
            $0.addressFaults = [AddressFault(rule: "address-lost", text: "gone", isFatal: true, cutsOff: true)]
            $0.unansweredJoins = 40
        }
        #expect(lost.ability().reason == "gone" && lost.status().warnings.map(\.rule) == ["address-lost"])
    }

    @Test func whoIsRefusedSaysWhy() throws {
        let winner = FakeSource.twoMembers.members[1].member
        let named = queries { $0.nameWinner = winner }.ability()
        #expect(!named.ready && named.reason?.contains("an older node at 127.0.0.1:2 has the name n2") == true)
        let stranger = queries { $0.stranger = Endpoint(ipv4: 0x7F00_0001, port: 9) }.ability()
        #expect(!stranger.ready && stranger.reason?.contains("the seed 127.0.0.1:9 cannot decrypt") == true)
        #expect(stranger.checks?.filter { !$0.ok }.map(\.name) == ["cluster"])
        #expect(!queries { $0.isSilenced = true }.ability().ready)
        let unknown = { (statistics: inout NodeStatistics) in statistics.identityFault = "no operator has admitted it" }
        #expect(queries(unknown).ability().ready, "while identities are introduced")
        let refused = queries {
            unknown(&$0)
            $0.needsIdentity = true
        }.ability()
        #expect(!refused.ready && refused.reason == "no operator has admitted it")
    }

    @Test func whoComesAndWhoGoesIsNotReady() {
        #expect(queries(view: ClusterView()).ability().reason == "the node is starting")
        var view = Self.alone
        view.members[0].member.state = .left
        #expect(queries(view: view).ability().reason == "the node is leaving")
    }

    @Test func onlyALoopThatHasStoppedIsNotLive() throws {
        func live(after silence: Nanoseconds) throws {
            let source = FakeSource(ClusterView(), silence: silence)
            try AgentQueries(source: source, cluster: "c", hasSeeds: true).live()
        }
        try live(after: 0)
        try live(after: .seconds(9))
        let problem = #expect(throws: Problem.self) { try live(after: .seconds(12)) }
        #expect(problem?.status == 503 && problem?.detail?.contains("12 s") == true)
    }

    @Test func aBrokerOrMemberAtFaultIsNamed() {
        var view = FakeSource.twoMembers
        view.members[1].member.state = .alive
        view.partitions = []
        view.coordination.holds = []
        func rules(_ change: (inout MemberView) -> Void) -> [String] {
            var view = view
            view.members[1].attributes = NodeAttributes()
            change(&view.members[1])
            let status = queries(view: view).status()
            let faults = status.faults(of: "broker")
            #expect(faults.allSatisfy { $0.text.contains("n2") && status.healthy == false })
            return faults.map(\.rule)
        }
        #expect(rules { _ in } == [])
        #expect(rules { $0.isBrokerAbsent = true } == ["broker-silent"])
        #expect(rules { $0.attributes?.troubles.isDeaf = true } == ["member-deaf"])
        #expect(rules { $0.attributes?.troubles.unreported = 3 } == ["groups-unreported"])
    }

    @Test func aNodeWithGroupsThatMusterCannotJudgeCannotStop() {
        var answer = StopAnswer()
        answer.unreported = 3
        let record = StopRecord(answer, of: "n1", names: \.description)
        #expect(!record.safe && record.reason?.hasPrefix("Muster cannot check 3 partitions on its broker") == true)
        #expect(record.hurts == nil && record.handsOver == nil)
    }

    @Test func onlyAnAgentThatSeesOtherBrokersKnowsThatAStopHurts() {
        var answer = StopAnswer()
        answer.led = [FakeSource.twoMembers.partitions[0].id]
        func record(isCoordinated: Bool = true, seesOthers: Bool = true) -> StopRecord {
            (answer.isCoordinated, answer.seesOthers) = (isCoordinated, seesOthers)
            return StopRecord(answer, of: "n1", names: \.description)
        }
        #expect(record().handsOver == true && record().hurts == nil)
        #expect(record(isCoordinated: false).handsOver == nil)
        answer.endangered = answer.led
        #expect(record(isCoordinated: false).hurts == true)
        #expect(record(seesOthers: false).hurts == nil)
        answer.isBlind = true
        #expect(record().hurts == nil && record().handsOver == nil)
    }
}
