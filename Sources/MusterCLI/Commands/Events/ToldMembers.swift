import MusterAPI

/// The members as the reader of `muster events` knows them. A plain value.
///
/// A snapshot replaces the lines that were missed, but a reader that reacts to events would never hear of those. So what
/// a snapshot changes precedes it as lines, too. They apply to the list that the reader still has.
struct ToldMembers {
    private let followsTags: Bool
    /// By identity; nil before the first snapshot.
    private var members: [String: EventRecord.Member]?

    init(followsTags: Bool) { self.followsTags = followsTags }

    /// The lines to tell for one of the agent's.
    mutating func lines(for record: UpdateRecord) -> [UpdateRecord] {
        var record = record
        (record.member, record.members) = (record.member.map(labelled), record.members?.map(labelled))
        guard record.isSnapshot else { return untold(record).map { [$0] } ?? [] }
        guard let (listed, former) = take(snapshot: record.members ?? [], isStale: record.stale != nil) else {
            return [record]
        }
        func line(_ change: EventRecord.Change?, _ member: EventRecord.Member) -> UpdateRecord {
            var line = UpdateRecord(change == nil ? .tags : .change, revision: record.revision)
            (line.change, line.member, line.time) = (change, member, record.time)
            return line
        }
        // The end of a member comes first, because a new one may have its name.
        var lines = missing(from: former).map { line(.forgotten, $0) }
        var snapshot = record
        for member in listed.filter({ !$0.isPresent }) + listed.filter(\.isPresent) {
            let told = former[member.id]
            // As in the agent's stream, a broker's state changes only in a line of its own.
            var (member, broker) = (member, member)
            if let state = told?.brokerState, member.brokerState ?? state != state {
                (member.brokerState, broker.formerBrokerState) = (state, state)
            }
            if let told, told.state == .dead, member.state == .suspect, member.incarnation == told.incarnation {
                // This agent is only behind the last one.
                members?[member.id] = told
                snapshot.members = snapshot.members?.map { $0.id == told.id ? told : $0 }
            } else if let change = Self.change(from: told, to: member) {
                lines.append(line(change, member))
            } else if followsTags, member.isPresent, member.tags != nil, !member.hasLabels(of: told) {
                lines.append(line(nil, member))
            }
            if broker.formerBrokerState != nil { lines.append(line(.updated, broker)) }
        }
        return lines + [snapshot]
    }

    /// The same for batched changes, whose snapshots have only present members.
    mutating func lines(for record: ChangeRecord) -> [ChangeRecord] {
        guard record.isSnapshot else {
            for member in record.removed ?? [] { members?[member.id] = nil }
            for member in record.added ?? [] { members?[member.id] = member }
            return [record]
        }
        guard let (listed, former) = take(snapshot: record.members ?? [], isStale: record.stale != nil) else {
            return [record]
        }
        let (removed, added) = (missing(from: former), listed.filter { former[$0.id] == nil })
        guard !removed.isEmpty || !added.isEmpty else { return [record] }
        var batch = ChangeRecord.change(removed: removed, added: added, revision: record.revision)
        batch.time = record.time
        return [batch, record]
    }

    /// An absent member keeps the labels that the reader was told, even if no agent has them after a restart.
    private func labelled(_ member: EventRecord.Member) -> EventRecord.Member {
        guard !member.isPresent, member.tags == nil, let told = members?[member.id] else { return member }
        var member = member
        (member.domain, member.tags) = (told.domain, told.tags)
        return member
    }

    /// Returns the lists to compare; nil for the first snapshot, and for a stale one.
    private mutating func take(
        snapshot listed: [EventRecord.Member], isStale: Bool
    ) -> (listed: [EventRecord.Member], former: [String: EventRecord.Member])? {
        let former = members
        guard former == nil || !isStale else { return nil }
        members = Dictionary(listed.map { ($0.id, $0) }) { first, _ in first }
        return former.map { (listed, $0) }
    }

    private func missing(from former: [String: EventRecord.Member]) -> [EventRecord.Member] {
        former.values.filter { members?[$0.id] == nil }.sorted { ($0.name, $0.id) < ($1.name, $1.id) }
    }

    /// Nil if the reader has had that event from another agent.
    private mutating func untold(_ record: UpdateRecord) -> UpdateRecord? {
        guard let member = record.member, record.change != .nameConflict else { return record }
        let told = members?[member.id]
        members?[member.id] = record.change == .forgotten ? nil : member
        guard let told, told.state == .dead else { return record }
        if record.change == .died, member.incarnation == told.incarnation { return nil }
        var line = record
        if record.change == .refuted { line.change = .joined }
        return line
    }

    private static func change(from told: EventRecord.Member?, to member: EventRecord.Member) -> EventRecord.Change? {
        let isSameRun = told?.bootEpoch == member.bootEpoch
        switch (told?.state, member.state) {
        case (.dead?, .dead): return isSameRun ? nil : .died
        case (_, .dead): return .died
        case (.left?, .left):
            return isSameRun && (member.departure != .forGood || told?.departure == .forGood) ? nil : .left
        case (_, .left): return .left
        case (nil, _), (.dead?, _), (.left?, _): return .joined
        case (.alive?, .suspect): return .suspected
        case (.suspect?, .alive): return .refuted
        default: return isSameRun && told?.address == member.address && told?.name == member.name ? nil : .updated
        }
    }
}

extension EventRecord.Member {
    fileprivate var isPresent: Bool { state == .alive || state == .suspect }
    fileprivate var bootEpoch: Substring { incarnation.prefix { $0 != "." } }

    fileprivate func hasLabels(of other: EventRecord.Member?) -> Bool { tags == other?.tags && domain == other?.domain }
}
