import Placement
import SWIM

/// The present state, as the preflight reads it. An agent copies it from gossip, and a command makes it from a poll.
struct ClusterSnapshot: Sendable {
    /// What only an agent knows.
    struct Agent: Sendable {
        /// Why it would not store the operation.
        var objection: Reason?
        /// The records that it would store, and the nodes that they empty.
        var records: [DirectiveEntry.Content] = []
        var emptied: [String] = []
        /// The members and voters, without partitions.
        var overview: ClusterView
        /// Whether the operation's voters would end `act: never`.
        var startsActing: Bool = false
        /// What the stop of its own node would do, if that leaves.
        var ownStop: StopAnswer?
        /// Whether it knows too little for a plan, and whether a coordinator would make one.
        var isCatchingUp: Bool
        var isPlanning: Bool
    }

    /// The plan that a command shows, and runs.
    struct Plan: Sendable {
        /// In the order of their partitions.
        var moves: [Move]
        var disks: [DiskPlan]
    }

    var coordinator: Coordinator
    /// The plan that the coordinator continues; nil if it has its own goals.
    var inherited: InheritedPlan?
    var members: [Roster.Entry]
    var state: ReplicatedState
    var voterObservations: VoterObservations = VoterObservations(quorum: 1)
    /// The last poll. Its settings are newer than those in the reports of other agents.
    var look: Look?
    /// Nil for a command, which nothing outlasts.
    var agent: Agent?
    /// Nil if the preflight has to predict it.
    var plan: Plan?

    /// The present member with a name, or else any.
    subscript(name: String) -> Roster.Entry? {
        members.first { $0.name == name && $0.isPresent } ?? members.first { $0.name == name }
    }

    /// A bare broker ID would read like a count.
    func title(_ name: String) -> String { agent == nil ? "broker \(name)" : name }

    /// Lets the coordinator act as if it had got some records.
    mutating func assume(_ records: [DirectiveEntry.Content]) {
        for content in records { coordinator.situation.directives.add(content, at: coordinator.situation.now) }
        coordinator.situation.update(members: members, from: state, voterObservations)
    }
}

extension DirectiveRegister {
    /// Adds a record that is never sent, as the newest one.
    mutating func add(_ content: DirectiveEntry.Content, at now: Instant) {
        let author = MemberID(high: 0, low: 0)
        _ = merge(DirectiveEntry(content, stamp: nextStamp, author: author, elapsed: 0, asOf: now), at: now)
    }
}

extension Roster.Entry {
    /// Whether its broker is known to be away.
    var isDown: Bool { standing.isBrokerGone || standing.state == .away }
}
