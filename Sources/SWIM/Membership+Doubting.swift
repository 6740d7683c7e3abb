/// Doubt: after a cut-off, a long pause or a restart, this member checks the others again. Each ends alive or dead.
///
/// A death that it has declared while nobody answered it, or as the only accuser, may say more about its own network than
/// about the dead. So that death stays in its list, but is not passed on until it is confirmed, and is taken back without a
/// refutation. Otherwise the whole healthy cluster would have to refute one member.
extension Membership {
    /// Whether any member is still to be checked.
    package var hasDoubts: Bool { table.doubtfulCount > 0 || !doubts.former.isEmpty }

    /// Whether this member has yet to learn what the others have concluded without it.
    package var isCatchingUp: Bool { doubts.catchUp != nil || !doubts.reportedDead.isEmpty }

    /// The last time in which this member may have missed what the others know.
    package var lastAbsence: ClosedRange<Instant>? { doubts.lastAbsence }

    /// Whether this member has declared another one dead since any last answered it, and still lists one that should run.
    package var isCutOff: Bool { doubts.isCutOff && !(table.peers.isEmpty && table.dead.isEmpty) }

    /// The members to save for ``recall(_:at:)`` after the next start, the dead ones first. The others are more likely to
    /// be found anyway.
    ///
    /// - Complexity: O(members)
    package func membersToRecall(at now: Instant) -> [FormerMember] {
        // Never iterated.
        let missed = Set(isInMinority ? rollCall.missed : [])
        let dead = table.dead.prefix(Doubts.formerLimit).map { slot in
            let record = table.records[Int(slot)]
            var member = table.member(at: Int(slot))
            // A restart must not make a minority the whole cluster.
            if missed.contains(member.id) { member.state = .suspect }
            let age = UInt64(record.priorAge) + (now - record.stateSince) / .seconds(1)
            return FormerMember(member, age: UInt32(clamping: age))
        }
        let present = table.peers.prefix(Doubts.formerLimit).map { FormerMember(table.member(at: Int($0)), age: 0) }
        return Array((dead + doubts.former + present + departures(at: now)).prefix(Doubts.formerLimit))
    }

    /// Takes the members that an earlier process has saved.
    package mutating func recall(_ members: [FormerMember], at now: Instant) {
        let unlisted = members.prefix(Doubts.formerLimit).filter { table.slot(of: $0.member.id) == nil }
        doubts.former = unlisted.filter { $0.member.state != .left }
        (doubts.departed, doubts.recalledAt) = (unlisted.filter { $0.member.state == .left }, now)
    }

    // MARK: - Evidence

    /// This member's timer has just declared another one dead.
    ///
    /// - Parameter isUnconfirmed: whether it was the only accuser. Other members confirm a real failure long before that
    ///   timer expires, so the accusation has probably not reached them, or the refutation has not arrived here.
    mutating func reviewVerdict(on slot: Int, isUnconfirmed: Bool) {
        if contact.isLost {
            doubts.isCutOff = true
        } else if isUnconfirmed, !table.peers.isEmpty, configuration.suspicionConfirmations > 0,
            configuration.features.contains([.suspicionAwareness, .antiEntropy, .piggyback])
        {
            beginCatchingUp(since: clock)
        } else {
            return
        }
        table.markDoubtful(slot)
        if isKeptBack(slot) { queue.remove(slot) }
    }

    /// A member has answered while there are doubts.
    mutating func pursueDoubts(through sender: Sender, into effects: inout Effects) {
        if let catchUp = doubts.catchUp, clock >= catchUp.until { doubts.catchUp = nil }
        if doubts.isCutOff {
            endCutOff(through: sender, into: &effects)
        } else if doubts.catchUp != nil, reconciliation.isIdle, reconciliation.urgent.isEmpty,
            let slot = table.slot(of: sender.id)
        {
            reconcileSoon(with: slot)
        }
        guard hasDoubts else { return }
        // The sender's list usually settles most doubts, so it gets a head start.
        doubts.nextRound =
            doubts.nextRound
            ?? max(clock + configuration.probeInterval / 2, doubts.lastRound + configuration.probeInterval)
    }

    private mutating func endCutOff(through sender: Sender, into effects: inout Effects) {
        (doubts.isCutOff, doubts.checks) = (false, [])
        healing.preferred.removeAll()
        guard reconciliation.pull.map({ !$0.isJoin }) ?? true else { return }
        let sequence = nextSequence()
        joining.sequence = sequence
        joining.completedAt = clock
        sendJoin(to: sender.endpoint, sequence: sequence, into: &effects)
    }

