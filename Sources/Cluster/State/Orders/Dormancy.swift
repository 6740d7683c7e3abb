import SWIM

/// Keeps the ended operations of former members out of gossip, which would otherwise grow with each replaced member.
///
/// A dormant record stays in the register and on disk. It is published again as soon as it matters: when a member of
/// that name joins, or when a node publishes an active copy. Source: Demers et al., "Epidemic algorithms for replicated
/// database maintenance", PODC 1987 (dormant death certificates).
struct Dormancy {
    private let retention: Nanoseconds
    private let now: Instant
    /// The listed members.
    private let names: Set<String>
    private let ids: Set<MemberID>
    /// The subjects of the active records that other nodes publish.
    private var claimed: Set<DirectiveSubject> = []

    init(members: [Member], state: ReplicatedState, retention: Nanoseconds, at now: Instant) {
        (self.retention, self.now) = (retention, now)
        (names, ids) = (Set(members.map(\.name)), Set(members.map(\.id)))
        for owner in state.owners where owner.id != state.local {
            for entry in owner.pages(.directivePages) {
                guard case .directivePages(let records) = entry.payload else { continue }
                for record in records where record.isActive { claimed.insert(record.subject) }
            }
        }
    }

    /// The records that a node publishes.
    ///
    /// - Parameter isKept: whether the node is responsible for a record.
    func published(among records: [DirectiveEntry], isKept: (DirectiveEntry) -> Bool) -> [DirectiveEntry] {
        // A new member must learn the highest stamp, and accepts it only in limited steps.
        let step = DirectiveRegister.largestJump / 2
        var highest: [UInt64: UInt64] = [:]
        for stamp in records.lazy.map(\.stamp) { highest[stamp / step] = max(stamp, highest[stamp / step] ?? 0) }
        return records.filter { record in
            guard record.isUnchanged(for: retention, at: now), isOfFormerMember(record.subject) else {
                return isKept(record)
            }
            // This node may have missed the ending. Its copy makes the voters publish that again.
            guard !record.isActive else { return true }
            return isKept(record) && (claimed.contains(record.subject) || highest[record.stamp / step] == record.stamp)
        }
    }

    private func isOfFormerMember(_ subject: DirectiveSubject) -> Bool {
        switch subject {
        case .node(let name), .window(let name), .backfill(let name), .failback(let name, _), .restart(let name),
            .disk(let name, _):
            !names.contains(name)
        case .loss(let id), .acceptedLoss(let id): !ids.contains(id)
        case .flow, .cancellation, .topic, .approval, .voters, .roll, .resize, .rivalry: false
        }
    }
}

extension DirectiveEntry {
    /// Whether it was neither given nor ended within a time, as far as this node knows.
    func isUnchanged(for time: Nanoseconds, at now: Instant) -> Bool {
        (endedAt.map { now - $0 } ?? age(at: now)) >= time
    }
}
