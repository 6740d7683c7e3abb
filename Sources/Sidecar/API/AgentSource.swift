import Cluster
import Muster
import MusterAPI
import PacketSecurity
import Placement
import SWIM
import Synchronization

/// The node's functions that the API uses. A protocol, so that the API can be tested without a node.
protocol AgentSource: Sendable {
    /// The newest view.
    var view: ClusterView { get }
    /// Counters.
    var statistics: NodeStatistics { get }
    /// Why the member list may not be that of the cluster; nil if it is current.
    var staleness: Staleness? { get }
    /// Waits until a node that has just started has caught up with the others, but no longer than a limit.
    func catchUp(within limit: Duration) async
    /// The identity of the node.
    var localMember: LocalMember { get }
    /// A new subscription: a snapshot, then changes. Ends when the node ends.
    func updateRecords(including subjects: ClusterUpdate.Subjects) -> any AsyncSequence<UpdateRecord, Never> & Sendable
    /// A new subscription to batched changes: a snapshot, then changes. Ends when the node ends.
    func changeRecords() -> any AsyncSequence<ChangeRecord, Never> & Sendable
    /// Every member in the state that a plan would use now.
    func plannerNodes() async -> [PlannerNode]
    /// The settings in force, and the last look at the broker; nil if the node is not running.
    func setup() async -> (configuration: ClusterConfiguration, look: Look?)?
    /// What an operation would do.
    func preflight(_ operation: ClusterOperation) async -> Preflight
    /// Gives an operator's order to the cluster. Returns why it was refused; nil if it was accepted.
    func accept(_ order: OperatorOrder) async -> Reason?
    /// Gives an operator's directive to the cluster. Returns why it was refused; nil if it was accepted.
    func direct(_ directive: Directive) async -> DirectiveObjection?
    /// Approves a proposal. Returns why that was refused; nil if it was accepted.
    func approve(_ proposal: UInt32) async -> Reason?
    /// Forgets the dead members with a name. Returns why none was forgotten; nil if one was.
    func remove(_ name: String, isForced: Bool) async -> Reason?
    /// Whether a member can stop. Without an identity: whether this node can stop, which is about to. Nil if the node
    /// is not running.
    func stopAnswer(for id: MemberID?, with others: [MemberID], terms: StopTerms, askedAt: Instant) async -> StopAnswer?
    /// Lets the others count this node as gone, if it has announced its stop.
    func stopAnyway() async
    /// Cancels the announced stop of this node.
    func cancelStop() async
    /// Lets the members agree on topics. Returns why they cannot; nil if they do.
    func declare(_ topics: [TopicDeclaration]) async -> Reason?
    /// Ends the agreement on a topic, so that the members' files decide again. Returns why that is impossible; nil if
    /// it is done.
    func withdraw(topic name: String) async -> Reason?
    /// The state of the key rotation.
    var keyExchange: KeyExchange { get }
    /// Takes the next step of the key rotation. Returns the members that cannot follow, with reasons.
    func exchangeKeys(begins: Bool) async -> Result<[MemberID: String], KeyringError>
    /// Checks how the other members are reached.
    func examine() async -> [PeerFindings]
    /// The node's own tags.
    var tags: TagRecord { get }
    func updateTags(set: [String: String], delete: [String], reset: [String]) async throws(Problem) -> TagRecord
    /// Introduces the node to other members. Returns the names of those that it has met.
    func join(_ addresses: [String]) async throws(Problem) -> [String]
    /// Leaves the cluster.
    func leave() async
    /// How long the protocol loop is overdue.
    func loopSilence() -> Nanoseconds
    /// A recording of what the node received last; nil if there is none.
    func recording(release: String) async -> [UInt8]?
    /// The keys in use, without their secrets.
    var keys: [Keyring.Entry] { get }
    /// The numbers of subscribers to events and changes.
    var subscriptions: (events: SubscriptionCensus, changes: SubscriptionCensus) { get }
}

extension AgentSource {
    var staleness: Staleness? { nil }
    func catchUp(within limit: Duration) async {}
    func setup() async -> (configuration: ClusterConfiguration, look: Look?)? { nil }
    func preflight(_ operation: ClusterOperation) async -> Preflight { Preflight() }
    func accept(_ order: OperatorOrder) async -> Reason? { nil }
    func remove(_ name: String, isForced: Bool) async -> Reason? { nil }
    func stopAnswer(for id: MemberID?, with others: [MemberID], terms: StopTerms, askedAt: Instant) async -> StopAnswer?
    { nil }
    func stopAnyway() async {}
    func cancelStop() async {}
    func approve(_ proposal: UInt32) async -> Reason? { nil }
    func declare(_ topics: [TopicDeclaration]) async -> Reason? { nil }
    func withdraw(topic name: String) async -> Reason? { nil }
    var keyExchange: KeyExchange { KeyExchange(view.members, keys: Keyring.ephemeral().entries) }
    func exchangeKeys(begins: Bool) async -> Result<[MemberID: String], KeyringError> { .success([:]) }
    func examine() async -> [PeerFindings] { [] }
    var tags: TagRecord { TagRecord(tags: [:], configured: [:], overridden: []) }
    func updateTags(set: [String: String], delete: [String], reset: [String]) async throws(Problem) -> TagRecord {
        tags
    }
    func join(_ addresses: [String]) async throws(Problem) -> [String] { [] }
    func loopSilence() -> Nanoseconds { 0 }
    func recording(release: String) async -> [UInt8]? { nil }
    var keys: [Keyring.Entry] { [] }
    var subscriptions: (events: SubscriptionCensus, changes: SubscriptionCensus) { (.init(), .init()) }
}

extension AgentSource {
    /// The default for sources without plans.
    func plannerNodes() async -> [PlannerNode] { [] }
}

/// The revisions of one stream. A snapshot that is only repeated takes one, too, because readers look for gaps.
private final class LineNumbers: Sendable {
    private let following = Mutex<UInt64>(0)

    func next(atLeast revision: UInt64) -> UInt64 {
        following.withLock { following in
            following = max(following, revision) + 1
            return following - 1
        }
    }
}

extension MusterNode: AgentSource {
    func updateRecords(including subjects: ClusterUpdate.Subjects) -> any AsyncSequence<UpdateRecord, Never> & Sendable
    {
        subscribe(including: subjects).map(\.stamped)
    }

    func changeRecords() -> any AsyncSequence<ChangeRecord, Never> & Sendable {
        let numbers = LineNumbers()
        return subscribeToChanges().map { element, staleness in
            var record = ChangeRecord(element, describe: self.record(of:))
            record.revision = numbers.next(atLeast: record.revision)
            if record.type == .snapshot { record.stale = staleness?.text }
            return record
        }
    }
}
