import Placement
import SWIM
import Testing

@testable import Cluster

/// How the ledger turns the coordinator's steps into changes, and which ones it refuses.
@Suite struct ChangeCheckTests {
    private typealias Bench = LedgerBench

    @Test func stepsBecomeChanges() {
        let all: [UInt64] = [1, 2, 3, 4]
        let cases: [(ReplicaStep, [String: UInt64?], String?)] = [
            (Bench.step(.addLearner(.fixture(3))), ["r4": 0], "add r3"),
            (Bench.step(.demote(.fixture(4))), [:], "drop r4"),
            (Bench.step(.removeLearner(.fixture(4))), [:], "drop r4"),
            (Bench.step(.transferLeader(to: .fixture(2))), [:], "lead r2"),
            (Bench.step(.addLearner(.fixture(2))), [:], "done"), (Bench.step(.demote(.fixture(3))), [:], "done"),
            (Bench.step(.promote(.fixture(2), demoting: nil)), [:], "wrong-role"),
            (Bench.step(.create(voters: [.fixture(1)])), [:], "exists"),
            (Bench.step(.demote(.fixture(1))), [:], "leader-keeps-its-vote"),
            (Bench.step(.addLearner(.fixture(3)), voters: [1, 2]), [:], "other-configuration"),
            (Bench.step(.addLearner(.fixture(3)), index: 99), [:], "other-configuration"),
            (Bench.step(.addLearner(.fixture(3)), by: 2), [:], nil),
            (Bench.step(.transferLeader(to: .fixture(2))), ["r2": 7], "not-caught-up"),
            (Bench.step(.transferLeader(to: .fixture(4))), [:], "not-caught-up"),
            // Two of four are no majority.
            (Bench.step(.addLearner(.fixture(3))), [:], "no-quorum"),
            // No replica is dropped before the new one has all data, unless the dropped one has less data itself.
            (Bench.step(.demote(.fixture(2)), voters: all), ["r3": 7, "r4": 0], "not-caught-up"),
            (Bench.step(.demote(.fixture(2)), voters: all), ["r3": 0, "r4": 0], "drop r2"),
            (Bench.step(.demote(.fixture(2))), ["r4": 0], "not-caught-up"),
            (Bench.step(.demote(.fixture(4)), voters: all), ["r3": 7], "drop r4"),
            (Bench.step(.demote(.fixture(2))), [:], "no-quorum"),
        ]
        for (step, lags, expected) in cases {
            var bench = Bench()
            bench.look(["r1": 0, "r2": 0, "r4": nil].merging(lags) { $1 })
            #expect(bench.outcome(step) == expected, "\(step.action) \(lags)")
        }
    }

    /// The broker still counts the member as in sync, but the member's own agent says that it does not answer.
    @Test func aBrokerThatDoesNotAnswerGetsNothing() {
        var bench = Bench()
        bench.absent = [2, 3]
        bench.look(["r1": 0, "r2": 0, "r4": 0])
        #expect(bench.outcome(Bench.step(.transferLeader(to: .fixture(2)))) == "not-caught-up")
        bench.look(["r1": 0, "r2": 0, "r4": 0])
        #expect(bench.outcome(Bench.step(.addLearner(.fixture(3)))) == "target-unfit")
        #expect(bench.ledger.reports?.first?.refusal == "Muster objects: r3 cannot take a replica now")
        bench.ledger.keepRefusals(of: [])
        #expect(bench.ledger.reports?.first?.refusal == nil)
    }

    /// A refusal in a report would make the move fail, and plans avoid its target.
    @Test func aStepForAFormerLeaderBlamesNoTarget() {
        var bench = Bench()
        bench.look(["r1": 0, "r2": 0, "r4": 0], leader: "r2")
        #expect(bench.outcome(Bench.step(.addLearner(.fixture(3)), index: 1)) == "not-leader")
        #expect(bench.ledger.reports?.map(\.refusal) == [nil])
    }

    @Test func aStepThatOutrunsItsOrderBlamesNoTarget() {
        var bench = Bench()
        bench.table = ReplicaTable(topics: [], managing: ["*"], followsBrokers: true)
        var group = Bench.group(["r1": 0, "r2": 0])
        (group.wants, group.voting) = (2, .none)
        bench.look([group])
        #expect(bench.outcome(Bench.step(.addLearner(.fixture(3)), voters: [1, 2])) == "order-unknown")
        #expect(bench.ledger.reports?.map(\.refusal) == [nil])
    }

