public import Cluster
public import SWIM

/// Counters of one node, since its start.
public struct NodeStatistics: Sendable {
    /// The counters of the membership protocol.
    public var membership: MembershipStatistics
    /// The counters of the replicated state and of the coordination.
    public var cluster: ClusterStatistics
    /// How unhealthy this node itself seems, from 0 (healthy) to ``localHealthLimit``. Its failed probes, pauses of its
    /// process, and suspicions against it raise the value.
    public var localHealth: Int
    /// The worst local health.
    public var localHealthLimit: Int
    /// Events of the member list by kind, in the order of the kinds. Kinds that did not occur have a zero.
    public var events: [(kind: MembershipEvent.Kind, count: UInt64)]
    /// The older member with this node's name; nil if there is none. Because of it the others refuse this node.
    public var nameWinner: Member?
    /// Join requests since this node was last with others; 0 while it is with others.
    public var unansweredJoins: UInt64
    /// For how long it has been asking to join without an answer, in nanoseconds.
    public var unansweredFor: Nanoseconds
    /// Received packets that were not handled, and packets that could not be sent, by reason. Sorted by name. Reasons
    /// that did not occur are absent.
    public var packetsDropped: [(reason: String, count: UInt64)]
    /// For each counter of problems: how long ago it last rose, in nanoseconds. The names are those of
    /// ``packetsDropped`` and of ``MembershipStatistics``, in snake case.
    package var troubles: [String: Nanoseconds]
    /// What is wrong with the node's address. While the node is alone, also what is wrong with its seeds' addresses.
    package var addressFaults: [AddressFault]
    /// A seed that has another key or belongs to another cluster; nil if there is none, or if the node is with others.
    package var stranger: Endpoint?
    /// Why the node exchanges nothing with other members until one confirms the origin of its state; nil if it does.
    package var originWarning: String?
    /// Why members with identities refuse the node; nil if they do not. It matters only if the node needs an identity.
    package var identityFault: String?
    package var needsIdentity: Bool
    /// A warning that the node's admission ends soon; nil if it does not.
    package var identityWarning: String?
    /// Why the node cannot save its state; nil if it can. Until it can, it votes for no coordinator, and coordinates
    /// only if it did before.
    package var stateFault: String?
    /// Whether a vote cannot be saved. If only the list of known addresses cannot be saved, that is a ``stateFault``
    /// without consequences.
    package var isSilenced: Bool
    /// How many log messages were lost because the log was not read fast enough.
    package var lostMessages: UInt64
    /// Whether the node knows members from an earlier run and has heard none since it started.
    package var remembersOthers: Bool
    /// Whether the names of its seeds have led to no other member for a long time. The others may be waiting for this
    /// node to be ready.
    package var findsNobody: Bool
    /// How many updates of the member list still have to be sent to others.
    package var waitingUpdates: Int
    /// The configured limit of bytes per second for all moves together; 0: no limit.
    package var copyBudget: UInt64
    /// Datagrams that the system accepted for sending.
    public var packetsSent: UInt64
    /// Datagrams received from the system, including those that were dropped later.
    public var packetsReceived: UInt64
    /// The bytes of the datagrams sent, without IP and UDP headers.
    public var bytesSent: UInt64
    /// The bytes of the datagrams received, without IP and UDP headers.
    public var bytesReceived: UInt64

    /// Creates statistics in which everything is zero.
    public init() {
        membership = MembershipStatistics()
        cluster = ClusterStatistics()
        localHealth = 0
        localHealthLimit = 0
        events = []
        nameWinner = nil
        unansweredJoins = 0
        unansweredFor = 0
        packetsDropped = []
        troubles = [:]
        addressFaults = []
        stranger = nil
        identityFault = nil
        needsIdentity = false
        identityWarning = nil
        isSilenced = false
        lostMessages = 0
        stateFault = nil
        remembersOthers = false
        findsNobody = false
        waitingUpdates = 0
        copyBudget = 0
        packetsSent = 0
        packetsReceived = 0
        bytesSent = 0
        bytesReceived = 0
    }

    /// Adds to all ages.
    mutating func age(by time: Nanoseconds) {
        if unansweredFor > 0 { unansweredFor += time }
        troubles = troubles.mapValues { $0 + time }
    }
}
