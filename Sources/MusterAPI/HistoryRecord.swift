/// Something that has happened in the cluster, as one agent saw it.
public struct HistoryRecord: Hashable, Codable, Sendable {
    /// When the agent noticed it, in UTC: `2026-01-31T12:00:00.000Z`.
    public var time: String
    /// What happened: `started`, `joined`, `restarted`, `died`, `left`, `coordinator`, `operation`, `proposal`, `plan`,
    /// `healthy` or `unhealthy`. Later releases may add words.
    public var event: String
    /// One sentence.
    public var text: String
    /// The members that it is about, at most a hundred.
    public var members: [String]

    /// Creates a record.
    public init(time: String, event: String, text: String, members: [String] = []) {
        self.time = time
        self.event = event
        self.text = text
        self.members = members
    }
}
