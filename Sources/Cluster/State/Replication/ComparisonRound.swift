import SWIM

/// One round of a comparison: how far the peer has answered, and where the two states differ.
///
/// Each packet of the answer covers a part of the state, and most packets show few differences. The differences are
/// collected until they fill a packet, or until the answer is complete.
struct ComparisonRound: Codable {
    /// How many small entries fill a packet.
    static let packetful = 20

    /// The place where this round starts.
    private(set) var start: UInt64 = 0
    /// The place where the next round starts.
    private(set) var end: UInt64 = 0
    /// How far the answer has come from ``start``.
    private var reach: UInt64 = 0
    /// How many places the answer covers, in how many packets. The count wraps around, so it is 0 if all places are
    /// covered.
    private var placeCount: UInt64 = 0
    private var packetCount = 0
    /// What the peer has and this node lacks, and the other way round.
    private var missing: [StateEntry.Reference] = []
    private var surplus: [StateEntry] = []

    init(start: UInt64 = 0) {
        self.start = start
        end = start
    }

    /// Whether the peer's answer in this round is complete.
    var isAnswered: Bool {
        packetCount >= Comparison.versionsPerRound || packetCount > 0 && placeCount == 0
    }

    /// Notes the places that a packet of the answer covers. Packets may overtake each other.
    mutating func note(from first: UInt64, to last: UInt64) {
        placeCount &+= last &- first &+ 1
        packetCount += 1
        guard packetCount == 1 || last &- start > reach else { return }
        reach = last &- start
        end = last &+ 1
    }

    /// Adds the differences that a packet of the answer shows.
    mutating func note(missing: [StateEntry.Reference], surplus: [StateEntry]) {
        self.missing += missing
        self.surplus += surplus
    }

    /// The entries to request from the peer, and those to send to it. Each list is empty until it fills a packet, or
    /// until nothing more will come.
    mutating func takeDifferences(isLast: Bool) -> (missing: [StateEntry.Reference], surplus: [StateEntry]) {
        (
            ComparisonRound.take(&missing, isLast: isLast, key: \.key),
            ComparisonRound.take(&surplus, isLast: isLast, key: \.key)
        )
    }

    private static func take<Item>(_ items: inout [Item], isLast: Bool, key: (Item) -> StateKey) -> [Item] {
        // A page fills a packet by itself.
        guard isLast || items.count >= packetful || items.contains(where: { key($0).kind.isPaged }) else { return [] }
        defer { items = [] }
        return items
    }
}
