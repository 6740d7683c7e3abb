import Placement
package import SWIM

/// The one check before every operation, for the CLI, the HTTP routes and the simulator.
extension ClusterNode {
    /// Prepares the preflight of an operation. It changes nothing.
    package func trial(of operation: ClusterOperation, at now: Instant) -> OperationTrial {
        let objection = objection(to: operation, at: now)
        let findings =
            voterFindings(for: operation, at: now) + [objection].compactMap(\.self)
            + dataFindings(for: operation, at: now) + quorumFindings(without: nodes(emptiedBy: operation))
        return OperationTrial(
            findings: findings + blindSpots(of: operation),
            placement: objection?.severity == .invalid ? nil : placementTrial(of: operation, at: now))
    }

    private func objection(to operation: ClusterOperation, at now: Instant) -> Preflight.Finding? {
        let reason: Reason? =
            switch operation {
            case .order(.directives(let directives)) where directives.count == 1: objection(to: directives[0])?.reason
            case .order(let order): objection(to: order, at: now)
            case .declare(let topics): objection(toAgreeingOn: topics)
            case .remove(let node, let isForced): objection(toRemoving: node, isForced: isForced)
            case .leave(let drainsFirst):
                drainsFirst && isCountedOn(local) ? objection(to: ownDrain)?.reason : nil
            }
        return reason.map(Preflight.Finding.init(objection:))
    }

    private var ownDrain: Directive { .drain(node: membership.localMember.name, within: nil) }

    private func nodes(emptiedBy operation: ClusterOperation) -> [String] {
        switch operation {
        case .order(.directives(let directives)):
            return directives.compactMap { directive in
                switch directive {
                case .drain(let node, _), .replace(let node, _): node
                default: nil
                }
            }
        case .leave: return [membership.localMember.name]
        case .remove(let node, let isForced):
            // A reinstalled host keeps the name of the member that is removed.
            let isReinstalled =
                membership.presentMember(named: node) != nil && !members(removedAs: node, isForced: false).isEmpty
            return isReinstalled && !isForced ? [] : [node]
        case .order, .declare: return []
        }
    }

    // MARK: - Quorums

    private func voterFindings(for operation: ClusterOperation, at now: Instant) -> [Preflight.Finding] {
        var overview: ClusterView {
            var members = view(at: now, showing: PartitionViews())
            // The partitions are left out on purpose, not because they have not arrived.
            members.catchingUpFor = catchingUpFor(at: now)
            return members
        }
        var standing: VoterStanding { VoterStanding(overview) }
        if case .order(.voters(let names, let isForced)) = operation {
            let findings = standing.findings(ofChangingTo: names)
            guard isForced, liftsActNever(names) else { return findings }
            let text = "none of these voters has placement.act: never, so Muster would start to move replicas"
            return findings + [.init(.startsActing, text)]
        }
        let emptied = nodes(emptiedBy: operation)
        guard emptied.contains(where: configuration.voters.contains) else { return [] }
        if case .order(.directives(let directives)) = operation, !directives.contains(where: \.isReplacement) {
            return standing.findings(ofDraining: emptied)
        }
        return standing.findings(ofRetiring: emptied, in: overview)
    }

    private func quorumFindings(without nodes: [String]) -> [Preflight.Finding] {
        guard !nodes.isEmpty, let polledBroker, let look = polledBroker.look else { return [] }
        let brokers = nodes.flatMap { members(named: $0) }.compactMap { polledBroker.names.name(of: $0.id) }
        return look.quorumFindings(without: brokers, called: nodes)
    }

    // MARK: - Data that would stay behind

    private func dataFindings(for operation: ClusterOperation, at now: Instant) -> [Preflight.Finding] {
        switch operation {
        case .leave(let drainsFirst): return findings(ofLeavingAt: now, drainsFirst: drainsFirst)
        case .remove, .declare: return []
        case .order:
            return nodes(emptiedBy: operation).filter { unreportedGroups(of: $0) > 0 }.map { name in
                .init(
                    .nowhereToGo(unless: .force),
                    "\(name) cannot be drained: Muster does not manage \(unreportedGroups(of: name)) of its broker's "
                        + "partitions ('muster status' there says why)")
            }
        }
    }

