package import Placement
import SWIM

/// Lists of replicas that an operator has reviewed. They are carried out as they are, and nothing is planned.
package struct SavedPlan: Hashable, Sendable {
    package struct Entry: Hashable, Sendable {
        package var partition: PartitionID
        /// The preferred leader first.
        package var replicas: [String]
        /// The list before the plan; nil in the plans of other tools.
        package var former: [String]?
        /// The disks of those replicas for which the plan chooses one, afterwards and before.
        package var disks: [DiskName] = []
        package var formerDisks: [DiskName] = []

        package init(partition: PartitionID, replicas: [String], former: [String]?) {
            (self.partition, self.replicas, self.former) = (partition, replicas, former)
        }

        /// Whether a group has the former or the planned members, or is on its way to either. Their order does not count,
        /// because a drain changes it to move the leader first.
        func fits(_ group: Look.Group) -> Bool {
            let heading: [String] = group.becomes ?? group.members.map(\.name)
            if heading.hasSameElements(as: replicas) { return true }
            guard let former else {
                return Entry(partition: partition, replicas: replicas, former: group.formerList).fits(group)
            }
            return isOnTheWay(heading)
                && group.members.allSatisfy { former.contains($0.name) || replicas.contains($0.name) }
        }

        /// Whether these are the former members after some of the plan's swaps.
        func isOnTheWay(_ members: [String]) -> Bool {
            guard let former, members.count == former.count else { return false }
            return members.allSatisfy { former.contains($0) || replicas.contains($0) }
                && former.allSatisfy { members.contains($0) || !replicas.contains($0) }
        }

        func isReached(in group: Look.Group) -> Bool { group.becomes == nil && group.list == replicas }
    }

    package enum Stage {
        case underWay, done
    }

    /// In the order of their partitions, one for each.
    package internal(set) var entries: [Entry]
    /// The brokers that are cordoned once they are empty.
    package internal(set) var cordons: [String]
    /// The brokers whose cordons are lifted first.
    package internal(set) var uncordons: [String]
    /// The single directories that were cordoned before, and stay so when a cordon is lifted, by broker. Never iterated.
    package var cordonedDirectories: [String: [String]] = [:]
    /// The single disks that are cordoned first, and those that are opened.
    package var diskCordons: [DiskName] = []
    package var diskUncordons: [DiskName] = []
    /// The identity of the cluster for which it was made; nil if that is unknown.
    package let cluster: String?
    /// The brokers and disks that it is meant to empty, besides those that it cordons.
    package var drains: [String] = []
    package var diskDrains: [DiskName] = []
    /// Whether it undoes another plan. Then it does what it can.
    private(set) var isRollback: Bool = false

    // Only ``completed(by:)`` sets the following.

    /// Those of ``cordons`` that keep no replica, and the brokers that are down and get none.
    var emptied: [String] = []
    /// The partitions of the file that no longer exist.
    var deleted: [PartitionID] = []
    /// Why some are skipped although they should move: they are lost, or may be misspelt.
    var skipped: [String] = []
    /// Why others cannot get their lists or disks.
    var omitted: [Reason] = []
    /// What keeps it from emptying its brokers and disks.
    var leftovers: [String] = []

    /// - Parameter entries: one for each partition.
    package init(entries: [Entry], cordons: [String] = [], uncordons: [String] = [], cluster: String? = nil) {
        self.entries = entries.sorted { $0.partition < $1.partition }
        (self.cordons, self.uncordons, self.cluster) = (cordons, uncordons, cluster)
    }

    package subscript(partition: PartitionID) -> Entry? { entries.element(partition, sortedBy: \.partition) }

    /// Whether it lifts the cordon of a disk.
    func opens(_ disk: DiskName) -> Bool {
        diskUncordons.contains(disk)
            || uncordons.contains(disk.node) && cordonedDirectories[disk.node]?.contains(disk.path) != true
    }

    /// The plan that undoes this one; nil if a former list is unknown.
    package var rollback: SavedPlan? {
        let ways: [Entry] = entries.compactMap { entry in
            guard let former = entry.former else { return nil }
            var way: Entry = Entry(partition: entry.partition, replicas: former, former: entry.replicas)
            (way.disks, way.formerDisks) = (entry.formerDisks, entry.disks)
            return way
        }
        guard ways.count == entries.count else { return nil }
        var plan: SavedPlan = SavedPlan(entries: ways, cordons: uncordons, uncordons: cordons, cluster: cluster)
        (plan.cordonedDirectories, plan.isRollback) = (cordonedDirectories, true)
        (plan.diskCordons, plan.diskUncordons) = (diskUncordons, diskCordons)
        return plan
    }

    /// How far its moves are; nil if none has begun, or if the partitions have changed otherwise.
    ///
    /// - Parameter disk: the disk that has a partition on a broker.
    package func stage(in look: Look, disk: (PartitionID, String) -> String?) -> Stage? {
        var (hasBegun, hasEnded): (Bool, Bool) = (false, true)
        for entry in entries {
            guard let group = look.group(of: entry.partition) else { continue }
            guard let former = entry.former, entry.fits(group) else { return nil }
            let members: [String] = group.members.map(\.name)
            hasBegun = hasBegun || !members.hasSameElements(as: former)
            hasEnded = hasEnded && group.becomes == nil && members.hasSameElements(as: entry.replicas)
            for name in entry.disks where former.contains(name.node) && !entry.formerDisks.contains(name) {
                if disk(entry.partition, name.node) == name.path { hasBegun = true } else { hasEnded = false }
            }
        }
        return !hasBegun ? nil : hasEnded ? .done : .underWay
    }
}

extension Look {
    package func group(of partition: PartitionID) -> Group? { place(of: partition).map { groups[$0] } }
}

extension Look.Group {
    /// The members in the broker's order.
    var list: [String] { order ?? members.map(\.name) }

    /// The same without the members that a reassignment is still copying to. They lag more than any follower.
    var formerList: [String] {
        guard let becomes else { return list }
        let behind: [Look.Member] = members.filter { becomes.contains($0.name) && $0.lag != 0 }
        let joiners: [String] = behind.sorted { $0.lag ?? 0 > $1.lag ?? 0 }.prefix(max(0, members.count - wants))
            .map(\.name)
        return list.filter { !joiners.contains($0) }
    }
}

extension [String] {
    /// For lists without repetitions.
    func hasSameElements(as other: [String]) -> Bool { count == other.count && allSatisfy(other.contains) }
}
