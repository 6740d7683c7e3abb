import Placement
import SWIM

extension ClusterNode {
    /// The longest duration of a directive.
    static let longestDirective: Nanoseconds = .seconds(31 * 24 * 3600)

    /// Why a directive would be refused; nil if it would be accepted.
    ///
    /// This depends on what this node knows, which may be out of date: the coordinator may still find the directive
    /// void. A node that has just started adds that it may not have heard of everything.
    package func objection(to directive: Directive) -> DirectiveObjection? {
        guard var objection = ownObjection(to: directive) else { return nil }
        switch objection.rule {
        case .unknownNode, .notCordoned, .alreadyPaused, .notPaused, .noPlan, .noMove, .nothingToConfirm:
            if isCatchingUp { objection.text += ", but this node has just started and may be out of date" }
        case .noVoters, .badName, .nodeLeft, .nowhereToGo, .badDuration, .successorNotAlive, .successorNotFree,
            .tooMany, .notServing:
            break
        }
        return objection
    }

    /// Why some directives for nodes would be refused together; nil if they would be accepted.
    func objection(toAll directives: [Directive]) -> DirectiveObjection? {
        var drained: [String] = []
        for directive in directives {
            switch directive {
            case .drain(let node, _): drained.append(node)
            case .cordon, .maintenance, .uncordon: break
            default:
                return DirectiveObjection(
                    .badName, "only drains, cordons, maintenance and uncordons can be combined")
            }
            if let objection = objection(to: directive) { return objection }
        }
        guard orders.directives.hasRoom(for: directives.count) else {
            return DirectiveObjection(.tooMany, "too many operations at once")
        }
        return drained.isEmpty ? nil : objection(toEmptying: drained)
    }

    private func ownObjection(to directive: Directive) -> DirectiveObjection? {
        let (isSilent, hasVoters, directives) = (isSilent, !election.candidate.voters.isEmpty, orders.directives)
        let missing = directive == .confirm ? missing : []
        let published = publishedMoves
        if isSilent {
            return DirectiveObjection(.notServing, "this node is leaving, or another process has replaced it")
        }
        guard hasVoters else {
            return DirectiveObjection(.noVoters, "no voters are configured in 'cluster.voters', so no node can plan")
        }
        if directive.changesGroups, let refusalToAct { return DirectiveObjection(.notServing, refusalToAct.text) }
        if let refusalToSave { return DirectiveObjection(.notServing, refusalToSave.text) }
        guard directives.hasRoom(for: directive == .confirm ? missing.count : 1) else {
            return DirectiveObjection(
                .tooMany,
                "\(DirectiveRegister.largestCount) operations are active, which is the limit: end some first")
        }
        switch directive {
        case .drain(let node, let within):
            return objection(toNaming: node) ?? within.flatMap { ClusterNode.objection(toDuration: $0) }
                ?? objection(toEmptying: [node]) ?? objection(toEmptyingSuccessor: node)
        case .cordon(let node):
            return objection(toNaming: node)
        case .uncordon(let node):
            guard !directives.hasOrder(for: node), !isOnProbation(node) else { return nil }
            return objection(toNaming: node)
                ?? DirectiveObjection(
                    .notCordoned, "\(node) is not draining, being replaced, cordoned or in maintenance")
        case .maintenance(let node, let duration):
            return objection(toNaming: node) ?? ClusterNode.objection(toDuration: duration)
        case .replace(let node, let successor):
            return objection(toNaming: node) ?? objection(toSuccessor: successor, of: node)
        case .pause:
            guard directives.active(.flow)?.directive == .pause else { return nil }
            return DirectiveObjection(.alreadyPaused, "plans are already paused")
        case .resume:
            return isResumable ? nil : DirectiveObjection(.notPaused, "nothing is paused, cancelled or rolled back")
        case .cancel(let partition):
            return objection(toCancelling: partition)
        case .rollback:
            // A repeated order is accepted, for example to wait for its end.
            if directives.active(.flow)?.directive == .rollback { return nil }
            // A node that has just started, or has received only a part of a new plan, cannot know what there is to
            // undo. The coordinator does.
            if isCatchingUp || isPlanPartial { return nil }
            let begun = published?.filter { $0.state != .waiting } ?? []
            guard !begun.isEmpty else {
                return DirectiveObjection(.noPlan, "nothing to roll back: no move has started")
            }
            // The move of a partition that existed before has a former leader, or removes a replica.
            guard begun.allSatisfy({ $0.move.leaderBefore == nil && $0.move.remove.isEmpty }) else { return nil }
            return DirectiveObjection(
                .noPlan, "the plan has only created partitions, and a rollback does not delete them")
        case .confirm:
            return missing.isEmpty ? DirectiveObjection(.nothingToConfirm, "no broker is missing") : nil
        }
    }

    /// Whether anything is paused, cancelled or rolled back.
    var isResumable: Bool {
        orders.directives.records.contains { record in
            if case .cancel = record.directive { return record.isActive }
            return record.isActive && (record.subject == .flow || record.subject == .rivalry)
        }
    }

