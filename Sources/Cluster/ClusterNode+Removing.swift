package import Placement
package import SWIM

extension ClusterNode {
    /// Makes all members forget the absent members with this name. Their replicas are placed elsewhere at once.
    ///
    /// - Parameter isForced: whether a present member is removed, too. If it is alive, it joins again by itself.
    /// - Returns: the reason if no member was removed.
    package mutating func remove(
        _ name: String, isForced: Bool, at now: Instant, into effects: inout ClusterEffects
    ) -> Reason? {
        if isRecorded { record(.remove(name: name, isForced: isForced), at: now) }
        defer { if isRecorded { record(effects) } }
        firstEvent = effects.network.events.count
        anchorDirectives(at: now)
        let bearers = ClusterNode.members(named: name, in: membership)
        let gone = bearers.filter { isForced ? $0.id != local : !$0.state.isPresent }
        // Dead members are dropped from the list after some time, but groups may still name them.
        let unlisted = bearers.isEmpty ? witness.voterObservations.agentless.members(called: name) : []
        guard !gone.isEmpty || !unlisted.isEmpty else { return objection(toRemoving: name, bearers) }
        let counted = counted(among: gone.map(\.id) + unlisted)
        if !counted.isEmpty, let refusalToAct { return refusalToAct }
        if !counted.isEmpty, !election.candidate.voters.isEmpty {
            orders.confirmLoss(of: counted, isInformed: replication.comparison.hasAgreed, at: now)
            keepDirectives(isOwn: true, at: now, into: &effects)
        }
        for member in gone { membership.remove(member.id, at: now, into: &effects.network) }
        effects.markViewChanged()
        settle(at: now, into: &effects)
        updateDeadline()
        return nil
    }

    /// Those of some members that groups name.
    private func counted(among ids: [MemberID]) -> [MemberID] {
        let named = nodeStandings.namedMembers(in: replication.state.partitions)
        return ids.filter(named.contains)
    }

    private func objection(toRemoving name: String, _ bearers: [Member]) -> Reason {
        guard let bearer = bearers.first(where: \.state.isPresent) else {
            return Reason(rule: "unknown-node", text: "no member is called '\(name)'")
        }
        guard bearer.id != local else {
            return Reason(rule: "node-alive", text: "\(name) is this node: 'muster leave' takes it out of the cluster")
        }
        return bearer.state == .suspect
            ? Reason(
                rule: "node-suspect",
                text: "\(name) does not answer, but is not dead yet: try again in a few seconds")
            : Reason(rule: "node-alive", text: "\(name) is alive: 'muster leave' there takes it out of the cluster")
    }

    /// Every member that has or had this name, except those that were removed before.
    private static func members(named name: String, in membership: borrowing Membership) -> [Member] {
        var members: [Member] = []
        for slot in 0..<membership.slotCount where !membership.isRemoved(at: slot) {
            if let member = membership.member(at: slot), member.name == name { members.append(member) }
        }
        return members
    }
}
