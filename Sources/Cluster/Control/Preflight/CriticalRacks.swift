package import Placement
import SWIM

/// The partitions whose writes would stop with the loss of a single rack.
struct CriticalRacks {
    private var partitions: [PartitionID] = []
    private var racks: [[String]] = []

    mutating func add(_ partition: PartitionID, in rack: [String]) {
        partitions.append(partition)
        if !racks.contains(rack) { racks.append(rack) }
    }

    /// Nil if there are none.
    var text: String? {
        guard !partitions.isEmpty else { return nil }
        let names = NameList(racks.map { $0.joined(separator: "/") }).text
        return "the loss of one rack (\(names)) would stop writes to \(partitions.summary)"
    }
}

extension GroupStanding {
    /// A rack without which too few replicas are left for writes, even if all others are in sync.
    ///
    /// Nil, too, if the group does not survive the loss of one node: then its racks are not the problem.
    func criticalRack(_ rackOf: (Node) -> [String]?) -> [String]? {
        let tolerated = voters.count - neededForWrites
        guard tolerated > 0 else { return nil }
        let racks = voters.compactMap { rackOf($0.node) }
        return racks.first { rack in racks.count { $0 == rack } > tolerated }
    }
}

extension ClusterView {
    /// A warning while the loss of one rack would stop writes, in a cluster that has several.
    ///
    /// - Complexity: O(replicas)
    package var rackWarning: Reason? {
        let placed = members.compactMap { view in
            view.attributes.flatMap { $0.domain.isEmpty ? nil : (id: view.member.id, rack: $0.domain) }
        }
        guard placed.contains(where: { $0.rack != placed[0].rack }) else { return nil }
        let rackOfMember = Dictionary(placed.map { ($0.id, $0.rack) }) { first, _ in first }
        var numberOfRack: [MemberID: Int] = [:]
        for (id, rack) in placed { numberOfRack[id] = placed.firstIndex { $0.rack == rack } }
        var critical = CriticalRacks()
        for index in partitions.indices {
            // Few partitions have two replicas in one rack.
            let racks = partitions[index].replicas.lazy.map { numberOfRack[$0.member] }
            guard racks.indices.contains(where: { racks[..<$0].contains(racks[$0]) }) else { continue }
            let group = partitions[index].standing
            // During a move the old and the new replica may share a rack.
            guard group.voters.count <= group.replicationFactor, let rack = group.criticalRack({ rackOfMember[$0] })
            else { continue }
            critical.add(partitions[index].id, in: rack)
        }
        return critical.text.map { ClusterWarning.rackLossStopsWrites($0).reason }
    }
}
