extension Membership {
    /// An older member with this member's name, because of which the others reject this member. Nil if there is none,
    /// or it is gone.
    public var nameWinner: MemberID? { identity.nameWinner }

    /// Earlier members at this member's address, as far as this member knows.
    ///
    /// - Complexity: O(members)
    package var formerTenants: [MemberID] {
        let own = table.records[0].endpoint
        var ids = identity.formerTenant.map { [$0] } ?? []
        for slot in 1..<max(1, table.records.count)
        where table.records[slot].isOccupied && table.records[slot].endpoint == own {
            ids.append(table.records[slot].id)
        }
        return ids
    }

    // MARK: - Claims about others

    /// Whether a claim may be considered at all.
    ///
    /// Only a claim that a member is alive can raise its boot epoch. A suspicion or a death must be about a start that
    /// is known here. Otherwise one forged accusation with a future boot epoch would override everything that its
    /// victim says.
    mutating func isAdmissible(_ update: Update, slot: Int?) -> Bool {
        guard !update.incarnation.isReserved else {
            refuse(.reservedEpoch)
            return false
        }
        if update.id == identity.nameWinner, !update.state.isPresent { identity.nameWinner = nil }
        if let slot, slot != 0, update.state != .alive,
            update.incarnation.bootEpoch > table.records[slot].incarnation.bootEpoch
        {
            refuse(.foreignEpoch)
            return false
        }
        return true
    }

    /// Counts a claim that was rejected by a rule.
    mutating func refuse(_ reason: RefusalReason) {
        statistics.refusedUpdates &+= 1
        statistics.refusals[Int(reason.rawValue)] &+= 1
    }

    // MARK: - Claims about this member

    /// Handles a claim about this member. Only this member raises its incarnation, and only if the claim would override
    /// its own.
    mutating func refute(_ update: Update, into effects: inout Effects) {
        let own = table.records[0].incarnation
        guard update.incarnation.bootEpoch <= own.bootEpoch else {
            // A claim with an address tells of another process of this identity. One without is only an accusation,
            // which other members reject too unless they know of that process.
            if let endpoint = update.endpoint {
                doubt(update.incarnation, at: endpoint, into: &effects)
            } else {
                refuse(.foreignEpoch)
            }
            return
        }
        let isCurrent = update.incarnation >= own
        let isAccusation = update.state != .alive && isCurrent
        guard isAccusation || update.incarnation > own else { return }
        if update.state == .dead { wasAwayAt = clock }
        // This member may be faulty or overloaded: an ack of it was lost, or never sent. Each accusation counts once,
        // however often it is repeated while the refutation waits.
        if pendingRefutation.map({ $0.incarnation < update.incarnation }) ?? true { health.worsen() }
        guard
            !configuration.features.contains(.stormControl)
                || limits.refutations.allow(0, at: clock, period: configuration.probeInterval / 2)
        else {
            // Suspicions last for several periods, so the refutation can wait for half of one.
            pendingRefutation = PendingRefutation(
                incarnation: max(pendingRefutation?.incarnation ?? update.incarnation, update.incarnation),
                at: pendingRefutation?.at ?? clock + configuration.probeInterval / 2)
            return
        }
        raiseIncarnation(above: update.incarnation, into: &effects)
    }

    /// Refutes a claim by taking the incarnation above it.
    mutating func raiseIncarnation(above incarnation: Incarnation, into effects: inout Effects) {
        pendingRefutation = nil
        guard incarnation >= table.records[0].incarnation else { return }
        raise(to: max(incarnation, table.records[0].incarnation).next, into: &effects)
    }

    /// Announces this member in a higher incarnation.
    ///
    /// If the count of refutations is used up, it carries into the boot epoch. The driver is then told, since the next
    /// process must start above that epoch.
    mutating func raise(to raised: Incarnation, into effects: inout Effects) {
        let before = table.records[0].incarnation
        statistics.refutations &+= 1
        table.update(0, state: .alive, incarnation: raised, at: clock)
        queue.enqueue(0)
        if raised.bootEpoch != before.bootEpoch { effects.renew(bootEpoch: raised.bootEpoch) }
    }

    // MARK: - Two processes of one identity

