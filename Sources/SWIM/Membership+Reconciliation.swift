/// Anti-entropy: two members whose lists have differed for some time exchange the differences, both ways.
extension Membership {
    /// The first pause before a request is repeated; it doubles with every attempt.
    private var firstPause: Nanoseconds { configuration.probeTimeout / 4 }

    // MARK: - When

    /// Compares the list digest of a packet with this member's own, once the packet's updates are applied.
    mutating func observe(viewDigest: UInt64, of slot: Int, into effects: inout Effects) {
        guard viewDigest != table.digest else {
            // One equal digest means little while others differ: half of the cluster may have missed the same update.
            if clock >= reconciliation.lastMismatch + Reconciliation.patience * configuration.probeInterval {
                reconciliation.mismatchSince = nil
                reconciliation.patience = Reconciliation.patience
                reconciliation.unshared = .none
            }
            return
        }
        guard configuration.features.contains(.antiEntropy) else { return }
        reconciliation.lastMismatch = clock
        guard let since = reconciliation.mismatchSince else {
            reconciliation.mismatchSince = clock
            return
        }
        // Most of what a new member lacks is no longer gossiped.
        let patience = reconciliation.patience * configuration.probeInterval
        guard reconciliation.isIdle, clock >= reconciliation.notBefore,
            clock - since >= (isNewMember ? min(configuration.probeInterval / 2, patience) : patience)
        else { return }
        beginExchange(with: slot, into: &effects)
    }

    /// Compares lists with a member at once: it may know what this one missed.
    package mutating func reconcileSoon(with slot: Int) {
        guard configuration.features.contains(.antiEntropy), reconciliation.urgent.count < Reconciliation.urgentLimit
        else { return }
        let id = table.records[slot].id
        if !reconciliation.urgent.contains(id) { reconciliation.urgent.append(id) }
        updateDeadline()
    }

    /// This member was paused, and the updates that it missed are no longer gossiped.
    ///
    /// Packets that waited meanwhile may be as old as its list, and agree with it. So it compares lists at once, with
    /// three members in case some of them were paused as well.
    mutating func reconcileAfterPause() {
        reconciliation.mismatchSince = Instant(nanoseconds: 0)
        reconciliation.patience = Reconciliation.patience
        for slot in randomPeers(Reconciliation.peersAfterPause) { reconcileSoon(with: slot) }
    }

    mutating func advanceReconciliation(into effects: inout Effects) {
        guard let deadline = reconciliation.deadline, deadline <= clock else { return }
        if let exchange = reconciliation.exchange, exchange.retryAt <= clock {
            if exchange.attempts < Pull.attemptLimit {
                sendComparison(into: &effects)
            } else {
                reconciliation.exchange = nil
                statistics.exchangesAbandoned &+= 1
            }
        }
        if let pull = reconciliation.pull, pull.retryAt <= clock {
            // A joiner that knows other members gives up sooner: a silent peer has too many joiners to serve.
            if pull.attempts < (pull.isJoin && !table.peers.isEmpty ? Pull.joinAttemptLimit : Pull.attemptLimit) {
                requestPage(into: &effects)
            } else {
                reconciliation.pull = nil
                if pull.isJoin {
                    pullElsewhere(than: pull.peer, into: &effects)
                } else {
                    statistics.exchangesAbandoned &+= 1
                }
            }
        }
        while reconciliation.isIdle, let id = reconciliation.urgent.popLast() {
            guard let slot = table.slot(of: id), slot != 0, table.records[slot].state.isPresent else { continue }
            beginExchange(with: slot, into: &effects)
        }
    }

    // MARK: - Comparisons

    private mutating func beginExchange(with slot: Int, into effects: inout Effects) {
        let record = table.records[slot]
        // Up to a quarter more at random, so that members with the same difference do not ask in step.
        let pause = isNewMember ? configuration.probeInterval / 2 : configuration.probeInterval
        reconciliation.notBefore = clock + pause + random.below(pause / 4 + 1)
        reconciliation.exchange = Reconciliation.Exchange(
            peer: record.id, endpoint: record.endpoint, sequence: nextSequence(), attempts: 0, retryAt: clock)
        statistics.exchangesStarted &+= 1
        sendComparison(into: &effects)
    }

    private mutating func sendComparison(into effects: inout Effects) {
        guard var exchange = reconciliation.exchange else { return }
        exchange.retryAt = clock + firstPause << UInt64(exchange.attempts)
        exchange.attempts += 1
        reconciliation.exchange = exchange
        writeComparison(
            sequence: exchange.sequence, isAnswer: false, to: exchange.peer, at: exchange.endpoint, into: &effects)
    }

