/// What an operation would make unavailable, what would be weaker afterwards, and which replicas it would move.
public struct PreflightRecord: Hashable, Codable, Sendable {
    /// A refusal or a warning.
    public struct Finding: Hashable, Codable, Sendable {
        /// A stable code, for example `stops-writes`.
        public var rule: String
        /// One sentence with the names and numbers of the case.
        public var text: String
        /// Whether the operation would be refused because of it, with the flags of the request.
        public var refuses: Bool
        /// The flag that turns the refusal into a warning; nil if there is none.
        public var flag: String?
        /// What to do first, so that the finding goes away.
        public var remedy: RemedyRecord?

        /// Creates a record.
        public init(rule: String, text: String, refuses: Bool) {
            self.rule = rule
            self.text = text
            self.refuses = refuses
        }
    }

    /// How one partition's replicas would change.
    public struct Move: Hashable, Codable, Sendable {
        /// `topic/index`
        public var partition: String
        /// The nodes that would get a replica.
        public var add: [String]
        /// The nodes that would lose theirs.
        public var remove: [String]
        /// The bytes that would be copied.
        public var bytes: UInt64

        /// Creates a record.
        public init(partition: String, add: [String], remove: [String], bytes: UInt64) {
            self.partition = partition
            self.add = add
            self.remove = remove
            self.bytes = bytes
        }
    }

    /// The refusals and warnings.
    public var findings: [Finding]
    /// The first 1,000 moves. The coordinator plans again when the operation starts, and may choose other nodes.
    public var moves: [Move]
    /// The number of all moves.
    public var moveCount: Int
    /// The bytes that all moves would copy.
    public var bytes: UInt64
    /// The nodes that the operation would give up as lost; nil if there are none.
    public var lostNodes: [String]?

    /// Creates a record.
    public init(findings: [Finding], moves: [Move], moveCount: Int, bytes: UInt64) {
        self.findings = findings
        self.moves = moves
        self.moveCount = moveCount
        self.bytes = bytes
    }
}