    /// Takes back a suspicion or a death of which no other member has heard.
    mutating func withdrawVerdict(on slot: Int, into effects: inout Effects) {
        revive(slot, incarnation: table.records[slot].incarnation, endpoint: nil, name: nil, into: &effects)
        queue.remove(slot)
    }

    /// Drops the former members that are listed by now.
    mutating func settleFormerMembers() {
        doubts.former = doubts.former.filter { table.slot(of: $0.member.id) == nil }
    }

    // MARK: - Catching up

    /// The list is not to be trusted until it has been compared with another one.
    mutating func beginCatchingUp(since: Instant) {
        doubts.lastAbsence = min(since, clock)...clock
        guard configuration.features.contains(.antiEntropy) else { return }
        doubts.catchUp = Doubts.CatchUp(
            sequence: lastSequence, until: clock + Doubts.catchUpPeriods * configuration.probeInterval)
    }

    /// This list has everything that another one had when it answered the request with this number.
    mutating func noteComparedList(sequence: UInt32) {
        // An answer to an earlier request may have waited here throughout a pause.
        guard let catchUp = doubts.catchUp, Int32(truncatingIfNeeded: sequence &- catchUp.sequence) > 0 else { return }
        doubts.catchUp = nil
    }

    /// A member has been declared dead while this one was away. Nobody will confirm that suspicion any more, so it gets the
    /// shortest timeout, and the member is asked at once.
    mutating func checkMissedDeath(of slot: Int, into effects: inout Effects) {
        let record = table.records[slot]
        guard record.state == .suspect, !doubts.reportedDead.contains(record.id) else { return }
        doubts.reportedDead.append(record.id)
        shortenSuspicion(of: slot)
        sendLastCall(to: slot, into: &effects)
    }

    /// Drops the members that have refuted such a death, or are dead here too.
    mutating func settleReportedDeaths() {
        doubts.reportedDead = doubts.reportedDead.filter { standing(of: $0)?.state == .suspect }
    }

    // MARK: - Checks

    mutating func advanceDoubts(into effects: inout Effects) {
        guard let due = doubts.nextRound, due <= clock else { return }
        (doubts.nextRound, doubts.lastRound) = (nil, clock)
        for check in doubts.checks where check.attempts >= Doubts.attemptLimit && doubts.catchUp == nil {
            confirmDeath(of: check.id, into: &effects)
        }
        doubts.checks = doubts.checks.filter { doubtedMember($0.id) != nil }
        let doubted =
            table.dead.filter { table.records[Int($0)].isDoubtful }.map { table.records[Int($0)].id }
            + doubts.former.map(\.member.id)
        for id in doubted
        where doubts.checks.count < Doubts.checkLimit && !doubts.checks.contains(where: { $0.id == id }) {
            doubts.checks.append(Doubts.Check(id: id))
        }
        // The next round follows only an answer.
        if !doubts.checks.isEmpty { checkContact(into: &effects) }
        for place in doubts.checks.indices {
            doubts.checks[place].attempts += 1
            // The member that has its address now could not decrypt the packet.
            guard let member = doubtedMember(doubts.checks[place].id), !isTaken(member.endpoint) else { continue }
            var writer = effects.makeWriter()
            header(.ping, sequence: nextSequence(), flags: Header.isUnknown).write(to: &writer)
            send(writer, kind: .ping, to: member.endpoint, receiver: member.id, into: &effects)
        }
    }

    private func doubtedMember(_ id: MemberID) -> Member? {
        guard let slot = table.slot(of: id) else { return doubts.former.first { $0.member.id == id }?.member }
        return table.records[slot].isDoubtful ? table.member(at: slot) : nil
    }

    /// A member has not answered, although others have.
    private mutating func confirmDeath(of id: MemberID, into effects: inout Effects) {
        if let slot = table.slot(of: id) {
            guard table.records[slot].isDoubtful else { return }
            table.clearDoubt(slot)
            return queue.enqueue(slot)
        }
        guard let place = doubts.former.firstIndex(where: { $0.member.id == id }) else { return }
        var former = doubts.former.remove(at: place)
        // Otherwise a new member has replaced it.
        guard table.holder(of: former.member.name) == nil else { return }
        let wasPresent = former.member.state.isPresent
        former.member.state = .dead
        guard let slot = insertTombstone(former.member, age: former.age, into: &effects) else { return }
        queue.enqueue(slot)
        if wasPresent { noteDeath(of: id) }
    }
}