    private mutating func writeComparison(
        sequence: UInt32, isAnswer: Bool, to id: MemberID, at endpoint: Endpoint, into effects: inout Effects
    ) {
        var writer = effects.makeWriter()
        header(.comparison, sequence: sequence).write(to: &writer)
        writer.write(isAnswer ? 1 : 0 as UInt8)
        for range in 0..<ViewDigest.rangeCount { writer.write(table.ranges.ranges[range]) }
        send(writer, kind: .comparison, to: endpoint, receiver: id, into: &effects)
    }

    /// The ranges in which a received comparison differs from this list.
    func differingRanges(from reader: borrowing PacketReader) -> RangeSet {
        var reader = copy reader
        var differing = RangeSet.none
        for range in 0..<ViewDigest.rangeCount {
            guard let digest = try? reader.read(UInt64.self) else { break }
            if digest != table.ranges.ranges[range] { differing.insert(range) }
        }
        return differing
    }

    /// Handles another member's digests: a question, or the answer to this member's own.
    mutating func recordComparison(
        _ differing: RangeSet, isAnswer: Bool, sequence: UInt32, sender: Sender, slot: Int?, into effects: inout Effects
    ) {
        guard configuration.features.contains(.antiEntropy) else { return }
        guard let slot, table.records[slot].state.isPresent else {
            statistics.refusedRequests &+= 1
            return
        }
        if isAnswer {
            guard let exchange = reconciliation.exchange, exchange.sequence == sequence, exchange.peer == sender.id
            else { return }
            reconciliation.exchange = nil
        } else {
            guard limits.comparisons.allow(slot, at: clock, period: configuration.probeInterval) else {
                statistics.refusedRequests &+= 1
                return
            }
            statistics.exchangesAnswered &+= 1
            writeComparison(sequence: sequence, isAnswer: true, to: sender.id, at: sender.endpoint, into: &effects)
        }
        guard !differing.isEmpty else {
            guard isAnswer else { return }
            statistics.exchangesCompleted &+= 1
            noteComparedList(sequence: sequence)
            return
        }
        guard reconciliation.pull == nil else { return }
        beginPull(from: sender.id, at: sender.endpoint, ranges: differing, isJoin: false, into: &effects)
        if isAnswer { reconciliation.pull?.comparison = sequence }
    }

    // MARK: - Pages

    mutating func beginPull(
        from id: MemberID, at endpoint: Endpoint, ranges: RangeSet, isJoin: Bool, into effects: inout Effects
    ) {
        reconciliation.pull = Pull(peer: id, endpoint: endpoint, ranges: ranges, isJoin: isJoin, retryAt: clock)
        requestPage(into: &effects)
    }

    /// Requests the page that comes next.
    private mutating func requestPage(into effects: inout Effects) {
        guard var pull = reconciliation.pull else { return }
        // Repeated requests for one page keep their number, so that a late answer still counts.
        if pull.attempts == 0 { pull.sequence = nextSequence() }
        pull.retryAt = clock + firstPause << UInt64(pull.attempts)
        pull.attempts += 1
        reconciliation.pull = pull
        var writer = effects.makeWriter()
        header(.pageRequest, sequence: pull.sequence).write(to: &writer)
        writer.write(pull.start)
        pull.ranges.write(to: &writer)
        send(writer, kind: .pageRequest, to: pull.endpoint, receiver: pull.peer, into: &effects)
    }

    /// Answers a request for a page if the sender is a present member, and both its budget and the common one allow it.
    mutating func answerPageRequest(
        from start: UInt32, ranges: RangeSet, sequence: UInt32, sender: Sender, slot: Int?, into effects: inout Effects
    ) {
        guard let slot, table.records[slot].state.isPresent,
            limits.pages.allow(slot, at: clock, period: configuration.probeInterval / 64),
            limits.allPages.allow(0, at: clock, period: configuration.probeInterval / 4096)
        else {
            statistics.refusedRequests &+= 1
            return
        }
        sendPage(from: start, ranges: ranges, sequence: sequence, to: sender, into: &effects)
    }

