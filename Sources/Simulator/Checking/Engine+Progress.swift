import BasicContainers
import Cluster
import Placement
import SWIM

/// Checks that Muster discards no replica that is working. The plan only tells who has asked for a removal.
extension Engine {
    /// How long a decision may take from the brokers' state to its effect on them, in nanoseconds.
    var reactionTime: UInt64 { 2 * newsTime + 2 * promises.slowestChange + scenario.configuration.stabilize }

    /// Whether a replica is receiving data, and has been for so long that the coordinator knows it.
    func isKnownToAdvance(_ replica: ReplicaGroup.Replica) -> Bool {
        guard let times = replica.receiving, now - times.upperBound <= SimulatedBrokers.longestGap else { return false }
        // A broker that was written for Muster cannot be told from a dead one without its agent.
        guard scenario.brokers.areForeign || hosts[replica.node].isUp else { return false }
        return now - times.lowerBound > reactionTime
    }

    private func plannedMove(of group: Int) -> Move? {
        guard let node = actingCoordinator else { return nil }
        let plan = nodes[node].view(at: hosts[node].clock(at: now)).plan
        return plan?.moves.last { $0.move.partition == brokers.groups[group].partition && !$0.state.isOver }?.move
    }

    // MARK: - Progress is kept

    /// Checks a move that a coordinator has given up. Only a fault of its receiver may fail a copy that advances.
    mutating func watch(abandoned ended: EndedMove, by node: Int) {
        guard let index = brokers.group(of: ended.move.partition) else { return }
        for receiver in hosts.indices where ended.move.add.contains(hosts[receiver].name) {
            let mayFail = hosts[receiver].wasTouched || promises.wasBrokerHit[receiver] || brokers.model.disk != nil
            guard ended.state == .stalled || !mayFail else { continue }
            let isAdvancing = brokers.groups[index].replica(at: receiver).map { isKnownToAdvance($0) } ?? false
            let wasAdvancing = promises.progressWatch.discarded.contains {
                $0.group == index && $0.node == receiver && now - $0.at < reactionTime
            }
            guard isAdvancing || wasAdvancing else { continue }
            observer.violate(
                .progressKept,
                "\(hosts[node].name) abandons the copy of \(ended.move.partition) to \(hosts[receiver].name) as "
                    + "\(ended.state), although it makes progress", at: now)
        }
    }

    /// Checks that a step does not begin to replace a follower that is catching up.
    mutating func watchRebuild(by commit: SimulatedBrokers.Commit) {
        let (step, group) = (commit.step, brokers.groups[commit.group])
        guard case .addLearner = step.action, let goal = step.goal else { return }
        for node in brokers.nodes(of: step.expectedVoters.filter { !goal.voters.contains($0) }) {
            if group.replica(at: node).map({ isKnownToAdvance($0) }) == true {
                watchRepair(of: commit.group, dropping: node)
            }
        }
    }

    /// Checks the replicas that groups have dropped since the last call.
    mutating func watchDroppedReplicas() {
        guard !brokers.dropped.isEmpty else { return }
        defer { brokers.dropped = [] }
        for dropped in brokers.dropped {
            let (group, node) = (brokers.groups[dropped.group], dropped.replica.node)
            if dropped.wasInSync, promises.progressWatch.doomed[dropped.group]?.contains(hosts[node].name) == true {
                observer.violate(
                    .returnedReplicaKept,
                    "a repair removes \(group.partition) from \(hosts[node].name), although it was back in sync first",
                    at: now)
            }
            guard isKnownToAdvance(dropped.replica) else { continue }
            promises.progressWatch.discarded.append((dropped.group, node, now))
            // Its replacement may have won the race.
            let complete = brokers.nodes(of: group.configuration.voters).count(where: group.isServing)
            if complete < group.replicationFactor { watchRepair(of: dropped.group, dropping: node) }
        }
    }

    private mutating func watchRepair(of group: Int, dropping node: Int) {
        guard let move = plannedMove(of: group), move.class == .recover, move.remove.contains(hosts[node].name),
            !isOrderedAway(node)
        else { return }
        observer.violate(
            .progressKept,
            "a repair gives up \(move.partition) on \(hosts[node].name), although that replica is catching up", at: now)
    }

    /// Whether an operator may have asked to empty a node.
    private func isOrderedAway(_ node: Int) -> Bool {
        guard let coordinator = actingCoordinator else { return true }
        let view = nodes[coordinator].view(at: hosts[coordinator].clock(at: now))
        let member = view.members.first { $0.member.id == hosts[node].id }
        return member?.scheduling.isLeaving ?? true || member?.isGoneForGood == true
            || view.directives.contains { $0.directive == .confirm }
    }

    // MARK: - A replica that has returned is kept

    /// Notes the repairs that go on although their groups have long had all their replicas in sync again.
    mutating func watchRepairs() {
        let former = promises.progressWatch
        promises.progressWatch.wholeSince = [:]
        // The broker removes the old replica a moment after the copy has ended.
        let ending = former.doomed.filter { index, _ in
            brokers.groups[index].configuration.voters.count > brokers.groups[index].replicationFactor
                && !brokers.copies.contains { $0.group == index }
        }
        promises.progressWatch.doomed = ending
        // Only a coordinator that knows all and may act can cancel a repair.
        guard !brokers.copies.isEmpty, scenario.brokers.cancels, promises.hinderedAt != now, actingCoordinator != nil,
            hosts.allSatisfy({ $0.isUp || $0.state == .absent })
        else { return }
        let reach = brokerReach
        for index in brokers.copies.map(\.group).withoutRepetitions {
            let group = brokers.groups[index]
            let voters = brokers.nodes(of: group.configuration.voters).filter {
                group.replica(at: $0)?.wasWhole == true
            }
            guard voters.count >= group.replicationFactor, let leader = brokers.node(leading: index),
                voters.allSatisfy({ reach(leader, $0) && group.isServing($0) && isPolled($0) })
            else { continue }
            let since = former.wholeSince[index] ?? now
            promises.progressWatch.wholeSince[index] = since
            guard now - since > reactionTime else { continue }
            promises.progressWatch.doomed[index] = former.doomed[index] ?? replacedByRepair(of: index)
        }
    }

    private func replacedByRepair(of group: Int) -> [String] {
        guard let move = plannedMove(of: group), move.class == .recover, move.cause == .loss else { return [] }
        return move.remove.filter { name in brokers.names.firstIndex(of: name).map { !isOrderedAway($0) } ?? false }
    }

    /// Whether a node's agent can tell how its replicas are.
    private func isPolled(_ node: Int) -> Bool {
        let process = brokers.processes[node]
        return process.faults.isEmpty && process.lie == nil && process.delays == AdapterDelays()
    }
}
