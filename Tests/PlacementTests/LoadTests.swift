import Placement
import TestSupport
import Testing

@Suite("Plans by load")
struct LoadTests {
    /// A cluster with even counts, and skewed sizes and traffic.
    private func skewed(seed: UInt64, nodes: Int = 6, racks: Int = 3) throws -> Cluster {
        var cluster = Cluster.standard(partitions: 300, nodes: nodes, racks: racks, topics: 30)
        cluster = cluster.applying(try cluster.plan())
        var random = SplitMix(seed: seed)
        cluster.skew(&random)
        cluster.policy.loadTolerance = 50
        return cluster
    }

    /// Nodes without failure domains, and partitions of different topics with one replica each.
    private func single(_ sizes: [[UInt64]]) -> Cluster {
        let held = sizes.indices.flatMap { node in sizes[node].map { (node: "n\(node)", bytes: $0) } }
        return Cluster(
            nodes: sizes.indices.map { Node(id: "n\($0)") },
            partitions: held.indices.map {
                Partition(
                    id: PartitionID(topic: "t\($0)", index: 0), replicationFactor: 1, replicas: [held[$0].node],
                    bytes: held[$0].bytes)
            }, policy: Policy(loadTolerance: 50))
    }

    @Test(.long, arguments: UInt64(0)..<12) func allLoadsEndWithinTheToleranceAndCountsWithinATenth(seed: UInt64) throws
    {
        var cluster = try skewed(seed: seed, nodes: seed % 2 == 0 ? 6 : 7, racks: seed % 2 == 0 ? 3 : 7)
        if seed % 3 == 0 { for index in 0..<3 { cluster.nodes[index].weight = 1500 } }
        #expect(Portions(cluster).largest > 1060)
        let plan = try cluster.plan()
        let after = Portions(cluster.applying(plan))
        #expect(after.largest <= 1052 && after.bytes.min() ?? 0 >= 950, "\(after)")
        #expect((after.replicas + after.leaders).allSatisfy { $0 <= 1100 }, "\(after)")
        #expect(plan.after.spreadExcess == 0 && plan.moves.allSatisfy { $0.cause == .balance })
        #expect(try cluster.applying(plan).plan().isEmpty)
    }

    @Test(arguments: UInt64(0)..<4) func aNewNodeGetsItsBytesAndLittleElseMoves(seed: UInt64) throws {
        var cluster = try skewed(seed: seed, nodes: 12, racks: 12)
        cluster = cluster.applying(try cluster.plan())
        cluster.nodes.append(Node(id: "new", domain: ["new"]))
        let plan = try cluster.plan()
        #expect(Portions(cluster.applying(plan)).bytes[12] >= 950)
        #expect(plan.bytesMoved * 13 <= cluster.partitions.reduce(0) { $0 + $1.bytes * 3 } * 11 / 10)
        cluster.policy.refinements = []
        #expect(try cluster.plan().bytesMoved < plan.bytesMoved)
    }

    @Test(arguments: [Node.State.dead, .draining]) func replicasThatHaveToMoveArePlacedByLoad(state: Node.State) throws
    {
        var cluster = try skewed(seed: 1, nodes: 8, racks: 8)
        cluster = cluster.applying(try cluster.plan()).setting(state) { $0.id == "n1003" }
        cluster.policy.purposes = [.recover, .spread, .drain]
        let plan = try cluster.plan()
        #expect(plan.moves.allSatisfy { $0.remove == ["n1003"] && $0.add.count == 1 })
        let after = Portions(cluster.applying(plan))
        #expect((after.bytes + after.traffic).allSatisfy { $0 <= 1050 }, "\(after)")
        cluster.policy.loadTolerance = nil
        #expect(Portions(cluster.applying(try cluster.plan())).bytes.contains { $0 > 1050 })
    }

    /// The node with room often shares a rack with the one that leads too much, and so no partition.
    @Test(.long, arguments: UInt64(0)..<12) func leaderTrafficCausesNoCopy(seed: UInt64) throws {
        var cluster = try skewed(seed: seed)
        cluster = cluster.applying(try cluster.plan())
        for index in cluster.partitions.indices { cluster.partitions[index].replicas.sort() }
        let plan = try cluster.plan()
        #expect(plan.replicaMoves == 0 && Portions(cluster.applying(plan)).largest <= 1052)
        #expect(plan.moves.allSatisfy { $0.class == .leader } && plan.moves[0].reasons[0].rule.hasPrefix("leader-"))
    }

