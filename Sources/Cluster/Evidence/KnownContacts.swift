import SWIM

/// What brokers say of each other, as it was worked out last. That takes a pass over all groups.
struct KnownContacts: Codable {
    /// Never iterated.
    private var contacts: [MemberID: NodeStanding.Contact] = [:]
    private var digest: UInt64 = 0
    private var rest = Rest()

    /// The contacts, worked out again if a node's standing has changed or the rest is over.
    mutating func current(
        by evidence: NodeStandings, in table: ReplicaTable, at now: Instant
    ) -> [MemberID: NodeStanding.Contact] {
        guard evidence.digest != digest || rest.isOver(at: now) else { return contacts }
        (contacts, digest) = (evidence.contacts(of: evidence.members, in: table), evidence.digest)
        rest.begin(after: table.rows.count, each: .microseconds(50), atMost: .seconds(3), at: now)
        return contacts
    }
}
