import Placement
import SWIM

/// What operators have to know of the brokers' rules, although the cluster may be healthy.
extension ClusterNode {
    /// The nodes whose brokers could slow copies down and are not asked to, while a plan copies anything.
    func paceWarnings(_ view: ClusterView) -> [Reason] {
        let names = NameList(view.members.filter { $0.attributes?.facts.throttles == false }.map(\.member.name))
        guard names.count > 0, view.plan?.moves.contains(where: { !$0.state.isOver && !$0.move.add.isEmpty }) == true
        else { return [] }
        return [ClusterWarning.copiesUnthrottled(from: names).reason]
    }

    /// - Complexity: O(members)
    func ruleWarnings(_ members: [MemberView], parts: [MemberID: PartitionPlaces.Part]) -> [Reason] {
        let present = members.filter { $0.member.state.isPresent }
        let counted = members.filter { $0.member.state.isPresent || parts[$0.member.id]?.replicas ?? 0 > 0 }
        var warnings = RackConflict.first(among: counted.map { ($0.member.name, $0.attributes) }).map { [$0] } ?? []
        let old = NameList(present.filter { $0.protocolVersion ?? .max < ProtocolVersion.oldest }.map(\.member.name))
        if old.count > 0 { warnings.append(ClusterWarning.olderRelease(old).reason) }
        let full = NameList(present.filter { $0.attributes?.facts.room == 0 }.map(\.member.name))
        if full.count > 0 {
            warnings.append(ClusterWarning.diskFull(full, percent: Int(RoomWatch.fullestPercent)).reason)
        }
        warnings += present.lazy.compactMap { view in
            view.attributes?.facts.disks?.problem.map { ClusterWarning.diskMovesFail(on: view.member.name, $0).reason }
        }.prefix(NameList.mostNames)
        func isScheduled(_ view: MemberView) -> Bool {
            view.attributes?.stopping == .scheduled || view.member.id == local && host.stopStage != nil
        }
        let scheduled = NameList(present.filter(isScheduled).map(\.member.name))
        if scheduled.count > 0 {
            // Other members publish an imminent shutdown like any stop.
            let stopping = NameList(
                present.filter { $0.attributes?.stopping == .agreed && !isScheduled($0) }.map(\.member.name))
            warnings.append(ClusterWarning.shutdownScheduled(on: scheduled, alsoStopping: stopping).reason)
        }
        return warnings
    }

    /// A warning and a remedy for each of the first few nodes that Muster has emptied and lost, and that the broker
    /// still counts.
    func lingeringNodes(
        _ members: [MemberView], parts: [MemberID: PartitionPlaces.Part]
    ) -> [(warning: Reason, removal: RecoveryStep)] {
        guard let polledBroker, polledBroker.isAnswering, let rules = polledBroker.look?.rules else { return [] }
        var views: [MemberID: MemberView] = [:]
        for view in members { views[view.member.id] = view }
        func isGone(_ id: MemberID) -> Bool {
            // A node that has just started has not heard of the others yet.
            guard let view = views[id] else { return views[local]?.stateAge ?? 0 >= configuration.reportPatience }
            return view.member.state == .left
                || view.member.state == .dead && view.stateAge >= configuration.recoverAfter
        }
        let lingering = rules.nodes.compactMap { node in
            polledBroker.names[node].flatMap { isGone($0) && parts[$0]?.replicas ?? 0 == 0 ? (node, $0) : nil }
        }
        let host = membership.localMember.name
        return lingering.prefix(NameList.mostNames).map { node, id in
            let kept =
                replication.state.attributes(of: id).map { $0.facts.unmoved } ?? "any data that Muster does not move"
            let (agent, command) = (views[id]?.member.name, rules.command(toForget: node))
            let warning = ClusterWarning.nodeStillCounted(node, agent: agent, keeping: kept, command: command).reason
            let removal = RecoveryStep(
                rule: warning.rule, lost: [agent ?? node], action: "remove it from the broker's cluster",
                risk: kept.map { "whatever it still holds of \($0) is lost" }, command: command, host: host)
            return (warning, removal)
        }
    }
}

extension BrokerRules {
    /// The shell command that removes a node from the broker's cluster; nil if the broker does not tell.
    fileprivate func command(toForget node: String) -> String? {
        (forgetEach.first { $0.node == node }?.command ?? forget)?.replacing("{node}", with: ShellWord.quoted(node))
    }
}
