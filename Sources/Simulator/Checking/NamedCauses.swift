import Cluster
import Placement
import SWIM

/// What a node tells an operator about why groups are not whole. A cause excuses only the groups that it concerns.
struct NamedCauses {
    /// Whether something holds up the whole cluster.
    private var isAllHeld = false
    private var nodes: Set<String> = []
    private var partitions: Set<PartitionID> = []

    /// - Parameter isLasting: whether the groups have waited for minutes, so that a hold of some seconds explains nothing.
    init(_ view: ClusterView, isLasting: Bool) {
        for hold in view.coordination.holds {
            switch hold.subject {
            case .cluster: isAllHeld = isAllHeld || !isLasting || hold.code != .stabilizing
            case .node(let name): nodes.insert(name)
            case .partition(let partition): partitions.insert(partition)
            }
        }
        for fault in ClusterHealth(view).faults { nodes.formUnion(fault.nodeNames) }
        partitions.formUnion(view.plan?.refused.map(\.partition) ?? [])
        for move in view.plan?.moves ?? [] {
            let isUnderWay = !isLasting && move.state != .done && move.state != .waiting
            if isUnderWay || !move.state.isOver && move.wait != nil { partitions.insert(move.move.partition) }
        }
        // The warning about too few nodes.
        for partition in view.partitions where partition.brokerDemand ?? 0 > partition.replicationFactor {
            if partition.replicationFactor > 0 { partitions.insert(partition.id) }
        }
    }

    /// Whether a cause concerns a partition, or one of the nodes of its group.
    func explain(_ partition: PartitionID, on members: @autoclosure () -> [String]) -> Bool {
        isAllHeld || partitions.contains(partition) || members().contains(where: nodes.contains)
    }
}
