/// The updates that wait to be sent: at most one per member, those sent least often first.
///
/// Only the member's slot is queued. The update itself is written from the list when it is sent. This member's own
/// update, a refutation, goes before all others. Source: SWIM §4.1 ("the elements are chosen … preferring those that
/// have been gossiped fewer times").
///
/// There are two lanes, from which a packet takes in turn: arrivals and departures in one, suspicions and refutations
/// in the other. A lossy network causes more suspicions and refutations than can be sent. In a single lane they would
/// keep the other updates from being sent often enough. Source: SWIM §5, whose prototype also keeps two lists.
struct BroadcastQueue: Codable {
    /// What an update is about.
    enum Lane: UInt32 {
        /// A member has joined, gone, restarted or moved.
        case change = 0
        /// A member is suspected, or has refuted.
        case doubt = 1

        /// The other one.
        var other: Lane { self == .change ? .doubt : .change }
    }

    private struct Entry: Codable {
        var slot: Int32
        var token: UInt32
    }

    /// The entries that were sent equally often, oldest first. Those before `head` were taken out.
    private struct Level: Codable {
        var entries: [Entry] = []
        var head = 0

        var isEmpty: Bool { head == entries.count }

        /// Frees the memory of the entries that were taken out, once they are the larger part.
        mutating func tidy() {
            guard head > 32, head * 2 > entries.count else { return }
            entries.removeFirst(head)
            head = 0
        }
    }

    /// The updates of one lane.
    private struct LaneEntries: Codable {
        var levels: [Level] = []
        /// The number of valid entries.
        var count = 0
        /// A level with more entries than this has its void ones removed.
        var roomLimit = BroadcastQueue.leastRoom
        /// Where the present packet continues: a level, and where the level ended when the packet came to it.
        var level = 0
        var end = 0
        /// Whether the present packet has taken all that it can from this lane.
        var isDone = false

        /// Returns to the first level, for a new packet.
        mutating func begin() {
            level = 0
            end = levels.first?.entries.count ?? 0
            isDone = levels.isEmpty
        }

        /// Appends an entry to a level, and removes void entries if there are too many.
        mutating func append(_ entry: Entry, to level: Int, current tokens: PagedArray<UInt32>) {
            while levels.count <= level { levels.append(Level()) }
            levels[level].entries.append(entry)
            if levels[level].entries.count > roomLimit { dropVoidEntries(tokens) }
        }

        private mutating func dropVoidEntries(_ tokens: PagedArray<UInt32>) {
            var kept = 0
            for index in levels.indices {
                let valid = levels[index].entries[levels[index].head...].filter { tokens[Int($0.slot)] == $0.token }
                levels[index].entries = valid
                levels[index].head = 0
                kept += valid.count
            }
            roomLimit = max(BroadcastQueue.leastRoom, 2 * kept)
        }
    }

    private var changes = LaneEntries()
    private var doubts = LaneEntries()
    /// By slot: the token of its valid entry; 0 if it has none. Older entries of the slot are void. A token's lowest
    /// bit is its lane.
    private var tokens = PagedArray<UInt32>()
    private var lastToken: UInt32 = 0
    /// How often this member's own update was sent; nil if it is not queued.
    private var ownSendCount: Int?
    /// The entries that were written into a packet, and the level that each goes to next. The array is reused.
    private var promotions: [Promotion] = []

    private struct Promotion: Codable {
        var entry: Entry
        var level: Int
    }

    /// While this is true, only this member's own update can be queued.
    var isClosed = false
    /// The number of queued updates.
    private(set) var count = 0

    private static var leastRoom: Int { 64 }

    /// The number of queued updates about arrivals and departures.
    var changeCount: Int { changes.count }

    /// Queues the update about a member, in place of an earlier one.
    ///
    /// If a new member is suspected while its arrival is still queued, the update stays in the lane of arrivals.
    /// Members that do not know it yet then learn of both at once.
    ///
    /// - Complexity: O(1) on average. Void entries are removed now and then, so that a member that changes all the time
    ///   does not fill the queue while nothing is sent.
    /// - Parameter level: how often the update counts as sent already.
    mutating func enqueue(_ slot: Int, _ lane: Lane = .change, from level: Int = 0) {
        guard slot == 0 || !isClosed else { return }
        guard slot != 0 else {
            if ownSendCount == nil { count += 1 }
            ownSendCount = 0
            return
        }
        tokens.extend(toInclude: slot, with: 0)
        let former = tokens[slot]
        let lane = former != 0 && BroadcastQueue.lane(of: former) == .change ? .change : lane
        remove(slot)
        enqueue(slot, lane, at: level)
    }

    private mutating func enqueue(_ slot: Int, _ lane: Lane = .change, at level: Int) {
        count += 1
        lastToken = lastToken >= .max / 2 ? 1 : lastToken + 1
        let entry = Entry(slot: Int32(slot), token: lastToken << 1 | lane.rawValue)
        tokens[slot] = entry.token
        let tokens = tokens
        withLane(lane) { entries in
            entries.count += 1
            entries.append(entry, to: level, current: tokens)
        }
    }

    /// Queues an old update for one more packet, unless there is one about the member already.
    ///
    /// - Parameter limit: how often an update is sent.
    mutating func repeatOnce(_ slot: Int, limit: Int) {
        tokens.extend(toInclude: slot, with: 0)
        guard slot != 0, !isClosed, tokens[slot] == 0 else { return }
        enqueue(slot, at: max(0, limit - 1))
    }

