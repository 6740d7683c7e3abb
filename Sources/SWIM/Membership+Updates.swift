extension Membership {
    /// Applies a claim if it overrides the list's entry: by incarnation, then alive < suspect < dead < left.
    mutating func apply(_ update: Update, from reader: borrowing PacketReader, into effects: inout Effects) {
        let known = table.slot(of: update.id)
        guard isAdmissible(update, slot: known) else { return }
        guard let slot = known else {
            // A member that was never listed needs no removal.
            if update.isRemoval || correctDeath(update, into: &effects) { return }
            if isVouchedFor(update, rest: reader) {
                admit(update, from: reader, into: &effects)
            } else if update.state.isPresent {
                verify(update, into: &effects)
            } else {
                refuse(.strangersDeath)
            }
            return
        }
        guard slot != 0 else {
            if let endpoint = update.endpoint, isOriginal(update, from: reader) {
                seekOriginal(
                    named: reader.text(in: update.name), update.incarnation, at: endpoint, into: &effects)
            } else {
                refute(update, into: &effects)
            }
            return
        }
        let record = table.records[slot]
        if update.state == .suspect, record.state == .suspect, update.incarnation == record.incarnation {
            applySuspicion(update, of: slot, from: reader, into: &effects)
            return
        }
        guard
            update.incarnation > record.incarnation
                || update.incarnation == record.incarnation
                    && (overrides(update.state, record.state) || update.isRemoval && !record.isRemoved)
        else {
            // An outdated suspicion is not corrected. It dies out by itself, and until then its accusers are evidence
            // for cut detection.
            let isVerdict =
                update.state != .suspect || update.incarnation.bootEpoch < record.incarnation.bootEpoch
            if update.incarnation < record.incarnation, record.state.isPresent, isVerdict { outdatedClaim = slot }
            // The sender may wait for a member that has left for good, so the leave is gossiped again.
            if update.incarnation == record.incarnation, update.state == .dead, record.state == .left {
                queue.enqueue(slot)
            }
            return
        }
        if isHearsay(update, of: slot, from: reader) { return look(into: update, of: slot, into: &effects) }
        switch update.state {
        case .alive:
            let isRenamed = !reader.bytes(in: update.name, equal: table.names[slot])
            if isRenamed, let endpoint = update.endpoint, isQuestionable(update, of: slot) {
                let claim = Member(
                    id: update.id, name: reader.text(in: update.name), endpoint: endpoint,
                    incarnation: update.incarnation)
                return question(claim, into: &effects)
            }
            revive(
                slot, incarnation: update.incarnation, endpoint: update.endpoint,
                name: isRenamed ? reader.text(in: update.name) : nil, into: &effects)
        case .suspect:
            applySuspicion(update, of: slot, from: reader, into: &effects)
        case .dead:
            guard believesDeath(of: slot, incarnation: update.incarnation) else {
                suspectReportedDead(update, of: slot, into: &effects)
                return
            }
            change(slot, to: .dead, incarnation: update.incarnation, event: .died, into: &effects)
        case .left where update.isRemoval:
            remove(slot, incarnation: update.incarnation, into: &effects)
        case .left:
            change(slot, to: .left, incarnation: update.incarnation, event: .left, into: &effects)
        }
    }

    /// Whether a claimed state overrides the listed one at an equal incarnation.
    private func overrides(_ claimed: MemberState, _ held: MemberState) -> Bool {
        claimed.rawValue > held.rawValue
    }

    /// Adds a member that was not in the list. A claim without an address is ignored.
    private mutating func admit(_ update: Update, from reader: borrowing PacketReader, into effects: inout Effects) {
        guard let endpoint = update.endpoint else { return }
        // The tombstone of an unknown member does not displace another one.
        guard table.count < configuration.maximumMembers,
            update.state.isPresent || table.tombstoneCount < configuration.maximumTombstones
        else {
            refuse(.listFull)
            return
        }
        var member = Member(
            id: update.id, name: reader.text(in: update.name), endpoint: endpoint, incarnation: update.incarnation,
            state: update.state)
        if update.state.isPresent, !grantName(to: member, into: &effects) { return }
        if update.state == .suspect {
            member.state = .alive
        }
        let slot = table.insert(member, at: clock)
        // A flood of new members is left to anti-entropy. To gossip each of them would take minutes.
        if queue.changeCount < Membership.floodLimit { queue.enqueue(slot) }
        switch update.state {
        case .alive, .suspect:
            effects.publish(MembershipEvent(kind: .joined, member: member))
            startProbing()
            if update.state == .suspect { applySuspicion(update, of: slot, from: reader, into: &effects) }
        case .dead, .left:
            effects.publish(ofStranger: MembershipEvent(kind: member.state == .dead ? .died : .left, member: member))
            setTimer(.retention, for: slot, after: configuration.retention)
        }
    }

    /// While this many arrivals and departures wait to be sent, further new members are not gossiped.
    private static var floodLimit: Int { 128 }

    /// Marks a member as alive in a higher incarnation: it has refuted, restarted or moved.
    mutating func revive(
        _ slot: Int, incarnation: Incarnation, endpoint: Endpoint?, name: String?, into effects: inout Effects
    ) {
        let before = table.member(at: slot)
        var claimant = before
        (claimant.name, claimant.incarnation, claimant.state) = (name ?? before.name, incarnation, .alive)
        claimant.endpoint = endpoint ?? before.endpoint
        guard grantName(to: claimant, into: &effects) else {
            // The member has given up its former name as well, so it is dropped.
            if before.state.isPresent { forget(slot, into: &effects) }
            return
        }
        if let name { table.rename(slot, to: name) }
        if let endpoint { table.move(slot, to: endpoint) }
        if table.records[slot].isDoubtful { effects.acquitted.append(before.id) }
        table.update(slot, state: .alive, incarnation: incarnation, at: clock)
        let isRefutation = before.state.isPresent && incarnation.bootEpoch == before.incarnation.bootEpoch
        queue.enqueue(slot, isRefutation ? .doubt : .change)
        let after = table.member(at: slot)
        switch before.state {
        case .alive:
            let isRestarted = incarnation.bootEpoch != before.incarnation.bootEpoch
            guard isRestarted || after.endpoint != before.endpoint || after.name != before.name else { return }
            effects.publish(MembershipEvent(kind: .updated, member: after))
        case .suspect:
            probing.undividedUntil = clock + 15 * configuration.probeInterval
            effects.publish(MembershipEvent(kind: .refuted, member: after))
        case .dead, .left:
            effects.publish(MembershipEvent(kind: .joined, member: after))
            startProbing()
        }
    }

    /// Marks a member as dead or left.
    mutating func change(
        _ slot: Int, to state: MemberState, incarnation: Incarnation, event: MembershipEvent.Kind,
        into effects: inout Effects
    ) {
        let before = table.records[slot].state
        // Others miss this member, too. So a probe of it has not failed through this member's own fault.
        if state == .dead, table.accuserCount(of: slot) > 1 { health.improve(by: 2) }
        table.update(slot, state: state, incarnation: incarnation, at: clock)
        queue.enqueue(slot)
        setTimer(.retention, for: slot, after: configuration.retention)
        if table.peers.isEmpty { stopProbing() }
        if state == .dead, before.isPresent { noteDeath(of: table.records[slot].id) }
        // This death and the suspicion of another member suggest that more are gone. Full rounds find those sooner.
        if state == .dead, table.suspectCount > 0 { probing.undividedUntil = clock + 15 * configuration.probeInterval }
        if before != state {
            effects.publish(MembershipEvent(kind: event, member: table.member(at: slot)))
        }
    }

    mutating func setTimer(_ kind: Timer.Kind, for slot: Int, after delay: Nanoseconds) {
        guard kind != .retention else { return retain(slot, age: 0) }
        timers.set(kind, for: slot, in: table, at: clock + delay)
    }
}