    /// If the leader's agent is missing, the agent that the coordinator has chosen changes the group.
    @Test(arguments: [("r4", "add r3"), ("r2", "not-leader")])
    func aMissingAgentHoldsUpNoChange(leader: String, expected: String) {
        var bench = Bench()
        bench.look(["r1": 0, "r2": 0, "r4": 0], leader: leader)
        #expect(bench.outcome(Bench.step(.addLearner(.fixture(3)), index: 1)) == expected)
    }

    /// An agent's restart does not take the lead from its broker. But a node that the plan removes from the group has
    /// to give up the lead.
    @Test func onlyALeaderThatIsNotWellIsTakenOverFrom() {
        let cases: [(leader: String?, lag: UInt64?, goal: [UInt64], expected: String)] = [
            ("r2", 0, [1, 2], "leader-present"), ("r2", nil, [1, 2], "lead r1"), (nil, 0, [1, 2], "lead r1"),
            ("r2", 0, [1, 3], "lead r1"),
        ]
        for (leader, lag, goal, expected) in cases {
            var bench = Bench()
            bench.look(["r1": 0, "r2": lag], leader: leader)
            #expect(
                bench.outcome(Bench.step(.transferLeader(to: .fixture(1)), voters: [1, 2], goal: goal)) == expected)
        }
    }

    /// The coordinator takes a member without an agent for dead. If its broker is healthy, the new replica is added
    /// first.
    @Test(arguments: [(0, "add r3"), (nil, "drop r4")] as [(UInt64?, String)])
    func aMemberThatLostOnlyItsAgentIsDroppedLast(lag: UInt64?, expected: String) {
        var bench = Bench()
        bench.look(["r1": 0, "r2": 0, "r4": lag])
        #expect(bench.outcome(Bench.step(.demote(.fixture(4)), goal: [1, 2, 3])) == expected)
    }

    /// A broker refuses some changes again and again, and is so slow that it is looked at in between.
    @Test func aRefusedStepHoldsUpNoOther() {
        var bench = Bench()
        let topics = ["a", "b", "c"]
        var steps = topics.map { _ in Bench.step(.transferLeader(to: .fixture(2)), voters: [1, 2]) }
        for (index, topic) in topics.enumerated() { steps[index].partition.topic = topic }
        let asked = (0..<4).map { _ in
            bench.look(topics.map { Bench.group(["r1": 0, "r2": 0], topic: $0) })
            let step = bench.turns(steps)[0].step
            bench.ledger.end(step, .refused(Reason(rule: "broker-refused", text: "no")), at: bench.now)
            return step.partition.topic
        }
        #expect(asked == ["a", "b", "c", "a"])
    }

    /// Some brokers get the whole list of replicas with the first step, and keep it.
    @Test func aChangeSaysWhereItLeads() throws {
        var bench = Bench()
        var group = Bench.group(["r1": 0, "r2": 0, "r4": nil])
        group.voting = .none
        var step = Bench.step(.addLearner(.fixture(3)))
        step.goal = nil
        bench.look([group])
        #expect(bench.outcome(step) == "goal-unknown")
        step.goal = ReplicaStep.Goal(voters: [1, 2, 3].map { .fixture($0) }, leader: .fixture(2))
        bench.look([group])
        var expected = RequestedChange(group, next: .add("r3"), replicas: ["r2", "r3", "r1"])
        (expected.replaces, expected.isReplacedDead, expected.acceptsLoss) = ("r4", true, false)
        #expect(bench.turns([step]).map(\.outcome) == [.change(expected)])
    }

    @Test func aGroupThatTheBrokerLacksIsNotTakenForDone() {
        var bench = Bench()
        bench.look([Bench.group(["r1": 0], topic: "other")])
        #expect(bench.outcome(Bench.step(.demote(.fixture(4)))) == "no-group")
    }

    /// The name of a future member's broker may be unknown yet.
    @Test func nothingIsChangedWhileAPartOfTheGoalHasNoName() {
        var bench = Bench()
        bench.members[3].broker = nil
        bench.look(["r1": 0, "r2": 0])
        #expect(bench.outcome(Bench.step(.addLearner(.fixture(3)), voters: [1, 2], goal: [1, 4])) == "unknown-broker")
    }

    /// A group has one change at a time, each step is considered once per look, and a lost change is asked for again
    /// after its timeout.
    @Test func aChangeIsUnderWayUntilItsEffectIsSeen() {
        var bench = Bench()
        let (add, lead) = (
            Bench.step(.addLearner(.fixture(3)), voters: [1, 2]),
            Bench.step(.transferLeader(to: .fixture(2)), voters: [1, 2])
        )
        bench.look(["r1": 0, "r2": 0], second: 0)
        #expect(bench.outcome(add) == "add r3" && bench.outcome(add) == nil)
        bench.ledger.end(add, .begun, at: bench.now)
        bench.look(["r1": 0, "r2": 0], second: 10)
        #expect(bench.outcome(lead) == nil)
        bench.look(["r1": 0, "r2": 0], second: 31)
        #expect(bench.outcome(lead) == "lead r2")
        bench.ledger.end(lead, .unasked, at: bench.now)
        #expect(bench.outcome(lead) == nil)
        bench.look(["r1": 0, "r2": 0], second: 32)
        #expect(bench.outcome(lead) == "lead r2")
    }

    /// The epoch survives a restart, and the coordinator learns it.
    @Test func aLowerEpochIsNeverCarriedOut() {
        var first = Bench()
        first.look(["r1": 0, "r2": 0])
        #expect(first.outcome(Bench.step(.addLearner(.fixture(3)), epoch: 7, voters: [1, 2])) == "add r3")
        var second = Bench(memory: first.ledger.memory)
        second.look(["r1": 0, "r2": 0])
        #expect(second.outcome(Bench.step(.addLearner(.fixture(3)), epoch: 6, voters: [1, 2])) == "lower-epoch")
        #expect(second.look(["r1": 0, "r2": 0])?.group.epoch == 7)
    }

    // MARK: - Brokers without votes

    private func group(_ lags: [String: UInt64?], leader: String = "r1", becomes: [String]? = nil) -> Look.Group {
        var group = Bench.group(lags, leader: leader)
        (group.voting, group.becomes) = (.none, becomes)
        return group
    }

    @Test(arguments: [UInt64(1), 2], [false, true])
    func onlyLargeCopiesNeedFrequentPolls(node: UInt64, isLarge: Bool) {
        var bench = Bench(node)
        bench.heading.throttles = true
        var moving = group(["r1": 0, "r2": 5, "r3": 0], becomes: ["r1", "r2"])
        moving.bytes = isLarge ? MoveTime.smallCopy + 1 : MoveTime.smallCopy
        bench.look([moving])
        #expect(bench.ledger.isPaced == isLarge)
    }

    @Test func oneMemberIsEnoughWhereNoMemberVotes() {
        var bench = Bench()
        bench.look([group(["r1": 0, "r2": nil, "r4": nil])])
        #expect(bench.outcome(Bench.step(.demote(.fixture(4)))) == "drop r4")
    }

    /// The broker copies and drops replicas by itself. Its change stands unless it waits for a broker that is gone,
    /// whether that one's agent lives or not, or unless the coordinator takes it back.
    @Test func whatTheBrokerDoesByItselfIsLeftAlone() {
        let (add, drop) = (Bench.step(.addLearner(.fixture(3))), Bench.step(.demote(.fixture(2))))
        let cases: [(ReplicaStep, lag: UInt64?, earlier: String, cancelling: String)] = [
            (add, 5, "change-in-flight", "change-in-flight"), (add, nil, "add r3", "add r3"),
            (drop, 5, "cannot-cancel", "cancel"), (drop, nil, "drop r2", "cancel"),
        ]
        for (step, lag, earlier, cancelling) in cases {
            for cancels in [false, true] {
                var bench = Bench()
                bench.heading.cancels = cancels
                let reports = bench.look([group(["r1": 0, "r2": lag, "r4": 0], becomes: ["r1", "r2"])])
                #expect(
                    reports?.first?.voting == ReplicaReport.Voting.none && reports?.first?.upcomingVoters.count == 2)
                #expect(bench.outcome(step) == (cancels ? cancelling : earlier))
            }
        }
    }

    /// The copy to r3 began for r4. Another list lets it replace r2, but only if that one is out of sync or has to go.
    @Test(arguments: [(nil, "add r3"), (0, "done"), (5, "add r3")] as [(UInt64?, String)])
    func aRunningCopyIsRedirectedWithoutACancel(lag: UInt64?, expected: String) {
        var bench = Bench()
        bench.heading.cancels = true
        bench.look([group(["r1": 0, "r2": lag, "r3": 9, "r4": 0], becomes: ["r1", "r2", "r3"])])
        #expect(
            bench.outcome(Bench.step(.addLearner(.fixture(3)), voters: [1, 2, 3, 4], goal: [1, 3, 4])) == expected)
    }

    /// A member that leads only for a moment does not keep the lead.
    @Test(arguments: [("r2", "done"), ("r1", "not-leader")])
    func theLeadIsKeptByThePreferredMember(prefers: String, expected: String) {
        var bench = Bench()
        var group = group(["r1": 0, "r2": 0, "r4": 0], leader: "r2")
        group.prefers = prefers
        #expect(bench.look([group])?.first?.preferredLeader == .fixture(prefers == "r2" ? 2 : 1))
        #expect(bench.outcome(Bench.step(.transferLeader(to: .fixture(2)), index: 1)) == expected)
    }
}
