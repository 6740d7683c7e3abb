import Placement
import SWIM
import Testing

@testable import Cluster

/// Which nodes may hold a topic, according to its declaration.
@Suite struct TopicConstraintTests {
    private func bench(_ constraints: [PlacementRule.Demand]) -> Workbench {
        var bench = Workbench {
            $0.topics = [TopicDeclaration(name: "t", partitions: 1, replicationFactor: 3, constraints: constraints)]
        }
        bench.setGroup(0, voters: [1, 2, 3])
        return bench
    }

    @Test func aReplicaLeavesWhereItMustNotBe() throws {
        var bench = bench([.within([.domain(["dc", "r1"]), .domain(["dc", "r2"])]), .exclude([.node("n4")])])
        bench.plan()
        let move = try #require(bench.move(0)?.move)
        #expect(move.remove == ["n3"] && ["n5", "n7", "n8"].contains(move.add.first))
        #expect(move.class == .drain && !move.reasons.isEmpty)
    }

    /// Topics that applications create are not declared. Constraints apply to them by their names.
    @Test(arguments: ["mail", "t*", "*"])
    func aPatternIsForAllTopicsThatFit(pattern: String) {
        let demands: [PlacementRule.Demand] = [.exclude([.node("n3")]), .excludeLeader([.node("n1")])]
        var bench = Workbench {
            $0.topics = [
                TopicDeclaration(name: "t", partitions: 1, replicationFactor: 3),
                TopicDeclaration(name: pattern, partitions: 0, replicationFactor: 1, constraints: demands),
            ]
        }
        bench.setGroup(0, voters: [1, 2, 3])
        bench.plan()
        let fits = pattern != "mail"
        #expect(bench.move(0)?.move.remove == (fits ? ["n3"] : nil))
        #expect(bench.coordinator.situation.leaderExclusions["t"].isEmpty == !fits)
    }

    /// A node that has just started has not published its failure domains yet. That is no reason to take its replicas
    /// away.
    @Test func whoHasNotSaidWhereItIsKeepsWhatItHas() {
        var bench = bench([.within([.domain(["dc"])])])
        bench.describe("n3") { $0.attributes = nil }
        bench.plan()
        #expect(bench.coordinator.hasPlanned && bench.goals.isEmpty)
    }

    /// A successor gets only the replicas that it may hold. The others go to other nodes.
    @Test(arguments: [false, true])
    func aSuccessorTakesOverOnlyWhatItMayHold(isPermitted: Bool) throws {
        var bench = bench([.within((1...6).map { .node("n\($0)") } + (isPermitted ? [.node("n9")] : []))])
        bench.direct(.replace(node: "n3", successor: "n9"))
        bench.plan()
        let move = try #require(bench.move(0)?.move)
        #expect(move.remove == ["n3"] && move.add.count == 1)
        #expect((move.add == ["n9"]) == isPermitted)
    }

    /// A leader dies. A node that must not lead does so only if no other node can. If it leads nevertheless, it hands
    /// the lead over, even while it is uncertain whether the dead node is lost.
    @Test(arguments: [1, 9] as [UInt64])
    func whoMustNotLeadIsPassedOver(dead: UInt64) throws {
        var bench = bench([.excludeLeader([.node("n2")])])
        bench.setStates([1: .dead])
        bench.coordinator.replaceLeaders(in: bench.state.partitions, areMovesAhead: false)
        #expect(bench.coordinator.leaderSteps.map(\.action) == [.transferLeader(to: .fixture(3))])

        bench.setStates([dead: .dead])
        bench.setGroup(0, voters: [1, 2, 3], leader: 2, configuration: 2)
        bench.plan()
        let move = try #require(bench.move(0))
        #expect(move.change.leader == .fixture(3) || dead == 9 && move.change.leader == .fixture(1))
        #expect(move.move.leaderAfter == move.change.leader.map { bench.coordinator.situation.roster.name(of: $0) })
        #expect(move.receivers.isEmpty && !move.move.isBalance)
    }

    /// No node that may lead is able to, so the lead stays where it is.
    @Test func whoMustNotLeadKeepsTheLeadIfNobodyElseCanHaveIt() {
        var bench = bench([.excludeLeader([.node("n2"), .node("n3")])])
        bench.setStates([1: .dead])
        bench.setGroup(0, voters: [1, 2, 3], leader: 2, configuration: 2)
        bench.plan()
        #expect(bench.coordinator.hasPlanned && bench.move(0) == nil)
    }
}
