extension Membership {
    /// The time between two gossip packets, which carry nothing but updates.
    ///
    /// At eight per period, a change reaches a thousand members in about two periods. While that lasts, it makes five
    /// times the traffic of a quiet cluster.
    private var gossipInterval: Nanoseconds { configuration.probeInterval / 8 }

    /// Whether an update is *hot*: this member has sent it too few times to leave the rest to its probes.
    ///
    /// If *n* members each send an update to *c* random others, a share of e⁻ᶜ misses it. Arrivals and departures are
    /// hot until c = 2⌈ln(n+1)⌉: even at 30 % loss, fewer than one member misses them on average. Suspicions and
    /// refutations are hot only until ⌈ln(n+1)⌉ + 1: there are many of them, and missing one costs little.
    private mutating func hasHotUpdates() -> Bool {
        queue.hasEntries(
            changesBelow: min(2 * table.reach, retransmitLimit), doubtsBelow: min(table.reach + 1, retransmitLimit))
    }

    /// Schedules a gossip packet between the probes while an update is hot.
    mutating func armGossip() {
        guard nextGossip == nil, configuration.features.contains(.burstGossip), leaving == nil, !table.peers.isEmpty,
            hasHotUpdates()
        else { return }
        nextGossip = clock + random.below(gossipInterval)
    }

    mutating func advanceGossip(into effects: inout Effects) {
        guard let due = nextGossip, due <= clock else { return }
        nextGossip = nil
        guard !table.peers.isEmpty, hasHotUpdates() else { return }
        let receiver = Int(table.peers[random.index(below: table.peers.count)])
        sendMessage(.gossip, sequence: 0, to: receiver, into: &effects)
        nextGossip = clock + gossipInterval
    }

    /// Sends this member's own update to several members at once.
    ///
    /// This member may be suspected, and every member that knows of the suspicion runs a timer. If the packets went out
    /// one by one, a fraction of a period apart, the last ones would come too late.
    mutating func announce(to count: Int, into effects: inout Effects) {
        guard configuration.features.contains(.burstGossip) else { return }
        for slot in randomPeers(count) { sendMessage(.gossip, sequence: 0, to: slot, into: &effects) }
    }

    /// The most members that get a verdict directly. The others hear of it by gossip.
    private static var verdictFanOut: Int { 64 }

    /// Sends a death to the other members at once, if this member is one of its accusers and enough others have confirmed it.
    ///
    /// The first accuser's timer ends first, so usually only one member does this. The packet names the accusers, because a
    /// member that has missed some of them would wait for its own timer.
    mutating func announceVerdict(on slot: Int, after suspicion: Suspicion, into effects: inout Effects) {
        guard configuration.features.contains(.burstGossip), !contact.isLost, isConfirmed(suspicion),
            suspicion.accusers.contains(table.records[0].id),
            limits.verdicts.allow(0, at: clock, period: configuration.probeInterval)
        else { return }
        let (id, incarnation) = (table.records[slot].id, table.records[slot].incarnation)
        for peer in table.peers.prefix(Self.verdictFanOut).map({ Int($0) }) {
            var writer = effects.makeWriter()
            header(.gossip).write(to: &writer)
            Update.write(verdictOn: id, in: incarnation, accusers: suspicion.accusers, to: &writer)
            let record = table.records[peer]
            send(
                writer, kind: .gossip, to: record.endpoint, receiver: record.id, incarnation: record.incarnation,
                isRepeated: true, into: &effects)
        }
    }
}
