import SWIM

/// The next step that brings one partition to its target, for every kind of broker.
///
/// The step depends only on the partition's ``Diagnosis`` and its target. So it does not matter which coordinator began
/// a change, or how far it got. The first rule that applies decides.
struct StepRules {
    enum Next: Equatable {
        /// The group has its planned state.
        case done
        /// This step, and the state to show for the move.
        case step(ReplicaStep.Action, PlanView.MoveState)
        /// No new step: something else has to happen first.
        case wait(PlanView.MoveState)
        /// A node that should receive a replica is gone.
        case impossible
    }

    let change: GroupChange
    let partition: Diagnosis
    /// The voters that lead only if no other can.
    var lastToLead: [MemberID] = []
    /// The members of the target whose brokers are gone, so that they can neither copy nor lead.
    var away: [MemberID] = []
    var rack: (MemberID) -> [String] = { _ in [] }
    /// The members that get a replica by this change. NATS adds one at any step of it.
    var receivers: [MemberID] = []
    /// The member that was added last. Its broker may take a while to report the replica.
    var added: MemberID?
    /// Whether a change that Muster has begun is being taken back.
    var isTakenBack = false

    var group: GroupConfiguration { partition.group }
    var target: [MemberID] { change.target }
    var leaving: [MemberID] { group.voters.filter { !target.contains($0) } }
    var joining: [MemberID] { target.filter { !group.voters.contains($0) } }

    var next: Next {
        if let next = election ?? relief ?? brokersChange { return next }
        let next = learner ?? rebuild ?? lostTarget ?? earlyRemoval ?? catchUp ?? addition ?? removal ?? finalLeader
        guard let next else { return group.learners.allSatisfy(target.contains) ? .done : .wait(.removing) }
        if case .step(_, let state) = next, !partition.hasQuorum { return .wait(state) }
        return next
    }

    /// Why a change that waits copies nothing; nil if a replica is catching up.
    var obstacle: MoveWait? {
        guard partition.hasQuorum else { return .noQuorum }
        let awaited = (partition.upcomingVoters.isEmpty ? target : partition.upcomingVoters).compactMap {
            partition[$0]
        }
        guard !awaited.contains(where: { partition.isCatchingUp($0.id) }) else { return nil }
        return awaited.first { $0.condition != .inSync }.map { .unreached($0.id) }
    }

    // MARK: - The broker's own reassignment

    /// It stands, because an operator may have asked for it, unless it is stuck or is Muster's own.
    private var brokersChange: Next? {
        let upcoming = partition.upcomingVoters
        guard !upcoming.isEmpty else { return nil }
        // The target keeps a lost member if no node can replace it. To begin again would not help.
        if upcoming.sorted() == target.sorted(), !StepMutant.restartsItsOwnRepair.isActive { return .wait(.catchingUp) }
        let isStuck = partition.need != .followBroker(isStuck: false) && !StepMutant.waitsInVain.isActive
        // To remove a member that the broker is adding cancels the reassignment.
        if isTakenBack, isStuck || !isOnTheWay(to: upcoming),
            let undone = upcoming.first(where: { !target.contains($0) && $0 != group.leader })
        {
            return .step(.demote(undone), .removing)
        }
        return isStuck && !isRepairing(to: upcoming) ? nil : .wait(.catchingUp)
    }

    /// Whether a broker that replaces one member at a time is copying in place of a lost one. If that were cancelled for
    /// another lost member, the same copy would begin again.
    private func isRepairing(to upcoming: [MemberID]) -> Bool {
        if StepMutant.restartsRepairsForSecondLosses.isActive { return false }
        return partition.voting == .atOnce && !isTakenBack
            && leaving.contains { !upcoming.contains($0) && !partition.isAnswering($0) }
            && upcoming.contains { target.contains($0) && partition.isCatchingUp($0) }
    }

    /// Whether the broker's reassignment is a part of this change: it only removes members that are to go, and can end.
    private func isOnTheWay(to upcoming: [MemberID]) -> Bool {
        let removed = group.voters.filter { !upcoming.contains($0) }
        guard !removed.isEmpty, !removed.contains(where: target.contains) else { return false }
        return upcoming.allSatisfy { target.contains($0) || partition.isInSync($0) }
            && !StepMutant.cancelsItsWayBack.isActive
    }

