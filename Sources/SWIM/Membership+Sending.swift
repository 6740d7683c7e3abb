extension Membership {
    func header(_ kind: MessageKind, sequence: UInt32 = 0, flags: UInt8 = 0) -> Header {
        Header(kind: kind, flags: flags, sequence: sequence, stateDigest: stateDigest, viewDigest: table.digest)
    }

    mutating func nextSequence() -> UInt32 {
        lastSequence &+= 1
        return lastSequence
    }

    mutating func send(
        _ writer: PacketWriter, kind: MessageKind, to endpoint: Endpoint, receiver: MemberID?,
        incarnation: Incarnation? = nil, isRepeated: Bool = false, into effects: inout Effects
    ) {
        // No other member can receive at this member's own address: one that is listed there is gone.
        guard endpoint != table.records[0].endpoint else { return }
        statistics.sent[Int(kind.rawValue)] &+= 1
        effects.send(
            writer, to: endpoint, receiver: receiver, incarnation: incarnation, isRepeated: isRepeated)
    }

    /// Fills the rest of a packet with updates.
    ///
    /// If this list has the receiver as suspect, dead or left, the packet says so first. So the receiver can refute at
    /// once (Lifeguard's buddy system).
    mutating func piggyback(on writer: inout PacketWriter, receiver slot: Int?) {
        var skipped: Int?
        if let slot, table.records[slot].state != .alive, configuration.features.contains(.buddySystem),
            !isKeptBack(slot),
            Update.write(slot: slot, of: table, asPageAt: nil, to: &writer)
        {
            skipped = slot
        }
        guard queue.count > 0, configuration.features.contains(.piggyback) else { return }
        queue.fill(&writer, from: table, limit: retransmitLimit, skipping: skipped)
    }

    /// Sends a message that consists of a header and updates.
    ///
    /// - Parameter isRepeated: whether it is sent again soon if no answer comes.
    mutating func sendMessage(
        _ kind: MessageKind, sequence: UInt32, flags: UInt8 = 0, to slot: Int, isRepeated: Bool = false,
        into effects: inout Effects
    ) {
        var writer = effects.makeWriter()
        header(kind, sequence: sequence, flags: flags).write(to: &writer)
        piggyback(on: &writer, receiver: slot)
        // The last ping before an accusation also reaches a process that has just restarted with an older release.
        let isLastPing = kind == .ping && !isRepeated
        send(
            writer, kind: kind, to: table.records[slot].endpoint, receiver: table.records[slot].id,
            incarnation: isLastPing ? nil : table.records[slot].incarnation, isRepeated: isRepeated, into: &effects)
    }

    /// How often an update is sent: λ⌈ln(n+1)⌉. Source: SWIM §4.1.
    var retransmitLimit: Int {
        configuration.retransmitMultiplier * table.reach
    }
}
