import BasicContainers
import Cluster
import Placement
import SWIM

/// Checks what an agent asks of its broker, whether or not the broker would refuse it.
extension Engine {
    /// Checks a change that an agent gives to its foreign broker.
    mutating func watch(_ turn: Turn, at node: Int) {
        guard case .change(let change) = turn.outcome else { return }
        judge(turn, at: node, isTakenBack: placement.hasTakenBack)
        adapters[node].epoch = max(adapters[node].epoch, turn.step.epoch)
        if adapters[node].unseen.contains(where: { $0.change == change }) {
            observer.violate(
                .noHarm, "\(hosts[node].name) repeats a change of \(turn.step.partition) before a poll can show it",
                at: now)
        }
    }

    /// Checks a change for a foreign broker.
    ///
    /// - Parameter isTakenBack: whether the broker's own change may be stopped.
    mutating func judge(_ turn: Turn, at node: Int, isTakenBack: Bool) {
        guard case .change(let change) = turn.outcome, let index = brokers.group(of: turn.step.partition) else {
            return
        }
        let (step, seen) = (turn.step, change.group)
        let label = "\(hosts[node].name) changes \(step.partition)"
        if step.epoch < adapters[node].epoch {
            observer.violate(
                .epochNeverDecreases, "\(label) for epoch \(step.epoch), after epoch \(adapters[node].epoch)", at: now)
        }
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
        if let harm = harm(of: change, index, at: node, isTakenBack: isTakenBack) {
            observer.violate(.noHarm, "\(label): \(harm)", at: now)
        }
    }

    private func harm(of change: RequestedChange, _ index: Int, at node: Int, isTakenBack: Bool) -> String? {
        let (group, seen) = (brokers.groups[index], change.group)
        // A drain lets no replica onto its node.
        let fillsDrained = brokers.nodes(of: group.joiners).contains { isDrained($0) }
        if let becomes = seen.becomes, !group.upcoming.isEmpty, !group.isMustersChange, !fillsDrained,
            seen.members.allSatisfy({ $0.lag != nil || !becomes.contains($0.name) }), !isTakenBack
        {
            return "it overrides an operator's reassignment"
        }
        if let unknown = change.replicas.first(where: { !brokers.names.contains($0) }) {
            return "there is no broker \(unknown)"
        }
        switch change.next {
        case .lead(let name):
            guard seen.members.contains(where: { $0.name == name && $0.lag == 0 }) else {
                return "leadership goes to \(name), which the broker does not count as in sync"
            }
            if let leader = seen.leader, leader != hosts[node].name, change.replicas.contains(leader),
                seen.members.contains(where: { $0.name == leader && $0.lag == 0 }), isWell(leader),
                nodes[node].order(for: leader, at: hosts[node].clock(at: now)) == nil
            {
                return "it takes leadership from \(leader), which is healthy"
            }
            return silence(of: name, at: node)
        case .add(let name):
            if let joiner = brokers.names.firstIndex(of: name), brokers.isOverfilled(joiner, with: index, percent: 85) {
                return "the copy fills the disk of \(name)"
            }
            if let limit = brokers.names.firstIndex(of: name).flatMap({ brokers.limit(exceededOn: $0, by: index) }) {
                return "the copy to \(name) exceeds \(limit)"
            }
            return change.replicas.contains(name) ? silence(of: name, at: node) : "the list of replicas lacks \(name)"
        case .drop(let name): return harm(ofDropping: name, from: seen)
        case .cancel: return nil
        }
    }

    private func harm(ofDropping name: String, from seen: Look.Group) -> String? {
        guard name != seen.leader else { return "it drops the leader" }
        let others = seen.members.filter { $0.name != name }
        let ordered = brokers.group(of: seen.partition).map { brokers.groups[$0].orderedReplicas } ?? []
        switch seen.members.first(where: { $0.name == name })?.lag {
        case nil: return nil
        case 0 where others.count { $0.lag == 0 } < min(ordered.reduce(seen.wants, min), hosts.count { $0.isUp }):
            return "it drops \(name), which is in sync, before another member has replaced it"
        default:
            let electors = others.filter { seen.nonVoters?.contains($0.name) != true }
            let isLeftShort = electors.count { $0.lag != nil } < seen.voting.votes(among: electors.count)
            return isLeftShort ? "the leader has no quorum without \(name)" : nil
        }
    }

    /// Checks that no copy rests which a group needs to take writes, or to outlast the next failure.
    mutating func watchPause(_ throttle: Throttle, at node: Int) {
        observer.evidence.add(.pauses)
        let urgent = throttle.groups.first { group in
            let inSync = group.members.count { $0.lag == 0 }
            return inSync < group.wants && inSync <= max(1, group.needs ?? 1)
        }
        guard let urgent else { return }
        observer.violate(
            .noHarm, "\(hosts[node].name) pauses the copy that \(urgent.partition) needs urgently", at: now)
    }

    /// Whether no fault has touched a broker.
    private func isWell(_ name: String) -> Bool {
        brokers.names.firstIndex(of: name).map { !promises.wasBrokerHit[$0] } ?? false
    }

    /// That a broker has not answered its agent for so long that the acting agent knows; nil if it has.
    private func silence(of name: String, at actor: Int) -> String? {
        guard let node = brokers.names.firstIndex(of: name),
            let unwellSince = promises.complaints[brokers.groups.count + node]?.since, !hosts[node].isBrokerUp
        else { return nil }
        // The complaint may have begun with another fault, while the broker still answered.
        let since = max(unwellSince, placement.brokerGoneSince[node] ?? 0)
        guard now - max(since, observer.views.since(of: node, at: actor)) > newsTime else { return nil }
        return "it goes to \(name), whose broker has not responded since \(Quantity.seconds(since))"
    }

    /// Checks a step for a broker that was written for Muster: whether it would replace data that exists.
    mutating func watchLoss(by step: ReplicaStep, at node: Int) {
        guard let index = brokers.group(of: step.partition), brokers.groups[index].exists else { return }
        let (group, reach) = (brokers.groups[index], brokerReach)
        switch step.action {
        case .create(let voters) where voters.first == hosts[node].id && reach(node, node):
            // A broker that reaches no replica cannot know that the partition exists. But it needs a majority to create it.
            let holders = group.replicas.filter { !$0.isBlank }.map(\.node)
            guard holders.count > group.configuration.voters.count / 2, !holders.contains(where: { reach(node, $0) }),
                brokers.reachesQuorum(of: voters, from: node, reach), !promises.hasVoterForgotten
            else { return }
            observer.violate(.nothingLost, "\(hosts[node].name) creates \(step.partition) a second time", at: now)
        case .addLearner(let id) where id == hosts[node].id && brokers.processes[node].lie == .rival:
            observer.violate(
                .nothingLost, "\(hosts[node].name) is to overwrite its own \(step.partition) with another one", at: now)
        default: break
        }
    }
}
