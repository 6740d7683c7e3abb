import SWIM

/// How many bytes all nodes together may copy, and how many each may send.
///
/// A copy takes its bytes from both when it starts, and returns to both what it has not used.
struct Bandwidth: Codable {
    private(set) var total: ByteBudget
    var rates = SendingRates()
    /// The bytes per second of new messages that the running copies have to fetch, and those of the recoveries alone.
    private var writes: UInt64 = 0
    private var recoveryWrites: UInt64 = 0
    /// The same for the copies that share the limit, and belong to no goal.
    var inheritedWrites: UInt64 = 0

    init(limit: UInt64, at now: Instant) { total = ByteBudget(rate: limit, at: now) }

    mutating func advance(to now: Instant) { total.advance(to: now, writes: writes) }

    mutating func resetWrites() { (writes, recoveryWrites) = (inheritedWrites, inheritedWrites) }

    mutating func note(writes rate: UInt64, in lane: MoveLane) {
        writes = writes.addingSaturating(rate)
        if lane == .recovery { recoveryWrites = recoveryWrites.addingSaturating(rate) }
    }

    /// Whether a copy may start. It waits if the running ones, which catch up now, would not beside it.
    func permitsStart(in lane: MoveLane, writes own: UInt64) -> Bool {
        guard total.hasRoom(in: lane) else { return false }
        let running: UInt64 = lane == .recovery ? recoveryWrites : writes
        guard total.rate > 0, running > 0, !MoveTime.isStarved(by: running, rate: total.rate) else { return true }
        return !MoveTime.isStarved(by: running.addingSaturating(own), rate: total.rate)
    }

    /// Applies another limit for the total. Its debt is forgotten.
    mutating func setLimit(_ limit: UInt64, at now: Instant) { total = ByteBudget(rate: limit, at: now) }

    /// Takes the bytes that are left to copy.
    ///
    /// - Parameters:
    ///   - addsReplicas: whether the move has receivers of its own. Otherwise it takes nothing from the total.
    ///   - source: the node that sends them; nil if there is none yet.
    mutating func start(
        _ transfer: inout Transfer, in lane: MoveLane, addsReplicas: Bool, from source: Coordinator.Source?,
        at now: Instant
    ) {
        assert(transfer.sender == nil, "a copy starts once")
        if addsReplicas { total.take(transfer.owed, lane: lane) }
        guard let source else { return }
        var rate = rates[source.id] ?? SendingRate(at: now)
        rate.noteStart(of: transfer.owed, in: lane, from: source)
        (rates[source.id], transfer.sender) = (rate, source.isThrottled ? nil : source.id)
    }

    /// Returns the bytes that a copy has not used.
    mutating func end(_ transfer: Transfer) {
        total.refund(transfer.owed)
        if let sender = transfer.sender { rates[sender]?.refund(transfer.owed) }
    }
}