    /// Sends one page: the members in some ranges, from a slot on, as many as fit one packet. Dead members are
    /// included, so that a joiner does not accept old claims that they are alive.
    ///
    /// - Complexity: O(slots).
    mutating func sendPage(
        from start: UInt32, ranges: RangeSet, sequence: UInt32, to sender: Sender, into effects: inout Effects
    ) {
        var writer = effects.makeWriter()
        header(.page, sequence: sequence).write(to: &writer)
        writer.write(start)
        let nextOffset = writer.count
        writer.write(Membership.endOfList)
        let own = table.slot(of: sender.id)
        if let own, start == 0, !isKeptBack(own),
            table.records[own].state != .alive || table.records[own].endpoint != sender.endpoint
        {
            // The receiver's own entry goes first, so that it can refute, or find out that it is a copy.
            _ = Update.write(slot: own, of: table, asPageAt: clock, to: &writer)
        }
        var slot = Int(start)
        while slot < table.records.count {
            let record = table.records[slot]
            let isShown = record.isOccupied && !isKeptBack(slot)
            if isShown, slot != own, ranges == .all || ranges.contains(ViewDigest.range(of: record.id)) {
                guard Update.write(slot: slot, of: table, asPageAt: clock, to: &writer) else { break }
            }
            slot += 1
        }
        if slot < table.records.count { writer.overwrite(UInt32(slot), at: nextOffset) }
        send(writer, kind: .page, to: sender.endpoint, receiver: sender.id, into: &effects)
    }

    /// The `next` field of the last page.
    private static var endOfList: UInt32 { .max }

    /// Applies a page if it answers an outstanding request.
    mutating func receivePage(
        start: UInt32, next: UInt32, updates: borrowing PacketReader, sequence: UInt32, sender: Sender,
        into effects: inout Effects
    ) {
        if let contact = healing.takeContact(sequence, from: sender.id) {
            takePage(updates, isQuiet: table.peers.isEmpty, into: &effects)
            contactAnswered(contact, by: sender, into: &effects)
            return
        }
        if joining.sequence == sequence, reconciliation.pull.map({ !$0.isJoin }) ?? true {
            // The list is pulled from the first seed that answers.
            joining.sequence = nil
            joining.pulls = 0
            reconciliation.pull = Pull(
                peer: sender.id, endpoint: sender.endpoint, ranges: .all, isJoin: true, attempts: 1, sequence: sequence,
                retryAt: clock)
        }
        guard let pull = reconciliation.pull, pull.sequence == sequence else { return refusePage(.unsolicited) }
        guard pull.peer == sender.id else { return refusePage(.wrongSender) }
        guard pull.start == start, next > start || next == Membership.endOfList else { return refusePage(.noProgress) }
        guard pull.pages <= configuration.maximumMembers else {
            reconciliation.pull = nil
            return refusePage(.endless)
        }
        let changes = takePage(updates, isQuiet: pull.isJoin || pull.changes >= Pull.gossipLimit, into: &effects)
        reconciliation.pull?.changes += changes
        if next == Membership.endOfList {
            endPull(into: &effects)
        } else {
            reconciliation.pull?.pages += 1
            reconciliation.pull?.start = next
            reconciliation.pull?.attempts = 0
            requestPage(into: &effects)
        }
    }

    private mutating func refusePage(_ reason: PageRefusal) {
        statistics.refusedPages[Int(reason.rawValue)] &+= 1
    }

    private mutating func endPull(into effects: inout Effects) {
        guard let pull = reconciliation.pull else { return }
        reconciliation.pull = nil
        if let sequence = pull.isJoin ? pull.sequence : pull.comparison { noteComparedList(sequence: sequence) }
        if pull.isJoin {
            completeJoin(into: &effects)
        } else {
            statistics.exchangesCompleted &+= 1
            let longer = min(reconciliation.patience * 2, Reconciliation.longestPatience)
            // A single exchange may bring nothing because the updates are still under way.
            let wasInVain = reconciliation.patience > Reconciliation.patience
            let isInVain = pull.changes == 0 && !pull.isFollowedUp
            reconciliation.unshared = isInVain && wasInVain ? pull.ranges : .none
            // After many changes the next exchange starts without a wait: this peer has more, and others have still
            // more.
            reconciliation.patience =
                pull.changes >= Pull.gossipLimit
                ? 0 : pull.changes > 0 || pull.isFollowedUp ? Reconciliation.patience : longer
        }
        reconciliation.mismatchSince = nil
    }

    /// Applies the claims of a page. Returns how many changed the list.
    @discardableResult
    private mutating func takePage(
        _ updates: borrowing PacketReader, isQuiet: Bool, into effects: inout Effects
    ) -> Int {
        statistics.pagesTaken &+= 1
        var reader = copy updates
        var changes = 0
        while reader.remaining > 0 {
            guard let update = try? Update(from: &reader) else { break }
            let known = table.slot(of: update.id)
            let before = known.map { table.records[$0].revision }
            queue.isClosed = isQuiet || changes >= Pull.gossipLimit
            applyFromPage(update, slot: known, from: reader, into: &effects)
            let isChange = known.map { table.records[$0].revision != before } ?? (table.slot(of: update.id) != nil)
            if isChange { changes += 1 }
        }
        queue.isClosed = false
        return changes
    }