    // MARK: - Replicas

    /// A learner is removed, promoted or waited for before anything else changes.
    private var learner: Next? {
        // A complete copy is kept as long as too few voters are in sync.
        let dropped = group.learners.first {
            !target.contains($0) && (canDecide(group.voters) || !partition.isInSync($0))
        }
        if let dropped { return .step(.removeLearner(dropped), .removing) }
        guard let id = target.first(where: group.learners.contains), let replica = partition[id] else { return nil }
        if replica.presence == .gone { return StepMutant.insistsOnTarget.isActive ? .wait(.catchingUp) : .impossible }
        if replica.condition == .inSync { return promotion(of: id) }
        if partition.isAnswering(id), StepMutant.promotesTooEarly.isActive { return promotion(of: id) }
        // Its broker does not know of the learner and will never copy, so it has to be added again.
        if replica.condition == .failed, id != added, !StepMutant.waitsForUnknowingLearners.isActive {
            return .step(.removeLearner(id), .removing)
        }
        return .wait(.catchingUp)
    }

    private func promotion(of learner: MemberID) -> Next {
        var demoted = nextToLeave(for: learner)
        if demoted != nil, demoted == group.leader {
            if let transfer = transferBeforeRemoval { return transfer }
            // No other member can lead: the new member gets its vote first.
            demoted = nil
        }
        guard canDecide(group.voters.filter { $0 != demoted } + [learner]) else { return .wait(.promoting) }
        return .step(.promote(learner, demoting: demoted), .promoting)
    }

    /// A voter that has lost its data is removed, and then added again. A broker without votes takes whole lists of
    /// replicas, so it cannot do that.
    private var rebuild: Next? {
        guard !change.isCreation, partition.voting != .none, !StepMutant.waitsForCrashedReplicas.isActive else {
            return nil
        }
        // If the new replica stalls too, so does the move, and the next plan looks for another node.
        let failed = partition.voters.first { replica in
            replica.condition == .failed && target.contains(replica.id)
                && (replica.id != added || partition.progress(of: replica.id) == nil)
        }
        guard let failed else { return nil }
        // NATS would replace it with the next new member, whatever its rack. So the planner has to see the loss first.
        let isUnplanned = !partition.hasLearners && !joining.isEmpty && !receivers.contains(failed.id)
        return isUnplanned && !StepMutant.rebuildsAmidMoves.isActive ? .impossible : demotion(of: failed.id)
    }

    private var lostTarget: Next? {
        if change.isCreation, partition.voters.contains(where: { $0.presence == .gone }) { return .impossible }
        return nextToJoin.map(away.contains) == true ? .impossible : nil
    }

    /// Where a new member votes before it has any data, a leaving member that is not in sync goes first if the group
    /// would otherwise take no writes until the copy is complete. So does a copy that is given up.
    private var earlyRemoval: Next? {
        guard !partition.hasLearners, let late = leaving.first(where: { !partition.isInSync($0) }) else { return nil }
        let isNeeded = !canDecide(group.voters + joining.prefix(1)) && !StepMutant.keepsLaggards.isActive
        guard isNeeded || isTakenBack else { return nil }
        let next = late == group.leader ? .wait(.removing) : demotion(of: late)
        return isNeeded || next != .wait(.removing) ? next : nil
    }

    /// Where members vote at once, a change goes on only while all members that stay are in sync.
    private var catchUp: Next? {
        guard !partition.hasLearners || change.isCreation else { return nil }
        let behind = partition.voters.filter { $0.condition != .inSync && target.contains($0.id) }
        guard !behind.allSatisfy(mayStayBehind) else { return nil }
        return .wait(change.isCreation ? .creating : .catchingUp)
    }

