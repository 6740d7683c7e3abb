import Placement
public import SWIM

extension ClusterNode {
    /// A copy of everything that this node can be asked about. It costs O(members + replicas), so take it when
    /// `viewChanged`, not per packet.
    public func view(at now: Instant) -> ClusterView { view(at: now, after: nil) }

    /// The same as ``view(at:)``, with less work if an earlier view of this node is given.
    package func view(at now: Instant, after earlier: ClusterView?) -> ClusterView {
        let former = earlier.map { PartitionViews($0.partitions, $0.places) } ?? PartitionViews()
        return view(at: now, showing: partitionSurvey.views(after: former))
    }

    /// The same with views of the partitions that were made before.
    ///
    /// - Complexity: O(members + moves), and a glance at each partition while a node is emptied.
    package func view(at now: Instant, showing partitions: PartitionViews) -> ClusterView {
        var view = ClusterView()
        let roster = roster
        view.stateDigest = replication.state.digest
        (view.partitions, view.places) = (partitions.views, partitions.places)
        view.members = memberViews(view.places.parts, at: now)
        showStrangers(in: &view)
        let unshown = unshownReports(in: partitions)
        view.catchingUpFor = unshown.isEmpty ? catchingUpFor(at: now) : patience(at: now)
        view.comparingFor = comparingFor(at: now)
        let unplaced = view.members.filter { $0.attributes == nil }.map { PlacementRule.Selector.node($0.member.name) }
        let aliases = RackAliases(of: view.members.lazy.map(\.attributes))
        view.constraints = configuration.topics.flatMap { $0.rules(unplaced: unplaced, aliases: aliases) }
        view.topics = topicViews(at: now)
        view.quotas = polledBroker?.quotas
        view.isResumable = isResumable
        view.agentlessBrokers = observer.voterObservations.agentless.named
        view.runningBrokers = observer.voterObservations.agentless.seen
        view.connectedBrokers = connectedBrokers(in: view)
        view.plan = planView(roster: roster)
        dropOutdatedRefusals(in: &view)
        view.creating = view.partitionsBeingCreated
        let (members, parts) = (view.members, view.places.parts)
        view.plan?.estimate(among: members, parts, voting: replication.state.partitions.voting, configuration)
        (view.act, view.proposal, view.approval) = (act, proposal, approvalView(at: now))
        (view.coordination, view.voters) = (coordinationView(at: now), configuration.voters)
        if !election.settings.entries.isEmpty { view.warnings = settingsWarnings(view.members) }
        let lingering = lingeringNodes(members, parts: parts)
        view.warnings += ruleWarnings(members, parts: parts) + lingering.map(\.warning) + paceWarnings(view)
        let recovery = polledBroker?.isAnswering == true ? polledBroker?.recovery ?? [] : []
        // Removing a node may delete what a recovery would save.
        let needed = recovery.flatMap(\.lost)
        view.recovery = recovery + lingering.map(\.removal).filter { !$0.lost.contains(where: needed.contains) }
        view.volatileGroups = polledBroker?.volatileGroups ?? []
        view.unsafeMoves = unsafeMoves
        let versionWarning = view.unsafeMoves.map { ClusterWarning.brokerVersion($0).reason }
        view.warnings += [versionWarning, VoterStanding(view).warning, rivalryWarning].compactMap(\.self)
        view.warnings += saveWarnings(members)
        (view.nextVoters, view.resizes) = (nextVoters, resizeViews(view.partitions, at: now))
        view.areVotersChanged = election.list.isWritten
        view.roll = rollView(plan: view.plan, at: now)
        view.directives = directiveViews(partitions: view.partitions, lacking: unshown, at: now)
        if coordinator == nil {
            view.coordination.holds =
                election.holds(of: view.coordination.coordinator, in: replication.state, membership, at: now)
                ?? observedHolds(in: view, at: now)
        }
        let awaitsNodes = view.coordination.holds.contains {
            [.massFailure, .unconfirmedDeath, .recoverDelay].contains($0.code)
        }
        if polledBroker != nil, awaitsNodes || view.plan?.refused.contains(where: { $0.code == .dataLoss }) == true {
            view.unacceptedLoss = unacceptedLoss
        }
        // Only the coordinator knows when there is nothing left to undo.
        if view.coordination.holds.contains(where: { $0.code == .rolledBack }) {
            for index in view.directives.indices
            where view.directives[index].directive == .rollback && view.directives[index].state == .active {
                view.directives[index].state = .done
            }
        }
        return view
    }

