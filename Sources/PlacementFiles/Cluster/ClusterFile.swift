package import Foundation
package import Placement

/// The nodes of a cluster and their partitions: what `muster plan` reads.
///
/// ```json
/// {"nodes":[{"id":"b1","domain":["eu","eu-a","r1"],"weight":1.0,"state":"up"}],
///  "partitions":[{"topic":"orders","partition":0,"replicationFactor":3,"replicas":["b1","b2","b3"],"bytes":1073741824}]}
/// ```
/// The first replica leads. `domain`, `weight`, `state`, `capacity`, `bytes`, `load` and `constraints` are optional.
/// So are `disk`, `broker`, `quorum`, `minInSync`, `leaders`, `outOfSync` and `leftOut`, which are for rehearsals.
/// Ids may be integers. An unknown key is an error, because a misspelt `wieght` would lead to a wrong plan.
package struct ClusterFile: Hashable, Sendable {
    /// A node's disk, in bytes.
    package struct Disk: Hashable, Sendable {
        package var size: UInt64
        /// At most ``size``.
        package var free: UInt64
        /// The free space at which the broker's own limit strikes.
        package var reserve: UInt64

        package init(size: UInt64, free: UInt64, reserve: UInt64) {
            (self.size, self.free, self.reserve) = (size, min(size, free), reserve)
        }
    }

    /// Larger files are rejected before they are read.
    package static let sizeLimit = 1 << 30
    /// The most levels of failure domains.
    package static let domainLimit = 16
    /// The most bytes in a name.
    package static let nameLimit = 1_000
    /// The most nodes.
    package static let nodeLimit = 100_000

    package var nodes: [Node]
    package var partitions: [Partition]
    /// The rules from all `constraints` of the file.
    package var rules: [PlacementRule]
    /// What a plan cannot repair, and its readers should know.
    package var warnings: [Reason] = []
    /// What else is known of some partitions.
    package var conditions: [PartitionID: PartitionCondition] = [:]
    /// Whether the file was in one of Kafka's formats.
    package var isKafkas = false
    /// By node: the bytes that it holds beside its replicas of ``partitions``.
    package var otherBytes: [String: UInt64] = [:]
    /// By node: the paths of its failed disks.
    package var failedDisks: [String: [String]] = [:]
    /// The nodes whose replica of a partition lies on a failed disk.
    package var lostReplicas: [PartitionID: [String]] = [:]
    /// By topic: how many replicas must be in sync for writes.
    package var leastInSync: [String: Int] = [:]
    /// The broker that leads a partition, if it is not the preferred leader.
    package var substitutes: [PartitionID: String] = [:]
    /// The kind of broker, as `driver.kind` names it; nil if the file does not say.
    package var broker: String?
    /// The members of the broker's own quorum. They need not be among the nodes.
    package var quorum: [String] = []
    /// By node.
    package var disks: [String: Disk] = [:]
    /// By partition: the nodes whose replicas are not in sync, in Muster's JSON. Kafka's text has ``conditions`` instead.
    package var outOfSync: [PartitionID: [String]] = [:]
    /// What its source knew of the cluster and the file does not describe, as noun phrases.
    package var omissions: [String] = []

    package init(nodes: [Node], partitions: [Partition], rules: [PlacementRule] = []) {
        self.nodes = nodes
        self.partitions = partitions
        self.rules = rules
    }

    /// Reads a cluster.
    ///
    /// - Parameters:
    ///   - data: the JSON text.
    ///   - file: its name, for errors.
    /// - Throws: `ClusterFileError` about the first error.
    /// - Complexity: O(size).
    package init(parsing data: Data, file: String) throws(ClusterFileError) {
        let document: ClusterDocument = try JSONText.decode(data, file: file)
        let rules = document.rules
        self.init(
            nodes: document.nodes.map(\.node), partitions: document.partitions.map(\.partition),
            rules: rules.flatMap(\.rules))
        (broker, quorum) = (document.broker, document.quorum)
        (leastInSync, substitutes) = (document.leastInSync, document.leaders)
        outOfSync = document.outOfSync
        omissions = document.omissions
        for node in document.nodes { disks[node.node.id] = node.disk }
        do throws(ClusterFileError) {
            try ClusterCheck.check(self, file: file)
            try ConstraintCheck.check(rules, of: self, file: file)
        } catch {
            throw error.withLine(in: data)
        }
    }
}