    @Test(.long, arguments: UInt64(0)..<3) func aRollingRestartCopiesNothingAndLeadersReturn(seed: UInt64) throws {
        var cluster = try skewed(seed: seed, nodes: 12)
        cluster = cluster.applying(try cluster.plan())
        for node in cluster.nodes.indices {
            for state in [Node.State.maintenance, .up] {
                cluster.nodes[node].state = state
                let plan = try cluster.plan()
                #expect(plan.replicaMoves == 0)
                cluster = cluster.applying(plan)
                if state == .up {
                    // Nine tenths of its 25 leaders, rounded down, unless fewer bring its share of the traffic.
                    let portions = Portions(cluster)
                    #expect(portions.leaders[node] >= 880 || portions.leaderTraffic[node] >= 1000)
                } else {
                    #expect(cluster.partitions.allSatisfy { $0.replicas[0] != cluster.nodes[node].id })
                }
            }
        }
    }

    @Test func theCheapestStepIsTakenAndItsReasonHasTheFigures() throws {
        let plan = try single([[60, 33, 20] + [UInt64](repeating: 1, count: 7), [UInt64](repeating: 8, count: 10)])
            .plan()
        #expect(plan.moves.map(\.bytes) == [20] && plan.warnings.isEmpty)
        let reasons = [
            Reason(rule: "over-load", text: "n0 has 120 % of its share of the bytes"),
            Reason(rule: "load-fits", text: "n1 has 80 % of its share of the bytes, 100 % of the replicas"),
        ]
        #expect(plan.moves.first?.reasons.starts(with: reasons) == true, "\(plan.moves)")
    }

    @Test(
        arguments: [[[4, 8, 5], [6, 12, 12], [10, 3, 1]], [[4, 9, 2], [4, 10, 10], [2, 7, 7]]] as [[[UInt64]]])
    func aNodeMakesRoomByPassingOnALargeReplica(sizes: [[UInt64]]) throws {
        var cluster = single(sizes.map { $0.map { $0 * 1_000 } })
        cluster = cluster.applying(try cluster.plan())
        #expect(Portions(cluster).bytes.allSatisfy { $0 <= 1050 })
        #expect(try cluster.plan().isEmpty)
    }

    /// Either large replica alone would make the other node fuller than the first one is.
    @Test func aLargeReplicaMovesIfSmallOnesCanMakeRoom() throws {
        let cluster = single([[600, 600], [UInt64](repeating: 100, count: 8)])
        let after = Portions(cluster.applying(try cluster.plan()))
        #expect(after.bytes == [1000, 1000] && after.replicas == [1000, 1000])
    }

    /// Without either large replica the first node would lack more than it has too much now.
    @Test func aLargeReplicaMovesIfSmallOnesCanTakeItsPlace() throws {
        let others = Array(repeating: [UInt64](repeating: 49, count: 20), count: 9)
        var cluster = single([[650, 450] + [UInt64](repeating: 0, count: 10)] + others)
        cluster = cluster.applying(try cluster.plan())
        #expect(Portions(cluster).bytes.allSatisfy { (900...1050).contains($0) }, "\(Portions(cluster))")
        #expect(try cluster.plan().isEmpty)
    }

    @Test func aPartitionThatIsTooLargeIsNamedAndSetsTheFloor() throws {
        let cluster = single([[200], [50], [50]])
        let plan = try cluster.plan()
        let text = "t0/0 alone has 200 % of a node's share of the bytes, so no plan can balance it"
        #expect(plan.isEmpty && plan.warnings == [Reason(rule: "partition-too-large", text: text)])
        let balance = LoadBalance(nodes: cluster.nodes, partitions: cluster.partitions)
        #expect(LoadBalance.Kind.allCases.map(balance.floor) == [2000, 1000, 1000])
    }

    @Test func aSmallDiskGetsASmallShareAndKeepsItsReserve() throws {
        var cluster = try skewed(seed: 3, nodes: 7, racks: 7)
        let capacity = cluster.partitions.reduce(0) { $0 + $1.bytes * 3 } / 20
        cluster.nodes.append(Node(id: "small", domain: ["small"], capacity: capacity))
        cluster.policy.balanceReserve = 200
        let after = cluster.applying(try cluster.plan())
        let held = after.partitions.reduce(0) { $0 + ($1.replicas.contains("small") ? $1.bytes : 0) }
        #expect((capacity * 7 / 10...capacity * 8 / 10).contains(held))
        #expect(LoadBalance(nodes: after.nodes, partitions: after.partitions).bytes <= 1052)
    }

    @Test(arguments: [nil, UInt32(50)]) func aFullDiskIsRelievedEvenOfTopicsThatAreLeftOut(tolerance: UInt32?) throws {
        var cluster = single([[40, 40, 40], [10], [10]])
        cluster.policy = Policy(loadTolerance: tolerance)
        cluster.policy.unbalancedTopics = ["*"]
        #expect(try cluster.plan().isEmpty)
        cluster.nodes[0].capacity = 100
        #expect(try cluster.plan().moves.map(\.cause) == [.capacity])
    }

