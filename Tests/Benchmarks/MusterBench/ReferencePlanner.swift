import Foundation
import LocalCluster
import Placement
import PlacementFiles

/// Another planner, to compare with. Its shell command gets the path of a cluster file as its last word. It prints
/// `{"assignment": {"TOPIC/INDEX": ["NODE", …]}}`, like `muster plan --output json`.
struct ReferencePlanner {
    private struct Answer: Decodable {
        var assignment: [String: [String]]
    }

    let command: String

    /// The cluster after its plan, and the bytes that the plan copies.
    func plan(_ cluster: SkewedCluster) throws -> (cluster: SkewedCluster, bytesMoved: UInt64) {
        let directory = try LocalDirectory(prefix: "muster-reference")
        let file = "\(directory.path)/cluster.json"
        try Data(ClusterFile(nodes: cluster.nodes, partitions: cluster.partitions).json.utf8)
            .write(to: URL(fileURLWithPath: file))
        let run = try OtherProgram(["sh", "-c", "\(command) \"$1\"", "sh", file], in: directory)
        guard run.status == 0 else { throw LocalClusterError("the reference has failed: \(run.complaint)") }
        let assignment = try JSONDecoder().decode(Answer.self, from: run.output).assignment
        var (planned, bytes) = (cluster, UInt64(0))
        for (index, partition) in cluster.partitions.enumerated() {
            guard let replicas = assignment[partition.id.description] else {
                throw LocalClusterError("the reference's plan lacks \(partition.id)")
            }
            planned.partitions[index].replicas = replicas
            bytes += partition.bytes * UInt64(replicas.count { !partition.replicas.contains($0) })
        }
        return (planned, bytes)
    }
}
