/// One line of the stream of changes: a batch of members whose joins or departures have settled.
///
/// The first line is a `snapshot` of the members. Then come `change`s, each with the next revision. A reader that is too slow gets a new
/// `snapshot` in place of the changes that it has missed. There are no silent gaps.
public struct ChangeRecord: Hashable, Codable, Sendable {
    /// The kind of the line.
    public var type: EventRecord.Kind
    /// Rises with every line. The first line has the number of changes since the agent's start.
    public var revision: UInt64
    /// The members, the agent's own first; only in a snapshot.
    public var members: [EventRecord.Member]?
    /// Only in a snapshot: why it and the following lines may be wrong, until a snapshot without this field.
    public var stale: String?
    /// The members that are gone, as last seen; only in a change.
    public var removed: [EventRecord.Member]?
    /// The members that have joined or returned; only in a change.
    public var added: [EventRecord.Member]?
    /// When the agent wrote the line, in UTC: `2026-01-31T12:00:00.000Z`.
    public var time: String?

    /// Creates a snapshot.
    public static func snapshot(_ members: [EventRecord.Member], revision: UInt64) -> ChangeRecord {
        ChangeRecord(type: .snapshot, revision: revision, members: members, removed: nil, added: nil)
    }

    /// Creates a change.
    public static func change(
        removed: [EventRecord.Member], added: [EventRecord.Member], revision: UInt64
    ) -> ChangeRecord {
        ChangeRecord(type: .change, revision: revision, members: nil, removed: removed, added: added)
    }
}
