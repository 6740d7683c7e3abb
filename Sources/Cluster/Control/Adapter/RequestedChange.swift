package import Placement

/// A change of one group, in the broker's own names. It has neither epoch nor index, because the broker knows none.
/// Brokers differ in the parts that they use.
package struct RequestedChange: Hashable, Codable, Sendable {
    /// The next single change.
    package enum Next: Hashable, Codable, Sendable {
        case add(String)
        case drop(String)
        case lead(String)
        /// Stop the change that the broker is making.
        case cancel

        /// Whether a group is already in the state after this change.
        func isDone(in group: Look.Group) -> Bool {
            switch self {
            case .add(let name): group.member(name) != nil
            case .drop(let name): group.member(name) == nil
            case .lead(let name): group.leader == name && group.prefers ?? name == name
            case .cancel: group.becomes == nil
            }
        }
    }

    /// The group as the last look showed it.
    package var group: Look.Group
    package var next: Next
    /// All members that it should have in the end, the leader first.
    package var replicas: [String]
    /// The member that the added one replaces, if any.
    package var replaces: String?
    /// Whether the replaced member is dead.
    package var isReplacedDead = false
    /// True if an operator has ordered that the group gets another number of replicas.
    package var resizes: Bool?
    /// Nil unless an unreachable member is removed. True: an operator has accepted the loss of what only that one holds.
    /// False: the last poll shows no such thing.
    package var acceptsLoss: Bool?
    /// The disks for the new replicas; nil if their brokers have no choice.
    package var disks: [DiskName]?

    package init(_ group: Look.Group, next: Next, replicas: [String]) {
        self.group = group
        self.next = next
        self.replicas = replicas
    }
}

/// What an adapter says to a change.
package enum ChangeAnswer: Hashable, Codable, Sendable {
    /// The broker has begun it, or may have.
    case begun
    /// The broker has not begun it, for this reason.
    case refused(Reason)
    /// The adapter was not asked.
    case unasked
}

/// What the ledger makes of a step.
package struct Turn: Hashable, Codable, Sendable {
    package enum Outcome: Hashable, Codable, Sendable {
        /// The adapter should begin this change.
        case change(RequestedChange)
        /// The group is already as the step wants it.
        case done
        case refused(Reason)
    }

    package var step: ReplicaStep
    package var outcome: Outcome
}
