import Cluster
import Placement
import SWIM

extension Scenario.BrokerModel {
    /// A partition whose data is in place when the run begins.
    struct PlacedPartition: Hashable, Sendable {
        var id: PartitionID
        /// The size of one replica.
        var bytes: UInt64
        /// The nodes that hold it, the leader first. Empty: it is yet to be created.
        var nodes: [Int]
        /// How many replicas it should have.
        var wants: Int
        /// How many of them must be in sync for writes; nil: as in all other groups.
        var needs: Int?
        /// The node to which a broker like Kafka returns the lead; nil: the leader.
        var prefers: Int?
        /// The only nodes that may hold it, as an index of ``Scenario/BrokerModel/confinements``.
        var confinement: Int?
        /// The followers that are out of sync.
        var behind: [Int] = []
    }
}

extension SimulatedBrokers {
    /// Gives a new group the members and the data with which the run begins.
    mutating func seat(_ placed: Scenario.BrokerModel.PlacedPartition, as index: Int) {
        (groups[index].minimum, groups[index].confinement) = (placed.needs ?? model.needs, placed.confinement)
        guard let leader = placed.nodes.first, groups[index].isWanted else { return }
        let voters = placed.nodes.map { ids[$0] }
        let configuration = GroupConfiguration(index: 1, epoch: 0, voters: voters, leader: ids[leader])
        (groups[index].configuration, groups[index].firstMembers) = (configuration, voters)
        groups[index].replicas = placed.nodes.sorted().map { node in
            let isBehind = placed.behind.contains(node)
            return ReplicaGroup.Replica(
                node: node, bytes: isBehind ? 0 : placed.bytes, known: configuration, wasWhole: true,
                startsBehind: isBehind)
        }
        if !placed.behind.isEmpty { areCopiesStale = true }
        if model.voting == .none { groups[index].preferred = ids[placed.prefers ?? leader] }
    }
}
