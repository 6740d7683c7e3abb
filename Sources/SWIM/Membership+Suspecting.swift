extension Membership {
    /// This member's own probe of another one failed.
    mutating func accuse(_ slot: Int, into effects: inout Effects) {
        let record = table.records[slot]
        guard configuration.features.contains(.suspicion) else {
            change(slot, to: .dead, incarnation: record.incarnation, event: .died, into: &effects)
            return
        }
        let own = table.records[0].id
        if record.state == .suspect {
            confirm(slot, accuser: own, into: &effects)
        } else {
            suspect(slot, incarnation: record.incarnation, accusers: CollectionOfOne(own), into: &effects)
        }
    }

    /// Applies a claim that a member is suspect, in its present incarnation or a higher one.
    mutating func applySuspicion(
        _ update: Update, of slot: Int, from reader: borrowing PacketReader, into effects: inout Effects
    ) {
        let record = table.records[slot]
        var accusers: [MemberID] = []
        var wasLimited = false
        for offset in stride(from: update.accusers.lowerBound, to: update.accusers.upperBound, by: 16) {
            let accuser = reader.memberID(at: offset)
            guard accuser != record.id, !accusers.contains(accuser), let accuserSlot = table.slot(of: accuser) else {
                continue
            }
            if mayAccuse(accuser, accuserSlot, slot) { accusers.append(accuser) } else { wasLimited = true }
        }
        if record.state == .suspect, record.incarnation == update.incarnation {
            for accuser in accusers { confirm(slot, accuser: accuser, into: &effects) }
            return
        }
        // If all accusers have used up their budgets, the suspicion is neither adopted nor passed on.
        guard !accusers.isEmpty || !wasLimited && mayQuestion() else { return }
        suspect(slot, incarnation: update.incarnation, accusers: accusers, into: &effects)
    }

    /// Whether the sender of this packet may report one more suspicion without a known accuser.
    ///
    /// Such suspicions arise where two lists differ. They use no accuser's budget, so they count against the sender's.
    /// Otherwise one member could keep the whole cluster suspected.
    private mutating func mayQuestion() -> Bool {
        guard let informant, configuration.features.contains(.stormControl), let slot = table.slot(of: informant.id)
        else { return true }
        guard limits.questions.allow(slot, at: clock, period: configuration.probeInterval / 16) else {
            statistics.limitedAccusations &+= 1
            return false
        }
        return true
    }

    /// Whether an accuser's budget allows one more accusation.
    ///
    /// A member probes one other per period, so it can make at most one accusation per period. A member that makes more
    /// may be cut off from half of the cluster. Its accusations must not flood the others.
    private mutating func mayAccuse(_ accuser: MemberID, _ accuserSlot: Int, _ slot: Int) -> Bool {
        guard configuration.features.contains(.stormControl), accuserSlot != 0 else { return true }
        // An accusation that is known here was counted when it arrived.
        if table.hasAccuser(accuser, of: slot) { return true }
        guard limits.accusations.allow(accuserSlot, at: clock, period: configuration.probeInterval) else {
            statistics.limitedAccusations &+= 1
            return false
        }
        return true
    }

    /// Marks a member as suspect, after this member's own probe or another member's claim. Every member that knows of a
    /// suspicion runs its own timer.
    ///
    /// - Parameters:
    ///   - slot: the suspect.
    ///   - incarnation: the incarnation in which it is suspected.
    ///   - accusers: the members whose own probes failed; may be empty.
    ///   - effects: takes the event and the accusations.
    mutating func suspect(
        _ slot: Int, incarnation: Incarnation, accusers: some Collection<MemberID>, into effects: inout Effects
    ) {
        if !table.records[slot].state.isPresent {
            // The member is dead here in an older incarnation, but another member has seen it alive since.
            revive(slot, incarnation: incarnation, endpoint: nil, name: nil, into: &effects)
            guard table.records[slot].state.isPresent else { return }
        }
        table.update(slot, state: .suspect, incarnation: incarnation, at: clock)
        table.beginSuspicion(
            of: slot, Suspicion(since: clock, accusers: Array(accusers.prefix(Suspicion.accuserLimit))))
        if isKeptBack(slot) { queue.remove(slot) } else { queue.enqueue(slot, .doubt) }
        armVerdict(of: slot)
        let id = table.records[slot].id
        if accusers.contains(table.records[0].id) {
            armInquiry(of: slot)
        } else if !accusers.isEmpty {
            probing.confirmation.noteSuspicion(of: id, at: clock)
        }
        effects.publish(MembershipEvent(kind: .suspected, member: table.member(at: slot)))
        for accuser in accusers { effects.report(Accusation(subject: id, accuser: accuser)) }
    }

    // MARK: - Asking the suspect

    /// Schedules the accuser's question to its suspect, so that the suspect hears of the accusation.
    ///
    /// A suspect refutes only what it has heard of. If the accuser has bad links, its gossip may have reached few
    /// members, and its next probe of the suspect may come after the verdict.
    private mutating func armInquiry(of slot: Int) {
        guard configuration.features.contains(.adaptiveProbing) else { return }
        timers.set(.inquiry, for: slot, in: table, at: clock + configuration.probeInterval)
    }

    /// The suspect has not refuted within a period, so its accuser asks it again.
    mutating func inquireAgain(of slot: Int, into effects: inout Effects) {
        guard table.hasAccuser(table.records[0].id, of: slot) else { return }
        inquire(of: slot, at: table.records[slot].endpoint, into: &effects)
        timers.set(.inquiry, for: slot, in: table, at: clock + configuration.probeInterval)
    }

    /// Asks a member for its own entry. If it is not alive in this list, the packet says that first.
    mutating func inquire(of slot: Int, at endpoint: Endpoint, into effects: inout Effects) {
        statistics.inquiries &+= 1
        var writer = effects.makeWriter()
        header(.gossip, flags: Header.isUnknown).write(to: &writer)
        if table.records[slot].state != .alive, !isKeptBack(slot) {
            _ = Update.write(slot: slot, of: table, asPageAt: nil, to: &writer)
        }
        send(writer, kind: .gossip, to: endpoint, receiver: table.records[slot].id, into: &effects)
    }

    /// Sets the timers that end a suspicion: the last call, then the verdict.
    ///
    /// A refutation reaches almost every member in time, but one that misses it would declare an alive member dead. So
    /// every member asks the suspect itself before its own verdict, early enough for an answer.
    private mutating func armVerdict(of slot: Int) {
        let due = expiry(of: slot)
        timers.set(.suspicion, for: slot, in: table, at: due)
        let rest = due - clock
        guard configuration.features.contains(.adaptiveProbing), rest >= configuration.probeTimeout else { return }
        timers.set(.lastCall, for: slot, in: table, at: clock + (rest - configuration.probeTimeout))
    }

    /// Asks the suspect once more, right before the verdict. If there are too many suspects, the network is the likely
    /// cause, and only some are asked.
    mutating func sendLastCall(to slot: Int, into effects: inout Effects) {
        guard limits.lastCalls.allow(0, at: clock, period: configuration.probeInterval / limits.lastCalls.burst) else {
            return
        }
        inquire(of: slot, at: table.records[slot].endpoint, into: &effects)
    }

    // MARK: - Accusations

    /// Adds an accuser: one more member's own probe of the suspect failed. The first few are gossiped, and shorten the
    /// suspicion.
    mutating func confirm(_ slot: Int, accuser: MemberID, into effects: inout Effects) {
        guard table.addAccuser(accuser, of: slot) else { return }
        if accuser == table.records[0].id { armInquiry(of: slot) }
        effects.report(Accusation(subject: table.records[slot].id, accuser: accuser))
        guard configuration.features.contains(.suspicionAwareness),
            table.accuserCount(of: slot) <= configuration.suspicionConfirmations + 1
        else { return }
        // This is hot for two packets only: a member that hears of the accuser late decides only a little later.
        queue.enqueue(slot, .doubt, from: max(0, table.reach - 1))
        armVerdict(of: slot)
    }

    /// Another member has declared the suspect dead, so the suspicion gets the shortest timeout here too.
    mutating func shortenSuspicion(of slot: Int) {
        guard table.declare(slot) else { return }
        armVerdict(of: slot)
    }

    /// A suspicion's timer fired: the suspect is dead, unless its deadline has moved.
    mutating func expireSuspicion(of slot: Int, into effects: inout Effects) {
        // After a pause, no suspicion expires before anti-entropy had time to bring the updates that were lost
        // meanwhile.
        let due = max(expiry(of: slot), patienceUntil)
        guard due <= clock else {
            timers.set(.suspicion, for: slot, in: table, at: due)
            return
        }
        if awaitsRollCall() {
            return timers.set(.suspicion, for: slot, in: table, at: clock + max(1, configuration.probeInterval / 20))
        }
        let suspicion: Suspicion? = table.suspicion(of: slot)
        change(slot, to: .dead, incarnation: table.records[slot].incarnation, event: .died, into: &effects)
        if let suspicion { announceVerdict(on: slot, after: suspicion, into: &effects) }
    }

    /// When a suspect is declared dead if nothing else is heard of it.
    private func expiry(of slot: Int) -> Instant {
        guard let suspicion = table.suspicion(of: slot) else { return clock }
        return suspicion.since + suspicionTimeout(confirmations: suspicion.isDeclared ? .max : suspicion.confirmations)
    }

    /// How long a suspicion lasts: the longest timeout at first, the shortest after *K* confirmations.
    ///
    /// max − (max − min) · log(C+1) / log(K+1), with min = α · max(1, log10 n) · period and max = β · min. In a small
    /// cluster *K* is the number of other members that could confirm. Source: Lifeguard, LHA-Suspicion.
    func suspicionTimeout(confirmations: Int) -> Nanoseconds {
        let logarithm = max(1 << 16, Logarithm.log10Q16(UInt64(presentCount)))
        let factor = configuration.suspicionMultiplier.multipliedReportingOverflow(by: logarithm)
        let product = configuration.probeInterval.multipliedReportingOverflow(by: factor.partialValue)
        guard !factor.overflow, !product.overflow else { return .max }
        let shortest = product.partialValue >> 16
        let expected = min(configuration.suspicionConfirmations, presentCount - 2)
        guard configuration.features.contains(.suspicionAwareness), expected > 0, confirmations < expected else {
            return shortest
        }
        let longest = shortest.multipliedReportingOverflow(by: max(1, configuration.suspicionSpread))
        guard !longest.overflow else { return .max }
        let share = (Logarithm.log2Q16(UInt64(confirmations) + 1) << 16) / Logarithm.log2Q16(UInt64(expected) + 1)
        let shrunk = (longest.partialValue - shortest).multipliedFullWidth(by: share)
        return longest.partialValue - (shrunk.high << 48 | shrunk.low >> 16)
    }
}
