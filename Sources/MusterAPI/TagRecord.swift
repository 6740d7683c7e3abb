/// The tags of one node.
public struct TagRecord: Hashable, Codable, Sendable {
    /// The tags that the node publishes.
    public var tags: [String: String]
    /// The tags in its configuration.
    public var configured: [String: String]
    /// The keys that were set or deleted at runtime, so that the configuration does not apply to them.
    public var overridden: [String]

    /// Creates a record.
    public init(tags: [String: String], configured: [String: String], overridden: [String]) {
        self.tags = tags
        self.configured = configured
        self.overridden = overridden
    }
}
