import Placement

/// An operation and the present state. It may be judged on another thread, because that costs as much as a plan.
package struct OperationTrial: Sendable {
    let operation: ClusterOperation
    let cluster: ClusterSnapshot
    /// Whether a refusal looks for a command that helps, which takes another plan.
    var advises: Bool = true

    /// The one judgement of every operation: for agents, commands without agents and saved plans. It changes nothing.
    package var preflight: Preflight {
        let objection = objection
        var placement = objection.allSatisfy { $0.severity == .refusal(unless: .yes) } ? PlacementTrial(self) : nil
        var preflight = placement?.run() ?? Preflight()
        // The objection has named these replicas already.
        preflight.findings.removeAll { finding in objection.contains { $0.reason.rule == finding.reason.rule } }
        let own = voterFindings + objection + dataFindings + blindSpots + unfinishedWork
        preflight.findings.insert(contentsOf: own, at: 0)
        preflight.isEarly = isEarly
        return preflight
    }

    private var isEarly: Bool { cluster.agent.map { $0.isCatchingUp && !$0.records.isEmpty } ?? false }

    var emptied: [String] { cluster.agent?.emptied ?? operation.emptied }

    var isLeave: Bool { if case .leave = operation { true } else { false } }

    /// The flag with which an operator lets replicas stay; nil if the operation does not empty anything.
    var flagToLeaveReplicas: RiskFlag? {
        isLeave ? .now : emptied.isEmpty && operation.drainedDisks.isEmpty ? nil : .force
    }

    // MARK: - Muster's voters

    private var voterFindings: [Preflight.Finding] {
        guard let agent = cluster.agent else { return [] }
        let standing = VoterStanding(agent.overview)
        if case .order(.voters(let names, _)) = operation {
            let text = "none of these voters has placement.act: never, so Muster would start to move replicas"
            return standing.findings(ofChangingTo: names) + (agent.startsActing ? [.init(.startsActing, text)] : [])
        }
        guard emptied.contains(where: cluster.coordinator.configuration.voters.contains) else { return [] }
        return operation.directives.isEmpty || operation.replacement != nil
            ? standing.findings(ofRetiring: emptied, in: agent.overview) : standing.findings(ofDraining: emptied)
    }

    // MARK: - What stays behind

    private var dataFindings: [Preflight.Finding] {
        let entries = emptied.compactMap { cluster[$0] }
        let brokers = cluster.agent == nil ? emptied : entries.compactMap { $0.attributes?.brokerName }
        var findings = cluster.look?.quorumFindings(without: brokers, called: emptied) ?? []
        if case .leave(let drainsFirst) = operation, let stop = cluster.agent?.ownStop {
            return findings + stop.findings(ofLeavingAfterDrain: drainsFirst)
        }
        for entry in entries where !operation.isRemoval {
            if let count = entry.attributes?.troubles.unreported, count > 0 {
                let text =
                    "\(entry.name) cannot be drained: Muster does not manage \(count) of its broker's partitions "
                    + "('muster status' there says why)"
                findings.append(.init(.nowhereToGo(unless: .force), text))
            }
            guard let copies = entry.attributes?.facts.onlyCopies else { continue }
            let text = "\(entry.name) will not be empty: it has the only copy of \(copies), which Muster does not move"
            findings.append(.init(.partial, text))
        }
        return findings
    }

    /// An empty preflight must not pass for a safe operation.
    private var blindSpots: [Preflight.Finding] {
        if isEarly {
            return [.unchecked("the moves", because: "this agent has only just started")]
        }
        let (nodes, disks) = operation.purpose
        let names = operation.isRemoval ? [] : nodes + disks.map(\.node)
        let published = Set(names.compactMap { cluster[$0]?.attributes?.troubles.unseen }).sorted()
        return (cluster.agent == nil ? cluster.look?.rules.unseen ?? [] : published).map {
            names.isEmpty
                ? .init(.unconsidered, "the plan does not consider \($0)") : .init(.notSeen, "Muster cannot see \($0)")
        }
    }

    /// What a rollback or a saved plan leaves out.
    private var unfinishedWork: [Preflight.Finding] {
        if operation == .rebalance, let count = cluster.coordinator.approvals.proposal?.changes.count,
            count >= cluster.coordinator.configuration.scale.largestPlan
        {
            return [.init(.partial, "a plan has at most \(count) moves, so run the command again afterwards")]
        }
        guard let plan = operation.plan else {
            let names = cluster.members.filter { $0.attributes?.facts.disks?.hasMoved == true }.map(\.name)
            guard operation.directives == [.rollback], !names.isEmpty else { return [] }
            return [.init(.partial, "the moves between the disks of \(NameList(names).text) are not rolled back")]
        }
        let deleted = plan.deleted.isEmpty ? [] : ["skipping \(plan.deleted.summary), whose topic was deleted"]
        return (deleted + (plan.omission.map { [$0] } ?? []) + plan.leftovers).map { .init(.partial, $0) }
    }

    // MARK: - Objections

    /// Why the operation cannot start, whatever its moves are. At most one.
    private var objection: [Preflight.Finding] {
        if cluster.agent == nil, let text = cluster.look?.heading.unsafeMoves {
            return [Preflight.Finding(refusing: ClusterWarning.brokerVersion(text).reason)]
        }
        if let reason = objectionToNodes { return [Preflight.Finding(refusing: reason)] }
        let reason = if let agent = cluster.agent { agent.objection } else { objectionToCommand }
        return reason.map { [Preflight.Finding(objection: $0)] } ?? []
    }

    private var objectionToNodes: Reason? {
        for disk in operation.drainedDisks + (operation.plan?.namedDisks ?? []) {
            guard let entry = cluster[disk.node] else { continue }
            guard !entry.isDown else {
                return ObjectionCode.nodeDown.reason("\(cluster.title(entry.name)) is down, so its disks are not known")
            }
            if cluster.agent == nil, let reason = disk.objection(among: entry.attributes?.facts.disks?.list.map(\.path))
            {
                return reason
            }
        }
        guard let (node, name) = operation.replacement, cluster.agent?.objection == nil else { return nil }
        guard name != node, let successor = cluster[name], !successor.isDown else {
            return DirectiveObjection(.successorNotAlive, "\(name) is not another running broker").reason
        }
        guard successor.isUnlistable else { return nil }
        return DirectiveObjection(.successorNotFree, "\(cluster.title(name)) is cordoned").reason
    }

    /// What an agent checks as it stores an operation, and what a command cannot wait for.
    private var objectionToCommand: Reason? {
        let (situation, registered) = (cluster.coordinator.situation, cluster.look?.rules.nodes ?? [])
        let named = emptied + (operation.drainedDisks + (operation.plan?.namedDisks ?? [])).map(\.node)
        // Before Kafka 4.0, a dead broker is not listed anywhere once a killed run has emptied it.
        if let unknown = named.first(where: { cluster[$0] == nil && !(registered.contains($0) && emptied.contains($0)) }
        ),
            !operation.isRemoval || !registered.isEmpty
        {
            let known = NameList(cluster.members.map(\.name)).text
            return ObjectionCode.unknownNode.reason("there is no broker \(unknown), only \(known)")
        }
        if operation.isRemoval, let alive = emptied.first(where: { cluster[$0]?.isPresent == true }) {
            return ObjectionCode.nodeAlive.reason("broker \(alive) is running: to empty it, drain it")
        }
        if let resize = operation.resize {
            let rows = resize.rows(in: cluster.state.partitions)
            guard resize.isValid, !rows.isEmpty else { return resize.objectionToItsWords }
            return resize.objection(
                toChanging: rows, among: cluster.members.count(where: \.isPresent), situation.roster)
        }
        return operation == .rebalance ? objectionToRebalance : operation.plan?.objection(in: cluster.look)
    }

    private var objectionToRebalance: Reason? {
        let damaged = cluster.members.first { entry in
            entry.hasFailedDisk && allPartitions.contains { $0[entry.id]?.missingSince != nil }
        }
        if let entry = damaged { return ObjectionCode.cannotPlan.reason(failedDisk(of: entry.name)) }
        if let text = absence(among: allPartitions) { return ObjectionCode.nodeDown.reason(text) }
        let planner = cluster.coordinator
        guard planner.approvals.proposal == nil else { return nil }
        let repair = planner.target.goals.first.map {
            "\($0.partition) needs a repair first: drain or remove the broker that has lost its replica"
        }
        let cordon = cluster.members.first { $0.isCordonedInBroker && planner.situation.isNamed($0.id) }.map {
            CordonedMembers.text(about: $0.name, keeping: "its partitions")
        }
        let unrest = planner.isCalm ? nil : "partitions are under-replicated, or a broker is slow: see 'muster inspect'"
        return (planner.unplaced.inputError ?? repair ?? cordon ?? unrest).map(ObjectionCode.cannotPlan.reason)
    }
}
