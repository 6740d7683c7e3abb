/// Identifies an entry among those of its owner.
struct StateKey: Hashable, Codable, Sendable {
    /// What the entry is about.
    enum Kind: UInt8, CaseIterable, Codable, Sendable {
        /// The node's attributes.
        case attributes = 0
        /// How many pages of hosted replicas there are.
        case inventory = 1
        /// A page of hosted replicas.
        case replicas = 2
        /// That the owner coordinates, and how many pages follow.
        case tenure = 3
        /// A page of steps that should be done now.
        case steps = 4
        /// A page of the plan's moves.
        case moves = 5
        /// A page of the partitions that the plan could not place.
        case refusals = 6
        /// How many pages of directives there are.
        case directives = 7
        /// A page of directives.
        case directivePages = 8
        /// How many pages of observations there are.
        case observations = 9
        /// A page of the members that a voter misses.
        case observationPages = 10
        /// A page of the coordinator's holds.
        case holds = 11
        /// How many pages of partitions that exist or once existed there are.
        case existence = 12
        /// A page of partitions that exist or once existed.
        case existencePages = 13
        /// How many pages of brokers without an agent there are.
        case agentless = 14
        /// A page of what a node knows of brokers whose agents are missing.
        case agentlessPages = 15
        /// A page of the moves that the coordinator proposes.
        case proposal = 16

        /// Whether there are several entries of this kind, numbered from 0.
        var isPaged: Bool { index != nil }

        /// The kind of the entry that says how many pages of this kind there are.
        var index: Kind? {
            switch self {
            case .attributes, .inventory, .tenure, .directives, .observations, .existence, .agentless: nil
            case .replicas: .inventory
            case .steps, .moves, .refusals, .holds, .proposal: .tenure
            case .directivePages: .directives
            case .observationPages: .observations
            case .existencePages: .existence
            case .agentlessPages: .agentless
            }
        }

        /// Whether only a coordinator has such entries.
        var isOfTenure: Bool { self == .tenure || index == .tenure }
    }

    var kind: Kind
    /// The page's number; 0 for a kind that has no pages.
    var page: UInt16

    init(_ kind: Kind, page: UInt16 = 0) {
        self.kind = kind
        self.page = page
    }

    /// The key as one number: orders keys by kind, then by page.
    var rawValue: UInt32 { UInt32(kind.rawValue) << 16 | UInt32(page) }
}

extension StateKey: Comparable {
    static func < (lhs: StateKey, rhs: StateKey) -> Bool { lhs.rawValue < rhs.rawValue }
}
