import Foundation
import MusterAPI
import Placement
import SWIM
import SidecarConfiguration
import Testing

@testable import Cluster
@testable import Sidecar

/// How the agent handles the broker's state and the coordinator's steps.
@Suite struct AdapterLedgerTests {
    private static let ids = (1...4).map { MemberID(high: 0, low: $0) }
    private static let orders = PartitionID(topic: "orders", index: 0)
    private let start = SuspendingClock().now

    /// Four members n1 to n4 with brokers r1 to r4; the last one is dead.
    private static func view(knowing count: Int = 4) -> ClusterView {
        var view = ClusterView()
        view.members = ids.enumerated().map { index, id in
            var attributes = NodeAttributes()
            attributes.brokerName = index < count ? "r\(index + 1)" : nil
            let member = Member(
                id: id, name: "n\(index + 1)", endpoint: Endpoint(ipv4: 1, port: 1),
                incarnation: Incarnation(bootEpoch: 9), state: index == 3 ? .dead : .alive)
            return MemberView(member: member, stateAge: 0, attributes: attributes, replicas: 0, leaders: 0)
        }
        return view
    }

    private static func look(
        _ members: [String: UInt64?], leader: String? = "r1", at node: String = "r1"
    ) -> BrokerLook {
        let members = members.sorted { $0.key < $1.key }.map { BrokerLook.Group.Member(name: $0.key, lag: $0.value) }
        return BrokerLook(
            node: node,
            groups: [.init(key: ["/", "orders"], wants: 3, leader: leader, bytes: 1000, members: members)])
    }

    private func ledger(_ number: Int = 1, memory: AdapterMemory = AdapterMemory()) -> AdapterLedger {
        AdapterLedger(
            local: Self.ids[number - 1], memory: memory, changeTimeout: .seconds(30), patience: .seconds(10))
    }

    private func step(
        _ action: ReplicaStep.Action, epoch: UInt64 = 5, index: UInt64 = 100, voters: [Int] = [1, 2, 4],
        by leader: Int = 1, goal: [Int]? = nil
    ) -> ReplicaStep {
        var step = ReplicaStep(
            partition: Self.orders, epoch: epoch, generation: 1, action: action, expectedIndex: index,
            expectedVoters: voters.map { Self.ids[$0 - 1] }, leader: Self.ids[leader - 1])
        let voters = goal.map { $0.map { Self.ids[$0 - 1] } } ?? step.expectedVoters
        switch action {
        case .addLearner(let id): step.goal = ReplicaStep.Goal(voters: voters.filter { $0 != id } + [id])
        case .demote(let id), .removeLearner(let id):
            step.goal = ReplicaStep.Goal(voters: voters.filter { $0 != id })
        case .transferLeader(let id): step.goal = ReplicaStep.Goal(voters: voters, leader: id)
        case .create, .promote: break
        }
        return step
    }

    /// The result of the only step, in a few words.
    private func outcome(_ ledger: inout AdapterLedger, after seconds: Int = 0, view: ClusterView = view()) -> String? {
        guard let (_, turn) = ledger.next(view: view, at: start + .seconds(seconds)) else { return nil }
        switch turn {
        case .change(let change):
            let next = change.next
            return next.add.map { "add \($0)" } ?? next.drop.map { "drop \($0)" } ?? "lead \(next.lead ?? "?")"
        case .word(let result, let reason): return reason?.rule ?? result.rawValue
        }
    }

    // MARK: - Reading the broker's state

