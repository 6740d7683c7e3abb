import ArgumentParser
import Placement
import PlacementFiles
import Testing

@testable import MusterCLI

@Suite struct PlacementTableTests {
    /// Two nodes lead all partitions, and all nodes hold the same number of replicas.
    private let cluster = ClusterFile(
        nodes: (0..<4).map { Node(id: "b\($0)") },
        partitions: (0..<8).map { index in
            Partition(
                id: PartitionID(topic: "t", index: index), replicationFactor: 2,
                replicas: index % 2 == 0 ? ["b0", "b2"] : ["b1", "b3"], bytes: 10)
        })

    /// The text after the numbers in the last line must be true for the plan.
    @Test func theSummarySaysOnlyWhatIsTrue() throws {
        func summary(_ policy: Policy = Policy(), _ selection: PlanSelection = PlanSelection()) throws -> String {
            PlacementTable.summary(try PlanResult(cluster, policy: policy, selection: selection))
        }
        let text = "0 replicas to copy, 4 leader changes, 1 wave"
        #expect(try summary() == text)
        #expect(try summary(Policy(solver: .exact)) == text + "; no plan needs fewer")
        #expect(
            try summary(Policy(balancesTopics: true)).hasSuffix(
                "; balancing only replica counts takes at least 0"))
        #expect(try summary(Policy(purposes: [.recover])) == "nothing to do for these goals")
        var lost = cluster
        lost.nodes[2].state = .dead
        let limited = try PlanResult(lost, selection: PlanSelection(maximumBytes: 1))
        #expect(PlacementTable.summary(limited).hasPrefix("nothing is within the limits: "))
    }

    @Test func aPlanByLoadIsRatedByLoad() throws {
        var cluster = cluster
        for index in cluster.partitions.indices { cluster.partitions[index].load = 100 }
        let result = try PlanChoice.parse(["--balance", "load"]).plan(for: cluster)
        let rows = PlacementTable.scores(result, isColoured: false).split(separator: "\n")
            .map { $0.split(separator: " ").joined(separator: " ") }
        #expect(rows.contains("most leader traffic on a node / its share 2.00 1.00"))
        #expect(rows.contains("most bytes on a node / its share 1.00 1.00"))
        #expect(PlacementTable.summary(result) == "0 replicas to copy, 4 leader changes, 1 wave")
    }

    @Test func partitionsOfOneSideAreDifferences() {
        let difference = AssignmentDifference(from: cluster.partitions, to: Array(cluster.partitions.dropLast()))
        #expect(
            DifferenceTable.render(difference, isColoured: false)
                == "only before: t/7\n1 difference, 0 replicas to copy")
    }
}
