/// A change of one partition's replicas or leader.
public struct Move: Hashable, Codable, Sendable {
    /// The purpose of a move, most urgent first.
    public enum Class: String, Hashable, Codable, Sendable, CaseIterable, Comparable {
        /// Replaces a missing replica.
        case recover
        /// Separates replicas that share a failure domain.
        case spread
        /// Empties a draining node, or satisfies a rule.
        case drain
        /// Evens out the number of replicas per node, or their load.
        case balance
        /// Changes only the leader. No data moves.
        case leader

        /// The position in the order of urgency, from 0.
        var urgency: Int {
            switch self {
            case .recover: 0
            case .spread: 1
            case .drain: 2
            case .balance: 3
            case .leader: 4
            }
        }

        /// Orders by urgency: `recover` comes first.
        public static func < (lhs: Class, rhs: Class) -> Bool { lhs.urgency < rhs.urgency }
    }

    /// The partition that changes.
    public var partition: PartitionID
    /// The value of ``class``. The name is not a keyword, so the memberwise initializer can use it, which creates a
    /// move in place.
    private(set) var kind: Class
    /// The nodes that receive a replica.
    public var add: [String]
    /// The nodes that give up their replica, including dead ones.
    public var remove: [String]
    /// The leader before the move; nil if there was none.
    public var leaderBefore: String?
    /// The leader after the move. Equal to `leaderBefore` if the leader stays.
    public var leaderAfter: String?
    /// The size of one replica: what each added node has to copy.
    public var bytes: UInt64
    /// The rules that caused the move, most important first. Never empty.
    public var reasons: [Reason]
    /// The purpose of the move. It is not compared, because it follows from the other fields, or from the code that
    /// made the move.
    package var cause: Cause
}

extension Move {
    /// The purpose of the move, and so its urgency.
    public var `class`: Class {
        get { kind }
        set { kind = newValue }
    }

    /// Creates a move. `cause` follows from its class.
    public init(
        partition: PartitionID, class: Class, add: [String], remove: [String], leaderBefore: String?,
        leaderAfter: String?, bytes: UInt64, reasons: [Reason]
    ) {
        self.init(
            partition: partition, kind: `class`, add: add, remove: remove, leaderBefore: leaderBefore,
            leaderAfter: leaderAfter, bytes: bytes, reasons: reasons,
            cause: Cause(`class`, isShrinking: add.isEmpty && !remove.isEmpty))
    }

    /// Whether the partition has fewer replicas afterwards.
    package var isShrinking: Bool { remove.count > add.count }

    /// Whether both make the same change for the same reasons.
    public static func == (lhs: Move, rhs: Move) -> Bool {
        lhs.partition == rhs.partition && lhs.kind == rhs.kind && lhs.add == rhs.add && lhs.remove == rhs.remove
            && lhs.leaderBefore == rhs.leaderBefore && lhs.leaderAfter == rhs.leaderAfter && lhs.bytes == rhs.bytes
            && lhs.reasons == rhs.reasons
    }

    /// Hashes what ``==(_:_:)`` compares.
    public func hash(into hasher: inout Hasher) {
        hasher.combine(partition)
        hasher.combine(kind)
        hasher.combine(add)
        hasher.combine(remove)
        hasher.combine(leaderBefore)
        hasher.combine(leaderAfter)
        hasher.combine(bytes)
        hasher.combine(reasons)
    }
}
