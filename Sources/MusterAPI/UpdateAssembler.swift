/// Joins lines of a stream to one update. The partitions of one moment may take many lines.
package struct UpdateAssembler: Sendable {
    /// The members of a snapshot whose partitions are not complete yet.
    private var members: [ClusterUpdate.Member]?
    private var changed: [RouteRecord] = []
    private var removed: [RouteRecord.ID] = []
    /// Why the last snapshot may be wrong, until the subscriber is told.
    private var staleness: String?

    /// Creates an assembler for a subscription.
    package init() {}

    /// The update that follows a stale snapshot; nil after any other.
    package mutating func takeInterruption() -> ClusterUpdate? { staleness.take().map { .interrupted(reason: $0) } }

    /// Adds a line. Returns the update once it is complete.
    package mutating func add(_ record: UpdateRecord) -> ClusterUpdate? {
        switch record.type {
        case .snapshot:
            staleness = record.stale
            let all = (record.members ?? []).map(ClusterUpdate.Member.init)
            let hasPartitions = record.include?.contains { ClusterUpdate.Subjects(word: $0) == .partitions } ?? false
            guard hasPartitions else { return .snapshot(members: all, partitions: []) }
            members = all
            return nil
        case .change:
            guard let change = record.change, let member = record.member else { return nil }
            return .member(change, ClusterUpdate.Member(member))
        case .tags:
            return record.member.map { .tags(ClusterUpdate.Member($0)) }
        case .partitions:
            changed += record.partitions ?? []
            removed += record.removed ?? []
            guard record.more != true else { return nil }
            defer { (members, changed, removed) = (nil, [], []) }
            guard let members else { return .partitions(changed: changed, removed: removed) }
            return .snapshot(members: members, partitions: changed)
        }
    }
}

extension ClusterUpdate.Member {
    fileprivate init(_ record: EventRecord.Member) {
        self.init(
            id: record.id, name: record.name, address: record.address, state: record.state,
            incarnation: record.incarnation, domain: record.domain ?? [], tags: record.tags ?? [:],
            departure: record.departure)
        (brokerState, formerBrokerState) = (record.brokerState ?? .unknown, record.formerBrokerState)
    }
}
