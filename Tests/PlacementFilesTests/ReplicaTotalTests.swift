import Foundation
import Testing

@testable import PlacementFiles

/// Files in which every number is within its limit, and the sum is not.
@Suite struct ReplicaTotalTests {
    private func cluster(nodes: Int, partitions: Int, factor: Int) throws(ClusterFileError) -> ClusterFile {
        let nodes = (0..<nodes).map { #"{"id":"b\#($0)"}"# }.joined(separator: ",")
        let rows = (0..<partitions).map {
            #"{"topic":"t","partition":\#($0),"replicationFactor":\#(factor),"replicas":[]}"#
        }
        let text = #"{"nodes":[\#(nodes)],"partitions":[\#(rows.joined(separator: ","))]}"#
        return try ClusterFile(parsing: Data(text.utf8), file: "c.json")
    }

    @Test func replicasAreSummed() throws {
        #expect(try cluster(nodes: 3, partitions: 400, factor: 25_000).partitions.count == 400)
        let error = #expect(throws: ClusterFileError.self) { try cluster(nodes: 3, partitions: 401, factor: 25_000) }
        #expect(error?.message == "has 10025000 replicas in total, but the limit is 10000000")
    }

    @Test func pairsOfReplicasAreSummed() {
        let error = #expect(throws: ClusterFileError.self) { try cluster(nodes: 1_000, partitions: 101, factor: 1_000) }
        #expect(error?.message == "has 50449500 pairs of replicas of the same partition, but the limit is 50000000")
    }

    @Test func aChangedReplicationFactorIsSummed() throws {
        var file = try cluster(nodes: 3, partitions: 401, factor: 3)
        let error = #expect(throws: ClusterEventError.self) {
            try file.apply(.setReplicationFactor(topic: "t", 25_000))
        }
        #expect(error?.description == "the cluster would have 10025000 replicas in total, but the limit is 10000000")
    }

    @Test func aPlanIsCountedBeforeItIsDecoded() throws {
        let path = NSTemporaryDirectory() + "muster-plan-\(UUID().uuidString)"
        try Data(repeating: UInt8(ascii: "{"), count: 1_000_001).write(to: URL(filePath: path))
        defer { try? FileManager.default.removeItem(atPath: path) }
        let error = #expect(throws: ClusterFileError.self) { try ReassignmentFile(try InputFile(path)) }
        #expect(error?.message == "has 1000001 JSON objects, but the limit is 1000000; split the plan")
    }
}
