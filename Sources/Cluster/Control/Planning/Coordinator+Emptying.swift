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
        let input = trial.input(from: table)
        return (try? trial.plan(input.basis, for: [.recover, .spread, .drain])).map { (input, $0) }
    }

    /// The first of some nodes on which replicas would stay, and these, each with the reason. Nil if there is none, or if
    /// that cannot be told now.
    func remainder(on names: [String], after trial: TrialPlan, in table: ReplicaTable) -> (
        name: String, left: [Refusal]
    )? {
        for name in names {
            guard let entry = situation.roster.id(named: name).flatMap({ situation.roster[$0] }), entry.isPresent,
                entry.hasSaidAll
            else { continue }
            let left = remainder(on: name, trial.input, trial.plan, in: table)
            if !left.isEmpty { return (name, left) }
        }
        return nil
    }

    /// The partitions that would not get all their replicas, each with the reason.
    func shortfall(after trial: TrialPlan) -> [Refusal] {
        let cramped = trial.input.basis.rooms.misfits(among: trial.plan.moves).map { $0.refusal() }
        return Coordinator.merged(trial.plan.refused, with: cramped)
    }

    private func remainder(on name: String, _ input: Input, _ plan: Plan, in table: ReplicaTable) -> [Refusal] {
        let stuck = input.basis.refused
        // A group that lacks its majority only for a moment is moved later.
        let waiting = Set(stuck.lazy.map(\.partition).filter { isRestarting($0, in: table) })
        let misfits = input.basis.rooms.misfits(among: plan.moves)
        let leaving = Set(plan.moves.lazy.filter { $0.remove.contains(name) }.map(\.partition))
            .subtracting(stuck.lazy.map(\.partition))
            .subtracting(misfits.map(\.move.partition))
        let kept = input.basis.partitions.lazy.filter { partition in
            partition.replicas.contains(name) && !leaving.contains(partition.id) && !waiting.contains(partition.id)
        }
        var reasons: [PartitionID: Reason] = [:]
        let limited = misfits.filter { $0.limit != nil }.map { $0.refusal() }
        for refusal in stuck + limited + plan.refused where reasons[refusal.partition] == nil {
            reasons[refusal.partition] = refusal.reason
        }
        let unmanaged = stuck.filter { $0.code == .unmanaged }
        let stays = RefusalCode.drainBlocked.reason("\(name) keeps its replica: no other node can take it")
        return Coordinator.merged(
            unmanaged, with: kept.map { Refusal(partition: $0.id, reason: reasons[$0.id] ?? stays) })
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

    private func isRestarting(_ partition: PartitionID, in table: ReplicaTable) -> Bool {
        situation.diagnosis(of: partition, in: table)?.group.voters.contains(where: situation.isAwaited) ?? false
    }
}
