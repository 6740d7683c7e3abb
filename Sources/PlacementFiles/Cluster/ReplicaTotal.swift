import Placement

/// The limits of all partitions of a cluster together.
enum ReplicaTotal {
    /// The planner keeps a slot for each replica that a partition has or should have.
    static let mostReplicas: Int = 10_000_000
    /// It also compares the replicas of a partition with each other.
    static let mostPairs: Int = 50_000_000

    /// The sum that is above its limit; nil if none is.
    static func excess(of cluster: ClusterFile) -> String? {
        var (replicas, pairs) = (0, 0)
        for partition in cluster.partitions {
            replicas += max(partition.replicationFactor, partition.replicas.count)
            let placed = max(min(partition.replicationFactor, cluster.nodes.count), partition.replicas.count)
            pairs += placed * (placed - 1) / 2
        }
        if replicas > mostReplicas { return "\(replicas) replicas in total, but the limit is \(mostReplicas)" }
        return pairs > mostPairs
            ? "\(pairs) pairs of replicas of the same partition, but the limit is \(mostPairs)" : nil
    }
}
