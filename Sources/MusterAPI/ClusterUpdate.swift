/// What a subscriber learns next, from an agent or from a node in its own process.
///
/// The first element is a snapshot. A subscriber that applies every element to the last snapshot knows what the node
/// knows. If it is too slow, it gets the current state instead of what it has missed. It never delays the node.
public enum ClusterUpdate: Hashable, Sendable {
    /// The whole state, which replaces all that the subscriber knew. The node's own member is the first, and dead ones are included. There
    /// are partitions only with ``Subjects/partitions``.
    case snapshot(members: [Member], partitions: [Partition])
    /// A member came or went, or its broker did: then the change is `updated`, and the member has
    /// ``Member/formerBrokerState``. With `forgotten` it is deleted from the list, and with `nameConflict` it was never in it.
    case member(Change, Member)
    /// A member has other tags or failure domains. Only with ``Subjects/tags``.
    case tags(Member)
    /// Partitions are new, have another leader or other replicas, or do not exist any more. Only with ``Subjects/partitions``.
    case partitions(changed: [Partition], removed: [Partition.ID])
    /// The subscriber's state may be out of date until the next snapshot. Either the agent does not answer, and nothing comes before that
    /// snapshot. Or no other member answers the node, and the updates in between are only what it believes.
    case interrupted(reason: String)

    /// What happened to a member.
    public typealias Change = EventRecord.Change
    /// A partition's leader and replicas.
    public typealias Partition = RouteRecord

    /// A member with its tags and failure domains.
    public struct Member: Hashable, Sendable, Identifiable {
        /// A member's state.
        public typealias State = MemberRecordState
        /// Whether a member's broker serves.
        public typealias BrokerState = MemberBrokerState
        /// Whether a member has left temporarily or permanently.
        public typealias Departure = EventRecord.Departure

        /// Its identity, which stays the same after restarts.
        public var id: String
        /// Its name, unique among live members.
        public var name: String
        /// Where it receives datagrams.
        public var address: String
        /// Its state, as the node sees it.
        public var state: State
        /// Its incarnation: the version of its own updates about itself.
        public var incarnation: String
        /// Its failure domains, outermost first; empty if they are not known yet.
        public var domain: [String]
        /// Its labels; empty if they are not known yet.
        public var tags: [String: String]
        /// Whether it has left temporarily or permanently; nil in other states.
        public var departure: Departure?
        /// The state of its broker.
        public var brokerState: BrokerState = .unknown
        /// The state before that, only in the update that reports the change.
        public var formerBrokerState: BrokerState?

        /// Creates a member.
        public init(
            id: String, name: String, address: String, state: State, incarnation: String, domain: [String] = [],
            tags: [String: String] = [:], departure: Departure? = nil
        ) {
            self.id = id
            self.name = name
            self.address = address
            self.state = state
            self.incarnation = incarnation
            self.domain = domain
            self.tags = tags
            self.departure = departure
        }
    }

    /// What a subscriber can ask for besides the members' comings and goings.
    public struct Subjects: OptionSet, Hashable, Sendable {
        /// One bit for each subject.
        public let rawValue: Int

        /// Creates a set from its bits.
        public init(rawValue: Int) {
            self.rawValue = rawValue
        }

        /// Changes of the members' tags and failure domains.
        public static let tags = Subjects(rawValue: 1)
        /// Each partition's leader and replicas.
        public static let partitions = Subjects(rawValue: 2)
    }
}

extension ClusterUpdate.Subjects {
    private static let named: [(word: String, subject: Self)] = [("tags", .tags), ("partitions", .partitions)]

    /// Every subject.
    package static var all: Self { Self(named.map(\.subject)) }

    /// The subject that a word of `?include=` names.
    package init?(word: some StringProtocol) {
        guard let found = Self.named.first(where: { $0.word == word }) else { return nil }
        self = found.subject
    }

    /// The words for `?include=`.
    package var words: [String] { Self.named.filter { contains($0.subject) }.map(\.word) }
}
