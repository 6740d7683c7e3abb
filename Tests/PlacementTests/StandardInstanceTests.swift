import Placement
import TestSupport
import Testing

@Suite("Standard instances: moves beside the lower bound")
struct StandardInstanceTests {
    private func check(_ cluster: Cluster, racks: Int) throws {
        let first = try cluster.plan()
        let placed = cluster.applying(first)
        #expect(first.replicaMoves == cluster.partitions.count * 3)
        #expect(first.after == Score(missing: 0, spreadExcess: 0, replicaSpread: 0, leaderSpread: 1, leaderless: 0))

        var events: [(String, Cluster)] = [("-1", placed.setting(.dead) { $0.id == "n1005" })]
        events.append(("drain", placed.setting(.draining) { $0.id == "n1005" }))
        events.append(("-rack", placed.setting(.dead) { $0.domain == ["r0"] }))
        for count in [1, racks] {
            var grown = placed
            grown.nodes += (0..<count).map { Node(id: "x\($0)", domain: ["r\($0)"]) }
            events.append(("+\(count)", grown))
        }
        for (event, cluster) in events {
            let plan = try cluster.plan()
            let note: Comment = "\(event)"
            #expect(plan.lowerBound > 0, note)
            #expect(plan.replicaMoves * 200 <= plan.lowerBound * 201, note)
            #expect(plan.after.missing == 0 && plan.after.spreadExcess == 0 && plan.after.leaderSpread <= 1, note)
            // If one rack has another size, its nodes have other counts. With equal racks they must not.
            if event == "-rack" || event == "+\(racks)" { #expect(plan.after.replicaSpread <= 1, note) }
        }
    }

    @Test("1,000 partitions on 12 nodes in 3 racks", .long)
    func small() throws {
        try check(.standard(partitions: 1000, nodes: 12, racks: 3, topics: 10), racks: 3)
    }

    @Test("10,000 partitions on 30 nodes in 3 racks", .long)
    func medium() throws {
        try check(.standard(partitions: 10_000, nodes: 30, racks: 3, topics: 50), racks: 3)
    }

    @Test("In which order followers are named makes no difference to what is copied", .long)
    func followers() throws {
        let cluster = Cluster.standard(partitions: 3000, nodes: 60, racks: 3, topics: 10)
        var placed = cluster.applying(try cluster.plan())
        placed.nodes.append(Node(id: "new", domain: ["r0"]))
        var swapped = placed
        for index in swapped.partitions.indices { swapped.partitions[index].replicas.swapAt(1, 2) }
        func copies(_ plan: Plan) -> [[String]] {
            plan.moves.filter { !$0.add.isEmpty }.map { ["\($0.partition)"] + $0.add + $0.remove }
        }
        let (plan, other) = try (placed.plan(), swapped.plan())
        #expect(plan.replicaMoves == 142 && copies(plan) == copies(other))
    }

    @Test("Of as many replicas the exact solver copies the small ones, at no other cost", .long)
    func data() throws {
        // Each node has a rack of its own, and there is one topic: the spread over racks and topics is more important
        // than sizes.
        var cluster = Cluster.standard(partitions: 300, nodes: 12, racks: 12, topics: 1)
        cluster = cluster.applying(try cluster.plan()).solved(by: .exact)
        cluster.nodes.append(Node(id: "new", domain: ["r12"]))
        var sized = cluster
        var random = SplitMix(seed: 1)
        for index in sized.partitions.indices { sized.partitions[index].bytes = 1 << UInt64(random.draw(10...30)) }
        let (plan, other) = try (sized.plan(), cluster.plan())
        let bytes = plan.moves.reduce(0) { $0 + UInt64($1.add.count) * $1.bytes }
        // The new node receives replicas of different partitions, so this is the least possible.
        let least = sized.partitions.map(\.bytes).sorted().prefix(plan.replicaMoves).reduce(0, +)
        #expect(bytes <= least * 2, "\(bytes) and \(least)")
        #expect(plan.replicaMoves == other.replicaMoves && plan.after == other.after && plan.isOptimal)
        #expect(plan.moves.count { $0.leaderBefore != $0.leaderAfter } == plan.fewestLeaderChanges)
    }

    /// How many replicas of each topic the nodes hold.
    private func countsByTopic(_ partitions: [Partition], on isCounted: (String) -> Bool = { _ in true }) -> [Int] {
        var counts: [String: Int] = [:]
        for partition in partitions {
            for node in partition.replicas where isCounted(node) {
                counts[partition.id.topic + node, default: 0] += 1
            }
        }
        return Array(counts.values)
    }

    @Test("A topic is spread over the nodes when it is placed")
    func topics() throws {
        let plan = try Cluster.standard(partitions: 1000, nodes: 12, racks: 3, topics: 10).plan()
        let counts = countsByTopic(plan.assignment)
        // 100 partitions × 3 replicas over 12 nodes: 25 each.
        #expect(counts.count == 120 && counts.allSatisfy { (24...26).contains($0) })
    }

    /// In large racks, only some of the nodes are compared for each replica.
    @Test("The same in large racks; and a new node gets its part of each topic", .long)
    func topicsInLargeRacks() throws {
        let cluster = Cluster.standard(partitions: 3000, nodes: 60, racks: 3, topics: 10)
        var placed = cluster.applying(try cluster.plan())
        // 300 partitions × 3 replicas over 60 nodes: 15 each.
        let counts = countsByTopic(placed.partitions)
        #expect(counts.count == 600 && counts.allSatisfy { (12...18).contains($0) }, "\(counts.sorted())")
        placed.nodes.append(Node(id: "new", domain: ["r0"]))
        let received = countsByTopic(try placed.plan().assignment) { $0 == "new" }
        #expect(received.count == 10 && received.allSatisfy { (12...18).contains($0) }, "\(received.sorted())")
    }
}
