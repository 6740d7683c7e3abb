import SWIM

extension ClusterView {
    /// How far the nodes of ``roll`` are. Their turn is done only while the cluster is no worse than before the roll.
    ///
    /// - Complexity: O(members + replicas)
    package var rollStage: RollView.Stage? {
        guard let roll, roll.stage == .done else { return roll?.stage }
        let faults = FaultCounts(self)
        guard !faults.isEmpty else { return .done }
        guard !faults.isWorse(than: roll.oldFaults) else { return .recovering }
        return roll.roll.nodes.allSatisfy(isInSync) ? .done : .recovering
    }

    private func isInSync(_ node: String) -> Bool {
        guard let own = members.first(where: { $0.member.name == node && $0.member.state == .alive }) else {
            return false
        }
        return !own.isBrokerAbsent
            && partitions.indices.allSatisfy { partitions[$0].standing[own.member.id] ?? .inSync == .inSync }
    }
}
