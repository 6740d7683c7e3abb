package import Placement
package import SWIM

/// A move that was started and is over, for the metrics.
package struct EndedMove: Hashable, Codable, Sendable {
    /// What was to change.
    package var move: Move
    /// How it ended: done, failed, stalled or cancelled.
    package var state: PlanView.MoveState
    /// How long it took; nil if an earlier coordinator started it.
    package var duration: Nanoseconds?
}
