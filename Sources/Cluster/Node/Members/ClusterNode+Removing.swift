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
        beginInput(at: now, effects)
        if let objection = objection(toRemoving: name, isForced: isForced) { return objection }
        let gone = members(removedAs: name, isForced: isForced)
        let counted = counted(among: gone)
        if !counted.isEmpty, !election.candidate.voters.isEmpty {
            orders.confirmLoss(of: counted, isInformed: replication.comparison.hasAgreed, at: now)
            keepDirectives(isOwn: true, at: now, into: &effects)
        }
        for id in gone where membership.member(id) != nil { membership.remove(id, at: now, into: &effects.network) }
        effects.markViewChanged()
        endInput(at: now, into: &effects)
        return nil
    }

    /// The members that the removal of a name forgets.
    func members(removedAs name: String, isForced: Bool) -> [MemberID] {
        let bearers = ClusterNode.members(named: name, in: membership)
        // Dead members are dropped from the list after some time, but groups may still name them.
        guard !bearers.isEmpty else { return observer.voterObservations.agentless.members(called: name) }
        return bearers.filter { isForced ? $0.id != local : !$0.state.isPresent }.map(\.id)
    }

    /// Those of some members that groups name.
    private func counted(among ids: [MemberID]) -> [MemberID] {
        let named = nodeStandings.namedMembers(in: replication.state.partitions)
        return ids.filter(named.contains)
    }

    /// Why no member of this name can be removed; nil if one can.
    func objection(toRemoving name: String, isForced: Bool) -> Reason? {
        let gone = members(removedAs: name, isForced: isForced)
        guard gone.isEmpty else { return counted(among: gone).isEmpty ? nil : refusalToAct ?? refusalToSave }
        guard let bearer = ClusterNode.members(named: name, in: membership).first(where: \.state.isPresent) else {
            return ObjectionCode.unknownNode.reason("no member is named '\(name)'")
        }
        guard bearer.id != local else {
            return ObjectionCode.nodeAlive.reason("\(name) is this node: use 'muster leave' to decommission it")
        }
        return bearer.state == .suspect
            ? ObjectionCode.nodeSuspect.reason(
                "\(name) is not responding, but has not been declared dead yet: try again in a few seconds")
            : ObjectionCode.nodeAlive.reason("\(name) is alive: run 'muster leave' there to decommission it")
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
