import BasicContainers
import Cluster
import Placement
import SWIM

extension Engine {
    /// Checks the steps that groups have accepted.
    mutating func watch(_ commits: [SimulatedBrokers.Commit]) {
        for commit in commits {
            watchCopies(begunBy: commit)
            if !commit.step.saysWhereItLeads {
                observer.violate(
                    .everythingExplained, "a step of \(commit.step.partition) does not say what its group is to become",
                    at: now)
            }
            // A node that has lost its disk is demoted and gets the same replica again.
            if case .demote(let id) = commit.step.action, let node = brokers.indices[id],
                brokers.groups[commit.group].replica(at: node)?.isUnknown ?? false
            {
                continue
            }
            let factor = brokers.groups[commit.group].replicationFactor
            var dropped = commit.step.expectedVoters.filter { commit.step.goal?.voters.contains($0) == false }
            // Its agent may not have noticed yet that the broker is down, so the replica is rebuilt in its place.
            if case .addLearner(let id) = commit.step.action { dropped.append(id) }
            let reach = brokerReach
            let replacesLost = brokers.nodes(of: dropped).contains { node in
                !hosts.indices.contains { $0 != node && reach(node, $0) }
            }
            let wrong = placement.accepted(
                commit.step, by: commit.group, replicationFactor: factor, replacesLost: replacesLost, at: now)
            if let wrong { observer.violate(wrong.invariant, wrong.text, at: now) }
        }
    }

    /// Checks that two coordinators overlap only until the former one misses its voters.
    mutating func watchMajorities() {
        guard !scenario.configuration.voters.isEmpty else { return }
        let acting = hosts.indices.filter { hosts[$0].isUp && nodes[$0].hasMajority(at: hosts[$0].clock(at: now)) }
        guard acting.count > 1, hosts.allSatisfy({ $0.voters == hosts[0].voters }), !promises.hasVoterForgotten else {
            return promises.rivalsSince = nil
        }
        let since = promises.rivalsSince ?? now
        promises.rivalsSince = since
        guard now - since > 5 * scenario.configuration.renewInterval else { return }
        observer.violate(
            .oneCoordinatorPerEpoch,
            "\(hosts[acting[0]].name) and \(hosts[acting[1]].name) have both had a majority since \(Quantity.seconds(since))",
            at: now)
    }

    /// Checks that the coordinator has missed no change that a diagnosis depends on.
    mutating func watchDiagnoses() {
        guard observer.isEnabled, !brokers.groups.isEmpty, let node = actingCoordinator,
            let partition = nodes[node].outdatedDiagnosis(turn: Int(now / 1_000_000_000))
        else { return }
        observer.violate(.diagnosesCurrent, "\(hosts[node].name) has an outdated diagnosis of \(partition)", at: now)
    }

    /// The order of an operator for a host, as far as `node` knows it.
    func order(for host: Int, of node: Int) -> Directive? {
        nodes[node].order(for: processName(of: host), at: hosts[node].clock(at: now))
    }

    /// The nodes that `status` names as flapping, or as avoided after a failed copy.
    func avoidedNodes(at node: Int, codes: [HoldCode] = [.targetAvoided]) -> [Int] {
        let texts = nodes[node].ownHolds.filter { codes.map(\.rawValue).contains($0.rule) }.map(\.text)
        guard !texts.isEmpty else { return [] }
        return hosts.indices.filter { host in texts.contains { $0.hasPrefix(processName(of: host) + " ") } }
    }

    /// Whether a node is to get no replicas: an operator has said so, or its broker is drained or about to stop.
    func isReserved(_ host: Int) -> Bool {
        if brokers.processes[host].drainedSince != nil || isPassedOverByCommand(host) { return true }
        guard let coordinator = actingCoordinator else { return false }
        return order(for: host, of: coordinator) != nil || hosts[host].isUp && nodes[host].isAboutToStop
            || hosts.indices.contains { other in
                guard case .replace(_, processName(of: host))? = order(for: other, of: coordinator) else {
                    return false
                }
                return brokers.count(at: other, leadsOnly: false) > 0
            }
    }

