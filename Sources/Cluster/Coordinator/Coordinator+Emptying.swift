import Placement
package import SWIM

/// Predicts the outcome of an order to empty a node before the order is given. It asks the planner that would carry the
/// order out.
extension Coordinator {
    /// The replicas that would stay on a node, each with the reason. Also empty if that cannot be told now.
    ///
    /// - Parameter order: the drain or the replacement.
    /// - Complexity: that of a plan
    func remainder(on name: String, after order: DirectiveEntry, in table: ReplicaTable) -> [Refusal] {
        guard let node = situation.roster.id(named: name).flatMap({ situation.roster[$0] }), node.isPresent,
            node.hasSaidAll
        else { return [] }
        var trial = self
        trial.expectReports()
        _ = trial.situation.directives.merge(order, at: situation.now)
        let input = trial.input(from: table)
        guard let plan = try? trial.plan(input.basis, for: [.recover, .spread, .drain]) else { return [] }

        let stuck = input.basis.refused
        // A group that lacks its majority only for a moment is moved later.
        let waiting = Set(stuck.lazy.map(\.partition).filter { trial.isRestarting($0, in: table) })
        let leaving = Set(plan.moves.lazy.filter { $0.remove.contains(name) }.map(\.partition))
            .subtracting(stuck.lazy.map(\.partition))
            .subtracting(input.basis.rooms.misfits(among: plan.moves).map(\.move.partition))
        let kept = input.basis.partitions.lazy.filter { partition in
            partition.replicas.contains(name) && !leaving.contains(partition.id) && !waiting.contains(partition.id)
        }
        var reasons: [PartitionID: Reason] = [:]
        for refusal in stuck + plan.refused where reasons[refusal.partition] == nil {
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
    fileprivate var withEndlessDisks: Coordinator {
        var (trial, entries) = (self, situation.roster.entries)
        for index in entries.indices { entries[index].attributes?.facts.room = nil }
        trial.situation.roster = Roster(entries)
        return trial
    }

    private func isRestarting(_ partition: PartitionID, in table: ReplicaTable) -> Bool {
        situation.group(of: partition, in: table)?.voters.contains(where: situation.isAwaited) ?? false
    }
}

/// The question whether a node can be emptied, with everything that the answer needs. The answer costs as much as a
/// plan, and can be worked out on another thread.
package struct EmptyingTrial: Sendable {
    fileprivate var name: String
    fileprivate var order: DirectiveEntry
    /// How many groups of the node's broker Muster does not manage.
    fileprivate var unreported: Int
    fileprivate var coordinator: Coordinator
    /// The plan that the coordinator continues; nil if it is this node's own, and has its goals.
    fileprivate var inherited: InheritedPlan?
    fileprivate var members: [Roster.Entry]
    fileprivate var state: ReplicatedState
    fileprivate var voterObservations: VoterObservations

    /// Why the node cannot be emptied; nil if it can.
    ///
    /// If the moves began despite such a reason, some replicas would move away, and back again once the operator gives
    /// up.
    package var obstacle: DirectiveObjection? {
        guard unreported == 0 else {
            return DirectiveObjection(
                .nowhereToGo,
                "\(name) cannot be emptied: Muster does not manage \(unreported) of its broker's groups ('muster status' "
                    + "there says why)")
        }
        var trial = coordinator
        let table = state.partitions
        trial.situation.update(members: members, from: state, voterObservations)
        if let inherited { trial.target.goals = inherited.goals(in: table, trial.situation) }
        let left = trial.remainder(on: name, after: order, in: table)
        guard let first = left.first, !Mutant.emptiesRegardless.isActive else { return nil }
        let what =
            left.count == 1
            ? "its replica of \(first.partition) has no other place"
            : "\(left.count) replicas have no other place, \(first.partition) among them"
        let isCramped =
            trial.situation.roster.entries.contains { $0.attributes?.facts.room != nil }
            && trial.withEndlessDisks.remainder(on: name, after: order, in: table).count < left.count
        let tags = trial.situation.requirements.first { $0.partition == first.partition }?.tags
        let cause =
            isCramped
            ? "the other nodes have no room: no disk is filled above \(RoomWatch.fullestPercent) % or to its broker's limit"
            : first.reason.text + (tags.map { "; it requires the tags \(NameList($0).text)" } ?? "")
        return DirectiveObjection(.nowhereToGo, "\(name) cannot be emptied: \(what) (\(cause))")
    }
}

extension ClusterNode {
    /// The trial of a directive; nil if it empties no node. Also nil while this node has only just started and does not
    /// know, see ``isCatchingUp``.
    package func trial(of directive: Directive, at now: Instant) -> EmptyingTrial? {
        let name: String
        switch directive {
        case .drain(let node, _), .replace(let node, _): name = node
        default: return nil
        }
        guard !isSilent, !isCatchingUp, !election.candidate.voters.isEmpty, act != .never else { return nil }
        let (state, observations) = (replication.state, witness.voterObservations)
        var trial = coordinator ?? Coordinator(epoch: 0, configuration: configuration, at: now)
        trial.situation.now = now
        trial.situation.directives = orders.directives
        trial.situation.requirements = foreign?.requirements ?? []
        let members = trial.situation.members(in: membership, state, observations, witness.flapHistory)
        let order = DirectiveEntry(
            .directive(directive), stamp: orders.directives.nextStamp, author: local, elapsed: 0, asOf: now)
        return EmptyingTrial(
            name: name, order: order, unreported: unreportedGroups(of: name), coordinator: trial,
            inherited: coordinator == nil ? newestPlan() : nil, members: members, state: state,
            voterObservations: observations)
    }

    /// Why a node cannot be emptied as a directive asks; nil if it can, or if there is no trial.
    package func obstacle(to directive: Directive, at now: Instant) -> DirectiveObjection? {
        trial(of: directive, at: now)?.obstacle
    }
}