    /// Another process of this identity has a higher boot epoch. It may still run, or have ended.
    private mutating func doubt(_ incarnation: Incarnation, at endpoint: Endpoint, into effects: inout Effects) {
        guard endpoint != table.records[0].endpoint else {
            // No other process can receive at this address: it was this member's own former process.
            succeed(incarnation, into: &effects)
            return
        }
        if let succession = identity.succession, succession.incarnation >= incarnation { return }
        identity.succession = Succession(incarnation: incarnation, endpoint: endpoint, nextRound: clock)
        advanceIdentity(into: &effects)
    }

    /// The other process was a former one of this member, so this one takes a higher boot epoch, or the next
    /// incarnation if no epoch is left.
    private mutating func succeed(_ last: Incarnation, into effects: inout Effects) {
        identity.succession = nil
        raise(to: max(Incarnation(bootEpoch: last.bootEpoch + 1), last.next), into: &effects)
        // Packets with the old boot epoch were rejected, so join again at once.
        let isPulling = reconciliation.pull?.isJoin ?? false
        if !joining.isComplete, !isPulling, joining.nextRound != nil { joining.nextRound = clock }
    }

    /// Continues all checks of identities. Pings a process that may have taken over, or concludes from its silence that
    /// it has ended.
    mutating func advanceIdentity(into effects: inout Effects) {
        guard let deadline = identity.deadline, deadline <= clock else { return }
        if !identity.claimants.isEmpty { advanceClaimants(into: &effects) }
        if !identity.reportedLeaves.isEmpty { checkReportedLeaves(into: &effects) }
        guard let succession = identity.succession, succession.nextRound <= clock else { return }
        let isOriginal = succession.originalName != nil
        guard succession.sequences.count < (isOriginal ? Claimant.rounds : Succession.rounds) else {
            if isOriginal {
                identity.missedOriginal = succession.incarnation.bootEpoch
                identity.succession = nil
            } else {
                succeed(succession.incarnation, into: &effects)
            }
            return
        }
        let sequence = nextSequence()
        identity.succession?.sequences.append(sequence)
        identity.succession?.nextRound = clock + configuration.probeInterval / (isOriginal ? 2 : 1)
        sendToOwnIdentity(.ping, sequence: sequence, at: succession.endpoint, into: &effects)
    }

    /// - Parameter isNamed: whether to add this member's own update, which has its name. An ack without a name tells a
    ///   former process that it was succeeded.
    private mutating func sendToOwnIdentity(
        _ kind: MessageKind, sequence: UInt32, at endpoint: Endpoint, isNamed: Bool = true, into effects: inout Effects
    ) {
        var writer = effects.makeWriter()
        header(kind, sequence: sequence).write(to: &writer)
        if isNamed { _ = Update.write(slot: 0, of: table, asPageAt: clock, to: &writer) }
        send(writer, kind: kind, to: endpoint, receiver: table.records[0].id, into: &effects)
    }

    /// Handles a packet with this member's own identity.
    ///
    /// It comes from a former process that still runs, from one that has taken over, from a copy or the original of a
    /// cloned node, or it is this member's own packet, sent back. Only the header and the name are read.
    mutating func receiveFromOwnIdentity(
        _ packet: borrowing RawSpan, from sender: Sender, into effects: inout Effects
    ) throws(WireError) {
        statistics.ownIdentityPackets &+= 1
        var reader = PacketReader(copy packet)
        let header = try Header(from: &reader)
        let own = table.records[0].incarnation.bootEpoch
        let isAnswer = header.kind == .ack && identity.succession?.sequences.contains(header.sequence) ?? false
        if let succession = identity.succession, let name = succession.originalName,
            isAnswer || sender.endpoint == succession.endpoint
        {
            let original = Member(
                id: sender.id, name: name, endpoint: sender.endpoint, incarnation: sender.incarnation)
            return step(downFor: original, into: &effects)
        }
        let otherName = otherName(in: reader)
        if sender.incarnation.bootEpoch < own {
            guard sender.endpoint != table.records[0].endpoint else { return }
            if let otherName, isNewMember {
                return seekOriginal(named: otherName, sender.incarnation, at: sender.endpoint, into: &effects)
            }
            guard header.kind == .ping else { return }
            answer(header.sequence, of: sender, isNamed: false, into: &effects)
        } else if sender.incarnation.bootEpoch > own, !sender.incarnation.isReserved {
            if otherName != nil {
                // The sender is a copy, and steps down once it is answered. So this member need not step down, nor
                // raise its incarnation.
                if isAnswer { identity.succession = nil }
                if header.kind != .ack { answer(header.sequence, of: sender, isNamed: true, into: &effects) }
            } else if isAnswer {
                step(downFor: nil, into: &effects)
            } else {
                doubt(sender.incarnation, at: sender.endpoint, into: &effects)
            }
        }
    }

