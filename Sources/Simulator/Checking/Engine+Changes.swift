import BasicContainers
import Cluster
import Placement
import SWIM

/// Checks what an agent asks of its broker, whether or not the broker would refuse it.
extension Engine {
    /// Checks a change for a foreign broker.
    mutating func watch(_ turn: Turn, at node: Int) {
        guard case .change(let change) = turn.outcome, let index = brokers.group(of: turn.step.partition) else {
            return
        }
        let (step, seen) = (turn.step, change.group)
        let label = "\(hosts[node].name) changes \(step.partition)"
        if step.epoch < adapters[node].epoch {
            observer.violate(
                .epochNeverDecreases, "\(label) for epoch \(step.epoch), after epoch \(adapters[node].epoch)", at: now)
        }
        adapters[node].epoch = max(adapters[node].epoch, step.epoch)
        let expected = brokers.nodes(of: step.expectedVoters).map { hosts[$0].name }
        if expected.sorted() != seen.members.map(\.name).sorted() {
            observer.violate(.comparedAndSet, "\(label), but the step was made for \(expected)", at: now)
        }
        if let leader = seen.leader.flatMap(brokers.names.firstIndex), leader != node,
            change.next != .lead(hosts[node].name),
            nodes[node].membership.standing(of: hosts[leader].id)?.state.isPresent == true
        {
            observer.violate(.comparedAndSet, "\(label), which the agent of \(hosts[leader].name) changes", at: now)
        }
        if let harm = harm(of: change, index, at: node) { observer.violate(.noHarm, "\(label): \(harm)", at: now) }
    }

    private func harm(of change: ForeignChange, _ index: Int, at node: Int) -> String? {
        let (group, seen) = (brokers.groups[index], change.group)
        if let becomes = seen.becomes, !group.upcoming.isEmpty, !group.isMustersChange,
            seen.members.allSatisfy({ $0.lag != nil || !becomes.contains($0.name) }), !placement.hasTakenBack
        {
            return "it overrides the change that an operator gave the broker"
        }
        switch change.next {
        case .lead(let name):
            guard seen.members.contains(where: { $0.name == name && $0.lag == 0 }) else {
                return "the lead goes to \(name), which the broker does not count as in sync"
            }
            return silence(of: name)
        case .add(let name): return silence(of: name)
        case .drop, .cancel: return nil
        }
    }

    /// That a broker has not answered its agent for so long that every agent knows; nil if it has.
    private func silence(of name: String) -> String? {
        guard let node = brokers.names.firstIndex(of: name),
            let since = promises.complaints[brokers.groups.count + node]?.since, !hosts[node].isBrokerUp,
            now - since > newsTime
        else { return nil }
        return "it goes to \(name), whose broker has not answered since \(Quantity.seconds(since))"
    }

    /// Checks a step for a broker that was written for Muster: whether it would replace data that exists.
    mutating func watchLoss(by step: ReplicaStep, at node: Int) {
        guard let index = brokers.group(of: step.partition), brokers.groups[index].exists else { return }
        let (group, reach) = (brokers.groups[index], brokerReach)
        switch step.action {
        case .create(let voters) where voters.first == hosts[node].id && reach(node, node):
            // A broker that reaches no replica cannot know that the partition exists.
            let holders = group.replicas.filter { !$0.isBlank }.map(\.node)
            guard holders.count > group.configuration.voters.count / 2, !holders.contains(where: { reach(node, $0) }),
                !promises.hasVoterForgotten
            else { return }
            observer.violate(.nothingLost, "\(hosts[node].name) creates \(step.partition) a second time", at: now)
        case .addLearner(let id) where id == hosts[node].id && brokers.processes[node].lie == .rival:
            observer.violate(
                .nothingLost, "\(hosts[node].name) is to overwrite its own \(step.partition) with another one", at: now)
        default: break
        }
    }
}
