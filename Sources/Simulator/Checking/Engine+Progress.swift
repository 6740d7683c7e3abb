import BasicContainers
import Cluster
import Placement
import SWIM

/// Checks that Muster discards no replica that is working. It goes by what the brokers were asked and what they did.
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
    private func receivers(of group: ReplicaGroup) -> [Int] {
        brokers.nodes(of: group.configuration.voters + group.configuration.learners).filter {
            group.replica(at: $0).map { !$0.wasWhole && $0.bytes < group.size } ?? true
        }
    }

    private func formerVoters(of group: ReplicaGroup) -> [Int] {
        brokers.nodes(of: group.configuration.voters).filter { group.replica(at: $0)?.wasWhole == true }
    }

    /// Those of them that are neither in sync nor catching up, or that their agents cannot vouch for.
    private func missingVoters(of index: Int) -> [Int] {
        let (group, reach) = (brokers.groups[index], brokerReach)
        return formerVoters(of: group).filter { node in
            guard reach(brokers.node(leading: index) ?? node, node) else { return true }
            let receivedAt: UInt64? = group.replica(at: node)?.receiving?.upperBound
            return !group.isServing(node) && receivedAt.map { now - $0 > SimulatedBrokers.longestGap } ?? true
        }
    }

    /// Whether an operator may have asked to empty a node.
    private mutating func isOrderedAway(_ node: Int) -> Bool {
        if scenario.hasNoAgents {
            return (lastOperation?.emptied ?? []).contains(hosts[node].name) || lastRemovals.contains(hosts[node].name)
        }
        guard let coordinator = actingCoordinator else { return true }
        let view: ClusterView = view(of: coordinator)
        let member: MemberView? = view.members.first { $0.member.id == hosts[node].id }
        return member?.scheduling.isLeaving ?? true || member?.isGoneForGood == true
            || view.directives.contains { $0.directive == .confirm }
    }

    // MARK: - A copy begins

    /// Notes and checks the copies that an accepted step has begun.
    mutating func watchCopies(begunBy commit: SimulatedBrokers.Commit) {
        let (index, group) = (commit.group, brokers.groups[commit.group])
        guard let goal = commit.step.goal, !commit.step.expectedVoters.isEmpty else { return }
        let former: ProgressWatch.Reassignment? = promises.progressWatch.reassignments[index]
        let receivers: [Int] = receivers(of: group)
        let added: [Int] = receivers.filter { !commit.step.expectedVoters.contains(hosts[$0].id) }
        guard added.contains(where: { former?.receivers.contains($0) != true }) else { return }
        for node in added {
            watchChoice(of: node, for: index)
            guard former?.deleted.contains(node) == true, scenario.lists(.noWastedCopy), !placement.hasTakenBack,
                !hasHadFault(node, within: 2 * reactionTime)
            else { continue }
            observer.violate(
                .noWastedCopy,
                "the complete copy of \(group.partition) on \(hosts[node].name) is deleted and made again", at: now)
        }
        guard former?.receivers.contains(where: receivers.contains) != true else {
            promises.progressWatch.reassignments[index]?.receivers = receivers
            return
        }
        let missing: [Int] = missingVoters(of: index)
        let leavers: [Int] = formerVoters(of: group).filter { !goal.voters.contains(hosts[$0].id) }
        // A copy that follows another one at once may be the rest of the same repair.
        let repair: ProgressWatch.Reassignment? = former?.isRepair == true ? former : nil
        let lapsed: [Int] =
            missing + (repair.map { earlier in earlier.lapsed.filter { !earlier.healthyLeavers.contains($0) } } ?? [])
        if former == nil { promises.progressWatch.reassigned.append(index) }
        promises.progressWatch.reassignments[index] = ProgressWatch.Reassignment(
            beganAt: now, isRepair: !lapsed.isEmpty, receivers: receivers,
            leavers: leavers, healthyLeavers: leavers.filter { !lapsed.contains($0) && group.isServing($0) },
            missing: missing,
            lapsed: lapsed)
        for node in leavers where missing.contains(node) && former == nil { watchDelay(of: node, for: index) }
        // A command that only rebalances repairs nothing.
        if case .rebalance? = lastOperation { return }
        for node in leavers where group.replica(at: node).map({ isKnownToAdvance($0) }) == true {
            watchRepair(of: index, dropping: node)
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
            let reassignment: ProgressWatch.Reassignment? = promises.progressWatch.reassignments[dropped.group]
            promises.progressWatch.reassignments[dropped.group]?.receivers.removeAll { $0 == node }
            if dropped.wasInSync, reassignment?.receivers.contains(node) == true {
                promises.progressWatch.reassignments[dropped.group]?.deleted.append(node)
            }
            // The repair was cancelled because its group is whole, so the next copy is no part of it.
            if !dropped.replica.wasWhole, missingVoters(of: dropped.group).isEmpty, receivers(of: group).isEmpty {
                promises.progressWatch.reassignments[dropped.group]?.lapsed = []
            }
            if dropped.wasStalled {
                failures.nodes[node].stalledAt = now
                promises.progressWatch.stalledGroups[node] = dropped.group
            }
            if dropped.wasInSync, reassignment?.returned.contains(node) == true, !isOrderedAway(node) {
                observer.violate(
                    .returnedReplicaKept,
                    "a repair removes \(group.partition) from \(hosts[node].name), although it was back in sync first",
                    at: now)
            }
            guard isKnownToAdvance(dropped.replica) else { continue }
            if let reassignment, reassignment.endedAt == nil, !dropped.replica.wasWhole {
                watch(partialCopy: dropped, of: reassignment)
            } else if brokers.nodes(of: group.configuration.voters).count(where: group.isServing)
                < group.replicationFactor, dropped.replica.wasWhole
            {
                watchRepair(of: dropped.group, dropping: node)
            }
        }
    }

    /// A copy that advances is deleted only if its receiver or its leader had a fault, an operator took it back, or the
    /// partition no longer needs it.
    private mutating func watch(
        partialCopy dropped: SimulatedBrokers.DroppedReplica, of reassignment: ProgressWatch.Reassignment
    ) {
        let (group, node) = (brokers.groups[dropped.group], dropped.replica.node)
        let ends: [Int] = [node] + (brokers.node(leading: dropped.group).map { [$0] } ?? [])
        guard !ends.contains(where: { hasHadFault($0, within: 2 * reactionTime) }), !placement.hasTakenBack,
            !isReserved(node), !brokers.isOverfilled(node, with: dropped.group)
        else { return }
        var staying: Int = receivers(of: group).count { group.replica(at: $0)?.bytes ?? 0 >= dropped.replica.bytes }
        let missing: [Int] = missingVoters(of: dropped.group)
        // A member that was lost meanwhile needs the copy, too. But NATS cannot give a running copy to another member.
        let lost: [Int] = missing.filter { brokers.processes[$0].wasGivenUp && brokers.model.kind != .nats }
        for voter in formerVoters(of: group)
        where !(reassignment.missing.filter(missing.contains) + lost).contains(voter) {
            let mayUseCopy: Bool = brokers.model.kind != .nats || reassignment.leavers.contains(voter)
            if !mayUseCopy || !isOrderedAway(voter) { staying += 1 }
        }
        // The replica that is needed belongs into a free rack, not beside one that stays.
        var covered: [String?] = []
        for voter in formerVoters(of: group) where !missing.contains(voter) && !isOrderedAway(voter) {
            covered.append(brokers.racks[voter])
        }
        let isMisplaced: Bool =
            brokers.racks[node] != nil && covered.contains(brokers.racks[node])
            && hosts.indices.contains { brokers.mayReceive($0, dropped.group) && !covered.contains(brokers.racks[$0]) }
        let hasLoss: Bool = missing.contains { brokers.processes[$0].wasGivenUp || hosts[$0].isBrokerUp }
        let hasReturn: Bool = reassignment.lapsed.contains { !missing.contains($0) }
        if isMisplaced, hasLoss || hasReturn { return }
        // A rebalance may give way to a better plan, but only after something has happened.
        guard staying < group.replicationFactor || placement.disturbedAt < reassignment.beganAt else { return }
        observer.violate(
            .progressKept,
            "the copy of \(group.partition) to \(hosts[node].name) is deleted at \(dropped.replica.bytes) of "
                + "\(group.size) bytes, although it makes progress and is needed", at: now)
    }

    private mutating func watchRepair(of group: Int, dropping node: Int) {
        guard !isOrderedAway(node) else { return }
        observer.violate(
            .progressKept,
            "a repair gives up \(brokers.groups[group].partition) on \(hosts[node].name), although that replica is "
                + "catching up", at: now)
    }

    // MARK: - A replica that has returned is kept

    /// Notes the repairs that go on although their groups have long had all their replicas in sync again.
    mutating func watchRepairs() {
        guard !promises.progressWatch.reassigned.isEmpty else { return }
        // Only a coordinator that knows all and may act can cancel a repair.
        let canCancel: Bool =
            scenario.brokers.cancels && promises.hinderedAt != now && (actingCoordinator != nil || standalone != nil)
            && hosts.allSatisfy { $0.isUp || $0.state == .absent }
        promises.progressWatch.reassigned = promises.progressWatch.reassigned.filter { index in
            let next: ProgressWatch.Reassignment? = promises.progressWatch.reassignments[index].flatMap {
                following($0, of: index, canCancel: canCancel)
            }
            promises.progressWatch.reassignments[index] = next
            return next != nil
        }
        for index in promises.progressWatch.reassigned { watchReceivers(of: index, canCancel: canCancel) }
    }

    /// Checks that a copy does not go on to a node that has to be emptied.
    private mutating func watchReceivers(of index: Int, canCancel: Bool) {
        let group: ReplicaGroup = brokers.groups[index]
        let drained: Int? = receivers(of: group).first { node in
            guard let coordinator = actingCoordinator, case .drain? = order(for: node, of: coordinator) else {
                return false
            }
            return group.replica(at: node).map { isKnownToAdvance($0) } ?? false
        }
        guard canCancel, let drained, scenario.lists(.noWastedCopy), missingVoters(of: index).isEmpty,
            formerVoters(of: group).allSatisfy({ isPolled($0) }),
            hosts.indices.contains(where: { brokers.mayReceive($0, index) })
        else {
            promises.progressWatch.reassignments[index]?.pointlessSince = nil
            return
        }
        let since: UInt64 = promises.progressWatch.reassignments[index]?.pointlessSince ?? now
        promises.progressWatch.reassignments[index]?.pointlessSince = since
        guard now - since > 2 * reactionTime else { return }
        observer.violate(
            .noWastedCopy, "\(group.partition) is still being copied to \(hosts[drained].name), which is being drained",
            at: now)
    }

    /// The record of a reassignment one second later; nil if it has ended.
    private func following(_ former: ProgressWatch.Reassignment, of index: Int, canCancel: Bool)
        -> ProgressWatch.Reassignment?
    {
        let (group, missing) = (brokers.groups[index], missingVoters(of: index))
        var next: ProgressWatch.Reassignment = former
        guard !receivers(of: group).isEmpty else {
            // The broker removes the old replica a moment after the copy has ended.
            guard group.configuration.voters.count <= group.replicationFactor else { return former }
            (next.endedAt, next.receivers, next.returned) = (former.endedAt ?? now, [], [])
            return now - (next.endedAt ?? now) > reactionTime ? nil : next
        }
        next.missing.removeAll { !missing.contains($0) }
        next.lapsed += missing.filter { !former.lapsed.contains($0) }
        let voters: [Int] = formerVoters(of: group)
        let isWhole: Bool =
            voters.count >= group.replicationFactor && missing.isEmpty
            && voters.allSatisfy { group.isServing($0) && isPolled($0) }
        next.wholeSince = canCancel && isWhole ? former.wholeSince ?? now : nil
        let isDue: Bool = next.wholeSince.map { now - $0 > reactionTime } ?? false
        next.returned = isDue ? next.lapsed.filter { !next.healthyLeavers.contains($0) } : []
        return next
    }

    /// Whether a node's agent can tell how its replicas are.
    private func isPolled(_ node: Int) -> Bool {
        let process = brokers.processes[node]
        return process.faults.isEmpty && process.lie == nil && process.delays == AdapterDelays()
    }
}
