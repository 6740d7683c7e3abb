import Placement
import SWIM

/// What may be done now: the result of the second of the coordinator's four steps.
struct Brakes {
    /// What forbids it.
    let holds: [Hold]

    init(_ holds: [Hold] = []) { self.holds = holds }

    /// Whether plans are made and groups brought closer to their goals.
    var permitPlans: Bool { holds.isEmpty }
    /// Whether groups get new leaders, and cancelled moves are taken back. An operator's pause forbids only plans.
    var permitRepairs: Bool { holds.allSatisfy { $0 == .paused || $0 == .rolledBack } }
    /// Why nothing starts; nil if anything may.
    var wait: MoveWait? { holds.first.map { permitRepairs ? .paused : .held($0.reason.rule) } }
}
