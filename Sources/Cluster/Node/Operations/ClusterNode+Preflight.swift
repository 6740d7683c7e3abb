import Placement
package import SWIM

/// Copies what the preflight of an operation reads.
extension ClusterNode {
    /// It changes nothing.
    package func trial(of operation: ClusterOperation, at now: Instant) -> OperationTrial {
        let agent = agent(for: operation, at: now)
        var planner = coordinator ?? Coordinator(epoch: 0, configuration: configuration, at: now)
        var expected = orders.directives
        (planner.situation.now, planner.situation.directives) = (now, expected)
        for content in agent.records { expected.add(content, at: now) }
        planner.situation.configuration.topics = orders.topics(agreeingOn: expected.topics)
        planner.situation.requirements = polledBroker?.requirements ?? []
        planner.situation.quotas = polledBroker?.quotas
        let members = planner.situation.members(
            in: membership, replication.state, observer.voterObservations, observer.records)
        let cluster = ClusterSnapshot(
            coordinator: planner, inherited: coordinator == nil && !agent.records.isEmpty ? newestPlan() : nil,
            members: members, state: replication.state, voterObservations: observer.voterObservations,
            look: polledBroker?.isAnswering == true ? polledBroker?.look : nil, agent: agent)
        return OperationTrial(operation: operation, cluster: cluster)
    }

    private func agent(for operation: ClusterOperation, at now: Instant) -> ClusterSnapshot.Agent {
        var overview = view(at: now, showing: PartitionViews())
        // The partitions are left out on purpose, not because they have not arrived.
        overview.catchingUpFor = catchingUpFor(at: now)
        var agent = ClusterSnapshot.Agent(
            overview: overview, isCatchingUp: isCatchingUp && membership.presentCount > 1,
            isPlanning: !isSilent && !isCatchingUp && !election.candidate.voters.isEmpty && act != .never)
        agent.emptied = operation.emptied
        switch operation {
        case .order(let order):
            let single = operation.directives.count == 1 ? operation.directives.first : nil
            agent.objection = if let single { objection(to: single)?.reason } else { objection(to: order, at: now) }
            agent.records =
                single == .confirm ? missing.map { .loss(of: $0) } : agent.emptied.isEmpty ? [] : operation.records
            if case .voters(let names, true) = order { agent.startsActing = liftsActNever(names) }
            if case .disk(let disk) = order, disk.isDrain { agent.records = [.disk(disk)] }
            guard var resize = operation.resize else { break }
            // Without its flag the operation is refused anyway, and the operator sees what the flag accepts.
            resize.mayLower = true
            agent.records = records(for: resize)
        case .drainDisks:
            let disks = operation.drainedDisks.map { DiskOrder($0, isDrain: true) }
            agent.objection = disks.compactMap { objection(to: .disk($0), at: now) }.first
            agent.records = disks.map { .disk($0) }
        case .declare(let topics):
            (agent.objection, agent.records) = (objection(toAgreeingOn: topics), records(lowering: topics))
        case .remove(let names, let isForced):
            agent.objection = names.compactMap { objection(toRemoving: $0, isForced: isForced) }.first
            agent.records = names.flatMap { members(removedAs: $0, isForced: isForced) }.map { .loss(of: $0) }
            // A reinstalled host keeps the name of the member that is removed.
            agent.emptied.removeAll {
                !isForced && membership.presentMember(named: $0) != nil
                    && !members(removedAs: $0, isForced: false).isEmpty
            }
        case .leave(let drainsFirst):
            let drain = Directive.drain(node: membership.localMember.name, within: nil)
            agent.objection = drainsFirst && isCountedOn(local) ? objection(to: drain)?.reason : nil
            (agent.records, agent.emptied) = ([.directive(drain)], [membership.localMember.name])
            agent.ownStop = stopAnswer(for: local, at: now)
            let only = polledBroker?.look.map { $0.onlyCopies(on: $0.heading.node, afterDrain: drainsFirst) }
            agent.ownStop?.onlyCopiesWatched = only?.map(\.id) ?? []
        case .rebalance, .apply:
            preconditionFailure("agents propose a rebalance themselves, and run no saved plan")
        }
        return agent
    }
}
