import Cluster
import MusterAPI
import Placement
import SWIM

/// The bytes and the write traffic of each member.
struct ClusterLoad {
    struct Member {
        var bytes: UInt64 = 0
        var traffic: UInt64 = 0
        var leaderTraffic: UInt64 = 0
        var hottest: (partition: PartitionID, traffic: UInt64)?
    }

    private var members: [MemberID: Member] = [:]
    /// Whether any broker has told its traffic.
    private(set) var hasTraffic = false

    /// - Complexity: O(replicas)
    init(_ view: ClusterView) {
        for partition in view.partitions {
            let traffic = partition.traffic ?? 0
            if partition.traffic != nil { hasTraffic = true }
            for replica in partition.replicas {
                var member = members[replica.member] ?? Member()
                member.bytes += min(replica.bytes, .max - member.bytes)
                member.traffic += traffic
                if partition.group?.leader == replica.member { member.leaderTraffic += traffic }
                if traffic > member.hottest?.traffic ?? 0 { member.hottest = (partition.id, traffic) }
                members[replica.member] = member
            }
        }
    }

    subscript(id: MemberID) -> Member { members[id] ?? Member() }

    /// A member's record with its load.
    func record(of view: MemberView) -> MemberRecord {
        var record = MemberRecord(view)
        let load = self[view.member.id]
        (record.bytes, record.hottest) = (load.bytes, load.hottest?.partition.description)
        if hasTraffic { (record.traffic, record.leaderTraffic) = (load.traffic, load.leaderTraffic) }
        return record
    }
}
