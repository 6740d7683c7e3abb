/// One line of the event stream.
///
/// The first line is a `snapshot`. Then come `change`s with a rising revision. A reader that is too slow gets a new `snapshot` in place of
/// the changes that it has missed. There are no silent gaps.
public struct EventRecord: Hashable, Codable, Sendable {
    /// The kinds of lines.
    public enum Kind: String, Hashable, Codable, Sendable {
        /// All members.
        case snapshot
        /// One change.
        case change
    }

    /// The changes of a member.
    public enum Change: String, Hashable, Codable, Sendable, CaseIterable {
        /// The member joined or returned.
        case joined
        /// The member did not answer a probe.
        case suspected
        /// The member refuted the suspicion: it is alive.
        case refuted
        /// The suspicion was not refuted in time.
        case died
        /// The member left. If the agent learns only later that this was for good, it sends `left` again.
        case left
        /// The member restarted, or changed its address, before it was suspected. Or its tags have arrived after its last event.
        /// Or its broker has another state, and the member has ``Member/formerBrokerState``.
        case updated
        /// The member was deleted from the list.
        case forgotten
        /// A node with another identity claims the member's name, and was rejected. The record describes that node.
        case nameConflict
    }

    /// Whether a member has left temporarily or permanently.
    public enum Departure: String, Hashable, Codable, Sendable, CaseIterable {
        /// The member's process has stopped, as for a restart.
        case forNow
        /// The member has left the cluster for good, or an operator has removed it.
        case forGood
    }

    /// A member in an event.
    public struct Member: Hashable, Codable, Sendable {
        /// Its identity.
        public var id: String
        /// Its name.
        public var name: String
        /// Where it receives datagrams.
        public var address: String
        /// Its state, as the agent sees it.
        public var state: MemberRecordState
        /// Its incarnation: the version of its own updates about itself.
        public var incarnation: String
        /// Its failure domains, outermost first. Nil if they are not known yet.
        public var domain: [String]?
        /// Its labels. Nil if they are not known yet.
        public var tags: [String: String]?
        /// Whether it has left temporarily or permanently; only in the state `left`. Nil in batched changes.
        public var departure: Departure?
        /// The state of its broker. Nil if its tags are not known yet, and in batched changes.
        public var brokerState: MemberBrokerState?
        /// The state before that, only in the event that reports the change.
        public var formerBrokerState: MemberBrokerState?

        /// Creates a member.
        public init(id: String, name: String, address: String, state: MemberRecordState, incarnation: String) {
            self.id = id
            self.name = name
            self.address = address
            self.state = state
            self.incarnation = incarnation
        }
    }

    /// The kind of the line.
    public var type: Kind
    /// Rises with every line. The first line has the revision of the member list, counted from the agent's start.
    public var revision: UInt64
    /// All members; only in a snapshot.
    public var members: [Member]?
    /// In a snapshot: why it and the following lines may be wrong, until a snapshot without this field. A change has it
    /// if it comes just before such a snapshot.
    public var stale: String?
    /// The change; only in a line of this kind.
    public var change: Change?
    /// The member after the change; only in a change.
    public var member: Member?
    /// When the agent wrote the line, in UTC: `2026-01-31T12:00:00.000Z`.
    public var time: String?

    /// Creates a snapshot.
    public static func snapshot(_ members: [Member], revision: UInt64) -> EventRecord {
        EventRecord(type: .snapshot, revision: revision, members: members, change: nil, member: nil)
    }

    /// Creates a change.
    public static func change(_ change: Change, of member: Member, revision: UInt64) -> EventRecord {
        EventRecord(type: .change, revision: revision, members: nil, change: change, member: member)
    }
}
