import Placement
import SWIM

/// How many bytes each node can still receive, for the nodes whose brokers tell their room, and what is left of the
/// broker's other limits.
///
/// A copy under way counts with its whole size. A replica that is to leave counts until it is gone.
struct Rooms: Equatable, Codable {
    private struct Room: Equatable, Codable {
        var name: String
        /// With the replicas that it holds.
        var whole: UInt64
        var free: UInt64
        /// Empty unless it has several. A replica has to fit on one of them.
        var disks: [DiskUse] = []

        mutating func take(_ bytes: UInt64) -> Bool {
            guard free >= bytes, disks.isEmpty || disks.take(bytes) != nil else { return false }
            free -= bytes
            return true
        }
    }

    /// A move that does not fit.
    struct Misfit {
        var move: Move
        /// The node that has too little room; nil if the limit is one of all nodes together.
        var node: String?
        /// The limit that it exceeds; nil for a disk.
        var limit: BrokerLimit?
    }

    /// In the order of the names.
    private var rooms: [Room] = []
    private(set) var quotas: Quotas?

    var isEmpty: Bool { rooms.isEmpty && quotas == nil }

    init() {}

    /// - Complexity: O(members + goals)
    init(in table: ReplicaTable, _ situation: Situation, _ target: PlacementTarget) {
        quotas = situation.quotas?.named(by: situation.roster)
        var copying: [MemberID: [UInt64]] = [:]
        for index in target.goals.indices where target.goals[index].isActive {
            guard let partition = situation.diagnosis(of: target.goals[index].partition, in: table) else { continue }
            for id in target.goals[index].receivers where !partition.replicas.contains(where: { $0.id == id }) {
                copying[id, default: []].append(partition.bytes)
            }
        }
        rooms = situation.roster.entries.compactMap { entry in
            guard let whole = entry.attributes?.facts.room else { return nil }
            let copies = copying[entry.id] ?? []
            let used = copies.reduce(situation.diagnoses[share: entry.id].bytes) { $0.addingSaturating($1) }
            var disks = entry.attributes?.facts.disks?.list ?? []
            for bytes in copies { _ = disks.take(bytes) }
            return Room(name: entry.name, whole: whole, free: whole - min(whole, used), disks: disks)
        }
        rooms.sort { $0.name < $1.name }
    }

    private func place(of name: String) -> Int? {
        let place = rooms.partitioningIndex { $0.name >= name }
        return place < rooms.count && rooms[place].name == name ? place : nil
    }

    /// Whether a node's disk has no room for any replica.
    func isFull(_ name: String) -> Bool { place(of: name).map { rooms[$0].whole == 0 } ?? false }

    /// Takes the room for a new replica on each of some nodes. If one of them has too little, returns its name and takes
    /// nothing.
    mutating func take(_ bytes: UInt64, on names: [String]) -> String? {
        let places = names.compactMap(place(of:))
        var taken = places.map { rooms[$0] }
        for index in taken.indices where !taken[index].take(bytes) { return taken[index].name }
        for (place, room) in zip(places, taken) { rooms[place] = room }
        return nil
    }

    /// Whether a node has several disks, so that the planner cannot tell what fits.
    func hasDisks(_ name: String) -> Bool { place(of: name).map { !rooms[$0].disks.isEmpty } ?? false }

    /// The rules that keep partitions off the nodes whose disks have room for them only together.
    ///
    /// - Complexity: O(partitions), and O(nodes) for each large one
    func diskRules(among partitions: [Partition]) -> [PlacementRule] {
        let limits = rooms.compactMap { room in room.disks.map(\.spare).max().map { (room: room, largest: $0) } }
        guard let least = limits.filter({ $0.largest < $0.room.free }).map(\.largest).min() else { return [] }
        return partitions.lazy.filter { $0.bytes > least }.compactMap { partition in
            let excluded = limits.filter { room, largest in
                partition.bytes > largest && partition.bytes <= room.free && !partition.replicas.contains(room.name)
            }
            return excluded.isEmpty ? nil : PlacementRule(partition.id, .exclude(excluded.map { .node($0.room.name) }))
        }
    }

    /// The moves that do not fit after those before them.
    func misfits(among moves: [Move]) -> [Misfit] {
        var rest = self
        return moves.compactMap { move in
            if let limit = rest.quotas?.exceeded(by: move.partition, bytes: move.bytes, on: move.add) {
                return Misfit(move: move, node: limit.node, limit: limit)
            }
            if let node = rest.take(move.bytes, on: move.add) { return Misfit(move: move, node: node) }
            // A broker may go on counting a replica on a dead node.
            let dropped = move.class == .recover ? 0 : move.remove.count
            rest.quotas?.take(move.partition, bytes: move.bytes, on: move.add, dropping: dropped)
            return nil
        }
    }

    /// Whether all moves fit, and those that only balance leave a part of each room free, in thousandths.
    func easilyHold(_ moves: [Move], reserving part: UInt32) -> Bool {
        var rest = self
        guard moves.allSatisfy({ rest.take($0.bytes, on: $0.add) == nil }) else { return false }
        return moves.lazy.filter(\.isBalance).flatMap(\.add).compactMap(place(of:)).allSatisfy { place in
            rest.rooms[place].free >= rooms[place].whole / 1_000 * UInt64(part)
        }
    }

    /// The planner's nodes with these rooms as capacities. No node is above its capacity, so nothing moves only because a
    /// disk is full.
    func limiting(_ nodes: [Node], holding partitions: [Partition]) -> [Node] {
        var capacities = rooms.map { min($0.free, 1 << 62) }
        for partition in partitions {
            for place in partition.replicas.compactMap(place(of:)) {
                capacities[place] = min(capacities[place] + partition.bytes, 1 << 62)
            }
        }
        return nodes.map { node in
            var node = node
            node.capacity = node.capacity ?? place(of: node.id).map { capacities[$0] }
            return node
        }
    }
}

extension Rooms.Misfit {
    /// - Parameter ending: what follows if a disk is too small.
    func refusal(ending: String = "") -> Refusal {
        Refusal(
            move.partition, .notEnoughCapacity, limit?.shortage ?? "\(node ?? "") has no capacity for it" + ending)
    }
}

extension Quotas {
    /// The same with the members' names in the place of their brokers'.
    func named(by roster: Roster) -> Quotas {
        var memberNames: [String: String] = [:]
        for entry in roster.entries where entry.isPresent {
            memberNames[entry.attributes?.brokerName ?? ""] = entry.name
        }
        return renamingNodes(memberNames)
    }
}
