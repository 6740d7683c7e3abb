import Placement
import SWIM

/// One tick of the coordinator, with everything that it reads.
///
/// Among many partitions a plan takes longer than a ping may wait. A tick changes only its own copy of the coordinator,
/// so it can run on another thread while the node goes on.
package final class CoordinatorTick: Sendable {
    /// What a tick reads.
    struct Input {
        var state: ReplicatedState
        /// The members in the list; nil if nothing has changed that the situation depends on.
        var members: [Roster.Entry]?
        var directives: DirectiveRegister
        var voterObservations: VoterObservations
        var hasQuorum: Bool
        /// What has changed since the last tick.
        var changes: StateChanges
    }

    /// What every member can read, and where the tenure's versions begin.
    struct Audience {
        /// Versions below this are from an earlier tenure.
        var floor: UInt64
        /// Whether every member can read the holds of ``ProtocolVersion/acceptance``.
        var readsAcceptance: Bool = true

        func reads(_ hold: Hold) -> Bool {
            if case .stalledLink = hold { readsAcceptance } else { true }
        }
    }

    /// What a tick leaves to the node.
    struct Outcome {
        /// Whether anything has changed that is published.
        var hasChanged: Bool
        var pages: [Publication]
    }

    /// The coordinator after a tick.
    package struct Result: Sendable {
        let coordinator: Coordinator
        let outcome: Outcome
    }

    private let coordinator: Coordinator
    private let input: Input
    private let audience: Audience

    init(_ coordinator: Coordinator, _ input: Input, for audience: Audience) {
        (self.coordinator, self.input, self.audience) = (coordinator, input, audience)
    }

    /// Does the work. The same tick always has the same result.
    package func run() -> Result {
        var coordinator = coordinator
        let outcome = coordinator.tick(input, for: audience)
        return Result(coordinator: coordinator, outcome: outcome)
    }
}