    /// Applies one claim of a page. A page may be older than gossip, so it neither declares an alive member dead nor
    /// brings a dead one back.
    private mutating func applyFromPage(
        _ update: Update, slot known: Int?, from reader: borrowing PacketReader, into effects: inout Effects
    ) {
        guard isAdmissible(update, slot: known) else { return }
        guard let slot = known else {
            if !update.state.isPresent {
                insertTombstone(update, from: reader, into: &effects)
            } else if isNewMember || !configuration.features.contains(.antiEntropy) {
                apply(update, from: reader, into: &effects)
            } else {
                verify(update, into: &effects)
            }
            return
        }
        let record = table.records[slot]
        guard slot != 0 else {
            apply(update, from: reader, into: &effects)
            return
        }
        if update.state == .dead, record.state.isPresent {
            guard update.incarnation >= record.incarnation else { return }
            suspectReportedDead(update, of: slot, into: &effects)
            if doubts.catchUp != nil { checkMissedDeath(of: slot, into: &effects) }
        } else if update.state == .alive, record.isDoubtful, update.incarnation == record.incarnation {
            withdrawVerdict(on: slot, into: &effects)
        } else if update.state.isPresent, record.state == .dead, update.incarnation == record.incarnation {
            healing.prefer(update.id)
            reconciliation.pull?.isFollowedUp = true
        } else {
            apply(update, from: reader, into: &effects)
            if !update.state.isPresent, !update.isRemoval, table.records[slot].revision != record.revision {
                retain(slot, age: update.age)
            }
        }
    }

    /// Whether a gossiped death counts here at once. If not, the member is suspected instead.
    ///
    /// A death follows a suspicion. If this member knows of none, the claim may be old, from the other side of a
    /// partition.
    ///
    /// The suspicion must also have lasted for the shortest timeout here. The accusation and the verdict of a member
    /// that was cut off arrive together, with no time to refute in between. Half of that timeout is enough if several
    /// members have accused the suspect: they were not all cut off, and this member was only late to hear of it.
    mutating func believesDeath(of slot: Int, incarnation: Incarnation) -> Bool {
        let record = table.records[slot]
        guard configuration.features.contains([.suspicion, .antiEntropy]) else { return true }
        // An incarnation that is new here has not been suspected for long enough.
        guard record.incarnation == incarnation else { return !record.state.isPresent }
        if record.state == .alive { return false }
        if record.isQuestioned, table.accuserCount(of: slot) == 0 { return false }
        guard let suspicion = table.suspicion(of: slot) else { return true }
        let due = suspicion.since + suspicionTimeout(confirmations: .max) / (isConfirmed(suspicion) ? 2 : 1)
        if clock >= due {
            guard awaitsRollCall() else { return true }
            if !rollCall.reportedDead.contains(record.id) { rollCall.reportedDead.append(record.id) }
        }
        shortenSuspicion(of: slot)
        return false
    }

    /// Whether a suspicion has as many confirmations as it needs for the shortest timeout.
    func isConfirmed(_ suspicion: Suspicion) -> Bool {
        suspicion.confirmations >= max(1, configuration.suspicionConfirmations)
    }

    /// Suspects a member that is alive here and dead according to another member. If it is alive, it hears of the
    /// suspicion and refutes. So two halves of a cluster that declared each other dead merge without a wrong death.
    mutating func suspectReportedDead(_ update: Update, of slot: Int, into effects: inout Effects) {
        let record = table.records[slot]
        guard record.state == .alive || update.incarnation > record.incarnation,
            limits.conversions.allow(0, at: clock, period: configuration.probeInterval / 64)
        else { return }
        statistics.conversions &+= 1
        // Gossip it in any case: the suspect itself must hear of it.
        let wasClosed = queue.isClosed
        queue.isClosed = false
        suspect(slot, incarnation: update.incarnation, accusers: EmptyCollection(), into: &effects)
        table.markQuestioned(slot)
        queue.isClosed = wasClosed
    }

    /// Pings a member for its own entry, instead of accepting what another member says of it. That claim may be stale:
    /// it comes from a list, or from a sender that names too many unknown members.
    ///
    /// - Parameter known: the member's last known address, for a claim without one.
    mutating func verify(_ update: Update, at known: Endpoint? = nil, into effects: inout Effects) {
        guard let endpoint = update.endpoint ?? known,
            limits.verifications.allow(0, at: clock, period: configuration.probeInterval / 32)
        else { return }
        statistics.verifications &+= 1
        reconciliation.pull?.isFollowedUp = true
        var writer = effects.makeWriter()
        header(.ping, sequence: nextSequence(), flags: Header.isUnknown).write(to: &writer)
        send(writer, kind: .ping, to: endpoint, receiver: update.id, into: &effects)
    }
}
