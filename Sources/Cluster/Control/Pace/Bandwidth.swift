import SWIM

/// How many bytes all nodes together may copy, and how many each may send.
///
/// A copy takes its bytes from both when it starts, and returns to both what it has not used.
struct Bandwidth: Codable {
    private(set) var total: ByteBudget
    var rates = SendingRates()

    init(limit: UInt64, at now: Instant) { total = ByteBudget(rate: limit, at: now) }

    mutating func advance(to now: Instant) { total.advance(to: now) }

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
        rate.noteStart(of: transfer.owed, in: lane, isUrgent: source.isUrgent)
        (rates[source.id], transfer.sender) = (rate, source.id)
    }

    /// Returns the bytes that a copy has not used.
    mutating func end(_ transfer: Transfer) {
        total.refund(transfer.owed)
        if let sender = transfer.sender { rates[sender]?.refund(transfer.owed) }
    }
}