    private mutating func answer(
        _ sequence: UInt32, of sender: Sender, isNamed: Bool, into effects: inout Effects
    ) {
        guard identity.admitsAnswer(to: sender.id, at: clock, every: configuration.probeInterval / 2) else { return }
        sendToOwnIdentity(.ack, sequence: sequence, at: sender.endpoint, isNamed: isNamed, into: &effects)
    }

    /// Steps down, since another process is this member now. This process sends no leave, since the others would list
    /// the member as left.
    private mutating func step(downFor original: Member?, into effects: inout Effects) {
        identity.succession = nil
        isSuperseded = true
        stopProbing()
        relays.removeAll()
        joining = Joining()
        reconciliation = Reconciliation()
        healing = Healing()
        effects.supersede(original: original)
    }

    /// Answers a former process of a member with the member's present entry, at most once per period and member.
    ///
    /// The process learns that it was succeeded. If the entry is about its own past, because its state directory was
    /// lost or restored, it learns which incarnation to exceed.
    mutating func answerFormerProcess(_ slot: Int, at sender: Sender, into effects: inout Effects) {
        statistics.formerProcessPackets &+= 1
        show(slot, to: sender.id, at: sender.endpoint, into: &effects)
    }

    /// Sends a process that is not listed the entry that stands in its way.
    private mutating func show(_ slot: Int, to id: MemberID, at endpoint: Endpoint, into effects: inout Effects) {
        guard identity.admitsAnswer(to: id, at: clock, every: configuration.probeInterval) else { return }
        sendEntry(slot, to: id, at: endpoint, into: &effects)
    }

    // MARK: - Names

    /// Whether a claimant gets its name. Of two present members the older one has it, by boot epoch and then by
    /// identity. So all members decide alike, whatever the order of the claims. A younger holder is dropped from the
    /// list.
    mutating func grantName(to claimant: Member, into effects: inout Effects) -> Bool {
        guard let slot = table.holder(of: claimant.name), table.records[slot].id != claimant.id else { return true }
        let holder = table.member(at: slot)
        if holder.endpoint == claimant.endpoint {
            // The host was reinstalled: only the later of the two members can be at this address.
            guard
                slot != 0,
                (claimant.incarnation.bootEpoch, claimant.id) > (holder.incarnation.bootEpoch, holder.id)
            else {
                if slot == 0 { identity.formerTenant = claimant.id }
                refuse(.nameHeld)
                return false
            }
            change(slot, to: .dead, incarnation: holder.incarnation, event: .died, into: &effects)
            return true
        }
        let claim = (claimant.incarnation.bootEpoch, claimant.id)
        guard claim < (holder.incarnation.bootEpoch, holder.id) else {
            refuse(.nameHeld)
            publishConflict(of: claimant, into: &effects)
            // Gossip goes only to listed members, so the claimant may never have heard of the holder.
            if informant?.id == claimant.id { show(slot, to: claimant.id, at: claimant.endpoint, into: &effects) }
            return false
        }
        guard slot != 0 else {
            // The others accept only the older member. This one stays in its own list until it is ended.
            refuse(.nameHeld)
            publishConflict(of: claimant, into: &effects)
            identity.nameRefusedAt = clock
            if identity.nameWinner != claimant.id {
                identity.nameWinner = claimant.id
                effects.loseName(to: claimant)
            }
            return false
        }
        publishConflict(of: holder, into: &effects)
        forget(slot, into: &effects)
        return true
    }

    /// Notes whether the sender of an ack lists this member. Once no member has refused the name for ten periods, it is
    /// this member's again: the news of the winner's end goes only to listed members, too.
    mutating func noteAck(isListed: Bool) {
        guard identity.nameWinner != nil, let refusedAt = identity.nameRefusedAt else { return }
        if !isListed {
            identity.nameRefusedAt = clock
        } else if clock - refusedAt >= 10 * configuration.probeInterval {
            identity.nameWinner = nil
        }
    }

    private mutating func publishConflict(of claimant: Member, into effects: inout Effects) {
        guard identity.admitsConflict(of: claimant.id, at: clock, every: configuration.retention) else { return }
        effects.publish(MembershipEvent(kind: .nameConflict, member: claimant))
    }
}
