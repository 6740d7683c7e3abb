extension Membership {
    /// Joins the cluster through members that are already in it.
    ///
    /// All seeds are asked, with growing pauses, until one answers with the first page of its member list. The other
    /// pages are pulled from that seed or, if it stops answering, from members in its list. Without seeds the member is
    /// the first of its cluster. A second call replaces the seeds, and contacts those that are not members yet.
    ///
    /// - Parameters:
    ///   - seeds: addresses of members; this member's own is skipped. Only the first 32 are used.
    ///   - remembered: addresses that a former process has saved (`peersToRemember()`). They are asked in turn while no
    ///     seed answers. Only the first 64 are used.
    ///   - now: the present time.
    ///   - effects: takes the datagrams to send.
    public mutating func join(
        through seeds: [Endpoint], remembered: [Endpoint] = [], at now: Instant, into effects: inout Effects
    ) {
        wake(at: now)
        defer { finishCall() }
        guard leaving == nil, !isSuperseded else { return }
        table.begin(at: clock)
        let own = table.records[0].endpoint
        joining.seeds = Array(seeds.lazy.filter { $0 != own && $0.isRoutable }.prefix(Joining.seedLimit))
        joining.remembered = Array(
            remembered.lazy.filter { $0 != own && $0.isRoutable }.prefix(Joining.rememberedLimit))
        if joining.seeds.isEmpty, seeds.isEmpty || seeds.contains(own) { completeJoin(into: &effects) }
        guard !joining.seeds.isEmpty || !joining.remembered.isEmpty else {
            joining.nextRound = nil
            return
        }
        guard !joining.isComplete || table.peers.isEmpty else {
            for seed in joining.seeds { contactUnlessPresent(seed, into: &effects) }
            return
        }
        joining.rounds = 0
        joining.sequence = nextSequence()
        askSeeds(into: &effects)
    }

    /// Addresses to save for the next start, in case no seed answers then: up to 64 members, drawn at random.
    package mutating func peersToRemember() -> [Endpoint] {
        randomPeers(Joining.rememberedLimit).map { table.records[$0].endpoint }
    }

    private mutating func askSeeds(into effects: inout Effects) {
        joining.pulls = 0
        let sequence = joining.sequence ?? nextSequence()
        joining.sequence = sequence
        for seed in joining.seeds { sendJoin(to: seed, sequence: sequence, into: &effects) }
        if joining.rounds > 0 || joining.seeds.isEmpty, joining.rounds % Joining.roundsPerInterval == 0 {
            for _ in 0..<min(Joining.rememberedPerRound, joining.remembered.count) {
                let index = joining.nextRemembered % joining.remembered.count
                joining.nextRemembered = index + 1
                sendJoin(to: joining.remembered[index], sequence: sequence, into: &effects)
            }
        }
        let doublings = joining.rounds / Joining.roundsPerPause
        let first = max(configuration.joinInterval / UInt64(Joining.roundsPerInterval), 1)
        let pause = min(first << UInt64(min(doublings, 16)), configuration.joinBackoffLimit)
        joining.rounds += 1
        joining.nextRound = clock + pause + random.below(pause / 4 + 1)
    }

    /// Sends a seed this member's own entry, and asks for its list.
    mutating func sendJoin(to seed: Endpoint, sequence: UInt32, into effects: inout Effects) {
        var writer = effects.makeWriter()
        header(.join, sequence: sequence).write(to: &writer)
        _ = Update.write(slot: 0, of: table, asPageAt: clock, to: &writer)
        send(writer, kind: .join, to: seed, receiver: nil, into: &effects)
    }

    mutating func advanceJoining(into effects: inout Effects) {
        guard let nextRound = joining.nextRound, nextRound <= clock else { return }
        if reconciliation.pull?.isJoin ?? false {
            joining.nextRound = nil
        } else if !joining.isComplete || table.peers.isEmpty {
            askSeeds(into: &effects)
        } else {
            // Checks again later whether any other member is left.
            joining.rounds = 0
            joining.nextRound = clock + configuration.joinBackoffLimit
        }
    }

    /// Whether this member has joined so recently that members unknown to it are probably not new to the cluster.
    var isNewMember: Bool {
        !joining.isComplete || clock - joining.completedAt < 30 * configuration.probeInterval
    }

    /// Ends the join: the whole list was received, or there is no seed to ask.
    mutating func completeJoin(into effects: inout Effects) {
        if !joining.isComplete {
            joining.completedAt = clock
            // The seed announces this member too, but it is only one member, and may be busy.
            if !table.peers.isEmpty {
                queue.enqueue(0)
                announce(to: retransmitLimit, into: &effects)
            }
        }
        joining.isComplete = true
        joining.sequence = nil
        joining.rounds = 0
        joining.nextRound = clock + configuration.joinBackoffLimit
    }

    /// Pulls the list from another member, since this peer does not answer.
    mutating func pullElsewhere(than peer: MemberID, into effects: inout Effects) {
        joining.pulls += 1
        var chosen: [Int] = []
        drawPeers(1, excluding: table.slot(of: peer), into: &chosen)
        guard joining.pulls < Joining.pullLimit, let slot = chosen.first else {
            joining.nextRound = clock
            return
        }
        beginPull(
            from: table.records[slot].id, at: table.records[slot].endpoint, ranges: .all, isJoin: true, into: &effects)
    }
}