    /// Records which nodes can get replicas: those that work, unless they are reserved or `status` says why they get none.
    mutating func noteOpenNodes() {
        guard !brokers.groups.isEmpty else { return }
        let coordinator = actingCoordinator
        // A rollback restores the former placement, even where it breaks rules.
        let isFree = coordinator.map { !nodes[$0].isRollingBack } ?? true
        let reach = brokerReach
        let avoided = coordinator.map { avoidedNodes(at: $0, codes: [.targetAvoided, .flapping]) } ?? []
        for host in hosts.indices {
            let isOpen =
                isFree && isAttended(host) && hosts[host].isBrokerUp && reach(coordinator ?? host, host)
                && !hosts[host].isDeaf && !brokers.processes[host].faults.contains(where: \.keepsReplicasAway)
                && !isReserved(host) && brokers.processes[host].delays.poll < scenario.configuration.reportPatience / 2
            brokers.setOpen(host, isOpen, isPassedOver: avoided.contains(host), at: now)
            if placement.isRepairDue(of: host, observer.views, at: now) { brokers.processes[host].wasGivenUp = true }
        }
    }

    /// Whether every group has all its replicas, on nodes whose agents and brokers run.
    mutating func areAllReplicated() -> Bool {
        if brokers.hasNews(since: &promises.replicated.bookmark, at: now) {
            promises.replicated.areAll = brokers.groups.indices.allSatisfy { index in
                brokers.isReplicated(brokers.groups[index]) { isAttended($0) && hosts[$0].isBrokerUp }
            }
        }
        return promises.replicated.areAll
    }

    /// Checks that the coordinator gives a reason for each partition that lacks replicas.
    mutating func watchSilence() {
        noteOpenNodes()
        guard !brokers.groups.isEmpty, let node = actingCoordinator, !areAllReplicated() else {
            return placement.endSilences()
        }
        let view = view(of: node)
        guard !isAllHeld(in: view) else { return placement.endSilences() }
        let truth = brokers
        let members = { (partition: PartitionID) in
            truth.group(of: partition).map { truth.members(of: truth.groups[$0]) } ?? []
        }
        let queued = nodes[node].queuedPartitions
        guard let silence = placement.silence(of: view, queued: queued, members: members, at: now) else { return }
        observer.violate(.everythingExplained, "\(hosts[node].name): \(silence)", at: now)
        placement.endSilences()
    }

    /// Whether the holds of nodes are a reason for every partition that lacks replicas. So it is during the long wait
    /// before a repair, in which the answer stays the same.
    private mutating func isAllHeld(in view: ClusterView) -> Bool {
        let holds = view.coordination.holds
        let held = holds.compactMap { if case .node(let name) = $0.subject { name } else { nil } }
        guard !held.isEmpty, holds.allSatisfy({ !$0.rule.isEmpty && !$0.text.isEmpty }) else { return false }
        let hasNews = brokers.hasNews(since: &promises.held.bookmark, at: now)
        guard hasNews || held != promises.held.nodes || view.partitions != promises.held.partitions else {
            return promises.held.isAll
        }
        let isAll = view.partitions.allSatisfy { partition in
            guard partition.isLackingReplicas else { return true }
            let members = brokers.group(of: partition.id).map { brokers.members(of: brokers.groups[$0]) }
            return members?.contains(where: held.contains) ?? false
        }
        (promises.held.isAll, promises.held.nodes, promises.held.partitions) = (isAll, held, view.partitions)
        return isAll
    }

    /// The live node that coordinates with the highest epoch, if one does.
    var actingCoordinator: Int? {
        var best: (epoch: UInt64, node: Int)?
        for node in hosts.indices where hosts[node].isUp {
            guard let stamp = nodes[node].planStamp, stamp.epoch > best?.epoch ?? 0 else { continue }
            best = (stamp.epoch, node)
        }
        return best?.node
    }
}

extension ReplicaStep {
    /// Whether it tells the broker what the group is to become in the end.
    fileprivate var saysWhereItLeads: Bool {
        if case .create = action { return true }
        return goal != nil
    }
}
