/// Tombstones: dead members stay in the list for a while, so that old claims do not bring them back.
extension Membership {
    /// Adds an absent member from another list. It is not gossiped.
    mutating func insertTombstone(_ update: Update, from reader: borrowing PacketReader, into effects: inout Effects) {
        // It may be too old for a tombstone, or removed, and must not be checked then either.
        let former = doubts.former.firstIndex { $0.member.id == update.id }.map { doubts.former.remove(at: $0) }
        guard !correctDeath(update, into: &effects), let endpoint = update.endpoint else { return }
        let member = Member(
            id: update.id, name: reader.text(in: update.name), endpoint: endpoint, incarnation: update.incarnation,
            state: update.state)
        guard insertTombstone(member, age: update.age, into: &effects) != nil else { return }
        if member.state == .dead, former?.member.state.isPresent == true { noteDeath(of: member.id) }
    }

    /// Adds an absent member that was never present here. Returns its slot; nil if it is too old, or the list is full.
    @discardableResult
    mutating func insertTombstone(_ member: Member, age: UInt32, into effects: inout Effects) -> Int? {
        guard UInt64(age) < configuration.retention / .seconds(1) else { return nil }
        guard table.count < configuration.maximumMembers, table.tombstoneCount < configuration.maximumTombstones else {
            refuse(.listFull)
            return nil
        }
        let slot = table.insert(member, at: clock)
        retain(slot, age: age)
        effects.publish(ofStranger: MembershipEvent(kind: member.state == .dead ? .died : .left, member: member))
        return slot
    }

    /// Sets the time at which a dead member is dropped from the list.
    ///
    /// - Parameters:
    ///   - slot: the member.
    ///   - age: for how many seconds others have considered it dead.
    mutating func retain(_ slot: Int, age: UInt32) {
        table.age(slot, by: age)
        let passed = UInt64(age).multipliedReportingOverflow(by: .seconds(1))
        let rest = passed.overflow ? 0 : configuration.retention - min(configuration.retention, passed.partialValue)
        retentions.set(.retention, for: slot, in: table, at: clock + rest)
    }

    /// Drops dead members after their retention time. If there are too many, the one that is due next goes first.
    mutating func advanceRetention(into effects: inout Effects) {
        while let timer = retentions.popFirst(dueBy: clock) {
            if isValid(timer) { forget(Int(timer.slot), into: &effects) }
        }
        while table.tombstoneCount > configuration.maximumTombstones {
            guard let timer = retentions.popFirst(dueBy: Instant(nanoseconds: .max)) else { return }
            guard isValid(timer) else { continue }
            statistics.evictedTombstones &+= 1
            forget(Int(timer.slot), into: &effects)
        }
    }

    private func isValid(_ timer: Timer) -> Bool {
        let record = table.records[Int(timer.slot)]
        return record.isOccupied && record.revision == timer.revision && !record.state.isPresent
    }

    /// Drops a member from the list, in any state.
    mutating func forget(_ slot: Int, into effects: inout Effects) {
        let event = MembershipEvent(kind: .forgotten, member: table.member(at: slot))
        if table.records[slot].wasPresent { effects.publish(event) } else { effects.publish(ofStranger: event) }
        queue.remove(slot)
        table.remove(at: slot)
        if table.peers.isEmpty { stopProbing() }
    }
}
