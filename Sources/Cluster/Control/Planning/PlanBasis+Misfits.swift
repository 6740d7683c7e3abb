import Placement

/// The replicas that do not fit where the planner has put them, or would put them.
extension PlanBasis {
    /// Whether a node has room for a replica, and no rule excludes it.
    ///
    /// - Complexity: O(nodes + rules)
    func admits(_ name: String, _ partition: PartitionID, bytes: UInt64) -> Bool {
        // Before the first plan, nothing is known against it.
        guard let node = nodes.first(where: { $0.id == name }) else { return true }
        var rooms: Rooms = rooms
        guard node.weight > 0, node.capacity ?? .max >= bytes, rooms.take(bytes, on: [name]) == nil else {
            return false
        }
        return (constraints + refusedTargets).allSatisfy { rule in
            let isTopic: Bool =
                rule.topic.map { rule.isPattern ? $0.matches(partition.topic) : $0 == partition.topic } ?? true
            return !isTopic || rule.index ?? partition.index != partition.index || rule.demand.permits(node)
        }
    }

    func rulesAgainstExceededLimits(in plan: Plan) -> [PlacementRule] {
        let hasDisks: Bool = nodes.contains { rooms.hasDisks($0.id) }
        guard rooms.quotas != nil || hasDisks else { return [] }
        return rooms.misfits(among: plan.moves).compactMap { misfit in
            guard let node = misfit.node, misfit.limit != nil || rooms.hasDisks(node) else { return nil }
            return PlacementRule(misfit.move.partition, .exclude([.node(node)]))
        }
    }
}
