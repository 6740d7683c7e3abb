package import SWIM

/// One poll of the broker, as the ``PollScheduler`` has ordered it.
package struct Poll: Equatable, Sendable {
    package enum Scope: Sendable {
        /// The adapter may ask only about the groups that are moving.
        case narrow
        case whole
        /// All groups, and nothing that the adapter has cached.
        case fresh
    }

    package enum Outcome: Sendable {
        case answered(Answer)
        case failed
        case timedOut
    }

    /// What a poll that has succeeded means for the next ones.
    package struct Answer: Sendable {
        /// Whether the adapter has asked only about some groups.
        var isNarrow: Bool
        var isPaced: Bool
        var needsFreshPoll: Bool
        /// Whether a running copy may still have the throttle of an agent that was killed.
        var mayInheritThrottle: Bool

        /// - Parameter output: the node's response to the poll.
        package init(_ output: AdapterOutput, isNarrow: Bool) {
            self.isNarrow = isNarrow
            isPaced = output.isPaced
            needsFreshPoll = output.needsFreshLook
            mayInheritThrottle = output.isPaced && output.removesThrottles
        }
    }

    package let scope: Scope
    package let beganAt: Instant
    /// How long it may take until it is overdue.
    package let patience: Nanoseconds
    /// How long it may take until the adapter is killed.
    package let timeout: Nanoseconds
}
