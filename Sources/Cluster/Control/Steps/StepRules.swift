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
        /// The target cannot be reached.
        case impossible
    }

    let change: GroupChange
    let pairing: Pairing
    /// The voters that lead only if no other can.
    var lastToLead: [MemberID] = []
    /// The members of the target whose brokers are gone, so that they can neither copy nor lead.
    var away: [MemberID] = []
    /// The members that get a replica by this change. NATS adds one at any step of it.
    var receivers: [MemberID] = []
    /// The member that was added last. Its broker may take a while to report the replica.
    var added: MemberID?
    /// Whether an earlier coordinator began the change.
    var isInherited: Bool = false
    /// Whether a change that Muster has begun is being taken back.
    var isTakenBack = false
    /// The new members whose copies are not complete.
    var copies: [MemberID] = []
    /// The new members that go again unless the target has them: see ``CopyRules``.
    var dropped: [MemberID] = []
    /// The members that go only for balance. There is no hurry to remove one of them while it catches up.
    var balanced: [MemberID] = []
    /// Whether the group has made no progress for a while.
    var isOverdue = false

    var partition: Diagnosis { pairing.partition }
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

    /// Whether a copy that is kept is running.
    var isCopying: Bool { copies.contains { !partition.isInSync($0) && !isDropped($0) } }

    /// What a step leads to: the first swap of several, because a broker cannot cancel one copy of a change that has two.
    func stage(of action: ReplicaStep.Action) -> GroupChange {
        if case .demote(let id) = action, !partition.upcomingVoters.isEmpty, !partition.upcomingVoters.contains(id) {
            return GroupChange(target: partition.upcomingVoters)
        }
        // A list with a new member would start its copy, and without a throttle.
        if case .transferLeader(let heir) = action, partition.voting == .none, partition.upcomingVoters.isEmpty,
            !joining.isEmpty, partition.bytes > MoveTime.smallCopy, !partition.hasUnlistableVoter
        {
            return GroupChange(target: group.voters, leader: heir)
        }
        guard !partition.hasLearners, joining.count > 1, group.voters.count == target.count,
            let swap = firstSwap(of: action), let leaver = swap.leaver
        else { return change }
        // Kafka before 4.3 ends a reassignment only when all members of its list are in sync.
        let keepsLaggard = leaving.contains { $0 != leaver && !partition.isInSync($0) }
        let isBrief = partition.bytes <= MoveTime.smallCopy && partition.isInSync(leaver)
        let needsAll = keepsLaggard || partition.hasUnlistableVoter
        if partition.voting == .none, needsAll || isBrief { return change }
        // Otherwise the group might elect the member that is replaced next.
        let heir = leaver == group.leader ? heir(among: target) : nil
        let leader = change.leader.flatMap { $0 == swap.joiner || group.voters.contains($0) ? $0 : nil }
        return GroupChange(target: group.voters.filter { $0 != leaver } + [swap.joiner], leader: leader ?? heir)
    }

    /// Why a change that waits copies nothing; nil if a replica is catching up.
    var obstacle: MoveWait? {
        if let id = awaitedJoiner { return .away(id) }
        guard partition.hasQuorum else { return .noQuorum }
        let awaited = (partition.upcomingVoters.isEmpty ? target : partition.upcomingVoters).compactMap {
            partition[$0]
        }
        guard !awaited.contains(where: { partition.isCatchingUp($0.id) }) else { return nil }
        return awaited.first { $0.condition != .inSync }.map { .unreached($0.id) }
    }

    // MARK: - The broker's own reassignment

    /// It stands while a copy that is kept is running, and an operator may have asked for it.
    private var brokersChange: Next? {
        guard !partition.upcomingVoters.isEmpty else { return nil }
        let unwanted = partition.upcomingVoters.filter { !target.contains($0) }
        let cancelled = unwanted.filter(isDropped)
        // Kafka takes another list with the same new members, and their copies go on. Only a loss changes an operator's.
        let mayRedirect: Bool = added != nil || isInherited || !unwanted.contains(where: partition.isInSync)
        if partition.voting == .none, joining.isEmpty, !unwanted.isEmpty, !unwanted.contains(where: copies.contains),
            cancelled.isEmpty, mayRedirect,
            let copy = (copies + receivers).first(where: partition.upcomingVoters.contains)
        {
            return .step(.addLearner(copy), .catchingUp)
        }
        if isCopying { return deadSource ?? .wait(.catchingUp) }
        let lost = unwanted.filter { partition[$0]?.isNodeLost == true }
        guard let member = (cancelled + lost).first(where: { $0 != group.leader }) else { return .wait(.catchingUp) }
        // To remove a member that the broker is adding cancels the reassignment, which deletes all its copies.
        if isTakenBack || partition.reportedLeavers.count <= cancelled.count {
            return .step(.demote(member), .removing)
        }
        // A list with another new member keeps the complete ones. Other brokers may still finish by themselves.
        if partition.voting == .none, !joining.isEmpty, !partition.isAnswering(member) { return nil }
        return isOverdue ? .step(.demote(member), .removing) : .wait(.catchingUp)
    }

    /// A dead member that the broker would remove after the copy goes now, so that the group survives the receiver's loss.
    private var deadSource: Next? {
        guard partition.voting == .atOnce else { return nil }
        let dead = partition.reportedLeavers.first { partition[$0]?.isNodeLost == true && !target.contains($0) }
        return dead.flatMap { $0 == group.leader ? nil : demotion(of: $0) }
    }

    private func isDropped(_ id: MemberID) -> Bool { dropped.contains(id) && !target.contains(id) }

    // MARK: - Replicas

    /// A learner is removed, promoted or waited for before anything else changes.
    private var learner: Next? {
        // A complete copy is kept as long as too few voters are in sync.
        let dropped = group.learners.first {
            !target.contains($0) && (canDecide(group.voters) || !partition.isInSync($0))
        }
        if let dropped { return .step(.removeLearner(dropped), .removing) }
        guard let id = target.first(where: group.learners.contains), let replica = partition[id] else { return nil }
        if replica.condition == .inSync { return promotion(of: id) }
        // Its broker does not know of the learner and will never copy, so it has to be added again.
        if replica.condition == .failed, id != added { return .step(.removeLearner(id), .removing) }
        return .wait(.catchingUp)
    }

    private func promotion(of learner: MemberID) -> Next {
        var demoted = pairing.leaver(for: learner, among: leaving)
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
        guard !change.isCreation, partition.voting != .none else { return nil }
        // A stalled replica is rebuilt in place only by a plan or on the way back, and only once.
        let failed = partition.voters.first { replica in
            let isPlanned: Bool = receivers.contains(replica.id) || isTakenBack
            return replica.condition == .failed && target.contains(replica.id)
                && (isPlanned && replica.id != added || partition.progress(of: replica.id) == nil)
        }
        return failed.map { demotion(of: $0.id) }
    }

    private var lostTarget: Next? {
        if change.isCreation, partition.voters.contains(where: { $0.presence == .gone }) { return .impossible }
        return awaitedJoiner == nil ? nil : .wait(.adding)
    }

    /// The next new member, if its broker is gone. Its copy is dropped unless it is back in a moment.
    private var awaitedJoiner: MemberID? { away.isEmpty ? nil : nextToJoin.flatMap { away.contains($0) ? $0 : nil } }

    /// A leaving member that is not in sync goes before the copy if the group would otherwise take no writes until that is
    /// complete. So does a copy that is given up.
    ///
    /// a and b are in sync, and d replaces the dead c. If d votes at once, the group needs three of four and has two, so c
    /// goes first. If d votes only after its copy, c stays, and counts again if it returns.
    private var earlyRemoval: Next? {
        let behind = leaving.filter { !partition.isInSync($0) }
        guard !partition.hasLearners, let late = behind.first(where: isDropped) ?? behind.first else { return nil }
        let isNeeded = !canDecide(group.voters + joining.prefix(1))
        // Once its replacement votes, it would only raise the majority during a further copy.
        let isReplaced = partition.nonVoters != nil && partition.standing.inSync >= target.count
        let isDue = isNeeded || isReplaced || isTakenBack || isDropped(late)
        // For mere balance, no replica is replaced while it catches up.
        let isWorking = balanced.contains(late) && partition.isCatchingUp(late) && !isReplaced
        let wouldAdd = partition.nonVoters?.isEmpty == true && !joining.isEmpty
        if isWorking, isDue || wouldAdd { return .wait(.catchingUp) }
        guard isDue else { return nil }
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
        if change.isCreation || isNew { return false }
        guard leaving.isEmpty, joining.isEmpty else {
            // Without votes, a move that has begun needs only its leader.
            if partition.voting == .none, added != nil { return true }
            // A repair waits for no old member: there may be no node left that could replace that one, too.
            return !leaving.contains(where: partition.isAnswering) && canDecide(group.voters + joining.prefix(1))
        }
        // Nothing is left to do.
        if partition.isLed, finalLeader == nil { return true }
        // Nor does a transfer of the leadership wait for a member that is gone.
        return partition.isLed && !partition.isAnswering(replica.id)
    }

    private var addition: Next? { nextToJoin.map { .step(.addLearner($0), .adding) } }

    private var removal: Next? {
        let last = receivers.last(where: group.voters.contains)
        guard let voter = pairing.leaver(for: last, among: leaving) else { return nil }
        return voter == group.leader ? transferBeforeRemoval ?? .wait(.transferring) : demotion(of: voter)
    }

    private func demotion(of voter: MemberID) -> Next {
        canDecide(group.voters.filter { $0 != voter }) ? .step(.demote(voter), .removing) : .wait(.removing)
    }

    private func canDecide(_ voters: [MemberID]) -> Bool { partition.standing(with: voters).canDecide }

    // MARK: - The order of several replicas

    private var nextToJoin: MemberID? {
        // Where members vote at once, a group that is short first gets its number back.
        let isShort = !partition.hasLearners && group.voters.count < target.count
        return pairing.firstSwap(joining: joining, leaving: isShort ? [] : leaving)?.joiner
    }

    private func firstSwap(of action: ReplicaStep.Action) -> Swap? {
        switch action {
        case .addLearner(let joiner): pairing.firstSwap(joining: [joiner], leaving: leaving)
        case .demote(let leaver) where !target.contains(leaver): pairing.firstSwap(joining: joining, leaving: [leaver])
        default: nil
        }
    }
}
