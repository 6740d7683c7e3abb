/// Whether a member can stop without making any partition unavailable.
public struct StopRecord: Hashable, Codable, Sendable {
    /// The member's name.
    public var node: String
    /// Whether the member can stop now.
    public var safe: Bool
    /// How many partitions the member leads that another replica could lead.
    public var leaders: Int
    /// How many partitions would lose quorum or fall under min ISR without the member.
    public var endangered: Int
    /// How many partitions have their only replica on the member.
    public var unprotected: Int
    /// Why the member cannot stop yet, or which partitions are not available while it is stopped.
    public var reason: String?
    /// True if only the ``flags`` keep the member from stopping. Waiting does not help then.
    public var onlyStalls: Bool?
    /// The flags that the stop needs, and that the request lacks: `accept-stalls`, `accept-data-loss`, `accept-unseen`.
    /// Nil if there are none.
    public var flags: [String]?
    /// True if the agent knows that a group would stop working without the member. Nil if it only cannot rule that out.
    public var hurts: Bool?
    /// True if the member still leads groups, and their leaders can be moved now.
    public var handsOver: Bool?
    /// The partitions of which no other member has an in-sync replica, as text; nil if there are none.
    public var onlyCopies: String?
    /// The groups that are unavailable for writes while the member is stopped, however long it waits, as text; nil if
    /// there are none.
    public var unavailable: String?
    /// The groups that exist only in the member's memory, as text; nil if there are none. A stop loses their messages.
    public var loses: String?
    /// Why a roll does not begin with this member while the cluster is unhealthy; nil if nothing is against that.
    public var rollObstacle: String?
    /// Why a roll does not restart this member together with those in ``with``; nil if nothing is against that.
    public var rollConflict: String?
    /// Another member that is about to stop, or whose host has a scheduled shutdown; nil if there is none. A roll waits for it.
    public var alsoStopping: String?
    /// The other members that the request assumed to be stopped; nil if there are none.
    public var with: [String]?

    /// Creates a record.
    public init(
        node: String, safe: Bool, leaders: Int = 0, endangered: Int = 0, unprotected: Int = 0, reason: String? = nil
    ) {
        self.node = node
        self.safe = safe
        self.leaders = leaders
        self.endangered = endangered
        self.unprotected = unprotected
        self.reason = reason
    }
}
