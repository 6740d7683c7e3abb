/// How an operator repairs, with the broker's own tools, what Muster does not. Muster only shows it.
///
/// Its texts may have the placeholders that the adapter contract lists.
package struct RecoveryProcedure: Hashable, Codable, Sendable {
    /// What has happened to a group.
    package enum Damage: String, CaseIterable, Codable, Sendable {
        /// Some members run, but they cannot elect a leader.
        case quorumLost = "quorum-lost"
        case allLost = "all-lost"
        /// Too few members run for writes, and no node could take another one.
        case belowMinimum = "below-minimum"
        /// It elects no leader, although enough of its brokers run.
        case noLeader = "no-leader"
        /// A watched group works, and the broker of a member is down.
        case memberLost = "member-lost"
        /// A watched group's leader does not reach a member whose broker runs.
        case memberStopped = "member-stopped"
        /// A watched group has fewer members than it should, or any group has fewer members than voters.
        case tooFew = "too-few"
    }

    /// A node's part in a procedure. The raw value is the name of its placeholder.
    package enum Role: String, CaseIterable, Codable, Sendable {
        /// The member that is lost or has stopped.
        case node
        case survivor
        /// A node that could become a member.
        case spare
    }

    package var damage: Damage
    /// The kind of watched group; nil for the groups that Muster moves.
    package var kind: String?
    /// Limits it to one group: the texts of its key, with slashes between them.
    package var name: String?
    /// Limits it to the loss of this member.
    package var node: String?
    /// What to do, in the imperative.
    package var action: String
    package var risk: String?
    /// The command line for a shell; nil if the broker has none.
    package var command: String?
    /// On whose host to do it; nil: on that of the node that was polled.
    package var host: Role?

    /// Whether it leaves it to the operator to restart a broker.
    var restartsBroker: Bool { command == nil && action.split { !$0.isLetter }.contains("restart") }

    /// Whether it is limited to the group of this kind and key.
    func names(kind: String?, key: [String]) -> Bool { self.kind == kind && name == key.joined(separator: "/") }

    package init(_ damage: Damage, kind: String? = nil, action: String, command: String? = nil) {
        (self.damage, self.kind, self.action, self.command) = (damage, kind, action, command)
    }
}