    @Test func leadersSpreadWithinEachTopic() throws {
        var cluster = single([[], [], []])
        // All nodes hold everything, and each leads all of one topic.
        for node in 0..<3 {
            cluster.partitions += (0..<12).map {
                Partition(
                    id: PartitionID(topic: "t\(node)", index: $0), replicationFactor: 3,
                    replicas: (0..<3).map { "n\((node + $0) % 3)" }, bytes: 100)
            }
        }
        cluster.policy.loadTolerance = 200
        let plan = try cluster.plan()
        #expect(plan.replicaMoves == 0 && plan.moves.contains { $0.reasons[0].rule == "topic-gathered" })
        for node in 0..<3 {
            #expect(plan.assignment.count { $0.id.topic == "t\(node)" && $0.replicas[0] == "n\(node)" } <= 7)
        }
        #expect(try cluster.applying(plan).plan().isEmpty)
    }

    @Test func smallAndLargeTopicsAreSpreadWithinTheTolerance() throws {
        var cluster = single([[], [], [], []])
        // Each node has all of one small topic, and all of one large one.
        for (node, bytes) in (0..<4).flatMap({ [($0, UInt64(1)), ($0, 1000)] }) {
            cluster.partitions += (0..<12).map {
                Partition(
                    id: PartitionID(topic: "t\(node)-\(bytes)", index: $0), replicationFactor: 1,
                    replicas: ["n\(node)"], bytes: bytes)
            }
        }
        let plan = try cluster.plan()
        #expect(plan.moves.contains { $0.reasons[0].rule == "topic-gathered" })
        let counts = Dictionary(grouping: plan.assignment) { [$0.id.topic] + $0.replicas }.values.map(\.count)
        #expect(counts.count == 32 && counts.allSatisfy { $0 <= 5 }, "\(counts)")
        #expect(Portions(cluster.applying(plan)).bytes.allSatisfy { (950...1050).contains($0) })
        cluster.policy.refinements = .lifting
        #expect(try cluster.plan().isEmpty)
    }

    @Test func theFinerTargetsCanWaitForAnUnevenLoad() throws {
        func moves(_ counts: [Int], waits: Bool) throws -> Int {
            var cluster = single(counts.map { Array(repeating: 10, count: $0) })
            if waits { cluster.policy.refinements.insert(.onlyIfUneven) }
            return try cluster.plan().moves.count
        }
        #expect(try moves([52, 52, 46], waits: false) == 2)
        #expect(try moves([52, 52, 46], waits: true) == 0)
        #expect(try moves([53, 52, 45], waits: true) == 3)
    }

    @Test(arguments: UInt64(0)..<4) func theBalanceIsTheLargestPortion(seed: UInt64) throws {
        var cluster = try skewed(seed: seed, nodes: 9, racks: 9)
        cluster.nodes[0].weight = 1500
        let (balance, portions) = (LoadBalance(nodes: cluster.nodes, partitions: cluster.partitions), Portions(cluster))
        let measured = [balance.bytes, balance.traffic, balance.leaderTraffic, balance.replicas, balance.leaders]
        let summed = [portions.bytes, portions.traffic, portions.leaderTraffic, portions.replicas, portions.leaders]
        #expect(zip(measured, summed).allSatisfy { abs($0 - ($1.max() ?? 0)) <= 1 }, "\(measured)")
    }

    /// A rack of one node holds everything, and a node that may not lead leads nothing. No plan changes either.
    @Test func sharesAllowForRacksAndRules() throws {
        var cluster = try skewed(seed: 5, nodes: 5)
        cluster.policy.rules = [PlacementRule(.excludeLeader([.node("n1000")]))]
        let after = cluster.applying(try cluster.plan())
        let balance = LoadBalance(nodes: after.nodes, partitions: after.partitions, rules: after.policy.rules)
        #expect(LoadBalance.Kind.allCases.allSatisfy { balance[$0] <= 1052 }, "\(balance)")
        #expect(Portions(after).bytes[2] > 1600 && Portions(after).leaders[0] == 0)
    }

    @Test func nothingAtAllIsEven() {
        for partitions in [[], single([[0], [0]]).partitions] {
            let balance = LoadBalance(nodes: single([[], []]).nodes, partitions: partitions)
            #expect(LoadBalance.Kind.allCases.allSatisfy { balance[$0] == 1000 && balance.floor(of: $0) == 1000 })
        }
    }
}
