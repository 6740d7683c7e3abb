import SWIM

extension ClusterNode {
    /// Stands for election, asks voters or renews the majority, if that is due.
    mutating func advanceElection(at now: Instant, into effects: inout ClusterEffects) {
        guard election.isVoter else { return }
        let outcome = election.advance(to: now, membership)
        follow(outcome, at: now, into: &effects)
        guard let request = outcome.request else { return }
        for id in outcome.asked {
            guard let member = membership.member(id) else { continue }
            effects.send(.promiseRequest, to: member, counting: &statistics) { request.write(to: &$0) }
        }
    }

    /// Answers a candidate that asks for a promise, or a coordinator that renews it.
    mutating func receive(
        _ request: PromiseRequest, from member: Member, at now: Instant, into effects: inout ClusterEffects
    ) {
        var outcome = Election.Outcome()
        let reply = election.receive(request, from: member.id, membership, at: now, &outcome)
        follow(outcome, at: now, into: &effects)
        guard let reply else { return }
        effects.send(.promiseReply, to: member, counting: &statistics) { reply.write(to: &$0) }
    }

    /// Acts on what an input has changed in the election.
    mutating func follow(_ outcome: Election.Outcome, at now: Instant, into effects: inout ClusterEffects) {
        statistics.implausibleEpochs &+= outcome.implausibleEpochs
        replication.raiseGroupEpochLimit(to: election.candidate.epochLimit)
        if outcome.isPromiseNew {
            statistics.promises &+= 1
            effects.persisted = persistedState(at: now)
            effects.markViewChanged()
        }
        if let epoch = outcome.endedTenure { endTenure(epoch: epoch, at: now, into: &effects) }
        if outcome.isElected { beginTenure(at: now, into: &effects) }
    }

    // MARK: - Tenure

    /// - Parameter epoch: the highest one that is known.
    private mutating func endTenure(epoch: UInt64, at now: Instant, into effects: inout ClusterEffects) {
        effects.markViewChanged()
        coordinator = nil
        publishEndOfTenure(epoch: epoch, at: now)
    }

    private mutating func beginTenure(at now: Instant, into effects: inout ClusterEffects) {
        guard let epoch = election.candidate.epoch else { return }
        var coordinator = Coordinator(epoch: epoch, configuration: configuration, at: now)
        coordinator.inherited = newestPlan()
        self.coordinator = coordinator
        effects.markViewChanged()
        publishPlan(at: now, force: true)
    }

    /// Publishes that this node does not coordinate any more, so that its pages are void.
    ///
    /// - Parameter keepsPlan: whether its last plan stays, because there is no newer one yet.
    mutating func publishEndOfTenure(epoch: UInt64, keepsPlan: Bool = true, at now: Instant) {
        var tenure = TenureAnnouncement(epoch: epoch, isActive: false)
        tenure.floor = replication.state.lastVersion
        tenure.generation = keepsPlan ? 0 : 1
        replication.publish([(StateKey(.tenure), .tenure(tenure), tenure.encoded())], at: now)
    }

    /// Drops the last plan of this node's former tenure, once a successor has published a plan that continues it.
    mutating func dropFormerPlan(at now: Instant) {
        guard case .moves(let former)? = replication.state.owner(local)?.pages(.moves).first?.payload,
            let (owner, tenure) = highestTenure(hasPlan: true), owner != local, tenure.epoch > former.epoch
        else { return }
        publishEndOfTenure(epoch: election.candidate.highestEpoch, keepsPlan: false, at: now)
    }

    /// Runs the coordinator, if that is due.
    mutating func advanceCoordinator(at now: Instant, into effects: inout ClusterEffects) {
        guard coordinator != nil, let deadline = coordinator?.deadline, deadline <= now else { return }
        // A node that has just started receives the last plan, perhaps its own, only after its tenure has begun.
        if coordinator!.target.generation == 0, coordinator!.pending.contains(.plan) {
            coordinator!.inherited.update(to: newestPlan())
        }
        let (voters, majority) = (election.electorate.compactMap { $0 }, election.candidate.majority)
        let isCurrent = everybodyReads(version: ClusterNode.evidenceVersion)
        let own = witness.memory.creators
        let others = replication.state.creators(rememberedBy: 1, of: voters)
        coordinator!.situation.creators = own + others.filter { !own.contains($0) }
        coordinator!.situation.requirements = foreign?.requirements ?? []
        coordinator!.claimWatch.note(brokers: foreign.map { $0.look?.rules.nodes ?? [] })
        coordinator!.rememberedCreators =
            isCurrent ? replication.state.creators(rememberedBy: majority, of: voters) : nil
        let hasChanged = coordinator!.tick(
            state: replication.state, membership: membership, directives: orders.directives,
            voterObservations: witness.voterObservations,
            flapHistory: witness.flapHistory, hasQuorum: election.candidate.hasQuorum(at: now), at: now)
        effects.report(coordinator!.takeEndedMoves())
        for item in coordinator!.takeFailures() {
            witness.noteFailure(of: item.member, item.failure, at: now)
            coordinator!.note(.observations, at: now)
        }
        var haveEnded = false
        for ending in coordinator!.takeEndings() where orders.end(ending.record, because: ending.reason, at: now) {
            haveEnded = true
        }
        let claims = coordinator!.claimWatch.take().filter { _ in orders.directives.hasRoom(for: 1) }
        orders.take(claims.map { .claim($0) }, isInformed: replication.comparison.hasAgreed, at: now)
        if haveEnded || !claims.isEmpty { keepDirectives(isOwn: true, at: now, into: &effects) }
        if hasChanged {
            effects.markViewChanged()
            witness.expect(creators: plannedCreators, at: now)
        }
        let proposal = isCurrent ? coordinator!.consent.proposal?.summary : nil
        if hasChanged || coordinator!.haveToldGoals != everybodyReads(version: ClusterNode.goalVersion)
            || coordinator!.toldProposal.summary != proposal
        {
            publishPlan(at: now, force: false)
        }
    }

    /// The first protocol version in which members read a step's goal.
    static let goalVersion = 4

    /// Publishes the pages of the plan and of the steps that changed.
    mutating func publishPlan(at now: Instant, force: Bool) {
        guard coordinator != nil else { return }
        let floor =
            force
            ? replication.state.lastVersion
            : replication.state.owner(local)?.tenure?.floor ?? replication.state.lastVersion
        let tellsGoals = everybodyReads(version: ClusterNode.goalVersion) && !Mutant.keepsGoalsToItself.isActive
        let tellsRefusals = everybodyReads(version: ClusterNode.evidenceVersion)
        var pages = coordinator!.takePages(
            force: force, tellsGoals: tellsGoals, tellsRefusals: tellsRefusals, floor: floor, at: now)
        if !force {
            let said = replication.state.entry(StateEntry.Reference(owner: local, key: StateKey(.tenure)))?.value
            pages.removeAll { $0.key.kind == .tenure && $0.value == said }
        }
        replication.publish(pages, at: now)
    }
}
