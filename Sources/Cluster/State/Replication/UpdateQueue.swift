import SWIM

/// New entries that still have to be sent to other members, those sent least often first.
///
/// Each member that receives an update passes it on a few times. If a member misses it nevertheless, the comparison of
/// states repairs that. Source: Demers et al., "Epidemic algorithms for replicated database maintenance", PODC 1987
/// (rumour mongering with a counter, backed by anti-entropy).
struct UpdateQueue: Codable {
    /// How many members receive the updates of a round.
    static let fanOut = 3
    /// The most packets to one member in a round.
    static let packetsPerRound = 4
    /// The most entries that wait. If there are more, the oldest quarter is dropped.
    static let largestCount = 4_096

    private struct Item: Codable {
        var reference: StateEntry.Reference
        var version: UInt64
        var told: Int
    }

    private var items: [Item] = []
    private var lastRound: Instant?
    /// When the next round is due; nil if there are no updates.
    private(set) var deadline: Instant?

    var count: Int { items.count }

    /// Adds an entry that has not been sent yet.
    mutating func add(_ entry: StateEntry, interval: Nanoseconds, at now: Instant) {
        if items.count >= UpdateQueue.largestCount { items.removeFirst(items.count / 4) }
        items.append(Item(reference: entry.reference, version: entry.version, told: 0))
        if deadline == nil { deadline = max(now, lastRound.map { $0 + interval } ?? now) }
    }

    /// Drops all updates, because there is no other member.
    mutating func removeAll() {
        items.removeAll()
        deadline = nil
    }

    /// How often one member of a cluster of `count` sends an entry. That is enough to reach all but about one member in
    /// a thousand, even if every tenth packet is lost.
    static func limit(memberCount count: Int) -> Int {
        let logarithm = Logarithm.ceilingLn(UInt64(count) + 1)
        return min(logarithm + 2, 3 * logarithm)
    }

    /// Takes the entries for the next round: a list per packet, to be sent to all of `listeners` members.
    mutating func takeRound(
        from state: ReplicatedState, listeners: Int, limit: Int, room: Int, interval: Nanoseconds, at now: Instant
    ) -> [[StateEntry]] {
        lastRound = now
        // Entries that have a newer version by now are dropped.
        items.removeAll { state.version(of: $0.reference) != $0.version }
        // Among entries that were sent equally often, the newest come first.
        let order = items.indices.sorted {
            items[$0].told != items[$1].told ? items[$0].told < items[$1].told : $0 > $1
        }
        var packets: [[StateEntry]] = []
        var left = 0
        for index in order {
            guard let entry = state.entry(items[index].reference) else { continue }
            let size = StateEntry.overhead + entry.value.count
            if size > left {
                guard packets.count < UpdateQueue.packetsPerRound else { break }
                packets.append([])
                left = room
            }
            left -= size
            packets[packets.count - 1].append(entry)
            items[index].told += listeners
        }
        items.removeAll { $0.told >= limit }
        deadline = items.isEmpty ? nil : now + interval
        return packets
    }
}
