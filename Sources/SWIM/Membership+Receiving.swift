extension Membership {
    /// Handles one packet whose sender is authenticated.
    ///
    /// Any content is safe: a malformed packet changes nothing, and is counted by reason in ``statistics``.
    public mutating func receive(
        _ packet: borrowing RawSpan, from sender: Sender, at now: Instant, into effects: inout Effects
    ) {
        wake(at: now)
        lastPeerDigest = nil
        outdatedClaim = nil
        guard leaving == nil, !isSuperseded else { return updateDeadline() }
        do {
            if sender.id == table.records[0].id {
                try receiveFromOwnIdentity(packet, from: sender, into: &effects)
            } else {
                try handle(packet, from: sender, into: &effects)
            }
        } catch {
            statistics.malformed[Int(error.rawValue)] &+= 1
        }
        finishCall()
    }

    private mutating func handle(
        _ packet: borrowing RawSpan, from sender: Sender, into effects: inout Effects
    ) throws(WireError) {
        var reader = PacketReader(copy packet)
        let header = try Header(from: &reader)
        let body = reader
        let request = try Request(header.kind, from: &reader)
        let updates = reader
        try validateUpdates(in: reader)
        if header.kind == .join {
            // A join carries one claim, about its sender.
            var first = updates
            guard first.remaining > 0, try Update(from: &first).id == sender.id, first.remaining == 0 else {
                throw .badValue
            }
        }

        // Only now may anything change: the whole packet is valid.
        guard !sender.incarnation.isReserved else { return refuse(.reservedEpoch) }
        let known = table.slot(of: sender.id)
        if let known, table.records[known].incarnation.bootEpoch > sender.incarnation.bootEpoch {
            // The packet of a former process arrives late, or that process still runs.
            return answerFormerProcess(known, at: sender, into: &effects)
        }
        statistics.received[Int(header.kind.rawValue)] &+= 1
        noteContact(by: header.kind, with: sender, slot: known, into: &effects)
        informant = Informant(id: sender.id)
        defer { informant = nil }
        if case .page(let start, let next) = request {
            receivePage(
                start: start, next: next, updates: updates, sequence: header.sequence, sender: sender, into: &effects)
        } else {
            applyUpdates(from: updates, into: &effects)
        }

        let slot = table.slot(of: sender.id)
        if let slot, table.records[slot].state.isPresent {
            lastPeerDigest = (slot, header.stateDigest)
            observe(viewDigest: header.viewDigest, of: slot, into: &effects)
        }
        if header.flags & Header.isUnknown != 0, mayIntroduceSelf(to: slot) {
            introduceSelf(to: sender, into: &effects)
        }
        if header.kind != .ping, let slot, table.records[slot].incarnation < sender.incarnation {
            // A ping needs no inquiry: its ack asks the same.
            askForNewEntry(of: sender, slot: slot, into: &effects)
        }
        if let slot, header.kind != .page { correct(sender, slot: slot, into: &effects) }
        switch request {
        case .none, .page:
            break
        case .ping:
            // A higher incarnation may come with another address, which only the sender can tell.
            let isNew = slot.map { table.records[$0].incarnation < sender.incarnation } ?? true
            acknowledge(header.sequence, to: sender, slot: slot, isUnknown: isNew, into: &effects)
        case .ack:
            recordAck(header.sequence, from: slot, into: &effects)
            noteAck(isListed: header.flags & Header.isUnknown == 0)
            if !identity.claimants.isEmpty { recordOriginal(sender, sequence: header.sequence) }
            if !identity.reportedLeaves.isEmpty {
                identity.reportedLeaves.removeAll { $0.id == sender.id && $0.sequences.contains(header.sequence) }
            }
            if let contact = healing.takeContact(header.sequence, from: sender.id) {
                contactAnswered(contact, by: sender, into: &effects)
            }
        case .nack:
            recordNack(header.sequence, from: slot)
        case .pingRequest(let target):
            relayPing(to: target, for: sender, sequence: header.sequence, into: &effects)
        case .join:
            // Senders that could not be added, because of their name or a full list, share one small budget. All pages
            // together have a budget too.
            guard
                slot.map({ limits.comparisons.allow($0, at: clock, period: configuration.probeInterval / 4) })
                    ?? limits.strangerJoins.allow(0, at: clock, period: configuration.probeInterval / 64),
                limits.allPages.allow(0, at: clock, period: configuration.probeInterval / 4096)
            else {
                statistics.refusedRequests &+= 1
                return
            }
            sendPage(from: 0, ranges: .all, sequence: header.sequence, to: sender, into: &effects)
        case .pageRequest(let start, let ranges):
            answerPageRequest(
                from: start, ranges: ranges, sequence: header.sequence, sender: sender, slot: slot, into: &effects)
        case .comparison(let isAnswer):
            // The flag lies before the digests.
            var digests = body
            _ = try digests.read(UInt8.self)
            recordComparison(
                differingRanges(from: digests), isAnswer: isAnswer, sequence: header.sequence, sender: sender,
                slot: slot,
                into: &effects)
        }
    }

    /// The part of a packet between header and updates.
    private enum Request {
        case none
        case ping
        case ack
        case nack
        case pingRequest(MemberID)
        case join
        case pageRequest(UInt32, RangeSet)
        case comparison(isAnswer: Bool)
        case page(start: UInt32, next: UInt32)

        init(_ kind: MessageKind, from reader: inout PacketReader) throws(WireError) {
            switch kind {
            case .ping: self = .ping
            case .ack: self = .ack
            case .nack: self = .nack
            case .gossip: self = .none
            case .pingRequest: self = .pingRequest(try reader.readMemberID())
            case .join: self = .join
            case .pageRequest: self = .pageRequest(try reader.read(), try RangeSet(from: &reader))
            case .page: self = .page(start: try reader.read(), next: try reader.read())
            case .comparison:
                let flag = try reader.read(UInt8.self)
                guard flag <= 1 else { throw .badValue }
                self = .comparison(isAnswer: flag == 1)
                _ = try reader.skip(8 * ViewDigest.rangeCount)
            }
        }
    }

    /// Checks all claims of a packet. If there are many, it prefetches the records of their members, so that applying
    /// the claims does not wait for each.
    private mutating func validateUpdates(in reader: borrowing PacketReader) throws(WireError) {
        var reader = copy reader
        let areMany = reader.remaining > 3 * Update.shortSize && isLarge
        var members: [MemberID] = []
        if areMany { members.reserveCapacity(reader.remaining / Update.shortSize) }
        while reader.remaining > 0 {
            let update = try Update(from: &reader)
            if areMany { members.append(update.id) }
        }
        if areMany { fetch(members) }
    }

    private mutating func applyUpdates(from reader: borrowing PacketReader, into effects: inout Effects) {
        var reader = copy reader
        while reader.remaining > 0 {
            guard let update = try? Update(from: &reader) else { return }
            apply(update, from: reader, into: &effects)
        }
    }

    /// Corrects a sender whose packet has an older incarnation of a member than the list. The sender missed an update,
    /// and may miss it again if that only spreads by chance.
    private mutating func correct(_ sender: Sender, slot: Int, into effects: inout Effects) {
        guard let subject = outdatedClaim, subject != slot, table.records[subject].isOccupied,
            configuration.features.contains(.burstGossip),
            table.records[slot].state.isPresent,
            limits.corrections.allow(slot, at: clock, period: configuration.probeInterval)
        else { return }
        statistics.corrections &+= 1
        var writer = effects.makeWriter()
        header(.gossip).write(to: &writer)
        _ = Update.write(slot: subject, of: table, asPageAt: clock, to: &writer)
        piggyback(on: &writer, receiver: slot)
        send(writer, kind: .gossip, to: sender.endpoint, receiver: sender.id, into: &effects)
    }

    /// Asks a sender for its entry, since it has a higher incarnation than the list: its refutation or its restart was
    /// missed here. Its address may have changed too, which only the sender can tell.
    private mutating func askForNewEntry(of sender: Sender, slot: Int, into effects: inout Effects) {
        guard limits.inquiries.allow(slot, at: clock, period: configuration.probeInterval) else { return }
        inquire(of: slot, at: sender.endpoint, into: &effects)
    }

    /// A member that was paused asks in its answer to every packet that has waited for it.
    private mutating func mayIntroduceSelf(to slot: Int?) -> Bool {
        guard let slot else { return true }
        return limits.introductions.allow(slot, at: clock, period: configuration.probeInterval / 8)
    }

    mutating func introduceSelf(to sender: Sender, into effects: inout Effects) {
        sendEntry(0, to: sender.id, at: sender.endpoint, into: &effects)
    }

    /// Sends one entry of the list in a packet of its own.
    mutating func sendEntry(_ slot: Int, to id: MemberID, at endpoint: Endpoint, into effects: inout Effects) {
        var writer = effects.makeWriter()
        header(.gossip).write(to: &writer)
        _ = Update.write(slot: slot, of: table, asPageAt: clock, to: &writer)
        send(writer, kind: .gossip, to: endpoint, receiver: id, into: &effects)
    }
}
