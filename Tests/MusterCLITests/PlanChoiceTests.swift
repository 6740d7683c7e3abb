import ArgumentParser
import Placement
import PlacementFiles
import Testing

@testable import MusterCLI

@Suite struct PlanChoiceTests {
    private func choice(_ line: String) throws -> PlanChoice {
        try PlanChoice.parse(line.split(separator: " ").map(String.init))
    }

    @Test func theOptionsSelectTheLoadAndItsTolerance() throws {
        #expect(try choice("").policy.loadTolerance == nil)
        #expect(try choice("--balance counts").policy.loadTolerance == nil)
        #expect(try choice("--balance load").policy.loadTolerance == 50)
        #expect(try choice("--balance-load 2.5").policy.loadTolerance == 25)
        #expect(try choice("--balance load --balance-load 20 --goal leaders").policy.loadTolerance == 200)
    }

    @Test(arguments: ["--balance counts --balance-load 5", "--balance load --balance-topics", "--balance bytes"])
    func contradictionsAreRejected(line: String) {
        #expect(throws: (any Error).self) { try choice(line) }
    }

    @Test func aPlanByLoadNeedsSizesOrTraffic() throws {
        let partition = Partition(id: PartitionID(topic: "t", index: 0), replicationFactor: 1, replicas: ["a"])
        var cluster = ClusterFile(nodes: [Node(id: "a")], partitions: [partition])
        #expect(throws: CommandFailure.self) { try choice("--balance load").plan(for: cluster) }
        cluster.partitions[0].load = 1
        #expect(try choice("--balance load").plan(for: cluster).moves.isEmpty)
    }
}
