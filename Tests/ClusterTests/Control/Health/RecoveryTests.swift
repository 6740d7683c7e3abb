import Placement
import SWIM
import Testing

@testable import Cluster

/// The advice for what only the broker's own tools repair. The agent of r4 is dead, and its loss is confirmed.
@Suite struct RecoveryTests {
    private var bench = LedgerBench()
    private var commands: [String?] { (bench.ledger.recovery ?? []).map(\.command) }

    init() {
        bench.givenUp = [.fixture(4)]
        var shrink = RecoveryProcedure(.quorumLost, action: "keep {survivor}", command: "shrink {1} {survivor}")
        (shrink.risk, shrink.host) = ("newer messages are lost", .survivor)
        bench.rules.recovery = [
            shrink, .init(.quorumLost, kind: "quorum", action: "force it", command: "force"),
            .init(.noLeader, action: "restart it", command: "wake {1}"),
            .init(.belowMinimum, action: "lower it", command: "set {1} {partition} min={running}"),
            .init(.memberLost, kind: "stream", action: "drop it", command: "drop {1} {node}"),
            .init(.memberStopped, kind: "stream", action: "restart it", command: "restart {1} {node}"),
            .init(.tooFew, kind: "stream", action: "add one", command: "add {1} {spare}"),
            .init(.allLost, action: "delete it", command: "delete {1}"),
        ]
    }

    private static func group(_ lags: [String: UInt64?], leader: String? = nil, topic: String = "orders") -> Look.Group
    {
        var group = LedgerBench.group(lags, leader: leader, topic: topic)
        group.key = [topic]
        return group
    }

    private static func watched(_ kind: String, _ lags: [String: UInt64?], leader: String? = "r1") -> WatchedGroup {
        var group = WatchedGroup(
            .init(kind: kind, key: ["log"], name: "log"), leader: leader, members: LedgerBench.group(lags).members)
        (group.isRelayed, group.wants) = (true, 3)
        return group
    }

