import Placement
import SWIM

/// Predicts the outcome of an order before it is given. It asks the planner that would carry the order out.
extension Coordinator {
    /// A plan that is not carried out, and its input.
    typealias TrialPlan = (input: Input, plan: Plan)

    /// Nil if the planner refuses its input.
    func trialPlan(in table: ReplicaTable) -> TrialPlan? {
        var trial = self
        trial.expectReports(in: table)
        var input = trial.input(from: table)
        // To wait for a node is no shortfall.
        input.basis.expected = []
        return (try? trial.plan(input.basis, for: [.recover, .spread, .drain])).map { (input, $0) }
    }

    /// The partitions that would not get all their replicas, each with the reason.
    func shortfall(after trial: TrialPlan) -> [Refusal] {
        let cramped = trial.input.basis.rooms.misfits(among: trial.plan.moves).map { $0.refusal() }
        return Coordinator.merged(trial.plan.refused, with: cramped)
    }

    /// Counts on members that came a moment ago: they will have reported what they hold before the plan gets to them.
    private mutating func expectReports(in table: ReplicaTable) {
        let entries = situation.roster.entries.map { entry in
            guard entry.owesReport, situation.now - entry.since < configuration.startPatience else {
                return entry
            }
            var expected = entry
            expected.attributes = entry.attributes ?? NodeAttributes()
            (expected.isSelfDescribed, expected.hasReported) = (true, true)
            return expected
        }
        situation.update(to: Roster(entries), in: table)
    }

    /// The same coordinator, if every disk had room for everything.
    var withEndlessDisks: Coordinator {
        var (trial, entries) = (self, situation.roster.entries)
        for index in entries.indices { entries[index].attributes?.facts.room = nil }
        trial.situation.roster = Roster(entries)
        return trial
    }
}
