import SWIM

/// Brokers without learners: a new member counts for the majority before it has any data.
extension GroupChange {
    /// The next step in a group whose members vote as soon as they are added.
    ///
    /// A member that is gone or behind is dropped first if the group would otherwise need the new member for its
    /// majority: it could not take writes until that one has copied everything. Other members are dropped last, once
    /// all that stay hold everything. Such groups elect by themselves.
    ///
    /// - Parameter joiners: the members that get a replica by this change. NATS adds one at any step of it.
    func nextVotingAtOnce(
        _ group: GroupConfiguration, _ health: GroupHealth, joiners: [MemberID]
    ) -> Next {
        // To drop a member that the broker is adding stops the broker's change.
        if health.isTakenBack, !isOnTheWay(group, health),
            let undone = health.upcomingVoters.first(where: { !target.contains($0) && $0 != group.leader })
        {
            return .step(.demote(undone), .removing)
        }
        // The broker is changing the group by itself, perhaps on an operator's request.
        guard health.upcomingVoters.isEmpty || health.isUpcomingLost else { return .wait(.catchingUp) }
        guard health.isMajorityReporting(group.voters) else { return .wait(.transferring) }
        let extra = group.voters.filter { !target.contains($0) }
        // If only the lead moves, the group does not wait for a member that is gone.
        let isAboutLead =
            extra.isEmpty && target.count == group.voters.count && group.leader.map { !health.isAway($0) } ?? false
            && !Mutant.leadersWaitForTheGone.isActive
        // Nor does a repair: there may be no node left that could replace that member, too.
        let isRepair = isRepair(of: group, health)
        let isWhole = group.voters.allSatisfy { id in
            guard target.contains(id), health[id] != .caughtUp else { return true }
            return (isAboutLead || isRepair) && !joiners.contains(id) && health.isAway(id)
        }
        if let added = self.joiner(to: group, health) {
            guard !health.isAway(added) else { return .impossible }
            if !Mutant.keepsLaggards.isActive, !health.isOperable(group.voters + [added]),
                let late = extra.first(where: { health[$0] != .caughtUp })
            {
                return health.isOperable(group.voters.filter { $0 != late })
                    ? .step(.demote(late), .removing) : .wait(.removing)
            }
            return isWhole ? .step(.addLearner(added), .adding) : .wait(.catchingUp)
        }
        // An unfinished copy that is given up does not wait for members that are away.
        if health.isTakenBack, let late = extra.first(where: { $0 != group.leader && health[$0] != .caughtUp }),
            health.isOperable(group.voters.filter { $0 != late })
        {
            return .step(.demote(late), .removing)
        }
        guard isWhole else { return .wait(.catchingUp) }
        if let dropped = extra.first(where: { $0 != group.leader }) { return .step(.demote(dropped), .removing) }
        let heir = leader.flatMap { group.voters.contains($0) ? $0 : nil } ?? target.first { $0 != group.leader }
        guard let heir, !health.isAway(heir), !health.leads(heir, group),
            !extra.isEmpty || wantedLeader(group, health) != nil
        else {
            return .done
        }
        return .step(.transferLeader(to: heir), .transferring)
    }

    /// Whether the change removes only lost replicas, and the group keeps its quorum while the next new one catches up.
    private func isRepair(of group: GroupConfiguration, _ health: GroupHealth) -> Bool {
        let leaving = group.voters.filter { !target.contains($0) }
        let joining = target.filter { !group.voters.contains($0) }
        guard !leaving.isEmpty || !joining.isEmpty, !Mutant.repairsAllOrNothing.isActive else { return false }
        return leaving.allSatisfy { health.isAway($0) || health[$0] == .unreported }
            && health.isOperable(group.voters + joining.prefix(1))
    }

    /// Whether the broker's change is a part of this one: it only removes members that are to go, and can end.
    private func isOnTheWay(_ group: GroupConfiguration, _ health: GroupHealth) -> Bool {
        let leaving = group.voters.filter { !health.upcomingVoters.contains($0) }
        return !leaving.isEmpty && !leaving.contains(where: target.contains) && !health.isUpcomingLost
            && health.upcomingVoters.allSatisfy { target.contains($0) || health[$0] == .caughtUp }
            && !Mutant.cancelsItsWayBack.isActive
    }
}
