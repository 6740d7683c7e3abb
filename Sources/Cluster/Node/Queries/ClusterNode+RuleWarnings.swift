import Placement
import SWIM

/// What operators have to know of the brokers' rules, although the cluster may be healthy.
extension ClusterNode {
    /// The nodes whose brokers could slow copies down and are not asked to, while a plan copies anything.
    func paceWarnings(_ view: ClusterView) -> [Reason] {
        let names = NameList(view.members.filter { $0.attributes?.facts.throttles == false }.map(\.member.name))
        guard names.count > 0, view.plan?.moves.contains(where: { !$0.state.isOver && !$0.move.add.isEmpty }) == true
        else { return [] }
        return [
            Reason(
                rule: "copies-unthrottled",
                text:
                    "Muster cannot throttle replication from \(names.text), so it only spaces the copies out and can "
                    + "exceed placement.maximum_bytes_per_second: remove other tools' throttles from these "
                    + "brokers and all topics, or grant Muster permission to set its own")
        ]
    }

    /// - Complexity: O(members + the broker's nodes)
    func ruleWarnings(_ members: [MemberView], parts: [MemberID: PartitionPlaces.Part]) -> [Reason] {
        let present = members.filter { $0.member.state.isPresent }
        let counted = members.filter { $0.member.state.isPresent || parts[$0.member.id]?.replicas ?? 0 > 0 }
        var warnings = RackConflict.first(among: counted.map { ($0.member.name, $0.attributes) }).map { [$0] } ?? []
        let full = NameList(present.filter { $0.attributes?.facts.room == 0 }.map(\.member.name))
        if full.count > 0 {
            let text =
                "the disk of \(full.text) is \(RoomWatch.fullestPercent) % full or near the broker's own limit, so it "
                + "gets no new replicas: free up space or add a node"
            warnings.append(Reason(rule: "disk-full", text: text))
        }
        let scheduled = present.filter {
            $0.attributes?.stopping == .scheduled || $0.member.id == local && host.stopStage != nil
        }
        if !scheduled.isEmpty {
            let names = NameList(scheduled.map(\.member.name)).text
            let text =
                "a shutdown is scheduled on \(names), which holds up other stops: wait, or run 'shutdown -c' there"
            warnings.append(Reason(rule: "shutdown-scheduled", text: text))
        }
        return warnings + lingeringNodes(members, parts: parts)
    }

    /// A warning for each of the first few nodes that Muster has emptied and lost, and that the broker still counts.
    private func lingeringNodes(_ members: [MemberView], parts: [MemberID: PartitionPlaces.Part]) -> [Reason] {
        guard let polledBroker, polledBroker.isAnswering, let rules = polledBroker.look?.rules,
            !NodeMutant.forgetsInSilence.isActive
        else { return [] }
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
        return lingering.prefix(NameList.mostNames).map { node, id in
            let kept =
                replication.state.attributes(of: id).map { $0.facts.unmoved } ?? "any data that Muster does not move"
            let command = rules.command(toForget: node).map { "run: \($0)" } ?? "remove it from the broker's cluster"
            let agent = views[id].map { "agent \($0.member.name)" } ?? "agent"
            let part = kept.map { " and its replicas of \($0)" } ?? ""
            return Reason(
                rule: "node-still-counted",
                text:
                    "the broker's cluster still lists the node \(node), whose \(agent) is gone. If that node is to "
                    + "stay, start its agent. If you can do without that node\(part), stop it and \(command)")
        }
    }
}

extension BrokerRules {
    /// The shell command that removes a node from the broker's cluster; nil if the broker does not tell.
    fileprivate func command(toForget node: String) -> String? {
        (forgetEach.first { $0.node == node }?.command ?? forget)?.replacing("{node}", with: ShellWord.quoted(node))
    }
}
