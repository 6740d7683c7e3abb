/// Departures: a member remembers over its restart who has left.
///
/// A member that was down during a leave finds the leaver silent, and declares it dead. If all others have restarted since,
/// none of them lists the leaver any more, so only this memory can correct that.
extension Membership {
    /// The members that have left, whether they are listed or only remembered.
    ///
    /// - Complexity: O(members)
    func departures(at now: Instant) -> [FormerMember] {
        var listed: [FormerMember] = []
        for slot in 1..<slotCount {
            guard let member = member(at: slot), member.state == .left else { continue }
            let age = (priorAge(at: slot) + (now - stateSince(at: slot))) / .seconds(1)
            listed.append(FormerMember(member, age: UInt32(clamping: age), isRemoved: isRemoved(at: slot)))
        }
        return listed + rememberedDepartures(at: now)
    }

    /// Lists a member as left, and gossips that, if a claim says that it is dead although it has left. Returns whether it
    /// does so.
    mutating func correctDeath(_ update: Update, into effects: inout Effects) -> Bool {
        guard update.state == .dead, doubts.departed.contains(where: { $0.member.id == update.id }),
            let former = rememberedDepartures(at: clock).first(where: { $0.member.id == update.id }),
            update.incarnation <= former.member.incarnation,
            let slot = insertTombstone(former.member, age: former.age, into: &effects)
        else { return false }
        if former.isRemoved { table.markRemoved(slot, since: clock) }
        doubts.departed.removeAll { $0.member.id == update.id }
        queue.enqueue(slot)
        return true
    }

    private func rememberedDepartures(at now: Instant) -> [FormerMember] {
        FormerMember.recent(doubts.departed, after: now - doubts.recalledAt, retention: configuration.retention)
            .filter { table.slot(of: $0.member.id) == nil }
    }
}
