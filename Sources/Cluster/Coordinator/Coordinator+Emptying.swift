import Placement
import SWIM

/// Predicts the outcome of an order before it is given. It asks the planner that would carry the order out.
extension Coordinator {
    /// The first of some nodes on which replicas would stay, and these, each with the reason. Nil if there is none, or if
    /// that cannot be told now.
    ///
    /// - Complexity: that of a plan
    func remainder(on names: [String], in table: ReplicaTable) -> (name: String, left: [Refusal])? {
        let known = names.filter { name in
            situation.roster.id(named: name).flatMap { situation.roster[$0] }.map { $0.isPresent && $0.hasSaidAll }
                ?? false
        }
        guard !known.isEmpty, let (input, plan) = trialPlan(in: table) else { return nil }
        return known.lazy.map { ($0, remainder(on: $0, input, plan, in: table)) }.first { !$0.1.isEmpty }
    }

    /// The partitions that cannot get the replicas that an order asks for, each with the reason.
    func shortfall(of resize: Resize, in table: ReplicaTable) -> [Refusal] {
        guard let (input, plan) = trialPlan(in: table) else { return [] }
        let cramped = input.basis.rooms.misfits(among: plan.moves).map { $0.refusal() }
        return Coordinator.merged(plan.refused, with: cramped).filter { resize.covers($0.partition.topic) }
    }

    private func trialPlan(in table: ReplicaTable) -> (Input, Plan)? {
        var trial = self
        trial.expectReports()
        let input = trial.input(from: table)
        return (try? trial.plan(input.basis, for: [.recover, .spread, .drain])).map { (input, $0) }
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
        let unmanaged = stuck.filter { $0.reason.rule == Coordinator.unmanagedRule }
        let stays = Reason(rule: "drain-blocked", text: "\(name) keeps its replica: no other node can hold one")
        return Coordinator.merged(
            unmanaged, with: kept.map { Refusal(partition: $0.id, reason: reasons[$0.id] ?? stays) })
    }

    /// Counts on members that came a moment ago: they will have reported what they hold before the plan gets to them.
    private mutating func expectReports() {
        let entries = situation.roster.entries.map { entry in
            guard entry.owesReport, situation.now - entry.since < situation.startPatience else {
                return entry
            }
            var expected = entry
            expected.attributes = entry.attributes ?? NodeAttributes()
            (expected.isSelfDescribed, expected.hasReported) = (true, true)
            return expected
        }
        situation.roster = Roster(entries)
    }

    /// The same coordinator, if every disk had room for everything.
    var withEndlessDisks: Coordinator {
        var (trial, entries) = (self, situation.roster.entries)
        for index in entries.indices { entries[index].attributes?.facts.room = nil }
        trial.situation.roster = Roster(entries)
        return trial
    }

    private func isRestarting(_ partition: PartitionID, in table: ReplicaTable) -> Bool {
        situation.group(of: partition, in: table)?.voters.contains(where: situation.isAwaited) ?? false
    }
}
