import Placement
import SWIM

/// Chooses the disks for the new replicas of some changes, so that each is written once.
///
/// Several agents may add replicas to a broker at the same time. So each places all that the coordinator has asked for
/// and the receivers do not report yet, in the same order.
struct DiskChoice {
    private struct Arrival: Hashable {
        var partition: PartitionID
        var receiver: MemberID
    }

    private let published: (MemberID) -> [DiskUse]?
    private let table: ReplicaTable
    /// Never iterated.
    private var disks: [MemberID: [DiskUse]] = [:]
    private var spreads: [MemberID: TopicSpread] = [:]
    private var paths: [Arrival: String] = [:]

    /// - Parameter published: the disks of a member; nil if it has only one.
    init(among steps: [ReplicaStep], in table: ReplicaTable, published: @escaping (MemberID) -> [DiskUse]?) {
        (self.published, self.table) = (published, table)
        for step in steps.sorted(by: { $0.partition < $1.partition }) {
            guard case .addLearner(let receiver) = step.action, let row = table.row(of: step.partition),
                row.place(of: receiver) == nil
            else { continue }
            _ = path(for: Arrival(partition: step.partition, receiver: receiver), bytes: row.bytes)
        }
    }

    /// The same turn with a disk for each new replica.
    ///
    /// - Parameter planned: the disk that a plan has for a partition on a broker.
    mutating func completing(
        _ turn: Turn, id: (String) -> MemberID?, planned: (PartitionID, String) -> String? = { _, _ in nil }
    ) -> Turn {
        guard case .change(var change) = turn.outcome, change.next != .cancel else { return turn }
        let group: Look.Group = change.group
        let chosen: [DiskName] = change.replicas.filter { group.member($0) == nil }.compactMap { name in
            guard let receiver = id(name) else { return nil }
            let wish: DiskUse? = planned(group.partition, name).flatMap { path in
                published(receiver)?.first { $0.path == path }
            }
            if let wish, wish.state == .shared || wish.spare >= max(1, group.bytes) {
                return DiskName(node: name, path: wish.path)
            }
            return path(for: Arrival(partition: group.partition, receiver: receiver), bytes: group.bytes)
                .map { DiskName(node: name, path: $0) }
        }
        change.disks = chosen.isEmpty ? nil : chosen
        return Turn(step: turn.step, outcome: .change(change))
    }

    private mutating func path(for arrival: Arrival, bytes: UInt64) -> String? {
        if let path = paths[arrival] { return path }
        guard var list = disks[arrival.receiver] ?? published(arrival.receiver) else { return nil }
        var spread = spreads.removeValue(forKey: arrival.receiver) ?? TopicSpread(among: list.count)
        spread.include(arrival.partition.topic, of: arrival.receiver, in: table)
        // The partition may have grown since its move started.
        let index: Int? =
            spread.place(arrival.partition, bytes: bytes, on: &list)
            ?? list.indices.filter { list[$0].state == .open }.max { list[$0].spare < list[$1].spare }
        spreads[arrival.receiver] = spread
        (disks[arrival.receiver], paths[arrival]) = (list, index.map { list[$0].path })
        return paths[arrival]
    }
}