    @Test func theLeaderNumbersAndTheOthersDoNot() throws {
        var first = ledger()
        let lags: [String: UInt64?] = ["r1": 0, "r2": 0, "r4": nil]
        let report = try #require(
            try first.take(Self.look(lags), view: Self.view(), clock: 100, at: start).reports?.first)
        #expect(report.partition == Self.orders && report.isCaughtUp && report.bytes == 1000)
        #expect(report.group.voters == [Self.ids[0], Self.ids[1], Self.ids[3]] && report.group.learners == [])
        #expect(report.group.index == 100 && report.group.leader == Self.ids[0])
        #expect(report.wantedReplicas == 3 && report.votesAtOnce)
        // The other members that have all data and that the broker reaches.
        #expect(report.inSync == [Self.ids[1]])
        // The number stays the same until something changes, even after a restart.
        let again = try first.take(Self.look(lags), view: Self.view(), clock: 200, at: start).reports
        #expect(again?.first?.group.index == 100)
        let same = try first.take(Self.look(lags), view: Self.view(), clock: 200, at: start, changed: []).reports
        #expect(same == again)
        let kept = try JSONDecoder().decode(AdapterMemory.self, from: JSONEncoder().encode(first.memory))
        #expect(kept == first.memory)
        var later = ledger(memory: kept)
        #expect(
            try later.take(Self.look(lags), view: Self.view(), clock: 300, at: start).reports?.first?.group.index == 100
        )
        let changed = try later.take(Self.look(["r1": 0, "r2": 0]), view: Self.view(), clock: 90, at: start).reports
        #expect(changed?.first?.group.index == 101)
        var second = ledger(2)
        let follower = try second.take(Self.look(lags, at: "r2"), view: Self.view(), clock: 100, at: start).reports
        #expect(follower?.first?.group.index == 1 && follower?.first?.group.leader == Self.ids[0])
    }

    /// The next leader has a higher number, whatever its clock says.
    @Test func theNumberIsAboveWhatIsKnown() throws {
        var ledger = ledger()
        var view = Self.view()
        let group = GroupConfiguration(index: 500, epoch: 1, voters: Self.ids, leader: Self.ids[1])
        view.partitions = [PartitionView(id: Self.orders, replicationFactor: 3, group: group, replicas: [])]
        let reports = try ledger.take(Self.look(["r1": 0]), view: view, clock: 100, at: start).reports
        #expect(reports?.first?.group.index == 501)
    }

    @Test func aCopyShowsHowFarItIs() throws {
        var ledger = ledger(3)
        let shares = try [800, 400, 1600, 0].map { (lag: UInt64) in
            let look = Self.look(["r1": 0, "r3": lag], at: "r3")
            let report = try ledger.take(look, view: Self.view(), clock: 1, at: start).reports?.first
            return report.map { "\($0.bytes)/\($0.totalBytes) \($0.isCaughtUp)" }
        }
        #expect(shares == ["0/1000 false", "500/1000 false", "0/1000 false", "1000/1000 true"])
    }

    /// A first report with missing groups would look like a loss to other members. Later, a group's last report stays
    /// valid for a while.
    @Test func aMemberThatNobodyKnowsIsWaitedFor() throws {
        var ledger = ledger()
        let look = Self.look(["r1": 0, "r2": 0])
        let take = { (ledger: inout AdapterLedger, look: BrokerLook, view: ClusterView, seconds: Int) in
            try ledger.take(look, view: view, clock: 1, at: start + .seconds(seconds))
        }
        var account = try take(&ledger, look, Self.view(knowing: 1), 0)
        #expect(account.reports == nil && account.unreported == [Self.orders: "r2"])
        account = try take(&ledger, look, Self.view(), 1)
        #expect(account.reports?.count == 1 && account.unreported == [:])
        let larger = Self.look(["r1": 0, "r2": 0, "r9": 5])
        account = try take(&ledger, larger, Self.view(), 2)
        #expect(account.reports?.first?.group.voters.count == 2 && account.unreported == [Self.orders: "r9"])
        account = try take(&ledger, larger, Self.view(), 12)
        #expect(account.reports == [] && account.unreported == [Self.orders: "r9"])
        // A name that was known stays known when its agent is gone for good.
        var view = Self.view()
        view.members.removeAll { $0.member.name == "n2" }
        account = try take(&ledger, look, view, 13)
        #expect(account.reports?.first?.group.voters == [Self.ids[0], Self.ids[1]])
    }

    /// This agent joined after another member was gone for good.
    @Test func theVotersTellWhatTheBrokersOfTheMissingAreCalled() throws {
        var view = Self.view()
        view.members.removeAll { $0.member.name == "n4" }
        let look = Self.look(["r1": 0, "r4": nil])
        var ledger = ledger()
        #expect(try ledger.take(look, view: view, clock: 1, at: start).unreported == [Self.orders: "r4"])
        view.agentlessBrokers = [AgentlessBroker(Self.ids[3], node: "n4", name: "r4")]
        let account = try ledger.take(look, view: view, clock: 1, at: start)
        #expect(account.reports?.first?.group.voters == [Self.ids[0], Self.ids[3]])
        #expect(ledger.names?.name(of: Self.ids[3]) == "r4")
    }

    /// A host returned with an empty disk, as a new member with the same broker.
    @Test func ofTwoWithOneBrokerThePresentOneCounts() throws {
        var view = Self.view()
        for (index, state) in [(1, MemberState.dead), (2, .alive)] {
            view.members[index].attributes?.brokerName = "r2"
            view.members[index].member.state = state
        }
        let names = BrokerNames(
            view, local: Self.ids[0], own: "r1", remembered: ["r2": Self.ids[1], "r9": Self.ids[3]])
        #expect(names["r2"] == Self.ids[2] && names.name(of: Self.ids[1]) == "r2")
        // The broker of the last member is now called r4.
        #expect(names["r9"] == nil)
        view.members[1].member.state = .alive
        view.members[1].member.incarnation = Incarnation(bootEpoch: 10)
        #expect(BrokerNames(view, local: Self.ids[0], own: "r1", remembered: [:])["r2"] == Self.ids[1])
        let problem = "r2 is already the broker of n2; every agent needs its own \"node.broker\""
        #expect(throws: ContractViolation("node", problem)) {
            var ledger = ledger(3)
            _ = try ledger.take(Self.look(["r1": 0], at: "r2"), view: view, clock: 1, at: start)
        }
    }

    // MARK: - Steps and changes

    @Test func stepsBecomeChanges() throws {
        let cases: [(ReplicaStep, [String: UInt64?], String?)] = [
            (step(.addLearner(Self.ids[2])), [:], "add r3"), (step(.demote(Self.ids[3])), [:], "drop r4"),
            (step(.removeLearner(Self.ids[3])), [:], "drop r4"),
            (step(.transferLeader(to: Self.ids[1])), [:], "lead r2"),
            (step(.addLearner(Self.ids[1])), [:], "done"), (step(.demote(Self.ids[2])), [:], "done"),
            (step(.promote(Self.ids[1], demoting: nil)), [:], "wrong-role"),
            (step(.create(voters: Self.ids)), [:], "exists"),
            (step(.demote(Self.ids[0])), [:], "leader-keeps-its-vote"),
            (step(.addLearner(Self.ids[2]), voters: [1, 2]), [:], "other-configuration"),
            (step(.addLearner(Self.ids[2]), index: 99), [:], "other-configuration"),
            (step(.addLearner(Self.ids[2]), by: 2), [:], nil),
            (step(.transferLeader(to: Self.ids[1])), ["r2": 7], "not-caught-up"),
            // No replica is dropped before the new one has all data, unless the dropped one has less data itself.
            (step(.demote(Self.ids[1]), voters: [1, 2, 3, 4]), ["r3": 7, "r4": 0], "not-caught-up"),
            (step(.demote(Self.ids[3]), voters: [1, 2, 3, 4]), ["r3": 7], "drop r4"),
            (step(.demote(Self.ids[1])), [:], "no-quorum"),
        ]
        for (step, lags, expected) in cases {
            var ledger = ledger()
            let members = ["r1": 0, "r2": 0, "r4": nil].merging(lags) { $1 }
            _ = try ledger.take(Self.look(members), view: Self.view(), clock: 100, at: start)
            ledger.desire([step])
            #expect(outcome(&ledger) == expected, "\(step.action)")
        }
    }

    /// If the leader's agent is missing, the agent that the coordinator has chosen changes the group.
    @Test func aMissingAgentHoldsUpNoChange() throws {
        let lags: [String: UInt64?] = ["r1": 0, "r2": 0, "r4": 0]
        for (leader, expected) in [("r4", "add r3"), ("r2", "not-leader")] {
            var ledger = ledger()
            _ = try ledger.take(Self.look(lags, leader: leader), view: Self.view(), clock: 100, at: start)
            ledger.desire([step(.addLearner(Self.ids[2]), index: 1)])
            #expect(outcome(&ledger) == expected, "\(leader) leads")
        }
    }

    /// An agent's restart does not take the lead from its broker. But a node that the plan removes from the group has
    /// to give up the lead.
    @Test func onlyWhoIsNotWellIsTakenOverFrom() throws {
        let cases: [(leader: String?, lag: UInt64?, goal: [Int], expected: String)] = [
            ("r2", 0, [1, 2], "leader-present"), ("r2", nil, [1, 2], "lead r1"), (nil, 0, [1, 2], "lead r1"),
            ("r2", 0, [1, 3], "lead r1"),
        ]
        for (leader, lag, goal, expected) in cases {
            var ledger = ledger()
            let look = Self.look(["r1": 0, "r2": lag], leader: leader)
            _ = try ledger.take(look, view: Self.view(), clock: 100, at: start)
            ledger.desire([step(.transferLeader(to: Self.ids[0]), voters: [1, 2], goal: goal)])
            #expect(outcome(&ledger) == expected)
        }
    }

    /// The coordinator takes a member without an agent for dead. If its broker is healthy, the new replica is added
    /// first.
    @Test func whoLostOnlyItsAgentIsDroppedLast() throws {
        for (lag, expected) in [(0, "add r3"), (nil, "drop r4")] as [(UInt64?, String)] {
            var ledger = ledger()
            _ = try ledger.take(Self.look(["r1": 0, "r2": 0, "r4": lag]), view: Self.view(), clock: 100, at: start)
            ledger.desire([step(.demote(Self.ids[3]), goal: [1, 2, 3])])
            #expect(outcome(&ledger) == expected)
        }
    }

    /// Another node led the group and gave the lead back between two readings. That node's last number must be
    /// exceeded.
    @Test func whoLeadsAgainHasTheHighestNumber() throws {
        var ledger = ledger()
        let look = Self.look(["r1": 0, "r2": 0])
        _ = try ledger.take(look, view: Self.view(), clock: 100, at: start)
        var view = Self.view()
        let group = GroupConfiguration(index: 500, epoch: 1, voters: Self.ids, leader: Self.ids[1])
        view.partitions = [PartitionView(id: Self.orders, replicationFactor: 3, group: group, replicas: [])]
        let reports = try ledger.take(look, view: view, clock: 200, at: start, changed: []).reports
        #expect(reports?.first?.group.index == 501)
    }

    /// Reading only the changed groups gives the same result as reading all of them.
    @Test func whatHasChangedIsEnough() throws {
        let group = { (name: String, leader: String, lags: [String: UInt64?]) in
            BrokerLook.Group(
                key: ["/", name], wants: 2, leader: leader, bytes: 1000,
                members: lags.sorted { $0.key < $1.key }.map { .init(name: $0.key, lag: $0.value) })
        }
        let first = [
            group("a", "r1", ["r1": 0, "r2": 0]), group("b", "r2", ["r1": 0, "r2": 0]),
            group("c", "r2", ["r2": 0, "r3": 0]),
        ]
        let others: [[BrokerLook.Group]] = [
            // This broker leads a group, loses the lead, gets a replica, loses one, falls behind, and meets an unknown
            // member.
            [first[0], group("b", "r1", ["r1": 0, "r2": 0]), first[2]],
            [group("a", "r2", ["r1": 0, "r2": 0]), first[1], first[2]],
            [first[0], first[1], group("c", "r2", ["r1": 500, "r2": 0, "r3": 0])],
            [first[0], group("b", "r2", ["r2": 0]), first[2]],
            [group("a", "r2", ["r1": 300, "r2": 0]), group("b", "r2", ["r1": 10, "r2": 0]), first[2]],
            [first[0], group("b", "r2", ["r1": 0, "r9": 0]), first[2]],
            [first[0], first[1], group("c", "r3", ["r2": 0, "r3": nil])],
        ]
        for groups in others {
            var (told, anew) = (ledger(), ledger())
            var former: [BrokerLook.Group]?
            for (clock, groups) in [first, groups, first].enumerated() {
                let look = BrokerLook(node: "r1", groups: groups)
                let changed = former.map { former in groups.indices.filter { groups[$0] != former[$0] } }
                let clock = UInt64(100 + clock)
                let account = try told.take(look, view: Self.view(), clock: clock, at: start, changed: changed)
                let expected = try anew.take(look, view: Self.view(), clock: clock, at: start)
                #expect(account.reports == expected.reports && account.unreported == expected.unreported)
                #expect(told.memory == anew.memory)
                former = groups
            }
        }
    }

    /// A broker refuses some changes again and again, and is so slow that its state is read in between.
    @Test func whoIsRefusedHoldsUpNobodyElse() throws {
        var ledger = ledger()
        let members = [BrokerLook.Group.Member(name: "r1", lag: 0), .init(name: "r2", lag: 0)]
        let look = BrokerLook(
            node: "r1",
            groups: ["a", "b", "c"].map { .init(key: ["/", $0], wants: 2, leader: "r1", members: members) })
        var steps = ["a", "b", "c"].map { _ in step(.transferLeader(to: Self.ids[1]), voters: [1, 2]) }
        for (index, topic) in ["a", "b", "c"].enumerated() { steps[index].partition.topic = topic }
        ledger.desire(steps)
        let asked = try (0..<4).compactMap { _ in
            _ = try ledger.take(look, view: Self.view(), clock: 100, at: start)
            let partition = ledger.next(view: Self.view(), at: start)?.step.partition
            if let partition { ledger.end(partition, isBegun: false, at: start) }
            return partition?.topic
        }
        #expect(asked == ["a", "b", "c"])
    }

    /// Some brokers get the whole list of replicas with the first step, and keep it.
    @Test(arguments: [true, false]) func aChangeSaysWhereItLeads(isToldByTheStep: Bool) throws {
        var ledger = ledger()
        let look = { (ledger: inout AdapterLedger) in
            _ = try ledger.take(Self.look(["r1": 0, "r2": 0, "r4": nil]), view: Self.view(), clock: 100, at: start)
        }
        try look(&ledger)
        var view = Self.view()
        var step = step(.addLearner(Self.ids[2]))
        step.goal =
            isToldByTheStep ? ReplicaStep.Goal(voters: [0, 1, 2].map { Self.ids[$0] }, leader: Self.ids[1]) : nil
        ledger.desire([step])
        if !isToldByTheStep {
            // The step comes from a coordinator of an earlier release, and its plan is not known yet. The new replica
            // alone would be one too many.
            #expect(outcome(&ledger) == "goal-unknown")
            let move = { (removed: String) in
                Move(
                    partition: Self.orders, class: .recover, add: ["n3"], remove: [removed], leaderBefore: "n1",
                    leaderAfter: "n2", bytes: 1, reasons: [Reason(rule: "replica-missing", text: "")])
            }
            for (epoch, removed) in [(4, "n4"), (5, "stranger"), (5, "n4")] as [(UInt64, String)] {
                if view.plan != nil { #expect(outcome(&ledger, view: view) == "goal-unknown") }
                // The step is considered again after the next reading.
                #expect(outcome(&ledger, view: view) == nil)
                try look(&ledger)
                view.plan = PlanView(
                    epoch: epoch, generation: 1,
                    moves: [.init(move: move(removed), state: .adding, bytesDone: 0, bytesTotal: 1)], refused: [],
                    lowerBound: 1)
            }
        }
        guard case .change(let change)? = ledger.next(view: view, at: start)?.turn else {
            Issue.record("no change")
            return
        }
        var expected = BrokerChange(
            key: ["/", "orders"], now: ["r1", "r2", "r4"], replicas: ["r2", "r1", "r3"], leader: "r2", next: .add("r3"),
            replaces: "r4", replacedIsDead: true)
        expected.wants = 3
        #expect(change == expected)
    }

    // MARK: - Brokers without votes

    /// A partition with a number, as in Kafka.
    private static func numbered(
        _ members: [String: UInt64?], leader: String? = "r1", prefers: String? = nil, becomes: [String]? = nil
    ) -> BrokerLook {
        var look = look(members, leader: leader)
        look.groups[0].key = ["orders"]
        (look.groups[0].partition, look.groups[0].votes) = (0, BrokerLook.Group.Votes.none)
        (look.groups[0].prefers, look.groups[0].becomes) = (prefers, becomes)
        return look
    }

    @Test func oneMemberIsEnoughWhereNobodyVotes() throws {
        var ledger = ledger()
        _ = try ledger.take(Self.numbered(["r1": 0, "r2": nil, "r4": nil]), view: Self.view(), clock: 100, at: start)
        ledger.desire([step(.demote(Self.ids[3]))])
        #expect(outcome(&ledger) == "drop r4")
    }

    /// The broker copies and drops replicas by itself. It gets another change only if it waits for a member that is
    /// gone.
    @Test func whatTheBrokerDoesByItselfIsLeftAlone() throws {
        // The agent beside r4 is missing.
        for (becomes, lag, expected) in [
            (["r1", "r2"], nil, "change-in-flight"), (["r1", "r4"], 7, "change-in-flight"),
            (["r1", "r4"], nil, "add r3"),
        ] as [([String], UInt64?, String)] {
            var ledger = ledger()
            let look = Self.numbered(["r1": 0, "r2": 5, "r4": lag], becomes: becomes)
            let report = try #require(
                try ledger.take(look, view: Self.view(), clock: 100, at: start).reports?.first)
            #expect(report.voting == .none && report.upcomingVoters.count == 2)
            ledger.desire([step(.addLearner(Self.ids[2]))])
            #expect(outcome(&ledger) == expected)
        }
    }

    /// A member that leads only for a moment does not keep the lead.
    @Test func theLeadIsKeptByWhomTheBrokerPrefers() throws {
        for (prefers, expected) in [("r2", "done"), ("r1", "lead r2")] {
            var ledger = ledger()
            let look = Self.numbered(["r1": 0, "r2": 0, "r4": 0], leader: "r2", prefers: prefers)
            let report = try ledger.take(look, view: Self.view(), clock: 100, at: start).reports?.first
            #expect(report?.preferredLeader == Self.ids[prefers == "r2" ? 1 : 0])
            ledger.desire([step(.transferLeader(to: Self.ids[1]), index: 1)])
            #expect(outcome(&ledger) == (prefers == "r2" ? expected : "not-leader"))
        }
    }

    /// Release 0.1.0 (protocol 3) saved the groups by topic.
    @Test func theMemoryOfTheFirstReleaseIsRead() throws {
        let text =
            #"{"configurations":{"shop/orders":{"epoch":3,"index":7,"members":["r1"]}},"epoch":4,"identities":{}}"#
        let memory = try JSONDecoder().decode(AdapterMemory.self, from: Data(text.utf8))
        #expect(memory.epoch == 4)
        #expect(memory.configurations[PartitionID(topic: "shop/orders", index: 0)]?.index == 7)
        let kept = try JSONDecoder().decode(AdapterMemory.self, from: JSONEncoder().encode(memory))
        #expect(kept == memory)
    }

    /// The name of a future member's broker may be unknown yet.
    @Test func nothingIsChangedWhileAPartOfTheGoalHasNoName() throws {
        var ledger = ledger()
        let view = Self.view(knowing: 3)
        _ = try ledger.take(Self.look(["r1": 0, "r2": 0]), view: view, clock: 100, at: start)
        ledger.desire([step(.addLearner(Self.ids[2]), voters: [1, 2], goal: [1, 4])])
        #expect(outcome(&ledger, view: view) == "unknown-broker")
    }

    /// A group has one change at a time, each step is considered once per reading, and a lost change is retried after
    /// its timeout.
    @Test func aChangeIsUnderWayUntilItsEffectIsSeen() throws {
        var ledger = ledger()
        let before: [String: UInt64?] = ["r1": 0, "r2": 0]
        let look = { (ledger: inout AdapterLedger, members: [String: UInt64?], seconds: Int) in
            _ = try ledger.take(Self.look(members), view: Self.view(), clock: 100, at: start + .seconds(seconds))
        }
        try look(&ledger, before, 0)
        ledger.desire([step(.addLearner(Self.ids[2]), voters: [1, 2])])
        #expect(outcome(&ledger) == "add r3" && outcome(&ledger) == nil)
        ledger.end(Self.orders, isBegun: true, at: start)
        try look(&ledger, before, 10)
        ledger.desire([step(.transferLeader(to: Self.ids[1]), voters: [1, 2])])
        #expect(outcome(&ledger, after: 10) == nil)
        try look(&ledger, before, 31)
        #expect(outcome(&ledger, after: 31) == "lead r2")
        ledger.end(Self.orders, isBegun: false, at: start + .seconds(31))
        #expect(outcome(&ledger, after: 31) == nil)
        try look(&ledger, before, 32)
        #expect(outcome(&ledger, after: 32) == "lead r2")
    }

    /// The epoch survives a restart, and the coordinator learns it.
    @Test func aLowerEpochIsNeverCarriedOut() throws {
        var first = ledger()
        let members: [String: UInt64?] = ["r1": 0, "r2": 0]
        _ = try first.take(Self.look(members), view: Self.view(), clock: 100, at: start)
        first.desire([step(.addLearner(Self.ids[2]), epoch: 7, voters: [1, 2])])
        #expect(outcome(&first) == "add r3" && first.memory.epoch == 7)
        var second = ledger(memory: first.memory)
        _ = try second.take(Self.look(members), view: Self.view(), clock: 100, at: start)
        second.desire([step(.addLearner(Self.ids[2]), epoch: 6, voters: [1, 2])])
        #expect(outcome(&second) == "lower-epoch")
        let account = try second.take(Self.look(members), view: Self.view(), clock: 100, at: start)
        #expect(account.reports?.first?.group.epoch == 7)
    }
}
