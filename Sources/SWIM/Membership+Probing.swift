extension Membership {
    /// Starts the protocol periods, unless they are running: there is a member to probe.
    mutating func startProbing() {
        if probing.nextPeriod == nil {
            // A random phase, so that members that start together do not probe in step.
            probing.nextPeriod = clock + random.below(configuration.probeInterval)
            if !contact.isLost { expectAnswer() }
        }
    }

    /// Stops the protocol periods.
    mutating func stopProbing() {
        probing.nextPeriod = nil
        probing.current = nil
    }

    /// The length of a period, stretched by this member's local health.
    private var interval: Nanoseconds {
        let multiplier = configuration.features.contains(.probeAwareness) ? health.multiplier : 1
        return configuration.probeInterval.multipliedReportingOverflow(by: multiplier).partialValue
    }

    mutating func advanceProbing(into effects: inout Effects) {
        if let nextAttempt = probing.current?.nextAttempt, nextAttempt <= clock { tryAgain(into: &effects) }
        guard let periodEnd = probing.nextPeriod, periodEnd <= clock else { return }
        judgeProbe(into: &effects)
        // Judging may have emptied the list.
        guard probing.nextPeriod != nil else { return }
        // A period that begins late still has its full length. Missed periods are skipped: catching up would only make
        // a burst of probes.
        let isLate = clock - periodEnd >= configuration.probeInterval / 64
        // Timers always fire a little late. If periods were counted from there, each would be longer than configured.
        probing.nextPeriod = (isLate ? clock : periodEnd) + interval
        beginProbe(into: &effects)
    }

    private mutating func beginProbe(into effects: inout Effects) {
        let probablyDead = unsharedMember() ?? suspectToConfirm()
        guard
            let target = probablyDead ?? neighbourInTurn() ?? probing.order.advance(in: table, random: &random)
        else { return probing.begin(nil) }
        let timeout = probeTimeout(of: target)
        let record = table.records[target]
        probing.begin(
            Probe(
                target: target, id: record.id, incarnation: record.incarnation, indirectSequence: nextSequence(),
                timeout: timeout, nextAttempt: clock + timeout, isProbablyDead: probablyDead != nil))
        pingTarget(target, into: &effects)
    }

    /// For every second probe, an alive member that other lists probably lack. It may have died long ago, and no other
    /// member will report that any more.
    ///
    /// The round-robin keeps only the other probes, so its time bound doubles meanwhile.
    ///
    /// - Complexity: O(members), and O(1) unless exchanges of lists brought nothing.
    private mutating func unsharedMember() -> Int? {
        let ranges = reconciliation.unshared
        guard !ranges.isEmpty else { return nil }
        reconciliation.isUnsharedTurn.toggle()
        guard reconciliation.isUnsharedTurn, !table.peers.isEmpty else { return nil }
        let first = random.index(below: table.peers.count)
        for offset in table.peers.indices {
            let slot = Int(table.peers[(first + offset) % table.peers.count])
            let record = table.records[slot]
            if record.state == .alive, ranges.contains(ViewDigest.range(of: record.id)) { return slot }
        }
        return nil
    }

    /// A suspect that did not answer when this member pinged it for the accuser. Nil once more accusers would not
    /// shorten the suspicion.
    private mutating func suspectToConfirm() -> Int? {
        guard let id = probing.confirmation.takeSuspect(), let slot = table.slot(of: id),
            table.records[slot].state == .suspect, !table.hasAccuser(table.records[0].id, of: slot),
            table.accuserCount(of: slot) <= configuration.suspicionConfirmations
        else { return nil }
        return slot
    }

    /// For every second probe, the neighbour. So each member is probed at least every two periods by the one that
    /// watches it. With random targets alone, one crash in twenty would go unnoticed for three periods.
    ///
    /// This doubles the length of a round. So all probes follow the round-robin where many different members must find
    /// out something:
    /// - members do not gossip between probes;
    /// - several members are suspected, or one died while another was suspected: if half of a cluster is gone, full
    ///   rounds find the rest sooner;
    /// - a suspicion was refuted recently: if that member is faulty, several others have to accuse it.
    private mutating func neighbourInTurn() -> Int? {
        probing.isNeighboursTurn.toggle()
        guard probing.isNeighboursTurn, configuration.features.contains(.burstGossip),
            table.suspectCount <= configuration.suspicionConfirmations, clock >= probing.undividedUntil,
            let slot = table.findNeighbour(), table.records[slot].state == .alive
        else { return nil }
        return slot
    }

    private mutating func pingTarget(_ target: Int, into effects: inout Effects) {
        let sequence = nextSequence()
        probing.noteAttempt(sequence, at: clock)
        let isRepeated = probing.attempts.count == 1 && configuration.features.contains(.adaptiveProbing)
        sendMessage(.ping, sequence: sequence, to: target, isRepeated: isRepeated, into: &effects)
    }

    /// How long to wait for an ack: the measured round-trip time of this member, within bounds, stretched by local
    /// health.
    ///
    /// The lower bound allows for a busy scheduler. The upper one leaves time for helpers within the period.
    @inline(__always)
    private func probeTimeout(of slot: Int) -> Nanoseconds {
        var timeout = configuration.probeTimeout
        if configuration.features.contains(.adaptiveProbing),
            let measured = probing.roundTrips.timeout(of: slot, id: table.records[slot].id)
        {
            let slack = configuration.probeInterval / 50
            timeout = min(
                max(measured + slack, configuration.probeInterval / 20),
                max(configuration.probeTimeout, configuration.probeInterval / 5 * 2))
        }
        return configuration.features.contains(.probeAwareness) ? timeout * health.multiplier : timeout
    }

    /// The target did not answer in time. This member pings it again and asks helpers, as long as an answer could still
    /// arrive. The probe fails only at the end of the period.
    private mutating func tryAgain(into effects: inout Effects) {
        guard let current = probing.current, let periodEnd = probing.nextPeriod else { return }
        probing.current?.nextAttempt = nil
        guard !current.isAcknowledged, table.records[current.target].id == current.id else { return }
        let isFirst = probing.attempts.count == 1
        if isFirst {
            // If helpers are asked late, the period is extended: no target is suspected before its helpers had their
            // time.
            let indirectTime = interval - min(interval, current.timeout)
            probing.nextPeriod = max(periodEnd, clock + indirectTime / 64 * 63)
        }
        if configuration.features.contains(.adaptiveProbing) {
            pingTarget(current.target, into: &effects)
            // The pause doubles: the first pings make up for a lost datagram, the last ones for a slow network.
            let pause = current.timeout << UInt64(probing.attempts.count - 1)
            let lastMoment = probing.nextPeriod ?? clock
            if probing.attempts.count < Probe.attemptLimit, clock + pause + current.timeout < lastMoment {
                probing.current?.nextAttempt = clock + pause
            }
            guard isFirst || probing.attempts.count == Probe.attemptLimit else { return }
        }
        askHelpers(about: current.target, sequence: current.indirectSequence, into: &effects)
    }

    private mutating func askHelpers(about slot: Int, sequence: UInt32, into effects: inout Effects) {
        var count = configuration.indirectProbes
        if configuration.features.contains(.probeAwareness) {
            // A member in poor health needs more witnesses.
            count += min(health.score, count)
        }
        var chosen = asked
        asked = []
        drawPeers(count, excluding: slot, into: &chosen)
        let target = table.records[slot].id
        for helper in chosen {
            var writer = effects.makeWriter()
            header(.pingRequest, sequence: sequence).write(to: &writer)
            writer.write(target)
            piggyback(on: &writer, receiver: helper)
            let record = table.records[helper]
            send(writer, kind: .pingRequest, to: record.endpoint, receiver: record.id, into: &effects)
            probing.noteQuestion(toHelper: helper)
        }
        asked = chosen
    }

    private mutating func judgeProbe(into effects: inout Effects) {
        guard let ended = probing.current else { return }
        probing.current = nil
        guard !ended.isAcknowledged else {
            health.improve()
            return
        }
        statistics.failedProbes &+= 1
        // A silent target or helper suggests that this member itself hears nothing. A target that is probably dead
        // suggests no such thing, and the helpers may be dead, too. If this counted, several deaths at once would slow
        // down the search for the others.
        if !ended.isProbablyDead { health.worsen(by: ended.helpersHeard < ended.helpersAsked ? 2 : 1) }
        guard !ended.isInconclusive else { return }
        let record = table.records[ended.target]
        guard record.isOccupied, record.id == ended.id, record.incarnation == ended.incarnation, record.state.isPresent
        else { return }
        // Enough others have accused the suspect since the probe began.
        guard !ended.isProbablyDead || table.accuserCount(of: ended.target) <= configuration.suspicionConfirmations
        else { return }
        accuse(ended.target, into: &effects)
    }

    /// Handles an ack to this member's own probe, or to a ping that it sent for another member.
    mutating func recordAck(_ sequence: UInt32, from slot: Int?, into effects: inout Effects) {
        guard let slot else { return }
        if let current = probing.current {
            if slot == current.target, let sentAt = probing.attempts.sentAt(sequence) {
                probing.roundTrips.record(clock - sentAt, of: slot, id: table.records[slot].id)
                effects.measure(roundTrip: clock - sentAt)
                if !current.isAcknowledged { statistics.directAcks &+= 1 }
                probing.noteAck()
                return
            }
            if sequence == current.indirectSequence, probing.noteAnswer(ofHelper: slot) {
                if !current.isAcknowledged { statistics.indirectAcks &+= 1 }
                probing.noteAck()
                return
            }
        }
        guard let index = relays.firstIndex(where: { $0.sequence == sequence && $0.target == slot }) else { return }
        let relay = relays.remove(at: index)
        var writer = effects.makeWriter()
        header(.ack, sequence: relay.requesterSequence).write(to: &writer)
        piggyback(on: &writer, receiver: table.slot(of: relay.requester))
        send(writer, kind: .ack, to: relay.endpoint, receiver: relay.requester, into: &effects)
    }

    /// Handles a nack: the helper is alive, although the target has not answered it.
    mutating func recordNack(_ sequence: UInt32, from slot: Int?) {
        guard let slot, let current = probing.current, sequence == current.indirectSequence else { return }
        _ = probing.noteAnswer(ofHelper: slot)
    }

    /// Answers a ping. If the list lacks the sender or its present incarnation, the ack says so, and the sender
    /// introduces itself.
    mutating func acknowledge(
        _ sequence: UInt32, to sender: Sender, slot: Int?, isUnknown: Bool, into effects: inout Effects
    ) {
        if let slot, !table.records[slot].state.isPresent, !table.records[slot].isDoubtful,
            configuration.features.contains(.stormControl),
            !limits.notices.allow(slot, at: clock, period: configuration.probeInterval)
        {
            // It was told recently that it is dead here. To repeat that would only add traffic.
            statistics.limitedReplies &+= 1
            return
        }
        var writer = effects.makeWriter()
        header(.ack, sequence: sequence, flags: isUnknown ? Header.isUnknown : 0).write(to: &writer)
        piggyback(on: &writer, receiver: slot)
        send(
            writer, kind: .ack, to: sender.endpoint, receiver: sender.id, incarnation: sender.incarnation,
            into: &effects)
    }
}
