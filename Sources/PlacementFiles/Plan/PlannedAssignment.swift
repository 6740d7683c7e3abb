package import Foundation
import InputDiagnostics
import MusterText
package import Placement

/// The assignment after a plan, read from the plan's JSON (`PlanDocument`).
package struct PlannedAssignment: Hashable, Sendable {
    /// The partitions, ordered by name. The replication factor of each is its planned number of replicas.
    package var partitions: [Partition]

    /// Whether a text is a plan rather than a cluster.
    package static func isPlan(_ data: Data) -> Bool {
        let keys = JSONKeys(data).outermost ?? []
        return keys.isSuperset(of: ["assignment", "objective"]) && !keys.contains("nodes")
    }

    /// Reads a plan.
    ///
    /// - Parameters:
    ///   - data: the JSON text.
    ///   - file: its name, for errors.
    /// - Throws: `ClusterFileError` about the first error.
    package init(parsing data: Data, file: String) throws(ClusterFileError) {
        let document: Document = try JSONText.decode(data, file: file)
        guard document.format == 1 else {
            throw ClusterFileError(file: file, place: "format", message: "\(document.format) is not a known format")
        }
        partitions = []
        for name in document.assignment.keys.sorted() {
            guard let id = PartitionID(name) else {
                throw ClusterFileError(
                    file: file, place: "assignment", message: "'\(name)' is not the name of a partition")
            }
            let replicas = document.assignment[name] ?? []
            if let name = ([name] + replicas).first(where: { !$0.isPrintable }) {
                throw ClusterFileError(file: file, place: "assignment", message: ClusterCheck.control(name))
            }
            partitions.append(Partition(id: id, replicationFactor: max(1, replicas.count), replicas: replicas))
        }
        partitions.sort { $0.id < $1.id }
    }

    private struct Document: Decodable {
        var format: Int
        var assignment: [String: [String]]
    }
}
