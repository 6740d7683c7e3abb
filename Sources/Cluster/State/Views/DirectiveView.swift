public import Placement
public import SWIM

/// A directive and what became of it.
public struct DirectiveView: Hashable, Sendable {
    /// Whether it still applies.
    public enum State: String, Hashable, Sendable, CaseIterable {
        /// It applies, and something is left to do or to wait for.
        case active
        /// What it asks for is done. A drained node stays empty until it is uncordoned or gone.
        case done
        /// It does not apply any more; ``DirectiveView/reason`` says why.
        case void
    }

    /// What was asked for.
    public var directive: Directive
    /// The node that took it.
    public var author: MemberID
    /// How long ago.
    public var age: Nanoseconds
    /// The time that is left, if it has a limit.
    public var remaining: Nanoseconds?
    /// Whether it still applies.
    public var state: State
    /// Why it is void.
    public var reason: Reason?
    /// What is left to do. For a drain or a replacement: how many replicas still have to leave the node. For
    /// maintenance: how many partitions the node still leads; until that is 0, do not stop it. For a confirmation: how
    /// many lost members the groups still name. Otherwise 0.
    public var left: Int
    /// How long ago it ended, as far as this node knows; nil while it applies.
    var endedAge: Nanoseconds?

    /// Whether it ended so long ago that it need not be shown any more.
    var isForgotten: Bool { endedAge.map { $0 >= .seconds(60) } ?? false }
}

/// What an operator has ordered for a node's replicas.
public enum Scheduling: Hashable, Sendable {
    /// Keeps and receives replicas.
    case up
    /// Is being emptied.
    case draining
    /// Keeps what it has and receives nothing.
    case cordoned
    /// May be away for a while.
    case maintenance
    /// Hands everything over to another node.
    case replaced(by: String)

    /// The state in one word, for machines and tables.
    public var word: String {
        switch self {
        case .up: "up"
        case .draining: "draining"
        case .cordoned: "cordoned"
        case .maintenance: "maintenance"
        case .replaced: "replaced"
        }
    }
}

extension Scheduling {
    /// Whether every replica has to leave the node.
    package var isLeaving: Bool {
        switch self {
        case .draining, .replaced: true
        case .up, .cordoned, .maintenance: false
        }
    }
}
