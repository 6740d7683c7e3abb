public import Placement
import SWIM

/// The places of a view's partitions.
struct PartitionPlaces: Sendable {
    /// The rows of the partition table. Shared with the table, so that a view needs no hashing.
    var rows: [PartitionID: Int32] = [:]
    /// The place of each row in the view; -1 if the view leaves it out.
    var places: [Int32] = []
    /// How many replicas and leaders the groups have on each member.
    var parts: [MemberID: Part] = [:]
    /// The revision of the table.
    var revision: UInt64 = 0
    /// ``NodeStandings/digest`` at that time.
    var presence: UInt64 = 0
    /// If the view was made from an earlier one: the revision of that one, and the rows that have changed since.
    var update: (since: UInt64, changed: [Int])?
    /// The members whose agents have left, and whose brokers the leaders of their groups do not reach.
    var unreached: [MemberID] = []
    /// The present members whose reports are not complete.
    var incomplete: [MemberID] = []
    /// How many replicas each member reports.
    var reported: [MemberID: Int] = [:]

    /// A member's part in all groups.
    struct Part: Equatable {
        /// How many groups name it.
        var replicas = 0
        /// How many it leads.
        var leaders = 0
        /// How many of its replicas are not reached, and how many are known to run.
        var unreachedReplicas = 0
        var runningReplicas = 0

        var isUnreached: Bool { unreachedReplicas > 0 && runningReplicas == 0 }

        fileprivate mutating func count(_ replica: PartitionView.Replica, _ change: Int) {
            replicas += change
            if replica.isUnreached { unreachedReplicas += change }
            if replica.state != .missing { runningReplicas += change }
        }
    }

    /// Adds a partition's replicas and leader to the counts, or subtracts them.
    mutating func count(_ partition: PartitionView, _ change: Int) {
        for replica in partition.replicas { parts[replica.member, default: Part()].count(replica, change) }
        if let leader = partition.group?.leader { parts[leader, default: Part()].leaders += change }
    }

    /// The place of a partition; nil if the view was made without it.
    subscript(id: PartitionID) -> Int? {
        rows[id].map { Int(places[Int($0)]) }
    }
}

extension ClusterView {
    /// The places of the partitions that may differ from those in an earlier view of the same node, in order. All
    /// partitions have the same places in both views.
    ///
    /// - Returns: nil if that is not known, because this view was not made from that one.
    /// - Complexity: O(*c* log *c*) for *c* changed partitions.
    package func changedPlaces(since earlier: ClusterView) -> [Int]? {
        guard places.revision > 0, places.presence == earlier.places.presence else { return nil }
        guard places.revision != earlier.places.revision else { return [] }
        guard let (since, changed) = places.update, since == earlier.places.revision else { return nil }
        return changed.map { Int(places.places[$0]) }.filter { $0 >= 0 }.sorted()
    }

    /// A partition with its replicas; nil if it is neither declared nor reported.
    ///
    /// - Complexity: O(1). O(log *n*) for *n* partitions that were put into the view by hand, and for a partition that
    ///   is not there.
    public func partition(_ id: PartitionID) -> PartitionView? {
        if let place = places[id], partitions.indices.contains(place), partitions[place].id == id {
            return partitions[place]
        }
        let place = partitions.partitioningIndex { $0.id >= id }
        return place < partitions.count && partitions[place].id == id ? partitions[place] : nil
    }
}
