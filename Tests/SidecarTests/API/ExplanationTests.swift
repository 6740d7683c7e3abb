import MusterAPI
import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster
@testable import Sidecar

/// `partitions explain` says what the coordinator goes by.
@Suite(.realTime) struct ExplanationTests {
    private static func id(_ number: UInt64) -> MemberID { MemberID(high: 0, low: number) }

    /// Members n1 to n5, two in each rack, and orders/0 on some of them.
    private func view(on holders: [UInt64]) -> ClusterView {
        var view = ClusterView()
        view.members = (UInt64(1)...5).map { number in
            let id = ExplanationTests.id(number)
            let member = Member(
                id: id, name: "n\(number)", endpoint: Endpoint(ipv4: 0x7F00_0001, port: UInt16(number)),
                incarnation: Incarnation(bootEpoch: 1), state: .alive)
            return MemberView(
                member: member, stateAge: 0, attributes: NodeAttributes(domain: ["r\((number + 1) / 2)"]),
                replicas: holders.contains(number) ? 1 : 0, leaders: 0)
        }
        let voters = holders.map { ExplanationTests.id($0) }
        view.partitions = [
            PartitionView(
                id: PartitionID(topic: "orders", index: 0), replicationFactor: 3,
                group: GroupConfiguration(index: 1, epoch: 1, voters: voters, leader: voters[0]),
                replicas: voters.map { .init(member: $0, isVoter: true, state: .inSync, bytes: 1, totalBytes: 1) })
        ]
        view.coordination.coordinator = ExplanationTests.id(1)
        return view
    }

    /// - Parameter remarks: the nodes' states for the planner, and the reasons for these states. All other nodes are
    ///   up.
    private func explain(
        _ view: ClusterView, _ remarks: [String: (Placement.Node.State, PlannerNode.Remark?)] = [:]
    ) async throws -> ExplanationRecord {
        let nodes = view.members.map { member in
            let (state, remark) = remarks[member.member.name] ?? (.up, nil)
            return PlannerNode(
                member: member.member.id,
                node: Node(id: member.member.name, domain: member.attributes?.domain ?? [], state: state),
                remark: remark)
        }
        return try await AgentQueries(source: FakeSource(view, nodes: nodes), cluster: "c", hasSeeds: true)
            .explanation(topic: "orders", index: "0")
    }

    private func node(_ name: String, _ record: ExplanationRecord) throws -> ExplanationRecord.Node {
        try #require(record.nodes.first { $0.node == name })
    }

    /// A new replica may be in the same rack as the one that it replaces. A member that already has a replica gets no
    /// second one.
    @Test(arguments: [[1, 3, 5], [1, 4, 5, 3]] as [[UInt64]])
    func aMoveThatIsUnderWay(holders: [UInt64]) async throws {
        var view = view(on: holders)
        let move = Move(
            partition: PartitionID(topic: "orders", index: 0), class: .balance, add: ["n4"], remove: ["n3"],
            leaderBefore: "n1", leaderAfter: "n1", bytes: 1, reasons: [])
        view.plan = PlanView(
            epoch: 1, generation: 1, moves: [.init(move: move, state: .promoting, bytesDone: 1, bytesTotal: 1)],
            refused: [], lowerBound: 1)
        let record = try await explain(view)
        #expect(record.desired.sorted() == ["n1", "n4", "n5"])
        #expect(record.actual == holders.map { "n\($0)" })
        let (joiner, leaver) = (try node("n4", record), try node("n3", record))
        #expect(joiner.willHold && joiner.allowed && joiner.holds == holders.contains(4))
        #expect(leaver.holds && !leaver.willHold && !leaver.allowed && leaver.rules.first?.rule == "rack-cap")
        #expect(leaver.load.count == 1 && joiner.load.count == (holders.contains(4) ? 1 : 0))
    }

    @Test func whoCameAndWentTooOften() async throws {
        var view = view(on: [1, 3, 5])
        let hold = HoldView(rule: "flapping", text: "n2 came and went", remaining: .seconds(500), subject: .node("n2"))
        view.coordination.holds = [hold]
        let remark = PlannerNode.Remark(state: "up", reason: hold.reason, remaining: hold.remaining)
        let record = try await explain(view, ["n2": (.cordoned, remark)])
        let flapping = try node("n2", record)
        #expect(flapping.state == "up" && !flapping.allowed)
        #expect(flapping.rules.first == .init(rule: "flapping", decision: "no", text: "n2 came and went"))
        #expect(record.blockedBy.isEmpty, "this partition wants nothing of it")
        view.partitions[0].replicas.removeLast()
        #expect(try await explain(view, ["n2": (.cordoned, remark)]).blockedBy.map(\.rule) == ["flapping"])
    }

    /// A dead member that may return keeps its replicas as long as the coordinator says so.
    @Test func whoMayComeBack() async throws {
        let view = view(on: [1, 3, 5])
        let dead = try node("n5", try await explain(view, ["n5": (.dead, nil)]))
        #expect(dead.state == "dead" && !dead.allowed)
        let remark = PlannerNode.Remark(
            state: "dead", reason: Reason(rule: "recover-delay", text: "n5 may be back"), remaining: .seconds(60))
        for state in [Node.State.up, .cordoned] {
            let record = try await explain(view, ["n5": (state, remark)])
            let away = try node("n5", record)
            #expect(away.state == "dead" && away.allowed)
            #expect(away.rules.first == .init(rule: "recover-delay", decision: "keep", text: "n5 may be back"))
            #expect(record.delay?.seconds == 60)
        }
    }

    /// The view may be slightly newer than the plan's list of nodes.
    @Test func whoIsNotKnownYet() async throws {
        let view = view(on: [1, 3])
        let source = FakeSource(view)
        let record = try await AgentQueries(source: source, cluster: "c", hasSeeds: true)
            .explanation(topic: "orders", index: "0")
        #expect(record.nodes.map(\.state) == ["dead", "dead"])
    }
}
