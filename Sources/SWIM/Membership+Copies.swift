/// Cloned nodes: a machine was made from another one's disk, so it has the same identity, and then got a name and an
/// address of its own.
///
/// If only the address differs, the later process is the member (`receiveFromOwnIdentity`). If the name differs as
/// well, the node was either renamed and moved, or it is a copy. To find out, the original is pinged at its old
/// address. The members that the later process introduces itself to do that, and so does the later process.
extension Membership {
    // MARK: - What other members do

    /// Whether a renamed member's claim has to wait until its old address was pinged.
    ///
    /// Only a claim that comes from the member itself is checked: a member that passes one on has already checked it.
    func isQuestionable(_ update: Update, of slot: Int) -> Bool {
        let record = table.records[slot]
        return informant?.id == update.id && record.state.isPresent && update.endpoint != record.endpoint
            && update.incarnation.bootEpoch > record.incarnation.bootEpoch
    }

    /// Starts that check. Of several claims for one identity, the latest start counts.
    mutating func question(_ claim: Member, into effects: inout Effects) {
        refuse(.nameHeld)
        if let index = identity.claimants.firstIndex(where: { $0.member.id == claim.id }) {
            guard identity.claimants[index].member.incarnation.bootEpoch < claim.incarnation.bootEpoch else { return }
            identity.claimants.remove(at: index)
        }
        guard identity.claimants.count < Claimant.limit else { return }
        identity.claimants.append(Claimant(member: claim, nextRound: clock))
        advanceClaimants(into: &effects)
    }

    /// Pings members at their old addresses. If the old address stays silent, the new one is accepted.
    mutating func advanceClaimants(into effects: inout Effects) {
        while let index = identity.claimants.firstIndex(where: { $0.nextRound <= clock }) {
            let claimant = identity.claimants[index]
            let claim = claimant.member
            guard !claimant.isCopy, let slot = table.slot(of: claim.id),
                table.records[slot].incarnation.bootEpoch < claim.incarnation.bootEpoch
            else {
                identity.claimants.remove(at: index)
                continue
            }
            guard claimant.sequences.count < Claimant.rounds, table.records[slot].state.isPresent else {
                identity.claimants.remove(at: index)
                revive(
                    slot, incarnation: claim.incarnation, endpoint: claim.endpoint, name: claim.name, into: &effects)
                continue
            }
            let sequence = nextSequence()
            identity.claimants[index].sequences.append(sequence)
            identity.claimants[index].nextRound = clock + configuration.probeInterval / 2
            sendMessage(.ping, sequence: sequence, to: slot, into: &effects)
        }
    }

    /// The original has answered at its old address, so the process that claims its identity is a copy.
    mutating func recordOriginal(_ sender: Sender, sequence: UInt32) {
        guard
            let index = identity.claimants.firstIndex(where: {
                $0.member.id == sender.id && $0.sequences.contains(sequence)
            }), !identity.claimants[index].isCopy
        else { return }
        identity.claimants[index].isCopy = true
        identity.claimants[index].nextRound = clock + Claimant.refusal * configuration.probeInterval
    }

    // MARK: - What the later process does

    /// Whether this process may be a copy, and is still checking. Until then it sends nothing else in the member's
    /// name.
    public var isInDoubt: Bool { identity.succession?.originalName != nil }

    /// Whether an update tells of an earlier process of this identity at another address, under another name. This
    /// process may then be a copy of it.
    ///
    /// Only a process that has joined recently can be a copy. One that has been a member for longer is the member, and
    /// the other process is an old one that came back.
    func isOriginal(_ update: Update, from reader: borrowing PacketReader) -> Bool {
        guard update.state.isPresent, let endpoint = update.endpoint, endpoint != table.records[0].endpoint else {
            return false
        }
        return isNewMember && update.incarnation.bootEpoch <= table.records[0].incarnation.bootEpoch
            && update.incarnation.bootEpoch > identity.missedOriginal
            && !reader.bytes(in: update.name, equal: table.names[0])
    }

    /// Pings the original at its address, to see whether it still runs.
    mutating func seekOriginal(
        named name: String, _ incarnation: Incarnation, at endpoint: Endpoint, into effects: inout Effects
    ) {
        guard !isInDoubt else { return }
        // Both started within the same second. The original ignores packets of its own boot epoch, so take the next
        // one.
        if incarnation.bootEpoch == table.records[0].incarnation.bootEpoch {
            raise(to: Incarnation(bootEpoch: incarnation.bootEpoch + 1), into: &effects)
        }
        identity.succession = Succession(
            incarnation: incarnation, endpoint: endpoint, originalName: name, nextRound: clock)
        advanceIdentity(into: &effects)
    }

    /// The name that a packet gives another process of this identity, if it is not this member's.
    func otherName(in packet: borrowing PacketReader) -> String? {
        var reader = copy packet
        guard reader.remaining > 0, let update = try? Update(from: &reader), update.id == table.records[0].id,
            update.endpoint != nil, !reader.bytes(in: update.name, equal: table.names[0])
        else { return nil }
        return reader.text(in: update.name)
    }
}