    private func findings(ofLeavingAt now: Instant, drainsFirst: Bool) -> [Preflight.Finding] {
        var findings: [Preflight.Finding] = []
        if let unseen = replication.state.attributes(of: local)?.troubles.unseen {
            let text = "Muster cannot see or move \(unseen) there ('muster status' says why)"
            findings.append(.init(.notSeen, text))
        }
        guard !drainsFirst else { return findings }
        let answer = stopAnswer(for: local, at: now)
        if !answer.onlyCopies.isEmpty {
            findings.append(
                .init(.onlyCopy, "it has the only copy of \(answer.onlyCopies.summary)"))
        }
        let unavailable = Set(answer.endangered + answer.stalled).sorted()
        if !unavailable.isEmpty {
            let text = "\(unavailable.summary) would be unavailable for writes if its broker stopped now"
            findings.append(.init(.replicasNeeded, text))
        }
        return findings
    }

    // MARK: - Replicas

    /// An empty preflight must not pass for a safe operation.
    private func blindSpots(of operation: ClusterOperation) -> [Preflight.Finding] {
        guard membership.presentCount > 1, effect(of: operation) != nil else { return [] }
        if isCatchingUp { return [.unchecked("the moves", because: "this agent has only just started")] }
        guard replication.state.partitions.voting == .none, let reader = firstReader(below: ProtocolVersion.restart)
        else {
            return []
        }
        return [.unchecked("whether copies stop writes", because: "\(reader) runs a release before 0.5.0")]
    }

    /// Nil if the operation moves nothing, or while this node has only just started and does not know.
    private func placementTrial(of operation: ClusterOperation, at now: Instant) -> PlacementTrial? {
        guard !isSilent, !isCatchingUp, !election.candidate.voters.isEmpty, act != .never,
            let (scope, records) = effect(of: operation)
        else { return nil }
        var expected = orders.directives
        for content in records {
            let record = DirectiveEntry(content, stamp: expected.nextStamp, author: local, elapsed: 0, asOf: now)
            _ = expected.merge(record, at: now)
        }
        var trial = coordinator ?? Coordinator(epoch: 0, configuration: configuration, at: now)
        trial.situation.now = now
        trial.situation.directives = expected
        trial.situation.configuration.topics = orders.topics(agreeingOn: expected.topics)
        trial.situation.requirements = polledBroker?.requirements ?? []
        trial.situation.quotas = polledBroker?.quotas
        let members = trial.situation.members(
            in: membership, replication.state, observer.voterObservations, observer.records)
        return PlacementTrial(
            scope: scope, operation: operation, coordinator: trial,
            inherited: coordinator == nil ? newestPlan() : nil, members: members, state: replication.state,
            voterObservations: observer.voterObservations,
            look: polledBroker?.isAnswering == true ? polledBroker?.look : nil)
    }

    /// The partitions that an operation is about, and the records by which the coordinator would learn of it.
    private func effect(of operation: ClusterOperation) -> (PlacementTrial.Scope, [DirectiveEntry.Content])? {
        let emptied = nodes(emptiedBy: operation)
        switch operation {
        case .order(.directives(let directives)):
            return emptied.isEmpty ? nil : (.drained(emptied), directives.map { .directive($0) })
        case .order(.resize(var resize)):
            // Without its flag the operation is refused anyway, and the operator sees what the flag accepts.
            resize.mayLower = true
            let records = records(for: resize)
            let declared = records.compactMap { if case .topic(let topic) = $0 { topic.name } else { nil } }
            return (declared.isEmpty ? .resized(resize) : .declared(Set(declared)), records)
        case .order: return nil
        case .declare(let topics): return (.declared(Set(topics.map(\.name))), topics.map { .topic($0) })
        case .leave(let drainsFirst): return (drainsFirst ? .drained(emptied) : .lost([local]), [.directive(ownDrain)])
        case .remove(let node, let isForced):
            let lost = members(removedAs: node, isForced: isForced)
            return (.lost(lost), lost.map { .loss(of: $0) })
        }
    }
}

extension Directive {
    fileprivate var isReplacement: Bool { if case .replace = self { true } else { false } }
}
