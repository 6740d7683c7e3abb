/// Contact: a member that gets no answers cannot tell whether the others are down or its own network is. So it keeps its
/// suspicions to itself, and takes them back with the first answer.
extension Membership {
    /// Since when this member has been waiting for the next answer; nil until it has had one.
    package var lastContact: Instant? { contact.wasAnswered ? contact.since : nil }

    /// The slot of the last listed member that has answered; 0 if there is none.
    package var lastAnswerer: Int { Int(contact.answerer) }

    private var quarterPeriod: Nanoseconds { max(1, configuration.probeInterval / 4) }

    /// Begins to wait for an answer.
    mutating func expectAnswer() {
        (contact.since, contact.checks) = (clock, 0)
        contact.nextCheck = clock + Contact.quietQuarters * quarterPeriod
    }

    /// A packet has arrived. Call it before its claims are applied.
    mutating func noteContact(by kind: MessageKind, with sender: Sender, slot: Int?, into effects: inout Effects) {
        if kind == .ack || kind == .nack || kind == .page {
            noteAnswer(of: sender, slot: slot, into: &effects)
        } else if contact.isLost || !contact.wasAnswered && hasDoubts {
            callBack(sender, into: &effects)
        } else if let slot {
            contact.caller = Int32(slot)
        }
        if let slot, table.records[slot].isDoubtful, !contact.isLost,
            table.records[slot].incarnation == sender.incarnation
        {
            withdrawVerdict(on: slot, into: &effects)
        }
    }

    private mutating func noteAnswer(of sender: Sender, slot: Int?, into effects: inout Effects) {
        let silentSince = contact.since
        let wasAway =
            contact.wasAnswered && (clock - silentSince) / StalenessWatch.silentPeriods >= configuration.probeInterval
        if contact.isLost { regainContact(into: &effects) }
        contact.wasAnswered = true
        if let slot { contact.answerer = Int32(slot) }
        expectAnswer()
        noteRollCallAnswer(of: sender.id, into: &effects)
        if wasAway || doubts.isCutOff { beginCatchingUp(since: silentSince) }
        if hasDoubts || doubts.isCutOff || doubts.catchUp != nil { pursueDoubts(through: sender, into: &effects) }
    }

    private mutating func regainContact(into effects: inout Effects) {
        for slot in unsharedSuspects { withdrawVerdict(on: slot, into: &effects) }
        // Its pings may all have been sent before the network was back.
        probing.current?.isInconclusive = true
        contact.isLost = false
    }

    /// Whether the claim about a member is one that no packet may carry: a doubtful death, or a suspicion that only this
    /// member has, from a time in which nobody answered it.
    func isKeptBack(_ slot: Int) -> Bool {
        if table.records[slot].isDoubtful { return true }
        guard contact.isLost, let suspicion = table.suspicion(of: slot) else { return false }
        return suspicion.since > contact.since && isOnlyAccuser(of: slot)
    }

    func isOnlyAccuser(of slot: Int) -> Bool {
        table.accuserCount(of: slot) == 1 && table.hasAccuser(table.records[0].id, of: slot)
    }

    /// - Complexity: O(members) if any is suspected.
    private var unsharedSuspects: [Int] {
        table.suspectCount == 0 ? [] : table.peers.map { Int($0) }.filter { isKeptBack($0) }
    }

    // MARK: - Checks

    /// Probes do not bring enough answers if their targets are dead, or if poor local health has stretched them. So this
    /// member pings others before it concludes that it is out of contact. These pings accuse nobody.
    mutating func advanceContact(into effects: inout Effects) {
        guard let due = contact.nextCheck, due <= clock else { return }
        contact.nextCheck = nil
        guard !table.peers.isEmpty else { return }
        let end = contact.since + Contact.lostQuarters * quarterPeriod
        guard clock < end else {
            contact.isLost = true
            for slot in unsharedSuspects { queue.remove(slot) }
            return
        }
        contact.nextCheck = min(clock + quarterPeriod, end)
        checkContact(into: &effects)
    }

    /// Pings a member that is likely to answer. Repeated calls take turns among such members.
    mutating func checkContact(into effects: inout Effects) {
        guard !table.peers.isEmpty else { return }
        let any = table.peers[Int(lastSequence) % table.peers.count]
        let probed = probing.current.flatMap { $0.isAcknowledged ? nil : $0.target }
        let candidates = [contact.answerer, contact.caller, any].map { Int($0) }.filter {
            $0 != 0 && $0 != probed && table.records[$0].isOccupied && table.records[$0].state == .alive
        }
        guard !candidates.isEmpty else { return }
        let record = table.records[candidates[Int(contact.checks.magnitude) % candidates.count]]
        contact.checks &+= 1
        askForAnswer(of: record.id, at: record.endpoint, into: &effects)
    }

    /// Finds out whether the sender of a packet also receives this member's.
    private mutating func callBack(_ sender: Sender, into effects: inout Effects) {
        guard clock >= contact.callsBackAt else { return }
        contact.callsBackAt = clock + quarterPeriod
        askForAnswer(of: sender.id, at: sender.endpoint, into: &effects)
    }

    mutating func askForAnswer(of id: MemberID, at endpoint: Endpoint, into effects: inout Effects) {
        var writer = effects.makeWriter()
        header(.ping, sequence: nextSequence()).write(to: &writer)
        send(writer, kind: .ping, to: endpoint, receiver: id, isRepeated: true, into: &effects)
    }
}
