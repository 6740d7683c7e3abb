import Cluster
import Muster
import MusterAPI
import SWIM
import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct AgentQueriesTests {
    let queries = AgentQueries(source: FakeSource(), cluster: "c", hasSeeds: true)

    @Test func status() {
        let status = queries.status()
        #expect(status.name == "n1")
        #expect(status.members == .init(alive: 1, suspect: 0, dead: 1, left: 0))
        var partitions = Status.Partitions(total: 2, underReplicated: 2, leaderless: 1, withoutMajority: 1)
        partitions.unavailable = 2
        #expect(status.partitions == partitions)
        var coordination = Status.Coordination(
            coordinator: "n1", epoch: 2, isLocal: true, holds: [.init(rule: "stabilizing", text: "wait")])
        coordination.voters = []
        #expect(status.coordination == coordination)
        #expect(status.stateDigest == "abc")
        #expect(status.traffic.packetsSent == 7)
        #expect(status.traffic.dropped == ["auth": 3])
        #expect(status.ready == false)
        #expect(status.membership.localHealth == 2 && status.membership.localHealthLimit == 8)
        #expect(status.membership.events == ["suspected": 5, "name_conflict": 1])
        #expect(status.membership.nameWinner?.address == "127.0.0.1:2")
        #expect(status.membership.counters == [:] && status.replication == .init())
    }

    /// With a wrong key, one side gets no answers, and the other drops packets that it cannot decrypt.
    @Test func warningsOfBothSides() {
        var statistics = NodeStatistics()
        #expect(AgentQueries.warnings(statistics).isEmpty)
        statistics.unansweredJoins = 6
        statistics.unansweredFor = .seconds(12)
        let lonely = AgentQueries.warnings(statistics)
        #expect(lonely.map(\.rule) == ["no-seed-answers"])
        #expect(
            lonely.first?.text.hasPrefix("no seed has answered 6 join requests in 12 s: check that a seed is running")
                == true)
        statistics.unansweredJoins = 2
        #expect(AgentQueries.warnings(statistics).isEmpty, "seeds that start at the same time take a moment")
        statistics.packetsDropped = [(reason: "auth", count: 3), (reason: "unknown_key", count: 1)]
        statistics.troubles = ["auth": .seconds(39), "unknown_key": 0]
        let other = AgentQueries.warnings(statistics)
        #expect(other.map(\.rule) == ["unknown-key", "does-not-open"])
        #expect(other.first?.text.hasPrefix("1 packet dropped") == true)
        // The warning ends with its cause.
        statistics.troubles["auth"] = .seconds(40)
        #expect(AgentQueries.warnings(statistics).map(\.rule) == ["unknown-key"])
        #expect(ProtocolRecord(statistics).recent == ["auth", "unknown_key"])
    }

    @Test func clusterThatNeverFormedAsksForTheOtherVoters() {
        var view = FakeSource.twoMembers
        view.members.removeLast()
        view.members[0].protocolVersion = NodeAttributes.currentProtocolVersion
        view.voters = ["n1", "n2", "n3"]
        view.coordination = CoordinationView()
        view.coordination.quorumLost = .seconds(5)
        view.coordination.holds = [HoldView(rule: "no-quorum", text: "no response from n2, n3")]
        func remedy() -> String? {
            AgentQueries(source: FakeSource(view), cluster: "c", hasSeeds: true).status().coordination.holds[0].remedy
        }
        #expect(remedy() == "start the other voters: n2, n3")
        // A voter that has taken part in an election may be the last one left.
        view.coordination.promisedEpoch = 1
        #expect(remedy()?.hasSuffix("run 'muster voters set n1 --force'") == true)
    }

    /// A voter with a misspelt name never answers.
    @Test func aVoterThatNobodyIs() {
        var view = FakeSource.twoMembers
        view.members[1].member.state = .alive
        view.coordination.holds = [HoldView(rule: "no-quorum", text: "no response from m1, n3")]
        func status(_ voters: [String]) -> Status {
            view.voters = voters
            return AgentQueries(source: FakeSource(view), cluster: "c", hasSeeds: true, voters: voters).status()
        }
        let text =
            "\"cluster.voters\" lists m1, n3, but no such member has joined; did you mean n1?"
        #expect(status(["m1", "n2", "n3"]).coordination.holds.map(\.text) == ["no response from m1, n3; \(text)"])
        #expect(status(["m1", "n2", "n3"]).warnings == [])
        view.coordination.holds = []
        #expect(status(["m1", "n2", "n3"]).warnings.map(\.text) == [text])
        #expect(status(["n1", "n2"]).warnings == [])
        // Nodes are often numbered: n5 is no misspelt n1.
        let early = status(["n2", "n5"]).warnings.map(\.text)
        #expect(early.first?.hasSuffix(": not started yet, or misspelled") == true)
        for index in view.members.indices {
            view.members[index].protocolVersion = NodeAttributes.currentProtocolVersion
        }
        let remedy = status(["n2", "n5"]).remedies?.first { $0.rule == "unknown-voter" }
        #expect(remedy?.command?.starts(with: ["voters", "set"]) == true && remedy?.nodes == ["n5"])
        // An agent without other members cannot know which names are right.
        view.members[1].member.state = .dead
        #expect(status(["m1", "n2", "n3"]).warnings == [])
    }

    /// The former member is listed as dead for a day. It is not missed once no partition has it as a voter.
    @Test func aHostThatWasInstalledAnew() {
        var view = FakeSource.twoMembers
        view.members.append(
            MemberView(
                member: FakeSource.member(MemberID(high: 0, low: 9), "n2", .alive), stateAge: 0, attributes: nil,
                replicas: 0, leaders: 0))
        let waiting = AgentQueries(source: FakeSource(view), cluster: "c", hasSeeds: true).status()
        #expect(waiting.members.dead == 1 && waiting.absent == ["n2"] && waiting.replaced == ["n2"])
        view.partitions = []
        let over = AgentQueries(source: FakeSource(view), cluster: "c", hasSeeds: true).status()
        #expect(over.members.dead == 0 && over.absent == nil && over.replaced == nil)
    }

    /// If the leader's agent is missing, it is unknown whether the broker still leads.
    @Test func theBrokersOfAbsentAgents() throws {
        var view = FakeSource.twoMembers
        view.partitions[0].group?.leader = FakeSource.b
        view.members[1].attributes = NodeAttributes()
        view.members[1].attributes?.brokerName = "rabbit@two"
        let queries = AgentQueries(source: FakeSource(view), cluster: "c", hasSeeds: true)
        let record = try queries.partition(topic: "orders", index: "0")
        #expect(record.leader == nil && record.away == ["n2"] && record.isLeaderUnknown)
        let status = queries.status()
        #expect(status.partitions.leaderless == 2 && status.partitions.leaderUnknown == 1 && status.absent == ["n2"])
        // A stopped member is missed as long as a partition has it as a voter.
        view.members[1].member.state = .left
        func absent() -> [String]? {
            AgentQueries(source: FakeSource(view), cluster: "c", hasSeeds: true).status().absent
        }
        #expect(absent() == ["n2"])
        view.partitions = []
        #expect(absent() == nil)
        // Users may call a node by its broker's name.
        let problem = #expect(throws: Problem.self) { try queries.member("rabbit@two") }
        #expect(problem?.detail == "no member is named \"rabbit@two\"; did you mean \"n2\"?")
    }

    /// A Pod that has lost its volume returns as another member with the same name.
    @Test(arguments: [MemberState.alive, .dead, .left], [MemberState.dead, .left])
    func aNameIsShownOnce(successor: MemberState, former: MemberState) {
        var view = FakeSource.twoMembers
        view.members[1].member.state = successor
        let old = FakeSource.member(MemberID(high: 0, low: 3), "n2", former)
        view.members.insert(
            MemberView(member: old, stateAge: .seconds(60), attributes: nil, replicas: 0, leaders: 0), at: 1)
        var queries: AgentQueries { AgentQueries(source: FakeSource(view), cluster: "c", hasSeeds: true) }
        #expect(queries.members().map(\.id) == [FakeSource.a, FakeSource.b].map(\.description))
        let status = queries.status()
        #expect(status.absent == (successor == .alive ? nil : ["n2"]))
        #expect(status.members.alive + status.members.dead + status.members.left == 2)
        let dead = "muster_members{state=\"dead\"} \(successor == .dead ? 1 : 0)\n"
        #expect(queries.metrics(MetricsRegistry()).contains(dead))
        // Replicas on the lost volume are still missed.
        view.partitions[0].replicas[1].member = old.id
        #expect(queries.members().count == 3 && queries.status().absent == ["n2"])
    }

    @Test func whatWasProbablyMeant() {
        let topic = #expect(throws: Problem.self) { try queries.partitions(topic: "ordres") }
        #expect(topic?.detail == "no topic is named \"ordres\"; did you mean \"orders\"?")
        let partition = #expect(throws: Problem.self) { try queries.partition(topic: "ordres", index: "1") }
        #expect(partition?.detail == "there is no partition ordres/1; did you mean \"orders/1\"?")
        let index = #expect(throws: Problem.self) { try queries.partition(topic: "orders", index: "7") }
        #expect(index?.detail == "there is no partition orders/7; orders has 2")
    }

    /// A coordinator that is gone or has lost its majority no longer coordinates.
    @Test func aCoordinatorWithoutAMajorityWasOne() {
        var view = FakeSource.twoMembers
        view.coordination.quorumLost = .seconds(12)
        let lost = AgentQueries(source: FakeSource(view), cluster: "c", hasSeeds: true).status().coordination
        #expect(lost.coordinator == nil && lost.lastCoordinator == "n1" && !lost.isLocal)
        #expect(lost.quorumLostSeconds == 12 && lost.epoch == 2)
        view.coordination.quorumLost = nil
        view.coordination.coordinator = FakeSource.b
        let dead = AgentQueries(source: FakeSource(view), cluster: "c", hasSeeds: true).status().coordination
        #expect(dead.coordinator == nil && dead.lastCoordinator == "n2")
    }

    @Test func namesOfCounters() {
        #expect(Counters.name(of: WireError.unknownKind) == "unknown_kind")
        #expect(Counters.name(of: MessageKind.ping) == "ping")
        #expect(Counters.name(of: PageRefusal.wrongSender) == "wrong_sender")
        #expect(
            Counters.byName(RefusalReason.allCases) { $0 == .foreignEpoch ? 7 : 0 } == ["foreign_epoch": 7])
        #expect(Counters.present([("a", 1), ("a", 2), ("b", 0)]) == ["a": 3])
    }

    @Test func members() throws {
        var first = MemberRecord(
            id: "00000000000000000000000000000001", name: "n1", address: "127.0.0.1:1", state: .alive,
            incarnation: "9.0", domain: ["eu", "r1"], weight: 1.5, tags: ["disk": "ssd"], replicas: 1, leaders: 1,
            stateSeconds: 90)
        (first.bytes, first.brokerState) = (10, .unknown)
        #expect(queries.members().first == first)
        #expect(try queries.member("n2").state == .dead)
        let problem = #expect(throws: Problem.self) { try queries.member("n3") }
        #expect(problem?.status == 404)
    }

    @Test func partitions() throws {
        var record = PartitionRecord(
            topic: "orders", index: 0, replicationFactor: 2, leader: "n1",
            replicas: [
                .init(member: "n1", role: .leader, state: .inSync, bytes: 10, totalBytes: 10),
                .init(member: "n2", role: .follower, state: .missing, bytes: 0, totalBytes: 10),
            ], inSync: 1, underReplicated: true, epoch: 2, configIndex: 4)
        (record.away, record.takesWrites, record.neededForWrites) = (["n2"], false, 2)
        #expect(try queries.partition(topic: "orders", index: "0") == record)
        #expect(try queries.partition(topic: "orders", index: "1").leader == nil)
        #expect(try queries.partitions(topic: nil).map(\.name) == ["orders/0", "orders/1"])
        #expect(try queries.partitions(topic: "orders").count == 2)
        let noTopic = #expect(throws: Problem.self) { try queries.partitions(topic: "x") }
        #expect(noTopic?.type == "topic-not-found")
        for (index, status) in [("2", 404), ("-1", 400), ("99999999999999999999", 400)] {
            let problem = #expect(throws: Problem.self) { try queries.partition(topic: "orders", index: index) }
            #expect(problem?.status == status)
        }
    }

    @Test func noPlan() {
        let problem = #expect(throws: Problem.self) { try queries.plan() }
        #expect(problem?.type == "no-plan")
    }

    @Test func readiness() {
        #expect(queries.readiness().ready == false)
        var alone = FakeSource.twoMembers
        alone.members.removeLast()
        let first = AgentQueries(source: FakeSource(alone, statistics: NodeStatistics()), cluster: "c", hasSeeds: false)
        #expect(first.readiness().ready)
        let starting = AgentQueries(source: FakeSource(ClusterView()), cluster: "c", hasSeeds: false)
        #expect(starting.readiness().reason == "the node is starting")
    }
}
