import Cluster
import SWIM

extension SimulatedBrokers {
    /// Why a group refuses a step; nil if it accepts it. Every rule is checked here, without relying on earlier checks
    /// by the coordinator.
    func refusal(of step: ReplicaStep, at node: Int, _ group: ReplicaGroup, _ reach: Reach) -> StepRefusal? {
        // The epoch and the index are part of the group's log, so every leader knows them, even after a restart.
        if model.contract != .none {
            guard step.epoch >= group.configuration.epoch else { return .epoch }
            guard
                step.expectedIndex == group.configuration.index
                    && step.expectedVoters.sorted() == group.configuration.voters.sorted()
            else { return .configuration }
        }
        guard let next = configuration(after: step, group) else { return .senseless }
        guard reachesQuorum(of: group.exists ? group.configuration.voters : next.voters, from: node, reach),
            reachesQuorum(of: next.voters, from: node, reach)
        else { return .quorum }
        switch step.action {
        case .addLearner(let id), .transferLeader(let id):
            if let refusal = indices[id].flatMap(drainRefusal) { return refusal }
        case .create, .promote, .demote, .removeLearner: break
        }
        guard group.exists, model.contract == .all else { return nil }
        return safetyRefusal(of: step, to: next, at: node, group, reach)
    }

    /// The checks that protect the group's data.
    private func safetyRefusal(
        of step: ReplicaStep, to next: GroupConfiguration, at node: Int, _ group: ReplicaGroup, _ reach: Reach
    ) -> StepRefusal? {
        let old = group.configuration
        func isReached(_ id: MemberID) -> Bool { indices[id].map { reach(node, $0) } ?? false }
        func isWhole(_ id: MemberID) -> Bool { isReached(id) && indices[id].map(group.isCaughtUp) ?? false }
        switch step.action {
        case .create, .removeLearner:
            return nil
        case .addLearner:
            return old.learners.isEmpty ? nil : .inFlight
        case .promote(let id, _):
            guard isWhole(id) else { return isReached(id) ? .behind : .unreachable }
        case .transferLeader(let id):
            // The successor of a dead leader may lack data that only that leader had. But the voters that elect it must
            // not have more data.
            guard let heir = indices[id], reach(node, heir) else { return .unreachable }
            let isLed = old.leader.map(isReached) ?? false
            return mayLead(heir, group, reach) && (!isLed || isWhole(id)) ? nil : .behind
        case .demote(let id):
            guard next.voters.count < group.replicationFactor, isWhole(id) else { break }
            return .replacement
        }
        return next.voters.count(where: isWhole) >= model.voting.votes(among: next.voters.count) ? nil : .majority
    }

    /// Whether a node reaches enough of some voters to decide anything.
    func reachesQuorum(of voters: [MemberID], from node: Int, _ reach: Reach) -> Bool {
        voters.count { id in indices[id].map { reach(node, $0) } ?? false } >= model.voting.votes(among: voters.count)
    }

    /// The configuration after a step; nil if the step makes no sense for the group, or names an unknown member.
    func configuration(after step: ReplicaStep, _ group: ReplicaGroup) -> GroupConfiguration? {
        let joiners: [MemberID] =
            switch step.action {
            case .create(let voters): voters
            case .addLearner(let id): [id]
            case .promote, .demote, .removeLearner, .transferLeader: []
            }
        guard joiners.allSatisfy({ indices[$0] != nil }) else { return nil }
        return group.configuration.changed(by: step)
    }
}
