import Muster
import MusterAPI
import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster
@testable import Sidecar

/// The answers that spare a client the list of all partitions.
@Suite(.realTime) struct SummaryTests {
    /// n1 and n2 share a zone. `orders/1` has lost n3, and `Scratch/0` has one replica.
    private var queries: AgentQueries {
        let ids = (1...3).map { (number: UInt64) in MemberID(high: 0, low: number) }
        func partition(_ name: String, _ nodes: [Int], missing: Int? = nil) -> PartitionView {
            PartitionView(
                id: PartitionID(name)!, replicationFactor: nodes.count,
                group: GroupConfiguration(index: 1, epoch: 1, voters: nodes.map { ids[$0] }, leader: ids[nodes[0]]),
                replicas: nodes.map {
                    .init(
                        member: ids[$0], isVoter: true, state: $0 == missing ? .missing : .inSync, bytes: 9,
                        totalBytes: 9)
                })
        }
        var view = ClusterView()
        view.members = zip(ids, [["a", "r1"], ["a", "r2"], ["b", "r3"]]).map { id, domain in
            MemberView(
                member: FakeSource.member(id, "n\(id.low)", .alive), stateAge: 0,
                attributes: NodeAttributes(domain: domain), replicas: 0, leaders: 0)
        }
        view.partitions = [
            partition("Scratch/0", [2]), partition("orders/0", [0, 1, 2]),
            partition("orders/1", [0, 1, 2], missing: 2),
        ]
        var plan = PlanView(emptyIn: 1)
        plan.moves = [PlanView.MoveState.done, .waiting, .catchingUp, .waiting].enumerated().map { index, state in
            let move = Move(
                partition: PartitionID(topic: "orders", index: index), class: .drain, add: [], remove: [],
                leaderBefore: nil, leaderAfter: nil, bytes: 0, reasons: [])
            return PlanView.MoveView(move: move, state: state, bytesDone: 0, bytesTotal: 0)
        }
        view.plan = plan
        return AgentQueries(source: FakeSource(view), cluster: "c", hasSeeds: false)
    }

    @Test func eachFailureDomainHasItsOutage() async {
        let outages = await queries.summary(search: "", limit: nil).outages
        let found = outages.map { "\($0.kind) \($0.name): \($0.offline.examples) \($0.stalled.examples)" }
        #expect(found.first == #"rack a: ["orders/1"] ["orders/0"]"#)
        #expect(found.contains(#"node n1: [] ["orders/1"]"#) && found.contains(#"rack a / r2: [] ["orders/1"]"#))
        #expect(found.contains(#"node n3: ["Scratch/0"] []"#) && found.count == 8)
    }

    @Test func topicsAreSearchedAndTheUnhealthyOnesComeFirst() async {
        let first = await queries.summary(search: "", limit: 1)
        #expect(
            first.topicCount == 2
                && first.topics.map { "\($0.name) \($0.partitions) \($0.unhealthy) \($0.bytes)" } == ["orders 2 1 18"])
        #expect(await queries.summary(search: "scRAT", limit: nil).topics.map(\.name) == ["Scratch"])
    }

    @Test func partitionsOfAMember() throws {
        #expect(try queries.partitions(topic: nil, member: "n1").map(\.name) == ["orders/0", "orders/1"])
        #expect(try queries.partitions(topic: nil, member: "n3", limit: 2).map(\.name) == ["orders/1", "Scratch/0"])
        #expect(try queries.partitions(topic: nil, limit: 0).isEmpty)
        #expect(throws: Problem.self) { try queries.partitions(topic: nil, member: "n9") }
    }

    @Test func aLimitedPlanBeginsWithTheRunningMoves() throws {
        #expect(try queries.plan(limit: 2).moves.map(\.index) == [2, 1])
        #expect(try queries.plan().moves.count == 4)
    }
}
