import BasicContainers
import Cluster
import Placement
import SWIM

/// Checks that Muster discards no replica that is working. It goes by the timeline, and by the bytes that the brokers
/// have copied and deleted.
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

    /// The members of a group that have never held all its data.
    func receivers(of group: ReplicaGroup) -> [Int] {
        brokers.nodes(of: group.configuration.voters + group.configuration.learners).filter {
            group.replica(at: $0).map { !$0.wasWhole && $0.bytes < group.size } ?? true
        }
    }

    private func formerVoters(of group: ReplicaGroup) -> [Int] {
        brokers.nodes(of: group.configuration.voters).filter { group.replica(at: $0)?.wasWhole == true }
    }

    /// Those of them that are neither in sync nor catching up.
    private func missingVoters(of index: Int) -> [Int] {
        let (group, reach) = (brokers.groups[index], brokerReach)
        return formerVoters(of: group).filter { node in
            guard reach(brokers.node(leading: index) ?? node, node) else { return true }
            let receivedAt: UInt64? = group.replica(at: node)?.receiving?.upperBound
            return !group.isServing(node) && receivedAt.map { now - $0 > SimulatedBrokers.longestGap } ?? true
        }
    }

    /// Whether an operator has asked to empty a node.
    func isDrained(_ node: Int) -> Bool {
        guard scenario.hasNoAgents else { return placement.requests.emptied.contains(processName(of: node)) }
        return (lastOperation?.emptied ?? []).contains(hosts[node].name) || lastRemovals.contains(hosts[node].name)
    }

    /// Whether an operator may have agreed that a node loses its replicas.
    private func isOrderedAway(_ node: Int) -> Bool { isDrained(node) || placement.requests.hasConfirmed }

    // MARK: - A copy begins

    /// Notes and checks the copies that an accepted step has begun.
    mutating func watchCopies(begunBy commit: SimulatedBrokers.Commit) {
        let (index, group) = (commit.group, brokers.groups[commit.group])
        guard let goal = commit.step.goal, !commit.step.expectedVoters.isEmpty else { return }
        let running: [ProgressWatch.Copy] = promises.progressWatch.copies[index] ?? []
        let added: [Int] = receivers(of: group).filter { node in
            !commit.step.expectedVoters.contains(hosts[node].id) && !running.contains { $0.receiver == node }
        }
        guard !added.isEmpty else { return }
        let (voters, missing): ([Int], [Int]) = (formerVoters(of: group), missingVoters(of: index))
        let leavers: [Int] = voters.filter { !goal.voters.contains(hosts[$0].id) }
        // A rebalance may begin while its source is down for a moment.
        let lost: [Int] = leavers.filter {
            missing.contains($0) && (brokers.processes[$0].wasGivenUp || hosts[$0].isBrokerUp)
        }
        // A member may have returned since its repair was decided.
        let isRepair: Bool =
            !lost.isEmpty || voters.count < group.replicationFactor
            || leavers.contains { brokers.processes[$0].wasGivenUp && hasHadFault($0, within: reactionTime) }
        let purpose: ProgressWatch.Copy.Purpose =
            isRepair ? .repair : leavers.contains { isDrained($0) } ? .drain : .balance
        if promises.progressWatch.copies[index] == nil { promises.progressWatch.copied.append(index) }
        promises.progressWatch.copies[index] =
            running + added.map { ProgressWatch.Copy(receiver: $0, purpose: purpose, lost: lost, usefulAt: now) }
        for node in added { watchChoice(of: node, for: index) }
        for node in leavers where missing.contains(node) && running.isEmpty { watchDelay(of: node, for: index) }
        if purpose != .balance { watchRepetition(of: index, on: added) }
        // A command that only rebalances repairs nothing.
        if case .rebalance? = lastOperation { return }
        for node in leavers where group.replica(at: node).map({ isKnownToAdvance($0) }) == true {
            watchRepair(of: index, dropping: node)
        }
    }

    /// Checks that a copy does not have to make up for one that was discarded just now, or since the last event.
    private mutating func watchRepetition(of index: Int, on receivers: [Int]) {
        guard let discard = promises.progressWatch.discards.removeValue(forKey: index),
            now - discard.at <= 2 * reactionTime || promises.lineAt <= discard.at
        else { return }
        let (group, replica) = (brokers.groups[index], discard.replica)
        let label: String = "copy of \(group.partition) on \(hosts[replica.node].name) is deleted"
        if !replica.wasWhole {
            observer.violate(
                .progressKept, "the \(label) at \(replica.bytes) of \(group.size) bytes, and another one begins",
                at: now)
        } else if receivers.contains(replica.node), scenario.lists(.noWastedCopy) {
            observer.violate(.noWastedCopy, "the complete \(label) and made again", at: now)
        }
    }

    /// Checks that a copy does not begin to replace a node that has only just gone down.
    private mutating func watchDelay(of node: Int, for index: Int) {
        // A move that was decided before may begin until the coordinator has heard of it.
        guard let since = placement.brokerGoneSince[node], now - since > reactionTime + Engine.reportExpiry,
            !brokers.processes[node].wasGivenUp, !isOrderedAway(node),
            !placement.mayRecover(hosts[node].name, observer.views, brokers.names, newsTime: newsTime, at: now)
        else { return }
        observer.violate(
            .recoveryAfterDelay,
            "a copy of \(brokers.groups[index].partition) begins to replace \(hosts[node].name), which has been down "
                + "only since \(Quantity.seconds(since))", at: now)
    }

    // MARK: - Progress is kept

    /// Checks the replicas that groups have dropped since the last call.
    mutating func watchDroppedReplicas() {
        guard !brokers.dropped.isEmpty else { return }
        defer { brokers.dropped = [] }
        for dropped in brokers.dropped {
            let (group, node) = (brokers.groups[dropped.group], dropped.replica.node)
            let copies: [ProgressWatch.Copy] = promises.progressWatch.copies[dropped.group] ?? []
            promises.progressWatch.copies[dropped.group]?.removeAll { $0.receiver == node }
            if let copy = copies.first(where: { $0.receiver == node }), isWasted(copy, as: dropped) {
                promises.progressWatch.discards[dropped.group] = .init(replica: dropped.replica, at: now)
            }
            // A replica may also be dropped for another reason, before anybody can know that it has stalled.
            if dropped.wasStalled, now - (failures.nodes[node].stuckSince ?? now) > reactionTime {
                failures.nodes[node].stalledAt = now
                promises.progressWatch.stalledGroups[node] = dropped.group
            }
            if dropped.wasInSync, copies.contains(where: { $0.wasNeedless && $0.lost.contains(node) }),
                !isOrderedAway(node)
            {
                observer.violate(
                    .returnedReplicaKept,
                    "a repair removes \(group.partition) from \(hosts[node].name), although it was back in sync first",
                    at: now)
            }
            if dropped.replica.wasWhole, isKnownToAdvance(dropped.replica),
                brokers.nodes(of: group.configuration.voters).count(where: group.isServing) < group.replicationFactor
            {
                watchRepair(of: dropped.group, dropping: node)
            }
        }
    }

    /// Whether a repair or a drain has thrown away more than a tenth of a replica, without a fault or a request that
    /// explains it. A rebalance may give way to anything.
    private func isWasted(_ copy: ProgressWatch.Copy, as dropped: SimulatedBrokers.DroppedReplica) -> Bool {
        guard copy.purpose != .balance, dropped.replica.bytes > brokers.groups[dropped.group].size / 10,
            dropped.wasInSync || isKnownToAdvance(dropped.replica)
        else { return false }
        let ends: [Int] = [copy.receiver] + [brokers.node(leading: dropped.group)].compactMap(\.self)
        let isHit: Bool =
            ends.contains { hasHadFault($0, within: 2 * reactionTime) }
            || brokers.isOverfilled(copy.receiver, with: dropped.group)
        let isTakenBack: Bool =
            placement.hasTakenBack || isDrained(copy.receiver) || brokers.processes[copy.receiver].drainedSince != nil
        let hasReturn: Bool = !copy.lost.allSatisfy(missingVoters(of: dropped.group).contains)
        return !isHit && !isTakenBack && (dropped.wasInSync || !hasReturn)
    }

    private mutating func watchRepair(of group: Int, dropping node: Int) {
        guard !isOrderedAway(node) else { return }
        observer.violate(
            .progressKept,
            "a repair gives up \(brokers.groups[group].partition) on \(hosts[node].name), although that replica is "
                + "catching up", at: now)
    }

    // MARK: - A copy goes on

    /// Follows the running copies. Call once a second.
    mutating func followCopies() {
        guard !promises.progressWatch.copied.isEmpty else { return }
        // Only a coordinator that knows all can cancel a copy.
        let canCancel: Bool =
            scenario.brokers.cancels && promises.hinderedAt != now && (!scenario.hasNoAgents || standalone != nil)
            && hosts.allSatisfy { $0.isUp || $0.state == .absent }
        for index in promises.progressWatch.copied {
            let group: ReplicaGroup = brokers.groups[index]
            let (receivers, voters): ([Int], [Int]) = (receivers(of: group), formerVoters(of: group))
            // The broker removes the old replica a moment after the copy has ended.
            let hasSurplus: Bool =
                voters.count > group.replicationFactor
                || brokers.nodes(of: group.configuration.learners).contains(where: group.isCaughtUp)
            var copies: [ProgressWatch.Copy] = promises.progressWatch.copies[index] ?? []
            copies.removeAll { !hasSurplus && !receivers.contains($0.receiver) }
            let isWhole: Bool =
                canCancel && missingVoters(of: index).isEmpty
                && voters.allSatisfy { group.isServing($0) && isPolled($0) }
            for place in copies.indices where receivers.contains(copies[place].receiver) {
                let hasAll: Bool = isWhole && voters.count >= group.replicationFactor
                copies[place].wholeSince = hasAll ? copies[place].wholeSince ?? now : nil
                copies[place].wasNeedless = copies[place].wholeSince.map { now - $0 > reactionTime } ?? false
                watchReceiver(of: &copies[place], index, canMove: isWhole)
            }
            promises.progressWatch.copies[index] = copies.isEmpty ? nil : copies
        }
        let remaining: [Int] = promises.progressWatch.copied.filter { promises.progressWatch.copies[$0] != nil }
        promises.progressWatch.copied = remaining
    }

    /// Checks that at most a tenth of a replica goes to a node that has to be emptied, while another node is free.
    private mutating func watchReceiver(of copy: inout ProgressWatch.Copy, _ index: Int, canMove: Bool) {
        guard scenario.lists(.noWastedCopy) else { return }
        let (group, name) = (brokers.groups[index], processName(of: copy.receiver))
        let isPointless: Bool =
            canMove && placement.requests.draining.contains(name)
            && hosts.indices.contains { brokers.mayReceive($0, index) }
        let received: UInt64 = group.replica(at: copy.receiver)?.received ?? 0
        if !isPointless { copy.usefulAt = now }
        if now - copy.usefulAt <= reactionTime { copy.usefulBytes = received }
        guard received > copy.usefulBytes + group.size / 10 else { return }
        observer.violate(
            .noWastedCopy, "\(group.partition) is still being copied to \(name), which is being drained", at: now)
    }

    /// Whether a node's agent can tell how its replicas are.
    private func isPolled(_ node: Int) -> Bool {
        let process = brokers.processes[node]
        return process.faults.isEmpty && process.lie == nil && process.delays == AdapterDelays()
    }
}
