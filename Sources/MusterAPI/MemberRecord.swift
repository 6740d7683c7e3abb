/// A member's state, as an agent sees it.
public enum MemberRecordState: String, Hashable, Codable, Sendable, CaseIterable {
    /// The member answers probes, or no update says otherwise.
    case alive
    /// The member did not answer, and can still refute the suspicion.
    case suspect
    /// The member did not refute the suspicion in time.
    case dead
    /// The member left in good order. This is no failure.
    case left
}

/// A member of the cluster, as seen by the queried agent.
public struct MemberRecord: Hashable, Codable, Sendable {
    /// Its identity: 32 hexadecimal digits, which stay the same after restarts.
    public var id: String
    /// Its name, unique among live members.
    public var name: String
    /// Where it receives datagrams: `192.0.2.1:7946` or `[2001:db8::1]:7946`. Empty if the agent has not received anything from it since
    /// the agent's start.
    public var address: String
    /// Its state, as seen by the queried agent.
    public var state: MemberRecordState
    /// The state of its broker; nil from an agent before 0.9.0.
    public var brokerState: MemberBrokerState?
    /// Its incarnation, as `boot.refutations`. A string, because it exceeds the range of JSON numbers.
    public var incarnation: String
    /// Its failure domains, outermost first; empty if not known yet.
    public var domain: [String]
    /// Its weight, 1 by default: a member of weight 2 gets twice the replicas. Nil if not known yet.
    public var weight: Double?
    /// The operation that applies to it: `draining`, `cordoned`, `maintenance` or `replaced`; `up` if there is none.
    public var scheduling: String
    /// The member that gets its replicas, if it is being replaced.
    public var successor: String?
    /// How many replicas still have to leave it, if it is being drained or replaced.
    public var replicasToMove: Int
    /// The name that its broker uses for itself, if known.
    public var broker: String?
    /// True if Kafka has cordoned its whole broker; otherwise nil. An uncordon of the disk `*` lifts that.
    public var brokerCordoned: Bool?
    /// Its labels.
    public var tags: [String: String]
    /// How many replicas its broker reports. For a member that is gone: those that have not been replaced.
    public var replicas: Int
    /// How many partitions it leads.
    public var leaders: Int
    /// For how many seconds it has been in its state, as seen by the queried agent.
    public var stateSeconds: Double
    /// Its version of the cluster's protocol; nil if not known yet.
    public var protocolVersion: Int?
    /// Its release; nil if not known yet.
    public var version: String?
    /// The fingerprints of its keys, that of the key in use first; nil if not known yet.
    public var keys: [String]?
    /// Its broker's capacity for replicas in bytes, including those that it holds. 0: its disk is full. Nil if the
    /// broker does not report it, or if `node.capacity` is set.
    public var room: UInt64?
    /// Its broker's disks; nil if that has only one, or does not report them.
    public var disks: DisksRecord?
    /// The groups on it that Muster does not move, as text: `classic queue postbox and 4 more`. Nil if there are none.
    public var unmoved: String?
    /// Those of them that have no other replica, and that a drain leaves on the member. Nil if there are none.
    public var onlyCopies: String?
    /// What its broker has that Muster cannot see or cannot report, as text: `3 groups`. Nil if there is nothing.
    public var unseen: String?
    /// The bytes of its replicas.
    public var bytes: UInt64?
    /// The bytes that are written to its replicas per second, averaged over some hours. Nil if no broker has reported
    /// it.
    public var traffic: UInt64?
    /// The part of that which is written to the partitions that it leads.
    public var leaderTraffic: UInt64?
    /// Its hottest partition by write throughput, as `topic/index`. Nil if nothing is written to any.
    public var hottest: String?

    /// Creates a record.
    public init(
        id: String, name: String, address: String, state: MemberRecordState, incarnation: String, domain: [String] = [],
        weight: Double? = nil, scheduling: String = "up", successor: String? = nil, replicasToMove: Int = 0,
        tags: [String: String] = [:], replicas: Int = 0, leaders: Int = 0,
        stateSeconds: Double = 0
    ) {
        self.id = id
        self.name = name
        self.address = address
        self.state = state
        self.incarnation = incarnation
        self.domain = domain
        self.weight = weight
        self.scheduling = scheduling
        self.successor = successor
        self.replicasToMove = replicasToMove
        self.tags = tags
        self.replicas = replicas
        self.leaders = leaders
        self.stateSeconds = stateSeconds
    }
}