    private func mayStayBehind(_ replica: Diagnosis.Replica) -> Bool {
        let isNew = receivers.contains(replica.id) || replica.id == added
        if change.isCreation || (isNew && !StepMutant.countsUnreachedAsCopied.isActive) { return false }
        guard leaving.isEmpty, joining.isEmpty else {
            // A repair waits for no old member: there may be no node left that could replace that one, too.
            return !leaving.contains(where: partition.isAnswering) && canDecide(group.voters + joining.prefix(1))
                && !PlanningMutant.repairsAllOrNothing.isActive
        }
        if holdsUpRepair { return true }
        // Nothing is left to do.
        if partition.isLed, finalLeader == nil, !StepMutant.finishedMovesWait.isActive { return true }
        // Nor does a transfer of the leadership wait for a member that is gone.
        return partition.isLed && !partition.isAnswering(replica.id) && !StepMutant.leadersWaitForTheGone.isActive
    }

    /// Whether another replica has been lost during this change, and its repair begins when the change ends.
    var holdsUpRepair: Bool {
        !receivers.isEmpty && partition.need == .repair && !StepMutant.movesHoldUpRepairs.isActive
    }

    private var addition: Next? { nextToJoin.map { .step(.addLearner($0), .adding) } }

    private var removal: Next? {
        guard let voter = nextToLeave() else { return nil }
        return voter == group.leader ? transferBeforeRemoval ?? .wait(.transferring) : demotion(of: voter)
    }

    private func demotion(of voter: MemberID) -> Next {
        canDecide(group.voters.filter { $0 != voter }) ? .step(.demote(voter), .removing) : .wait(.removing)
    }

    private func canDecide(_ voters: [MemberID]) -> Bool { partition.standing(with: voters).canDecide }

    // MARK: - The order of several replicas

    /// The member that shares the fewest failure domains with the members beside it. Among equals, a member that
    /// replaces an absent voter comes first.
    private var nextToJoin: MemberID? {
        let joining = joining
        guard joining.count > 1 else { return joining.first }
        // Where members vote at once, a group that is short first gets its number back.
        let isShort = !partition.hasLearners && group.voters.count < target.count
        return joining.min(byRank: { id in
            let replaced = isShort ? nil : nextToLeave(for: id)
            return [closeness(of: id, to: group.voters.filter { $0 != replaced }), replaced.map(worth) ?? 0]
        })
    }

    /// First a voter that is gone, then one that shares its failure domain with another member, and the leader last. So
    /// the replicas stay apart at every moment of a change.
    ///
    /// A new member replaces a voter in its own failure domain before a dead one, which the next new member replaces.
    /// But the dead one comes first if the group would lose its quorum otherwise.
    private func nextToLeave(for joiner: MemberID? = nil) -> MemberID? {
        let leaving = leaving
        guard leaving.count > 1 else { return leaving.first }
        let members = group.voters + (joiner.map { [$0] } ?? [])
        return leaving.min(byRank: { id in
            let rest = members.filter { $0 != id }
            let isNeeded = joiner != nil && partition.hasQuorum && !canDecide(rest)
            return [
                isNeeded ? 1 : 0, joiner.map { closeness(of: $0, to: rest) } ?? 0, worth(of: id),
                -closeness(of: id, to: members), id == group.leader ? 1 : 0,
            ]
        })
    }

    /// How much is left of a replica: lost ones sort first.
    private func worth(of id: MemberID) -> Int {
        guard let replica = partition[id], replica.presence != .gone else { return 0 }
        return replica.condition == .failed ? 1 : replica.condition == .unreached ? 2 : 3
    }

    /// How many failure domains, from the outermost inwards, a member shares with the nearest of some others.
    private func closeness(of id: MemberID, to others: [MemberID]) -> Int {
        guard !StepMutant.crowdsAmidChanges.isActive else { return 0 }
        return others.filter { $0 != id }.map { rack(id).sharedDomains(with: rack($0)) }.max() ?? 0
    }
}

extension [MemberID] {
    /// The first of the members with the lowest rank.
    fileprivate func min(byRank rank: (MemberID) -> [Int]) -> MemberID? {
        map { (id: $0, rank: rank($0)) }.min { $0.rank.lexicographicallyPrecedes($1.rank) }?.id
    }
}
