/// Hearsay: where members have identities, packets prove their sender. Then only a member itself can say where it is,
/// that it is back, or that it leaves.
///
/// If another member says so, the member itself is asked. Its answer cannot be forged, so claims need no signatures,
/// and a lie is not passed on. Suspicions and deaths still come from others: only they can notice, and the member can
/// refute.
extension Membership {
    /// Whether a claim about a listed member comes from another one, although only the member itself can make it.
    func isHearsay(_ update: Update, of slot: Int, from reader: borrowing PacketReader) -> Bool {
        guard configuration.provesSenders, informant?.id != update.id else { return false }
        let record = table.records[slot]
        switch update.state {
        case .alive:
            // A refutation is accepted from others: it must spread quickly, and changes neither address nor name nor
            // boot epoch.
            return !record.state.isPresent || update.incarnation.bootEpoch != record.incarnation.bootEpoch
                || update.endpoint != record.endpoint || !reader.bytes(in: update.name, equal: table.names[slot])
        case .suspect:
            return !record.state.isPresent
        case .dead:
            return false
        case .left:
            return record.state.isPresent
        }
    }

    /// Asks the member itself.
    mutating func look(into hearsay: Update, of slot: Int, into effects: inout Effects) {
        guard hearsay.state == .left else {
            return verify(hearsay, at: table.records[slot].endpoint, into: &effects)
        }
        guard !identity.reportedLeaves.contains(where: { $0.id == hearsay.id }),
            limits.verifications.allow(0, at: clock, period: configuration.probeInterval / 32)
        else { return }
        statistics.verifications &+= 1
        identity.reportedLeaves.append(
            ReportedLeave(
                id: hearsay.id, incarnation: hearsay.incarnation, isRemoval: hearsay.isRemoval, nextRound: clock))
        checkReportedLeaves(into: &effects)
    }

    /// Pings members that have left according to others. If one stays silent, it has left.
    ///
    /// That takes at least the shortest suspicion timeout: a member that is only paused for a moment has not left.
    mutating func checkReportedLeaves(into effects: inout Effects) {
        while let index = identity.reportedLeaves.firstIndex(where: { $0.nextRound <= clock }) {
            let leave = identity.reportedLeaves[index]
            guard let slot = table.slot(of: leave.id), table.records[slot].state.isPresent,
                table.records[slot].incarnation <= leave.incarnation
            else {
                identity.reportedLeaves.remove(at: index)
                continue
            }
            guard leave.sequences.count < ReportedLeave.rounds else {
                identity.reportedLeaves.remove(at: index)
                if leave.isRemoval {
                    remove(slot, incarnation: leave.incarnation, into: &effects)
                } else {
                    change(slot, to: .left, incarnation: leave.incarnation, event: .left, into: &effects)
                }
                continue
            }
            let sequence = nextSequence()
            identity.reportedLeaves[index].sequences.append(sequence)
            identity.reportedLeaves[index].nextRound =
                clock + suspicionTimeout(confirmations: .max) / UInt64(ReportedLeave.rounds)
            sendMessage(.ping, sequence: sequence, to: slot, into: &effects)
        }
    }
}
