import Placement
import SWIM

/// Leaders that groups have replaced by their own elections.
///
/// If such a group replaces a healthy leader, some members probably cannot reach that one. To give it the lead back
/// would stop the group until it has elected again. So the plan leaves the lead where the election has put it, and
/// longer after each further election.
struct Elections: Codable {
    /// A member that is not to lead a partition for a while.
    struct Defeat: Codable {
        var partition: PartitionID
        var member: MemberID
        var until: Instant
        /// How long it is not to lead.
        var pause: Nanoseconds
    }

    /// The longest pause, as a multiple of the first one.
    private static let longestPause: UInt64 = 64

    /// By partition: the leader at the last look. Its order does not matter, as it is only looked up.
    private var leaders: [PartitionID: MemberID] = [:]
    /// In the order of the partitions.
    private var defeats: [Defeat] = []

    /// Notes the present leaders.
    ///
    /// - Parameters:
    ///   - asked: the partitions that Muster is changing. A new leader there is no election against the former one.
    ///   - isWell: whether a member is present, and its broker, too.
    ///   - pause: how long a member is not to lead after its first defeat.
    /// - Complexity: O(partitions)
    mutating func update(
        from table: ReplicaTable, asked: Set<PartitionID>, group: (ReplicaTable.Row) -> GroupConfiguration?,
        isWell: (MemberID) -> Bool, pause: Nanoseconds, at now: Instant
    ) {
        // A member that was gone lost the lead because of that, and may lead again. Old defeats are forgotten.
        defeats.removeAll { !isWell($0.member) || $0.until + $0.pause <= now }
        let before = leaders
        leaders = [:]
        for number in table.order {
            let row = table.rows[Int(number)]
            // Where no votes are needed, the broker gives the lead back by itself as soon as it can.
            guard row.voting == .atOnce, let group = group(row),
                let leader = group.leader ?? before[row.id]
            else { continue }
            leaders[row.id] = leader
            guard let former = before[row.id], former != leader else { continue }
            // The group's last decision counts.
            for index in defeats.indices where defeats[index].partition == row.id && defeats[index].member == leader {
                defeats[index].until = min(defeats[index].until, now)
            }
            guard !asked.contains(row.id), group.voters.contains(former), isWell(former),
                !Mutant.overrulesElections.isActive
            else { continue }
            note(former, of: row.id, pause: pause, at: now)
        }
    }

    private mutating func note(_ member: MemberID, of partition: PartitionID, pause: Nanoseconds, at now: Instant) {
        var defeat = Defeat(partition: partition, member: member, until: now + pause, pause: pause)
        if let place = defeats.firstIndex(where: { $0.partition == partition && $0.member == member }) {
            let longest = pause.multipliedSaturating(by: Elections.longestPause)
            defeat.pause = min(defeats[place].pause.multipliedSaturating(by: 2), longest)
            defeat.until = now + defeat.pause
            defeats.remove(at: place)
        }
        defeats.insert(defeat, at: defeats.partitioningIndex { $0.partition > partition })
    }

    /// The defeats that are in force now.
    func defeats(at now: Instant) -> [Defeat] { defeats.filter { $0.until > now } }

    /// The members that are not to lead a partition now. O(log defeats).
    func defeated(of partition: PartitionID, at now: Instant) -> [MemberID] {
        guard !defeats.isEmpty else { return [] }
        return defeats[defeats.partitioningIndex { $0.partition >= partition }...].prefix { $0.partition == partition }
            .filter { $0.until > now }.map(\.member)
    }

    /// When the first of a member's defeats ends; nil if there is none.
    func end(for member: MemberID, at now: Instant) -> Instant? {
        defeats.lazy.filter { $0.member == member && $0.until > now }.map(\.until).min()
    }
}
