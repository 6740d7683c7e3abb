import BasicContainers
import Cluster
import Placement
import SWIM

/// Lines of the replay about the coordinator and the brokers.
extension Engine {
    /// Logs the changes of groups.
    mutating func logReconfigurations() {
        guard let changes = brokers.reconfigurations, !changes.isEmpty else { return }
        brokers.reconfigurations = []
        for change in changes {
            let group = change.configuration
            var text = change.step.map { verb(of: $0.action) } ?? "elects \(nameList(group.leader.map { [$0] } ?? []))"
            text += "; voters \(nameList(group.voters))"
            if !group.learners.isEmpty { text += ", learners \(nameList(group.learners))" }
            if let leader = group.leader { text += ", leader \(nameList([leader]))" }
            text += "; index \(group.index), epoch \(group.epoch)"
            let learners = group.learners.compactMap { observer.index(of: $0) }
            let members = group.voters.compactMap { observer.index(of: $0) } + learners
            observer.log?.append(
                Transition(
                    time: now, node: change.node, kind: .reconfigured(change.partition, text), others: members,
                    learners: learners))
        }
    }

    /// Logs the moves that are new in a node's plan.
    mutating func logPlan(_ plan: PlanView, of node: Int) {
        guard observer.log != nil else { return }
        let known = Set(placement.newestMoves[node])
        for move in plan.moves.filter({ !$0.state.isOver }).map(\.move) where !known.contains(move) {
            let text = plan.words(for: move)
            let concerned = move.add + move.remove + [move.leaderBefore, move.leaderAfter].compactMap(\.self)
            let others = hosts.indices.filter { concerned.contains(processName(of: $0)) }
            observer.log?.append(
                Transition(time: now, node: node, kind: .planned(move.partition, text), others: others))
        }
    }

    /// Logs the holds of a coordinator if they have changed. They end with its tenure.
    mutating func logHolds(of node: Int) {
        guard observer.log != nil else { return }
        let holds = nodes[node].planStamp == nil ? [] : view(of: node).coordination.holds
        let reasons = holds.map(\.words)
        guard observer.log?.hold(reasons, at: node) ?? false else { return }
        let text = reasons.isEmpty ? "nothing" : reasons.joined(separator: ", ")
        observer.log?.append(Transition(time: now, node: node, kind: .held(text)))
    }

    private func verb(of action: ReplicaStep.Action) -> String {
        switch action {
        case .create: "created"
        case .addLearner(let id): "adds \(nameList([id]))"
        case .promote(let id, let demoted?): "promotes \(nameList([id])) in place of \(nameList([demoted]))"
        case .promote(let id, nil): "promotes \(nameList([id]))"
        case .demote(let id): "demotes \(nameList([id]))"
        case .removeLearner(let id): "removes \(nameList([id]))"
        case .transferLeader(let id): "transfers leadership to \(nameList([id]))"
        }
    }

    private func nameList(_ ids: [MemberID]) -> String {
        ids.map { id in observer.index(of: id).map { hosts[$0].name } ?? "\(id)" }.joined(separator: " ")
    }
}