    func objection(toNaming node: String) -> DirectiveObjection? {
        guard Member.isValidName(node.utf8) else {
            return DirectiveObjection(.badName, "invalid node name")
        }
        let bearers = members(named: node)
        // Dead members are dropped from the list after some time, but their brokers may still run.
        if bearers.isEmpty, !observer.voterObservations.agentless.members(called: node).isEmpty { return nil }
        guard !bearers.isEmpty else { return DirectiveObjection(.unknownNode, "no member is named \(node)") }
        guard bearers.contains(where: { $0.state != .left || isCountedOn($0.id) }) else {
            return DirectiveObjection(.nodeLeft, "\(node) has left, and has no replicas")
        }
        return nil
    }

    private static func objection(toDuration duration: Nanoseconds) -> DirectiveObjection? {
        guard duration == 0 || duration > ClusterNode.longestDirective else { return nil }
        return DirectiveObjection(.badDuration, "the duration must be longer than 0 and at most 31 days")
    }

    /// A drain would never do anything if no other node can take replicas.
    private func objection(toEmptying nodes: [String]) -> DirectiveObjection? {
        let others = membership.members.filter { $0.state.isPresent && !nodes.contains($0.name) }
        guard others.map(\.name).allSatisfy(orders.directives.hasOrder(for:)) else { return nil }
        return DirectiveObjection(.nowhereToGo, "no other node can take the replicas of \(NameList(nodes).text)")
    }

    /// A successor that is emptied too early would hand on at once what it gets from its predecessor.
    private func objection(toEmptyingSuccessor successor: String) -> DirectiveObjection? {
        for record in orders.directives.records where record.isActive {
            guard case .replace(let node, successor) = record.directive,
                members(named: node).contains(where: { isCountedOn($0.id) })
            else { continue }
            return DirectiveObjection(
                .successorNotFree,
                "\(successor) is replacing \(node): wait until that is done, or cancel it with 'muster uncordon \(node)'"
            )
        }
        return nil
    }

    private func objection(toSuccessor successor: String, of node: String) -> DirectiveObjection? {
        let directives = orders.directives
        guard Member.isValidName(successor.utf8) else {
            return DirectiveObjection(.badName, "invalid node name")
        }
        guard successor != node else { return DirectiveObjection(.successorNotFree, "\(node) cannot replace itself") }
        guard members(named: successor).contains(where: { $0.state == .alive }) else {
            return DirectiveObjection(.successorNotAlive, "\(successor) is not a live member")
        }
        guard directives.active(.window(successor)) == nil, directives.emptying(of: successor) == nil else {
            return DirectiveObjection(
                .successorNotFree, "\(successor) is itself being drained or replaced, or in maintenance")
        }
        for record in directives.records where record.isActive {
            guard case .replace(let other, let taken) = record.directive, other != node else { continue }
            if taken == successor {
                return DirectiveObjection(.successorNotFree, "\(successor) is already replacing \(other)")
            }
            if taken == node {
                return DirectiveObjection(
                    .successorNotFree, "\(node) is itself replacing \(other): wait until that is done")
            }
        }
        return nil
    }

    private func objection(toCancelling partition: PartitionID?) -> DirectiveObjection? {
        if let partition, !partition.isReplicable {
            return DirectiveObjection(.badName, "invalid partition name")
        }
        // The move may be in a part of the plan that has not arrived yet.
        if isPlanPartial { return nil }
        // Only its own agent knows which replicas move between the disks of a broker.
        let row = partition.flatMap(replication.state.partitions.row(of:))
        if nodesMovingBetweenDisks.contains(where: { partition == nil || row?.place(of: $0.id) != nil }) { return nil }
        guard let moves = publishedMoves else { return DirectiveObjection(.noPlan, "there is no plan") }
        let open = moves.filter { !$0.state.isOver }
        if let partition {
            guard open.contains(where: { $0.partition == partition }) else {
                return DirectiveObjection(.noMove, "\(partition) has no pending or running move")
            }
        } else if open.isEmpty {
            return DirectiveObjection(.noMove, "there are no pending or running moves")
        }
        return nil
    }

    func members(named name: String) -> [Member] {
        membership.members.filter { $0.name == name }
    }

    /// Whether a group still names a member. O(replicas).
    func isCountedOn(_ id: MemberID) -> Bool {
        let evidence = nodeStandings
        return replication.state.partitions.rows.contains { row in
            guard let group = evidence.group(of: row) else { return false }
            return group.voters.contains(id) || group.learners.contains(id)
        }
    }
}

extension Directive {
    /// Whether it asks for a change of replicas or leaders.
    fileprivate var changesGroups: Bool {
        switch self {
        case .drain, .maintenance, .replace, .rollback, .confirm: true
        case .cordon, .uncordon, .pause, .resume, .cancel: false
        }
    }
}
