import Placement
import SWIM

/// The planner's input if the load is evened out.
extension PlanBasis {
    /// The nodes with their rooms, and the partitions without trifling loads: such sizes count as equal, and such
    /// traffic as unknown.
    ///
    /// - Complexity: O(replicas)
    var weighed: (nodes: [Node], partitions: [Partition]) {
        var (bytes, traffic, replicas): (UInt64, UInt64, UInt64) = (0, 0, 0)
        for partition in partitions {
            let count = UInt64(partition.replicas.count)
            bytes = min(bytes + count * partition.bytes, 1 << 62)
            traffic = min(traffic + count * (partition.load ?? 0), 1 << 62)
            replicas += count
        }
        let count = UInt64(nodes.count { $0.state == .up })
        var weighed = partitions
        for index in weighed.indices {
            if bytes < count * LoadTrigger.triflingBytes { weighed[index].bytes = max(1, bytes / max(1, replicas)) }
            weighed[index].load = traffic < count * LoadTrigger.triflingTraffic ? nil : weighed[index].load ?? 0
        }
        return (rooms.limiting(nodes, holding: weighed), weighed)
    }

    var hasFullDisk: Bool { nodes.contains(where: isFull) }

    /// What the load calls for now, apart from full disks.
    var need: LoadTrigger.Need {
        let (nodes, partitions) = weighed
        let balance = LoadBalance(nodes: nodes, partitions: partitions, rules: constraints)
        // Without figures of the traffic, each leader counts the same.
        let areLeadersUneven = partitions.first?.load == nil && balance.leaders > LoadTrigger.threshold
        return max(LoadTrigger.need(of: balance), areLeadersUneven ? .leaders : .none)
    }

    /// The same input, in which each full node has to give up a tenth of its bytes, and nothing else is balanced.
    /// Brokers do not say by how much a disk is too full, so this is repeated until it has room.
    var relievingFullDisks: PlanBasis {
        var basis = self
        basis.unbalancedTopics = ["*"]
        for index in nodes.indices where isFull(nodes[index]) {
            let held = partitions.reduce(0) {
                min($0 + ($1.replicas.contains(nodes[index].id) ? $1.bytes : 0), 1 << 62)
            }
            (basis.nodes[index].state, basis.nodes[index].capacity) = (.up, held - held / 10)
        }
        return basis
    }

    private func isFull(_ node: Node) -> Bool { node.state == .cordoned && rooms.isFull(node.id) }
}

extension Coordinator {
    /// Whether a disk is full, and a replica can leave it.
    func canRelieve(_ basis: PlanBasis) -> Bool {
        guard basis.hasFullDisk else { return false }
        let moves = (try? plan(basis.relievingFullDisks))?.moves ?? []
        return moves.contains { $0.cause == .capacity && isAdoptable($0) }
    }

    /// How often the load is checked: twice a minute, and less often if that takes long.
    var loadInterval: Nanoseconds {
        max(
            min(.seconds(30), configuration.balanceAfter / 2), .milliseconds(UInt64(basis.partitions.count)),
            .seconds(1))
    }
}
