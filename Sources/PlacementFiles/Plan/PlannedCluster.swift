import Placement

/// A cluster as the planner gets it, and the way back from the planner's names.
///
/// The planner knows nodes, and no disks. So a replica on a failed disk lies on a dead node that stands for this disk,
/// and data that belongs to no known partition makes a node's capacity smaller.
struct PlannedCluster {
    private(set) var cluster: ClusterFile
    /// The nodes by the ids that stand for their failed disks.
    private var owners: [String: String] = [:]

    /// - Parameter selection: a node that it freezes keeps even its lost replicas.
    init(_ real: ClusterFile, _ selection: PlanSelection) {
        cluster = real
        for (index, node) in real.nodes.enumerated() {
            if let capacity = node.capacity, let other = real.otherBytes[node.id] {
                cluster.nodes[index].capacity = capacity - min(capacity, other)
            }
            guard real.failedDisks[node.id] != nil, node.state != .dead, !selection.isFrozen(node) else { continue }
            // With fewer replicas than the others it would get new ones, on the disks that are left.
            if node.state == .up { cluster.nodes[index].state = .cordoned }
            owners[Self.disk(of: node.id)] = node.id
            cluster.nodes.append(Node(id: Self.disk(of: node.id), domain: node.domain, state: .dead))
        }
        guard !owners.isEmpty else { return }
        for (index, partition) in real.partitions.enumerated() {
            guard let lost = real.lostReplicas[partition.id]?.filter({ owners[Self.disk(of: $0)] != nil }) else {
                continue
            }
            let renamed = { (node: String) in lost.contains(node) ? Self.disk(of: node) : node }
            cluster.partitions[index].replicas = partition.replicas.map(renamed)
            cluster.conditions[partition.id]?.inSync = real.conditions[partition.id]?.inSync?.map(renamed)
        }
    }

    /// The planner's reasons then read "3's disk is dead".
    private static func disk(of node: String) -> String { "\(node)'s disk" }

    private func real(_ node: String) -> String { owners[node] ?? node }

    func real(_ moves: [Move]) -> [Move] {
        guard !owners.isEmpty else { return moves }
        return moves.map { move in
            var move = move
            move.remove = move.remove.map(real)
            (move.leaderBefore, move.leaderAfter) = (move.leaderBefore.map(real), move.leaderAfter.map(real))
            return move
        }
    }

    func real(_ partitions: [Partition]) -> [Partition] {
        guard !owners.isEmpty else { return partitions }
        return partitions.map { partition in
            var partition = partition
            partition.replicas = partition.replicas.map(real)
            return partition
        }
    }
}