    private func connectedBrokers(in view: ClusterView) -> [MemberID] {
        let missed = view.members.map(\.member.id).filter { view.places.parts[$0]?.unreachedReplicas ?? 0 > 0 }
        guard !missed.isEmpty else { return [] }
        let evidence = nodeStandings
        return missed.filter { replication.state.partitions.contacts.missesOnlyStoppedReplicas(of: $0, by: evidence) }
    }

    /// A plan may refuse groups that are whole again, deleted, or still being created. The next one waits until all has settled.
    private func dropOutdatedRefusals(in view: inout ClusterView) {
        guard let refused = view.plan?.refused else { return }
        let current = refused.filter { refusal in
            guard refusal.code == .groupWithoutMajority else { return true }
            guard let standing = view.partition(refusal.partition)?.standing else { return false }
            return standing.phase == .established && (!standing.takesWrites || standing.isUnderReplicated)
        }
        view.plan?.refused = current
    }

    /// Every current step that concerns the local broker, in the order of the partitions. A step that the broker has
    /// done stays until the coordinator knows it. O(steps).
    public var desiredSteps: [ReplicaStep] { inbox.steps }

    private func settingsWarnings(_ members: [MemberView]) -> [Reason] {
        election.settings.warnings { id in
            members.first { $0.member.id == id && $0.member.state.isPresent }?.member.name
        }
    }

    /// The members with the names that the planner uses for them.
    var roster: Roster { ClusterNode.roster(of: membership) }

