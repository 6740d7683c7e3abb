import Placement
package import SWIM

/// The question whether all replicas that an order moves have a place, with everything that the answer needs. The answer
/// costs as much as a plan, and can be worked out on another thread.
package struct OrderTrial: Sendable {
    /// The nodes that are to be emptied, or the topics that are to get other replicas.
    fileprivate var emptied: [String]
    fileprivate var resize: Resize?
    /// A node whose broker has groups that Muster does not manage, and how many.
    fileprivate var unreported: (name: String, count: Int)?
    /// It has the order already.
    fileprivate var coordinator: Coordinator
    /// The plan that the coordinator continues; nil if it is this node's own, and has its goals.
    fileprivate var inherited: InheritedPlan?
    fileprivate var members: [Roster.Entry]
    fileprivate var state: ReplicatedState
    fileprivate var voterObservations: VoterObservations

    /// Why the order cannot be carried out; nil if it can.
    ///
    /// If the moves began despite such a reason, some replicas would move away, and back again once the operator gives
    /// up.
    package var obstacle: DirectiveObjection? {
        if let (name, count) = unreported {
            return DirectiveObjection(
                .nowhereToGo,
                "\(name) cannot be emptied: Muster does not manage \(count) of its broker's groups ('muster status' "
                    + "there says why)")
        }
        var trial = coordinator
        trial.situation.update(members: members, from: state, voterObservations)
        if let inherited { trial.target.goals = inherited.goals(in: state.partitions, trial.situation) }
        guard let resize else { return obstacleToEmptying(trial) }
        let left = trial.shortfall(of: resize, in: state.partitions)
        return left.first.map { first in
            let others = left.count > 1 ? " and \(left.count - 1) more" : ""
            return DirectiveObjection(
                .nowhereToGo,
                "\(first.partition)\(others) cannot have \(resize.replicas) replicas: \(first.reason.text)")
        }
    }

    private func obstacleToEmptying(_ trial: Coordinator) -> DirectiveObjection? {
        let table = state.partitions
        guard let (name, left) = trial.remainder(on: emptied, in: table), let first = left.first,
            !Mutant.emptiesRegardless.isActive
        else { return nil }
        let what =
            left.count == 1
            ? "its replica of \(first.partition) has no other place"
            : "\(left.count) replicas have no other place, \(first.partition) among them"
        let isCramped =
            trial.situation.roster.entries.contains { $0.attributes?.facts.room != nil }
            && trial.withEndlessDisks.remainder(on: [name], in: table)?.left.count ?? 0 < left.count
        let tags = trial.situation.requirements.first { $0.partition == first.partition }?.tags
        let cause =
            isCramped
            ? "the other nodes have no room: no disk is filled above \(RoomWatch.fullestPercent) % or to its broker's limit"
            : first.reason.text + (tags.map { "; it requires the tags \(NameList($0).text)" } ?? "")
        return DirectiveObjection(.nowhereToGo, "\(name) cannot be emptied: \(what) (\(cause))")
    }
}

extension ClusterNode {
    /// The trial of an order; nil if it copies nothing, or is refused anyway. Also nil while this node has only just started
    /// and does not know, see ``isCatchingUp``.
    package func trial(of order: OperatorOrder, at now: Instant) -> OrderTrial? {
        guard !isSilent, !isCatchingUp, !election.candidate.voters.isEmpty, act != .never else { return nil }
        var (emptied, resize): ([String], Resize?) = ([], nil)
        var trial = coordinator ?? Coordinator(epoch: 0, configuration: configuration, at: now)
        (trial.situation.now, trial.situation.directives) = (now, orders.directives)
        func expect(_ content: DirectiveEntry.Content) {
            let record = DirectiveEntry(
                content, stamp: orders.directives.nextStamp, author: local, elapsed: 0, asOf: now)
            _ = trial.situation.directives.merge(record, at: now)
        }
        switch order {
        case .directives(let directives):
            for directive in directives {
                expect(.directive(directive))
                switch directive {
                case .drain(let node, _), .replace(let node, _): emptied.append(node)
                default: break
                }
            }
        case .resize(let wish) where objection(to: wish) == nil:
            resize = wish
            expect(.resize(wish))
        case .resize, .voters, .roll, .endRoll: break
        }
        guard !emptied.isEmpty || resize != nil else { return nil }
        let (state, observations) = (replication.state, witness.voterObservations)
        (trial.situation.requirements, trial.situation.quotas) = (foreign?.requirements ?? [], foreign?.quotas)
        let members = trial.situation.members(in: membership, state, observations, witness.flapHistory)
        return OrderTrial(
            emptied: emptied, resize: resize,
            unreported: emptied.map { ($0, unreportedGroups(of: $0)) }.first { $0.1 > 0 },
            coordinator: trial, inherited: coordinator == nil ? newestPlan() : nil, members: members, state: state,
            voterObservations: observations)
    }

    /// Why a node cannot be emptied as a directive asks; nil if it can, or if there is no trial.
    package func obstacle(to directive: Directive, at now: Instant) -> DirectiveObjection? {
        trial(of: .directives([directive]), at: now)?.obstacle
    }
}
