/// The roll call: members that are cut off together answer each other, and confirm each other's suspicions. So before a member
/// gives up one of several others, it checks that at least half of the cluster answers it. If not, its list is stale.
///
/// Deaths after which half of the cluster has answered no longer count, so a cluster can shrink step by step.
extension Membership {
    /// Whether most of the cluster does not answer this member. They may be down, or its own group may be cut off.
    package var isInMinority: Bool { rollCall.hasFailed }

    private var hasRecentRollCall: Bool {
        !configuration.features.contains(.adaptiveProbing) || clock < rollCall.validUntil
    }

    /// Begins a roll call if this member may be in a minority. In a small one, most of its own probes fail. A large one
    /// suspects many members.
    private mutating func callRollIfNeeded() {
        guard rollCall.nextRound == nil, !hasRecentRollCall,
            health.score > 0 || table.suspectCount + rollCall.missed.count > max(1, presentCount / 8)
        else { return }
        rollCall.nextRound = clock
    }

    /// Whether a death has to wait for the result of a roll call, which this may begin.
    mutating func awaitsRollCall() -> Bool {
        // Without any answer the list is stale already.
        guard contact.wasAnswered, !contact.isLost else { return false }
        callRollIfNeeded()
        return rollCall.nextRound != nil && !rollCall.hasFailed
    }

    /// A member that was present has died, in this run or since the last one.
    mutating func noteDeath(of id: MemberID) {
        guard !hasRecentRollCall else { return }
        // A running roll call drops those that return.
        if rollCall.nextRound != nil || !rollCall.missed.contains(id) { rollCall.missed.append(id) }
        callRollIfNeeded()
        if rollCall.nextRound != nil, rollCall.missed.count > presentCount { rollCall.hasFailed = true }
    }

    mutating func noteRollCallAnswer(of id: MemberID, into effects: inout Effects) {
        guard let place = rollCall.silent.firstIndex(of: id) else { return }
        rollCall.answered.append(rollCall.silent.remove(at: place))
        guard hasHalfAnswered else { return }
        let reported = rollCall.reportedDead.filter { !rollCall.answered.contains($0) }
        endRollCall()
        for dead in reported {
            guard let slot = table.slot(of: dead), table.records[slot].state == .suspect,
                table.suspicion(of: slot)?.isDeclared == true
            else { continue }
            change(slot, to: .dead, incarnation: table.records[slot].incarnation, event: .died, into: &effects)
        }
    }

    /// - Complexity: O(members that have died since the last success)
    mutating func advanceRollCall(into effects: inout Effects) {
        guard let due = rollCall.nextRound, due <= clock else { return }
        rollCall.nextRound = clock + max(1, configuration.probeInterval / 2)
        rollCall.missed = rollCall.missed.filter { isStillMissed($0) }
        if rollCall.rounds == RollCall.roundLimit {
            rollCall = RollCall(missed: rollCall.missed, nextRound: rollCall.nextRound, hasFailed: true)
        }
        if hasHalfAnswered { return endRollCall() }
        rollCall.rounds += 1
        // Nobody is asked while too few members are listed, or none answers.
        guard 2 * presentCount >= clusterSize, !contact.isLost else { return }
        fillSample()
        for id in rollCall.silent {
            guard let slot = table.slot(of: id), table.records[slot].state.isPresent else { continue }
            askForAnswer(of: id, at: table.records[slot].endpoint, into: &effects)
        }
    }

    /// Replaces the members that have answered, if possible by such that are not suspect.
    private mutating func fillSample() {
        let asked = rollCall.silent + rollCall.answered
        var drawn = randomPeers(2 * RollCall.sampleSize).map { table.records[$0] }.filter { !asked.contains($0.id) }
        // A draw of all members is in the order of their joins, in which a rack may come first.
        for place in drawn.indices where table.peers.count > RollCall.sampleSize {
            drawn.swapAt(place, random.index(below: place + 1))
        }
        let preferred = drawn.filter { $0.state == .alive } + drawn.filter { $0.state != .alive }
        rollCall.silent += preferred.prefix(RollCall.sampleSize - rollCall.silent.count).map(\.id)
    }

    private mutating func endRollCall() {
        rollCall = RollCall(validUntil: clock + RollCall.validPeriods * configuration.probeInterval)
    }

    /// A member whose name another one has taken was reinstalled.
    private func isStillMissed(_ id: MemberID) -> Bool {
        guard let slot = table.slot(of: id), table.records[slot].state == .dead else { return false }
        return table.holder(of: table.names[slot]) == nil
    }

    /// With the members that were present before a restart, and have not been found since.
    private var clusterSize: Int {
        presentCount + rollCall.missed.count + doubts.former.count(where: \.member.state.isPresent)
    }

    /// The suspects are known, so the sample only has to tell how many of the other members answer.
    private var hasHalfAnswered: Bool {
        let answers = rollCall.answered.count
        let asked = answers + rollCall.silent.count { standing(of: $0)?.state == .alive }
        let unasked = max(0, table.peers.count - table.suspectCount - asked)
        // While failures are still being found, a lucky sample must not make a large minority pass.
        let sure = max(0, answers - (table.suspectCount > 0 ? RollCall.sampleSize / 4 : 0))
        return 2 * (1 + answers + unasked * sure / max(1, asked)) >= clusterSize
    }
}
