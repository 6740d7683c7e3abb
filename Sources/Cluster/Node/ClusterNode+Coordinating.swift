package import SWIM

/// Runs this node's coordinator, and publishes what it decides.
extension ClusterNode {
    /// Begins a tick, if that is due. On a small cluster it ends at once.
    mutating func advanceCoordinator(at now: Instant, into effects: inout ClusterEffects) {
        guard coordinator != nil, let deadline = coordinator?.deadline, deadline <= now else { return }
        informCoordinator()
        let outcome: CoordinatorTick.Outcome
        do {
            let audience = audience(force: false)
            let input = coordinator!.beginTick(
                state: replication.state, membership: membership, directives: orders.directives,
                voterObservations: observer.voterObservations, records: observer.records,
                hasQuorum: election.candidate.hasQuorum(at: now), at: now)
            if defersTicks, configuration.scale.isLarge(partitions: input.state.partitions.rows.count) {
                coordinator!.ticks.detach(reading: input.changes, hasQuorum: input.hasQuorum, at: now)
                openTick = CoordinatorTick(coordinator!, input, for: audience)
                effects.tick = openTick
                return
            }
            outcome = coordinator!.tick(input, for: audience)
        }
        follow(outcome, at: now, into: &effects)
    }

    /// Takes the result of ``ClusterEffects/tick``, unless the coordinator has changed otherwise since.
    ///
    /// - Parameter result: nil makes the node run the tick itself, as a simulation does.
    package mutating func endTick(
        _ result: CoordinatorTick.Result? = nil, at now: Instant, into effects: inout ClusterEffects
    ) {
        guard let awaited = coordinator?.ticks.awaited else { return openTick = nil }
        guard let result = result ?? openTick?.run(), result.coordinator.ticks.awaited == awaited else { return }
        if isRecorded { record(.tickEnded, at: now) }
        defer { if isRecorded { record(effects) } }
        firstEvent = effects.network.events.count
        openTick = nil
        // An order that was accepted meanwhile, such as a pause, holds for every step that is not published yet.
        let isOverruled =
            coordinator!.ticks.pending.contains(.directives)
            || awaited.hadQuorum && !election.candidate.hasQuorum(at: now)
        if isSilent || isOverruled {
            coordinator?.ticks.abandon()
        } else {
            coordinator?.resume(as: result.coordinator, at: now)
            follow(result.outcome, at: now, into: &effects)
        }
        endInput(at: now, into: &effects)
    }

    /// Tells the coordinator what other parts of the node know.
    private mutating func informCoordinator() {
        // A node that has just started receives the last plan, perhaps its own, only after its tenure has begun.
        if coordinator!.target.generation == 0, coordinator!.ticks.pending.contains(.plan) {
            coordinator!.inherited.update(to: newestPlan())
        }
        let (voters, majority) = (election.electorate.compactMap { $0 }, election.candidate.majority)
        let own = observer.memory.creators
        let others = replication.state.creators(rememberedBy: 1, of: voters)
        coordinator!.situation.creators = own + others.filter { !own.contains($0) }
        coordinator!.situation.requirements = polledBroker?.requirements ?? []
        coordinator!.situation.quotas = polledBroker?.quotas
        coordinator!.situation.usesAdapter = polledBroker != nil
        if let look = polledBroker?.look { coordinator!.nodeEvents.note(look) }
        coordinator!.situation.rememberedCreators = replication.state.creators(rememberedBy: majority, of: voters)
    }

    /// Passes on to the other parts of the node what a tick has found.
    private mutating func follow(
        _ outcome: CoordinatorTick.Outcome, at now: Instant, into effects: inout ClusterEffects
    ) {
        effects.report(coordinator!.outbox.takeEndedMoves())
        for item in coordinator!.outbox.takeFailures() {
            observer.updateRecord(of: item.member, at: now) { $0.noteFailedCopy(of: item.partition, $1, at: now) }
            coordinator!.note(.observations, at: now)
        }
        var haveEnded = false
        for ending in coordinator!.takeEndings() where orders.end(ending.record, because: ending.reason, at: now) {
            haveEnded = true
        }
        var records = coordinator!.nodeEvents.take() + (coordinator!.rivalWatch.take().map { [.rivalry($0)] } ?? [])
        if !records.isEmpty, !orders.directives.hasRoom(for: records.count) { records = [] }
        orders.take(records, isInformed: replication.comparison.hasAgreed, at: now)
        if haveEnded || !records.isEmpty { keepDirectives(isOwn: true, at: now, into: &effects) }
        if outcome.hasChanged {
            effects.markViewChanged()
            observer.expect(creators: plannedCreators, at: now)
        }
        let said = replication.state.entry(StateEntry.Reference(owner: local, key: StateKey(.tenure)))?.value
        replication.publish(outcome.pages.filter { $0.key.kind != .tenure || $0.value != said }, at: now)
    }

    /// Publishes all pages of the plan and of the steps, and makes the earlier ones void.
    mutating func publishWholePlan(at now: Instant) {
        guard coordinator != nil else { return }
        coordinator!.ticks.abandon()
        let audience = audience(force: true)
        let pages = coordinator!.takePages(force: true, for: audience, at: now)
        replication.publish(pages, at: now)
    }

    private func audience(force: Bool) -> CoordinatorTick.Audience {
        let floor = force ? nil : replication.state.owner(local)?.tenure?.floor
        return CoordinatorTick.Audience(
            floor: floor ?? replication.state.lastVersion,
            readsAcceptance: everybodyReads(version: ProtocolVersion.acceptance))
    }
}
