package import SWIM

/// The operator's side of a rolling restart: whose turn it is, and when its restart may run.
package struct RollConductor: Sendable {
    /// What the command does next.
    package enum Next: Hashable, Sendable {
        /// It gives ``turn`` to an agent, and calls ``noteGiven(at:)`` if that has taken it.
        case give
        /// It begins the restart of the node, and calls ``noteRestarted()`` when that has ended.
        case restart
        case wait
        /// All nodes are back.
        case end
    }

    /// Two renewals may fail before a turn lapses.
    private static let renewal: Nanoseconds = Roll.lease / 3

    package private(set) var turn: Roll
    /// The nodes after the present one.
    private var later: ArraySlice<String>
    private var givenAt: Nanoseconds?
    private var isRestarting = false

    /// Nil without nodes.
    ///
    /// - Parameter former: the last turn of a roll of the same nodes, to go on from there.
    package init?(nodes: [String], token: UInt64, acceptsStalls: Bool, resuming former: Roll? = nil) {
        later = nodes.drop { name in former.map { $0.node != name } ?? false }
        guard let first = later.popFirst() else { return nil }
        turn = Roll(token: token, list: Roll.list(of: nodes), node: first, acceptsStalls: acceptsStalls)
        turn.isRestarted = former?.isRestarted ?? false
    }

    /// - Parameters:
    ///   - shown: the turn that an agent shows, and its stage; nil if no agent answers.
    ///   - now: the time since the command began.
    package mutating func next(after shown: (turn: Roll, stage: RollView.Stage)?, at now: Nanoseconds) -> Next {
        switch shown?.turn == turn ? shown?.stage : nil {
        case .mayRestart where !isRestarting:
            isRestarting = true
            return .restart
        case .done:
            guard let node = later.popFirst() else { return .end }
            (turn.node, turn.isRestarted, givenAt) = (node, false, nil)
            return .give
        default:
            return givenAt.map { now - $0 < Self.renewal } ?? false ? .wait : .give
        }
    }

    package mutating func noteGiven(at now: Nanoseconds) { givenAt = now }

    package mutating func noteRestarted() { (turn.isRestarted, isRestarting, givenAt) = (true, false, nil) }
}
