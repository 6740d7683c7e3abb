import Placement

/// What the coordinator cannot place, and why.
struct Unplaced: Codable {
    /// What the newest plan has refused: in the order of the partitions, and no more than are published.
    private(set) var planned: [Refusal] = []
    /// The partitions that have lost their quorum permanently, and no more than are published.
    private(set) var stranded: [Refusal] = []
    /// How many partitions are not created, because members that have not been seen yet may hold them.
    private(set) var uncertain = 0
    /// Why the planner has rejected its newest input; nil if it has not.
    private(set) var inputError: String?

    /// The planner's input was made again.
    mutating func noteInput(uncertain: Int) { self.uncertain = uncertain }

    /// The planner was asked. Nil: it has made a plan.
    mutating func notePlanner(error: PlacementError?) { inputError = error.map { "\($0)" } }

    /// A plan or a rollback was adopted. Its own refusals take precedence over those of its input.
    mutating func noteTarget(refusing own: [Refusal], and others: [Refusal] = []) {
        planned = Coordinator.merged(own, with: others)
    }

    /// Returns whether they differ from the former ones.
    mutating func noteStranded(_ found: [Refusal]) -> Bool {
        assert(found.count <= Coordinator.mostRefusals, "more partitions than are published")
        defer { stranded = found }
        return found != stranded
    }
}
