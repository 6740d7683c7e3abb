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
        /// The place of its hottest partition in the view.
        fileprivate var hottest: (place: Int, traffic: UInt64)?

        fileprivate mutating func add(bytes: UInt64, traffic: UInt64, isLeader: Bool, at place: Int) {
            self.bytes += min(bytes, .max - self.bytes)
            self.traffic += traffic
            if isLeader { leaderTraffic += traffic }
            if traffic > hottest?.traffic ?? 0 { hottest = (place, traffic) }
        }
    }

    private static let hottestCount = 5

    private let partitions: [PartitionView]
    private var members: [MemberID: Member] = [:]
    /// Whether any broker has told its traffic.
    private(set) var hasTraffic = false
    /// The few partitions with the most traffic, the hottest first.
    private(set) var hottest: [(partition: PartitionID, traffic: UInt64)] = []

    /// - Complexity: O(replicas)
    init(_ view: ClusterView) {
        partitions = view.partitions
        var threshold: UInt64 = 0
        // By index, because copying each partition would cost more than reading it.
        for place in view.partitions.indices {
            let (traffic, leader) = (view.partitions[place].traffic ?? 0, view.partitions[place].group?.leader)
            if view.partitions[place].traffic != nil { hasTraffic = true }
            for replica in view.partitions[place].replicas {
                members[replica.member, default: Member()]
                    .add(bytes: replica.bytes, traffic: traffic, isLeader: replica.member == leader, at: place)
            }
            guard traffic > threshold else { continue }
            hottest.insert((view.partitions[place].id, traffic), at: hottest.count { $0.traffic >= traffic })
            if hottest.count > Self.hottestCount { threshold = hottest.removeLast().traffic }
        }
    }

    subscript(id: MemberID) -> Member { members[id] ?? Member() }

    /// A member's record with its load.
    func record(of view: MemberView) -> MemberRecord {
        var record = MemberRecord(view)
        let load = self[view.member.id]
        (record.bytes, record.hottest) = (load.bytes, load.hottest.map { partitions[$0.place].id.description })
        if hasTraffic { (record.traffic, record.leaderTraffic) = (load.traffic, load.leaderTraffic) }
        return record
    }
}
