/// An operation to check without starting it. Exactly one of the fields before `flags` is given.
public struct PreflightRequest: Hashable, Codable, Sendable {
    /// Drains, a replacement, a confirmation or a rollback.
    public var directives: [DirectiveRequest]?
    /// A new replication factor.
    public var resize: ResizeRecord?
    /// Topics to declare, in the format of a file with topics.
    public var topics: String?
    /// The names of the next voters.
    public var voters: [String]?
    /// The name of a member to remove.
    public var remove: String?
    /// How the agent's own node would leave.
    public var leave: Leave?
    /// The drains of some disks of one node.
    public var disks: [DiskRequest]?
    /// The flags of the command that accept risks: `accept-stalls`, `accept-data-loss`, `accept-unseen`, `force`, `yes`, `now`.
    public var flags: [String]?

    /// How a node leaves.
    public enum Leave: String, Hashable, Codable, Sendable {
        /// Once it is drained.
        case drained
        /// With the replicas that it has now.
        case immediately
    }

    /// Creates a request.
    public init(
        directives: [DirectiveRequest]? = nil, resize: ResizeRecord? = nil, topics: String? = nil,
        voters: [String]? = nil,
        remove: String? = nil, leave: Leave? = nil, flags: [String]? = nil
    ) {
        self.directives = directives
        self.resize = resize
        self.topics = topics
        self.voters = voters
        self.remove = remove
        self.leave = leave
        self.flags = flags
    }
}
