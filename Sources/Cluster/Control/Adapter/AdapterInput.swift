package import SWIM

/// What the driver of a broker that does not know Muster tells its node.
package enum AdapterInput: Codable, Sendable {
    /// The driver begins, with what an earlier run saved.
    case attach(SavedBrokerState, changeTimeout: Nanoseconds)
    /// A look has ended; nil: it has failed. The clock is in milliseconds since 1970.
    case look(Look?, beganAt: Instant, clock: UInt64)
    /// The same, as the difference from the last look that the node has taken.
    case changes(LookChanges, beganAt: Instant, clock: UInt64)
    /// A poll has taken longer than ``Poll/patience``, and goes on.
    case overdue(beganAt: Instant)
    /// The adapter has seen the broker stop.
    case stopped
    /// A look is about to begin that has only to follow the moves.
    case focus
    /// A look is about to begin, and takes the throttle along.
    case throttle
    /// The adapter is free to begin changes.
    case ready
    /// The adapter has answered the changes for these steps.
    case answers([ReplicaStep], [ChangeAnswer])
    /// The broker has refused a request about its disks, for this reason.
    case disksRefused(String)
}