    @Test mutating func aLostMajorityGetsTheBrokersRecoveryBeforeAnyDeletion() throws {
        bench.look([Self.group(["r4": nil], topic: "alone"), Self.group(["r2": nil, "r4": nil])])
        #expect(commands == ["shrink orders r2", "delete alone"])
        var view = ClusterView()
        view.recovery = bench.ledger.recovery ?? []
        let remedy = try #require(view.remedies(for: ClusterHealth(view)).first)
        let (survivor, lost) = (bench.members[1].member.name, bench.members[3].member.name)
        #expect(remedy.shell == "shrink orders r2" && remedy.host == survivor && remedy.condition == .lost([lost]))
        #expect(
            remedy.text == "orders/0 has lost quorum: if \(lost) is lost permanently, keep r2 "
                + "(risk: newer messages are lost); on \(survivor), run: shrink orders r2")
    }

    @Test mutating func aMoveIsCancelledBeforeAnyDataIsGivenUp() {
        var moving = Self.group(["r2": nil, "r4": nil])
        moving.becomes = ["r4"]
        bench.look([moving])
        bench.look([moving], second: 20)
        #expect(commands.isEmpty)
        bench.look([moving], second: 40)
        #expect(commands == ["shrink orders r2"])
    }

    @Test mutating func anElectionIsNoLostMajority() {
        let electing = Self.group(["r1": nil, "r2": nil, "r4": nil])
        bench.look([electing])
        bench.look([electing], second: 5)
        #expect(commands.isEmpty)
        bench.look([electing], second: 15)
        #expect(commands == ["wake orders"] && bench.ledger.recovery?.first?.lost == [])
    }

    @Test mutating func aBrokerThatRunsWithoutItsAgentIsNotLost() {
        bench.look([Self.group(["r1": 0, "r4": 0], leader: "r1", topic: "led"), Self.group(["r2": nil, "r4": nil])])
        #expect(commands.isEmpty)
    }

    @Test mutating func theBrokersOwnQuorumComesFirst() {
        bench.watched = [Self.watched("quorum", ["r1": nil, "r4": nil], leader: nil)]
        bench.look([Self.group(["r1": nil, "r4": nil])])
        #expect(commands == ["force"])
    }

    @Test mutating func aRestartIsNoReasonToDeleteAnything() {
        let groups = [Self.group(["r4": nil], topic: "alone"), Self.group(["r2": nil, "r4": nil])]
        (bench.givenUp, bench.expected) = ([], [.fixture(4)])
        bench.look(groups)
        #expect(commands.isEmpty)
        bench.expected = []
        bench.look(groups, second: 60)
        #expect(commands == ["shrink orders r2"])
        bench.look(groups, second: 900)
        #expect(commands == ["shrink orders r2", "delete alone"])
    }

    @Test mutating func noElectionIsForcedWhileAFailedReplicaMayReturn() {
        var group = Self.group(["r1": nil, "r2": nil, "r4": nil])
        group.voting = .none
        bench.look([group])
        #expect(commands == ["shrink orders r1"])
        group.failed = ["r2"]
        bench.look([group])
        #expect(commands.isEmpty)
    }

    @Test mutating func namesStayText() {
        var group = Self.group(["r4": nil])
        group.key = ["$(reboot) '{node}"]
        bench.look([group])
        #expect(commands == [#"delete '$(reboot) '\''{node}'"#])
        group.key = ["a\nreboot"]
        bench.look([group])
        #expect(commands.isEmpty)
    }

    @Test mutating func theMinimumIsLoweredOnlyIfMusterCannotRepair() {
        var group = Self.group(["r1": 0, "r4": nil], leader: "r1")
        (group.voting, group.needs) = (.none, 2)
        bench.look([group])
        #expect(commands.isEmpty)
        bench.absent = [2, 3]
        bench.look([group])
        #expect(commands == ["set orders 0 min=1"])
    }

    @Test mutating func aWatchedGroupIsUnhealthyUntilItsLostMemberIsReplaced() {
        let stages: [([String: UInt64?], [String?])] = [
            (["r1": 0, "r2": 0, "r4": nil], ["drop log r4"]), (["r1": 0, "r2": 0], ["add log r3"]),
            (["r1": 0, "r2": 0, "r3": 0], []),
        ]
        for (lags, expected) in stages {
            bench.watched = [Self.watched("stream", lags)]
            bench.look([])
            #expect(commands == expected)
            #expect(bench.ledger.complaints.map(\.kind) == expected.map { _ in .watchedGroupShort })
        }
    }

    @Test mutating func aMemberOnARunningBrokerIsRestartedAndNotRemoved() {
        bench.watched = [Self.watched("stream", ["r1": 0, "r2": 0, "r3": nil])]
        for second: UInt64 in [0, 10] { bench.look([Self.group(["r1": 0, "r3": 0], leader: "r1")], second: second) }
        #expect(commands == ["restart log r3"])
    }

    @Test(arguments: ["stream", "quorum"]) mutating func onlyAQuorumIsShortWithoutASpareNode(kind: String) {
        bench.absent = [3]
        bench.watched = [Self.watched(kind, ["r1": 0, "r2": 0])]
        bench.look([])
        #expect(bench.ledger.complaints.isEmpty == (kind == "stream"))
    }

    private mutating func offerReset(when damage: RecoveryProcedure.Damage) {
        var reset = RecoveryProcedure(damage, action: "update it", command: "update {1}")
        reset.name = "orders"
        bench.rules.recovery?.insert(reset, at: 0)
    }

    @Test(arguments: ["r1", nil]) mutating func aStrayVoterIsAFaultWithARemedy(leader: String?) {
        let lag: UInt64? = leader == nil ? nil : 0
        var groups = ["orders", "other"].map {
            Self.group(["r1": lag, "r2": lag, "r3": lag], leader: leader, topic: $0)
        }
        for place in groups.indices { groups[place].needs = 3 }
        offerReset(when: .tooFew)
        bench.look(groups)
        #expect(commands == ["update orders"])
        #expect(bench.ledger.complaints.map(\.text) == ["the voter list of orders/0"])
        #expect(bench.ledger.complaints.first?.sentence(about: "n1", others: 0).contains("restart") == false)
        groups[0].needs = nil
        bench.look(groups)
        #expect(commands.isEmpty && bench.ledger.complaints.isEmpty)
    }

    /// What `status` advises if an in-memory group has had no leader for a while.
    private mutating func remediesForLeaderlessMemory() -> [Remedy] {
        var group = Self.group(["r1": nil, "r2": nil, "r3": nil])
        group.isVolatile = true
        bench.rules.recovery?.removeAll { $0.damage == .noLeader && $0.name == nil }
        bench.rules.recovery?.append(.init(.noLeader, action: "restart its servers"))
        let stored = Self.group(["r1": nil, "r2": nil, "r3": nil], topic: "stored")
        for second: UInt64 in [0, 15] { bench.look([group, stored], second: second) }
        var view = ClusterView()
        (view.recovery, view.volatileGroups) = (bench.ledger.recovery ?? [], bench.ledger.volatileGroups ?? [])
        return view.remedies(for: ClusterHealth(view))
    }

    @Test mutating func noRestartIsAdvisedWhileAProcedureKeepsMessagesInMemory() {
        offerReset(when: .noLeader)
        #expect(remediesForLeaderlessMemory().map(\.shell) == ["update orders"])
    }

    @Test(arguments: ["n1", "n2"]) func aCommandThatKeepsDataReplacesTheRestartOfItsNode(host: String) {
        func step(_ action: String, command: String?, restarts: [String]?, on host: String) -> RecoveryStep {
            RecoveryStep(
                rule: "no-leader", problem: "orders has no leader", lost: [], action: action, risk: nil,
                command: command, host: host, restarts: restarts)
        }
        var view = ClusterView()
        view.recovery = [
            step("restart the broker", command: nil, restarts: ["n1"], on: "n1"),
            step("end the process", command: "end it", restarts: nil, on: host),
        ]
        #expect(view.remedies(for: ClusterHealth(view)).map(\.shell) == (host == "n1" ? ["end it"] : [nil, "end it"]))
    }

    @Test mutating func aRestartAsTheLastResortStatesItsRisk() {
        #expect(remediesForLeaderlessMemory().map { $0.risk?.contains("only in memory, as in orders/0") } == [true])
    }

    @Test func aClusterThatWorksAgainIsToldToRestoreItsRedundancy() throws {
        var view = try ReplacementTests.settled(seed: 170).view(of: 0)
        view.voters = ["a"]
        #expect(view.remedies(for: ClusterHealth(view)).isEmpty)
        view.areVotersChanged = true
        view.partitions[0].brokerDemand = 9
        let remedies = view.remedies(for: ClusterHealth(view))
        #expect(remedies.map(\.rule) == ["few-nodes", "single-voter"])
        #expect(remedies.last?.action.arguments?.dropFirst(2).count == 3)
    }

    @Test func noAdapterCreatesADeclaredTopic() {
        let harness = Harness(count: 1, voters: ["a"])
        let wish = TopicDeclaration(name: "payments", partitions: 3, replicationFactor: 2)
        #expect(harness.nodes[0].brain.objection(ofBrokerTo: wish) == nil)
        var effects = ClusterEffects()
        harness.nodes[0].brain.take(
            .attach(SavedBrokerState(), changeTimeout: .seconds(30)), at: harness.now, into: &effects)
        #expect(harness.nodes[0].brain.objection(ofBrokerTo: wish)?.text == "only the broker can create payments")
    }
}
