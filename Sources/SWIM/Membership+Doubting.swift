/// Doubt: after a cut-off or a restart, this member checks the others again. Each ends alive or dead.
///
/// A death that it has declared while it heard nobody may say more about its own network than about the dead. So that
/// death stays in its list, but is not passed on until it is confirmed, and is taken back without a refutation.
/// Otherwise the whole healthy cluster would have to refute one member.
extension Membership {
    /// Whether any member is still to be checked.
    package var hasDoubts: Bool { table.doubtfulCount > 0 || !doubts.former.isEmpty }

    /// Whether this member has declared another one dead since it last heard of any, and still lists one that should run.
    package var isCutOff: Bool { doubts.isCutOff && !(table.peers.isEmpty && table.dead.isEmpty) }

    /// The members to save for ``recall(_:)`` after the next start, the dead ones first. The others are more likely to
    /// be found anyway.
    ///
    /// - Complexity: O(members)
    package func membersToRecall(at now: Instant) -> [FormerMember] {
        let dead = table.dead.prefix(Doubts.formerLimit).map { slot in
            let record = table.records[Int(slot)]
            let age = UInt64(record.priorAge) + (now - record.stateSince) / .seconds(1)
            return FormerMember(table.member(at: Int(slot)), age: UInt32(clamping: age))
        }
        let present = table.peers.prefix(Doubts.formerLimit).map { FormerMember(table.member(at: Int($0)), age: 0) }
        return Array((dead + doubts.former + present).prefix(Doubts.formerLimit))
    }

    /// Takes the members that an earlier process has saved.
    package mutating func recall(_ members: [FormerMember]) {
        guard !MembershipMutant.forgetsFormerMembers.isActive else { return }
        doubts.former = members.prefix(Doubts.formerLimit).filter { table.slot(of: $0.member.id) == nil }
    }

    // MARK: - Evidence

    /// A packet has arrived. Call it before its claims are applied.
    mutating func noteContact(with sender: Sender, slot: Int?, into effects: inout Effects) {
        let silentSince = lastHeard
        lastHeard = clock
        guard doubts.isCutOff || hasDoubts else { return }
        if doubts.isCutOff { endCutOff(since: silentSince, through: sender, into: &effects) }
        if let slot, table.records[slot].isDoubtful, table.records[slot].incarnation == sender.incarnation {
            withdrawVerdict(on: slot, into: &effects)
        }
        // The sender's list usually settles most doubts, so it gets a head start.
        doubts.nextRound =
            doubts.nextRound
            ?? max(clock + configuration.probeInterval / 2, doubts.lastRound + configuration.probeInterval)
    }

    private mutating func endCutOff(since silentSince: Instant, through sender: Sender, into effects: inout Effects) {
        (doubts.isCutOff, doubts.checks) = (false, [])
        for slot in table.dead.map({ Int($0) }) where table.records[slot].isDoubtful {
            if MembershipMutant.forgetsDoubtfulMembers.isActive {
                forget(slot, into: &effects)
            } else if !MembershipMutant.spreadsDoubtfulDeaths.isActive {
                queue.remove(slot)
            }
        }
        for slot in table.peers.map({ Int($0) }) where table.suspicion(of: slot).map({ $0.since > silentSince }) == true
        {
            withdrawVerdict(on: slot, into: &effects)
        }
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

    // MARK: - Checks

    mutating func advanceDoubts(into effects: inout Effects) {
        guard let due = doubts.nextRound, due <= clock else { return }
        (doubts.nextRound, doubts.lastRound) = (nil, clock)
        for check in doubts.checks where check.attempts >= Doubts.attemptLimit {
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

    /// A member has not answered, although others were heard meanwhile.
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
        former.member.state = .dead
        if let slot = insertTombstone(former.member, age: former.age, into: &effects) { queue.enqueue(slot) }
    }
}
