/// Partition healing: in every period a few members contact a dead member or a seed, in case the network is back.
extension Membership {
    /// Schedules contacts while there is a dead member or a seed to contact.
    mutating func armHealing() {
        guard healing.nextRound == nil, configuration.features.contains(.healing), leaving == nil,
            joining.isComplete, !table.dead.isEmpty || joining.hasContacts
        else { return }
        healing.nextRound = nextHealingRound
    }

    /// At the next probe, so that an idle member wakes up only once per period.
    ///
    /// While a member is dead, half-way between two probes instead. A member that was cut off then compares lists with
    /// the others before it probes one that it suspects.
    private var nextHealingRound: Instant {
        let latest = clock + configuration.probeInterval
        guard let nextPeriod = probing.nextPeriod, nextPeriod <= latest else { return latest }
        return table.dead.isEmpty ? nextPeriod : nextPeriod + configuration.probeInterval / 2
    }

    mutating func advanceHealing(into effects: inout Effects) {
        guard let due = healing.nextRound, due <= clock else { return }
        healing.nextRound = nil
        if !healing.preferred.isEmpty { contactPreferred(into: &effects) }
        if random.below(UInt64(presentCount)) < 2 { contactAnybody(into: &effects) }
        if !table.dead.isEmpty || joining.hasContacts {
            healing.nextRound = nextHealingRound
        }
    }

    /// Contacts some of the members that are dead here and alive elsewhere.
    private mutating func contactPreferred(into effects: inout Effects) {
        var budget = Healing.preferredPerPeriod
        var tried: [Healing.Preferred] = []
        while budget > 0, !healing.preferred.isEmpty {
            var chosen = healing.preferred.remove(at: random.index(below: healing.preferred.count))
            guard let slot = table.slot(of: chosen.id), table.records[slot].state == .dead else { continue }
            contactDead(slot, into: &effects)
            budget -= 1
            // Tried again, since the contact or its answer may be lost. A member that has answered is no longer dead
            // here.
            chosen.attempts += 1
            if chosen.attempts < Healing.preferredAttempts { tried.append(chosen) }
        }
        healing.preferred += tried
    }

    /// Contacts a dead member or a seed, drawn at random. Seeds at the address of a present member are skipped.
    private mutating func contactAnybody(into effects: inout Effects) {
        let seedCount = joining.seeds.count + joining.remembered.count
        guard table.dead.count + seedCount > 0 else { return }
        let prefersDead = seedCount == 0 || !table.dead.isEmpty && random.below(2) == 0
        if !prefersDead {
            let index = random.index(below: seedCount)
            let seeds = joining.seeds.count
            let endpoint = index < seeds ? joining.seeds[index] : joining.remembered[index - seeds]
            if contactUnlessPresent(endpoint, into: &effects) { return }
        }
        guard !table.dead.isEmpty else { return }
        let slot = Int(table.dead[random.index(below: table.dead.count)])
        contactDead(slot, into: &effects)
        // Comparisons of lists cover only present members. So the death is sent once more: a member that knows of a
        // leave or a removal then corrects this one.
        if !table.records[slot].isDoubtful { queue.repeatOnce(slot, limit: retransmitLimit) }
    }

    /// Asks to join at an address, unless a present member has it. Returns whether it has asked.
    @discardableResult
    mutating func contactUnlessPresent(_ endpoint: Endpoint, into effects: inout Effects) -> Bool {
        guard !isTaken(endpoint) else { return false }
        let sequence = nextSequence()
        healing.note(Healing.Contact(sequence: sequence, id: nil))
        statistics.healingContacts &+= 1
        sendJoin(to: endpoint, sequence: sequence, into: &effects)
        return true
    }

    /// Whether a present member is at an address.
    ///
    /// - Complexity: O(members)
    func isTaken(_ endpoint: Endpoint) -> Bool {
        table.peers.contains { table.records[Int($0)].endpoint == endpoint }
    }

    /// Pings a dead member and tells it that it is dead here, so that it refutes.
    private mutating func contactDead(_ slot: Int, into effects: inout Effects) {
        let record = table.records[slot]
        // The member that has this address now could not decrypt the packet.
        guard !isTaken(record.endpoint) else { return }
        let sequence = nextSequence()
        healing.note(Healing.Contact(sequence: sequence, id: record.id))
        statistics.healingContacts &+= 1
        guard !record.isDoubtful else {
            // This member was probably cut off when it declared that death. So it asks to join instead of repeating the
            // claim.
            sendJoin(to: record.endpoint, sequence: sequence, into: &effects)
            return
        }
        var writer = effects.makeWriter()
        header(.ping, sequence: sequence).write(to: &writer)
        _ = Update.write(slot: slot, of: table, asPageAt: nil, to: &writer)
        send(writer, kind: .ping, to: record.endpoint, receiver: record.id, into: &effects)
    }

    /// A contact has answered: the two members compare their lists at once.
    mutating func contactAnswered(_ contact: Healing.Contact, by sender: Sender, into effects: inout Effects) {
        guard let slot = table.slot(of: sender.id) else { return }
        // The other member may consider this one dead, and does not compare lists with dead members.
        introduceSelf(to: sender, into: &effects)
        reconcileSoon(with: slot)
    }
}
