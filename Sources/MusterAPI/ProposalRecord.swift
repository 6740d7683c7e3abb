/// A proposed rebalance that awaits an operator's approval.
public struct ProposalRecord: Hashable, Codable, Sendable {
    /// How even one load is: the busiest node's, as a multiple of its share. 1 is even.
    public struct Balance: Hashable, Codable, Sendable {
        /// `replicas`, `leaders`, `bytes`, `traffic` or `leaderTraffic`.
        public var load: String
        /// The figure now.
        public var before: Double
        /// The figure after the moves.
        public var after: Double

        /// Creates a balance.
        public init(load: String, before: Double, after: Double) {
            self.load = load
            self.before = before
            self.after = after
        }
    }

    /// Eight hexadecimal digits that identify its moves.
    public var id: String
    /// How many partitions change, plus the moves between the disks of a broker.
    public var moveCount: UInt64
    /// How many replicas are copied.
    public var copies: UInt64
    /// The bytes to copy.
    public var bytes: UInt64
    /// How long the copies are likely to take.
    public var seconds: Double
    /// The balance of each load that is known.
    public var balance: [Balance]
    /// The first thousand moves, in the order in which they would start, without those between disks. Nil in a ``Status``.
    public var moves: [PlanRecord.Move]?
    /// What its moves put at risk while they run; nil if they weaken no partition.
    public var risk: String?

    /// Creates a record.
    public init(id: String, moveCount: UInt64, copies: UInt64, bytes: UInt64, seconds: Double, balance: [Balance]) {
        self.id = id
        self.moveCount = moveCount
        self.copies = copies
        self.bytes = bytes
        self.seconds = seconds
        self.balance = balance
    }
}
