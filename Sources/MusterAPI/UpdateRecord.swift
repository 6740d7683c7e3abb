/// One line of an event stream that includes tags or partitions. Lines of the kinds `snapshot` and `change` are also ``EventRecord``s.
///
/// A `snapshot` replaces all that the reader knew. If partitions are included, `partitions` lines with all of them
/// follow it at once. Later `partitions` lines have only those that changed. A reader that is too slow gets the current
/// state instead of what it has missed.
public struct UpdateRecord: Hashable, Codable, Sendable {
    /// The kinds of lines.
    public enum Kind: String, Hashable, Codable, Sendable {
        /// All members.
        case snapshot
        /// One change of the member list.
        case change
        /// A member has other tags or failure domains; only with `include=tags`.
        case tags
        /// Leaders and replicas of at most 1,000 partitions; only with `include=partitions`.
        case partitions
    }

    /// The kind of the line.
    public var type: Kind
    /// Rises with every line. The first line has the revision of the member list, counted from the agent's start.
    public var revision: UInt64
    /// All members; only in a snapshot.
    public var members: [EventRecord.Member]?
    /// The words of `include` that the stream follows; only in a snapshot, and only if there are any.
    public var include: [String]?
    /// In a snapshot: why it and the following lines may be wrong, until a snapshot without this field. A change has it
    /// if it comes just before such a snapshot.
    public var stale: String?
    /// The change; only in a line of this kind.
    public var change: EventRecord.Change?
    /// The member as it is now; only in a `change` and in `tags`.
    public var member: EventRecord.Member?
    /// New and changed partitions, in order; only in a line of this kind.
    public var partitions: [RouteRecord]?
    /// Partitions that do not exist any more; only in `partitions`.
    public var removed: [RouteRecord.ID]?
    /// Whether the next line has more partitions of the same moment; only in `partitions`.
    public var more: Bool?
    /// When the agent wrote the line, in UTC: `2026-01-31T12:00:00.000Z`.
    public var time: String?

    /// Creates a line that has only its kind and its revision.
    public init(_ type: Kind, revision: UInt64 = 0) {
        self.type = type
        self.revision = revision
    }
}