    private static func roster(of membership: borrowing Membership) -> Roster {
        var entries: [Roster.Entry] = []
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot) else { continue }
            entries.append(
                Roster.Entry(
                    id: member.id, name: member.name, state: member.state, since: membership.stateSince(at: slot),
                    attributes: nil, hasReported: false))
        }
        return Roster(entries)
    }

    private func memberViews(_ parts: [MemberID: PartitionPlaces.Part], at now: Instant) -> [MemberView] {
        let local = local
        var members =
            ClusterNode.memberViews(membership, replication.state, observer.voterObservations, parts, at: now)
            + ClusterNode.unheardMembers(
                observer.memory.strangers, membership, observer.voterObservations, parts, at: now)
        // Never iterated.
        let awaited = Set(replication.absentMembers.awaited(in: replication.state))
        let findings = Dictionary(brokerFindings) { first, _ in first }
        for index in members.indices {
            if let finding = findings[members[index].member.id] { members[index].brokerFinding = finding }
            members[index].isWrittenOff =
                members[index].brokerState == .noBroker && members[index].member.state == .dead
                && members[index].stateAge >= configuration.recoverAfter
            members[index].areAttributesAwaited = awaited.contains(members[index].member.id)
            let (scheduling, remaining) = scheduling(of: members[index].member.name, at: now)
            members[index].isBrokerCordoned = hasBrokerCordon(members[index].member.id)
            members[index].scheduling = scheduling
            members[index].schedulingRemaining = remaining
            if !scheduling.isLeaving { members[index].replicasToMove = 0 }
            // While a member runs 0.8.0, not all of this is published, and `muster leave` needs it.
            if members[index].member.id == local {
                members[index].attributes?.facts.unmoved = polledBroker?.unmoved?.text
                members[index].attributes?.facts.onlyCopies = polledBroker?.unmoved?.onlyCopies
            }
        }
        members.sort { first, second in
            let (isFirst, isSecond) = (first.member.id == local, second.member.id == local)
            guard isFirst == isSecond else { return isFirst }
            let (a, b) = (first.member, second.member)
            return a.name != b.name ? a.name.utf8.lexicographicallyPrecedes(b.name.utf8) : a.id < b.id
        }
        return members
    }

    /// The members with what they hold and lead. `replicasToMove` is how many replicas groups have on a member.
    private static func memberViews(
        _ membership: borrowing Membership, _ state: ReplicatedState, _ voterObservations: VoterObservations,
        _ parts: [MemberID: PartitionPlaces.Part], at now: Instant
    ) -> [MemberView] {
        var members: [MemberView] = []
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot) else { continue }
            let part = parts[member.id] ?? PartitionPlaces.Part()
            // A removed member is listed for as long as a group names it.
            guard !membership.isRemoved(at: slot) || part.replicas > 0 else { continue }
            // The last report of a member that is gone still lists the replicas that have been replaced since.
            let reported: Int = state.partitions.held[member.id] ?? 0
            var view = MemberView(
                member: member, stateAge: now - membership.stateSince(at: slot) + membership.priorAge(at: slot),
                attributes: state.attributes(of: member.id) ?? voterObservations.attributes(of: member.id),
                replicas: member.state.isPresent ? reported : min(reported, part.replicas), leaders: part.leaders)
            view.protocolVersion = state.attributes(of: member.id).map {
                $0.protocolVersion ?? NodeAttributes.firstProtocolVersion
            }
            view.replicasToMove = part.replicas + (state.attributes(of: member.id)?.troubles.unreported ?? 0)
            view.hasReported = state.inventory(of: member.id) != nil
            view.isReportFormer = state.isReportFormer(of: member) && view.attributes?.willReport != false
            view.isBrokerAbsent = member.state.isPresent && state.isBrokerAbsent(member.id)
            view.areAttributesCurrent = state.hasCurrentAttributes(of: member)
            view.isGoneForGood =
                member.state == .left
                && (membership.isRemoved(at: slot) || view.areAttributesCurrent && view.attributes?.stopping == .gone)
            members.append(view)
        }
        return members
    }

    /// Members that groups name and that this node has not heard of since its start, as after a power cut. A voter
    /// remembers their names.
    private static func unheardMembers(
        _ strangers: [VoterMemory.Stranger], _ membership: borrowing Membership, _ voterObservations: VoterObservations,
        _ parts: [MemberID: PartitionPlaces.Part], at now: Instant
    ) -> [MemberView] {
        var members: [MemberView] = []
        for stranger in strangers {
            guard membership.member(stranger.id) == nil, let part = parts[stranger.id], part.replicas > 0,
                let name = voterObservations.name(of: stranger.id)
            else { continue }
            let member = Member(
                id: stranger.id, name: name, endpoint: Endpoint(ipv4: 0, port: 0),
                incarnation: Incarnation(bootEpoch: 0), state: .dead)
            var view = MemberView(
                member: member, stateAge: now - min(now, stranger.since),
                attributes: voterObservations.attributes(of: stranger.id), replicas: 0, leaders: part.leaders)
            view.replicasToMove = part.replicas
            members.append(view)
        }
        return members
    }

    /// For how much longer, at most, this node may not know what others hold, because it has just joined. The limit is
    /// ``ClusterConfiguration/reportPatience``, because some brokers never report, and updates may never end.
    func catchingUpFor(at now: Instant) -> Nanoseconds {
        guard membership.presentCount > 1, !replication.comparison.hasAgreed, patience(at: now) > 0 else { return 0 }
        return lacksReports ? patience(at: now) : 0
    }

    /// Whether a present member may have replicas of which this node has not heard.
    var lacksReports: Bool {
        (0..<membership.slotCount).contains { slot in
            guard let member = membership.member(at: slot), member.state.isPresent else { return false }
            return replication.state.attributes(of: member.id)?.willReport ?? true
                && !replication.state.hasFullReport(of: member.id)
        }
    }

    /// What is left of ``ClusterConfiguration/reportPatience`` since this node has joined.
    func patience(at now: Instant) -> Nanoseconds {
        guard let own = membership.slot(of: local) else { return 0 }
        return configuration.reportPatience - min(configuration.reportPatience, now - membership.stateSince(at: own))
    }

    /// The members whose reports have become complete since some views were made.
    private func unshownReports(in partitions: PartitionViews) -> [MemberID] {
        let evidence = nodeStandings
        return membership.members.map(\.id).filter {
            evidence.standing(of: $0).hasReportedAll && !partitions.showsReport(of: $0)
        }
    }

    // MARK: - The plan

    /// The plan of the highest epoch, as far as its pages have arrived.
    private func planView(roster: Roster) -> PlanView? {
        let (state, highest) = (replication.state, highestTenure(hasPlan: true))
        guard let (id, tenure) = highest, let owner = state.owner(id) else { return inheritedPlanView(roster: roster) }
        let planned = ClusterNode.moves(of: tenure, owner: owner)
        let order = planned.indices.sorted { first, second in
            let (one, other) = (planned[first].ordinal, planned[second].ordinal)
            return one != other ? one < other : planned[first].partition < planned[second].partition
        }
        // The moves of a long plan do not say that they wait for their turn.
        let turn = order.last.flatMap {
            planned[$0].ordinal >= configuration.scale.longPlan ? MoveWait.behind.reason(roster) : nil
        }
        var steps: [PartitionID: ReplicaStep] = [:]
        for entry in owner.pages(.steps).prefix(tenure.stepPages) {
            guard case .steps(let page) = entry.payload else { continue }
            for step in page where step.epoch == tenure.epoch { steps[step.partition] = step }
        }
        var refused: [Refusal] = []
        for entry in owner.pages(.refusals).prefix(tenure.refusalPages) {
            guard case .refusals(let page) = entry.payload, page.epoch == tenure.epoch,
                page.generation == tenure.generation
            else { continue }
            refused += page.elements
        }
        let moves = order.map { index in
            let isWaiting = planned[index].state == .waiting
            // Among thousands, only the moves that run are worth a look at their replicas.
            let isSkimmed = turn != nil && (isWaiting || planned[index].state == .done)
            var view =
                isSkimmed
                ? planned[index].outline
                : moveView(planned[index], step: steps[planned[index].partition], roster: roster)
            if isWaiting, view.wait == nil { view.wait = turn }
            return view
        }
        return PlanView(
            epoch: tenure.epoch, generation: tenure.generation, moves: moves, refused: refused,
            lowerBound: tenure.lowerBound)
    }

    /// The plan of an earlier coordinator, if the present one has not published a plan yet.
    private func inheritedPlanView(roster: Roster) -> PlanView? {
        let plan = newestPlan()
        guard !plan.moves.isEmpty else { return nil }
        return PlanView(
            epoch: plan.epoch, generation: plan.generation,
            moves: plan.moves.map { moveView($0, step: nil, roster: roster) }, refused: [], lowerBound: 0)
    }

    /// The newest plan of any coordinator, present or former.
    func newestPlan() -> InheritedPlan {
        let (state, epochLimit) = (replication.state, election.candidate.epochLimit)
        var newest: (epoch: UInt64, generation: UInt64) = (0, 0)
        var moves: [PlannedMove] = []
        for id in state.tenured where mayCoordinate(id) {
            guard let owner = state.owner(id) else { continue }
            for entry in owner.pages(.moves) {
                guard case .moves(let page) = entry.payload, page.epoch <= epochLimit,
                    (page.epoch, page.generation) >= newest
                else { continue }
                if (page.epoch, page.generation) > newest { moves = [] }
                newest = (page.epoch, page.generation)
                moves += page.elements
            }
        }
        return InheritedPlan(moves, epoch: newest.epoch, generation: newest.generation)
    }

    /// The moves of the plan that is shown, as far as they have arrived; nil if there is no plan.
    var publishedMoves: [PlannedMove]? {
        let (state, highest) = (replication.state, highestTenure(hasPlan: true))
        guard let (id, tenure) = highest, let owner = state.owner(id) else {
            let inherited = newestPlan().moves
            return inherited.isEmpty ? nil : inherited
        }
        return ClusterNode.moves(of: tenure, owner: owner)
    }

    /// Whether a part of the plan that is shown has not arrived yet.
    var isPlanPartial: Bool {
        let (state, highest) = (replication.state, highestTenure(hasPlan: true))
        guard let (id, tenure) = highest, let owner = state.owner(id) else {
            // The pages of a plan may arrive before the tenure that announces them.
            return highestTenure().map { $0.tenure.epoch == newestPlan().epoch } ?? false
        }
        return ClusterNode.movePages(of: tenure, owner: owner).count < tenure.movePages
    }

    private static func moves(of tenure: TenureAnnouncement, owner: ReplicatedState.Owner) -> [PlannedMove] {
        movePages(of: tenure, owner: owner).flatMap { $0 }
    }

    private static func movePages(of tenure: TenureAnnouncement, owner: ReplicatedState.Owner) -> [[PlannedMove]] {
        owner.pages(.moves).prefix(tenure.movePages).compactMap { entry in
            guard case .moves(let page) = entry.payload, page.epoch == tenure.epoch,
                page.generation == tenure.generation
            else { return nil }
            return page.elements
        }
    }

    private func moveView(_ planned: PlannedMove, step: ReplicaStep?, roster: Roster) -> PlanView.MoveView {
        var done: UInt64 = 0
        var total: UInt64 = 0
        let row = replication.state.partitions.row(of: planned.partition)
        for name in planned.move.add {
            let report = roster.id(named: name).flatMap { row?.holder($0)?.report }
            // The size of a new partition is known once a broker has reported it.
            let size = max(planned.move.bytes, row?.bytes ?? 0)
            total = total.addingSaturating(size)
            done = done.addingSaturating(
                planned.state == .done || report?.isCaughtUp ?? false ? size : min(report?.bytes ?? 0, size))
        }
        var view = PlanView.MoveView(move: planned.move, state: planned.state, bytesDone: done, bytesTotal: total)
        // The rate is an average of the last seconds, so it is above 0 for a while after the copy.
        view.bytesPerSecond = done < total && planned.idle == 0 && !planned.state.isOver ? planned.bytesPerSecond : 0
        view.timeWithoutProgress = UInt64(max(0, planned.idle)) * 1_000_000_000
        view.wait = planned.wait
        view.step = planned.state.isOver ? nil : step
        return view
    }

    func coordinationView(at now: Instant) -> CoordinationView {
        let (candidate, coordinator, electorate) = (election.candidate, coordinator, election.ownElectorate)
        let (local, known, highest) = (local, election.knownCoordinator, highestTenure())
        var view = CoordinationView()
        view.promisedEpoch = election.promise.promisedEpoch
        view.isHandingOver = listKeeper.handsOverUntil.map { now < $0 } ?? false
        view.quorumLost = election.quorumLost(isCoordinator: self.coordinator != nil, membership, at: now)
        if let coordinator {
            view.coordinator = local
            view.epoch = coordinator.epoch
            view.isLocal = true
            view.holds = coordinator.holds.map { $0.view(at: now) }
            if !candidate.hasQuorum(at: now) {
                view.silence = candidate.majorityAt.map { now - $0 }
                view.coordinator = nil
                view.lastCoordinator = local
            }
            return view
        }
        if let (owner, tenure) = highest, owner != local {
            view.coordinator = owner
            view.epoch = tenure.epoch
        }
        if let known, known.epoch > view.epoch, known.id != local {
            view.coordinator = known.id
            view.epoch = known.epoch
        }
        guard !candidate.voters.isEmpty else { return view }
        let present = electorate.count { $0 != nil }
        let isThere = view.coordinator.map { isPresent($0) } ?? false
        // The coordinator keeps asking the voters, so a voter notices its silence. Another node only knows which
        // members are present.
        let isSilent = candidate.own != nil && candidate.isUncoordinated(at: now)
        guard present < candidate.majority || !isThere || isSilent else { return view }
        view.lastCoordinator = view.coordinator
        view.coordinator = nil
        view.silence = candidate.own != nil ? candidate.silence(at: now) : nil
        return view
    }
}

extension PlannedMove {
    /// The view of a move that waits or is done, by the sizes in the plan.
    fileprivate var outline: PlanView.MoveView {
        let total = move.add.reduce(0 as UInt64) { sum, _ in sum.addingSaturating(move.bytes) }
        var view = PlanView.MoveView(move: move, state: state, bytesDone: state == .done ? total : 0, bytesTotal: total)
        view.wait = wait
        return view
    }
}
