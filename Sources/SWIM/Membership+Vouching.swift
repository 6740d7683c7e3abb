/// Strangers: members that are unknown here, and that another member names.
///
/// A cluster grows by a few members at a time. A sender that names more strangers than a cluster of this size gains in
/// a period has an old list, or an invented one. Then the strangers are pinged, and added only if they answer.
///
/// All strangers in a packet are accepted, or none. Otherwise a long list could be accepted piece by piece. If a packet
/// names too many, the sender's whole budget is used up, so the strangers in its next packets are not accepted either.
extension Membership {
    /// The sender of the packet that is being handled.
    struct Informant: Codable {
        var id: MemberID
        /// Whether the strangers that it names are accepted; nil before the first one in this packet.
        var isBelieved: Bool?
    }

    /// How many strangers a member may name per period: an eighth of the present members, but at least the burst.
    private var strangersPerPeriod: Int { max(Int(limits.strangers.burst), presentCount / 8) }

    /// Whether a stranger may be added, as alive or as dead, because the sender of this packet names it.
    ///
    /// - Parameters:
    ///   - update: the claim about the stranger.
    ///   - rest: the rest of the packet.
    mutating func isVouchedFor(_ update: Update, rest: borrowing PacketReader) -> Bool {
        guard let informant, informant.id != update.id, update.endpoint != nil, !isNewMember,
            configuration.features.contains([.stormControl, .antiEntropy])
        else { return true }
        if configuration.provesSenders { return false }
        if let isBelieved = informant.isBelieved { return isBelieved }
        var isBelieved = false
        if let slot = table.slot(of: informant.id), table.records[slot].state.isPresent {
            let count = 1 + strangerCount(in: rest, from: informant.id)
            isBelieved = limits.strangers.allowAll(
                slot, count: count, at: clock, period: configuration.probeInterval / UInt64(strangersPerPeriod))
        }
        self.informant?.isBelieved = isBelieved
        return isBelieved
    }

    private func strangerCount(in rest: borrowing PacketReader, from informant: MemberID) -> Int {
        var reader = copy rest
        var count = 0
        while reader.remaining > 0, let update = try? Update(from: &reader) {
            if update.endpoint != nil, update.id != informant, table.slot(of: update.id) == nil { count += 1 }
        }
        return count
    }
}