    /// The number of entries at the fullest level, including those that are void or were taken out.
    ///
    /// - Complexity: O(levels).
    var room: Int {
        max(
            changes.levels.reduce(0) { max($0, $1.entries.count) },
            doubts.levels.reduce(0) { max($0, $1.entries.count) })
    }

    /// Whether all queued updates are about members in the list.
    ///
    /// - Complexity: O(entries); O(1) while the queue is empty.
    func isBacked(by table: borrowing MemberSlots) -> Bool {
        guard count > 0 else { return true }
        for level in changes.levels + doubts.levels {
            for entry in level.entries[level.head...] where tokens[Int(entry.slot)] == entry.token {
                guard table.records[Int(entry.slot)].isOccupied else { return false }
            }
        }
        return true
    }

    /// Removes the update about a member.
    mutating func remove(_ slot: Int) {
        guard slot < tokens.count, tokens[slot] != 0 else { return }
        withLane(BroadcastQueue.lane(of: tokens[slot])) { $0.count -= 1 }
        tokens[slot] = 0
        count -= 1
    }

    /// Whether a queued update was sent fewer times than its lane's limit. This member's own update counts as a doubt.
    ///
    /// - Complexity: O(limit) while few updates are replaced by newer ones before they were sent.
    mutating func hasEntries(changesBelow changeLimit: Int, doubtsBelow doubtLimit: Int) -> Bool {
        guard count > 0 else { return false }
        if let ownSendCount, ownSendCount < doubtLimit { return true }
        return hasEntries(in: .change, below: changeLimit) || hasEntries(in: .doubt, below: doubtLimit)
    }

    private mutating func hasEntries(in lane: Lane, below limit: Int) -> Bool {
        let tokens = tokens
        return withLane(lane) { lane in
            guard lane.count > 0 else { return false }
            for index in 0..<min(limit, lane.levels.count) {
                while !lane.levels[index].isEmpty {
                    let entry = lane.levels[index].entries[lane.levels[index].head]
                    if tokens[Int(entry.slot)] == entry.token { return true }
                    lane.levels[index].head += 1
                }
                lane.levels[index].tidy()
            }
            return false
        }
    }

    /// Writes updates, those sent least often first, until one does not fit.
    ///
    /// - Parameters:
    ///   - writer: takes the updates.
    ///   - table: the member list, from which they are written.
    ///   - limit: how often an update is sent before it is dropped.
    ///   - skipped: a member whose update the packet already has.
    mutating func fill(
        _ writer: inout PacketWriter, from table: borrowing MemberSlots, limit: Int, skipping skipped: Int?
    ) {
        guard count > 0 else { return }
        if let sent = ownSendCount, Update.write(slot: 0, of: table, asPageAt: nil, to: &writer) {
            ownSendCount = sent + 1 < limit ? sent + 1 : nil
            if ownSendCount == nil { count -= 1 }
        }
        changes.begin()
        doubts.begin()
        var lane = Lane.change
        while true {
            if isDone(lane) {
                lane = lane.other
                if isDone(lane) { break }
            }
            guard let entry = next(in: lane) else { continue }
            let slot = Int(entry.slot)
            // A new member that is suspected is sent with its address, for members that do not know it yet.
            let isLong = lane == .change && table.records[slot].state == .suspect
            let now = isLong ? table.records[slot].stateSince : nil
            guard slot == skipped || Update.write(slot: slot, of: table, asPageAt: now, to: &writer) else { break }
            // Written entries move up a level only afterwards, so that none goes into the same packet twice.
            let level = withLane(lane) { entries in
                entries.levels[entries.level].head += 1
                return entries.level + 1
            }
            promotions.append(Promotion(entry: entry, level: level))
            lane = lane.other
        }
        for index in promotions.indices {
            let promotion = promotions[index]
            if promotion.level >= limit {
                remove(Int(promotion.entry.slot))
            } else {
                let tokens = tokens
                withLane(BroadcastQueue.lane(of: promotion.entry.token)) {
                    $0.append(promotion.entry, to: promotion.level, current: tokens)
                }
            }
        }
        promotions.removeAll(keepingCapacity: true)
        for level in changes.levels.indices { changes.levels[level].tidy() }
        for level in doubts.levels.indices { doubts.levels[level].tidy() }
    }

    private func isDone(_ lane: Lane) -> Bool { lane == .change ? changes.isDone : doubts.isDone }

    /// The next valid entry of a lane. If the present packet has had them all, it is nil, and the lane is done.
    private mutating func next(in lane: Lane) -> Entry? {
        let tokens = tokens
        return withLane(lane) { lane in
            while lane.level < lane.levels.count {
                while lane.levels[lane.level].head < lane.end {
                    let entry = lane.levels[lane.level].entries[lane.levels[lane.level].head]
                    if tokens[Int(entry.slot)] == entry.token { return entry }
                    lane.levels[lane.level].head += 1
                }
                lane.level += 1
                lane.end = lane.level < lane.levels.count ? lane.levels[lane.level].entries.count : 0
            }
            lane.isDone = true
            return nil
        }
    }

    private static func lane(of token: UInt32) -> Lane { token & 1 == 0 ? .change : .doubt }

    private mutating func withLane<Result>(_ lane: Lane, _ body: (inout LaneEntries) -> Result) -> Result {
        switch lane {
        case .change: body(&changes)
        case .doubt: body(&doubts)
        }
    }
}
