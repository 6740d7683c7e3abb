import Placement
package import SWIM

extension ClusterNode {
    /// Whether this node has started so recently that others may know of plans that it has not received.
    package var isCatchingUp: Bool { !replication.comparison.hasAgreed && election.candidate.highestEpoch > 0 }

    /// Publishes, sends and compares replicated state, and repeats steps, if that is due.
    mutating func advanceReplication(at now: Instant, into effects: inout ClusterEffects) {
        let wanted = replication.absentMembers.wantedCount
        replication.advance(to: now, &membership, into: &effects.network, counting: &statistics)
        if replication.absentMembers.wantedCount != wanted { effects.markViewChanged() }
        updateInbox(at: now, into: &effects)
        if let deadline = inbox.deadline, deadline <= now {
            let overdue = inbox.takeOverdue(for: local, in: replication.state.partitions, at: now)
            for step in overdue { effects.perform(step) }
        }
        republishIfDue(at: now)
    }

    /// Updates what this node remembers and publishes about other members, if that is due.
    mutating func advanceObserver(at now: Instant, into effects: inout ClusterEffects) {
        guard let deadline = observer.deadline, deadline <= now else { return }
        let creators = plannedCreators
        let described = describedAbsentees
        let mustPersist = observer.remember(
            replication.state, membership, creators: creators, described: described, at: now)
        if !configuration.confirmsSaves, canSave { observer.noteSaved() }
        publishMemory(at: now)
        publishAgentless(at: now)
        publishSaveFailure(at: now)
        let pages = takeObservationPages(at: now)
        replication.publish(pages, at: now)
        if mustPersist || !pages.isEmpty { effects.persisted = persistedState(at: now) }
    }

    /// The members on which the coordinator creates partitions, as far as this node knows.
    var plannedCreators: [MemberID] {
        if let creators = coordinator?.creators { return creators }
        return (highestTenure().map { replication.state.creators(rememberedBy: $0.owner) } ?? []) + unsavedCreators
    }

    /// A coordinator publishes only the creators that it has saved. If it cannot save, the other voters read them from
    /// its plan, and are the majority without it.
    var unsavedCreators: [MemberID] {
        guard let owner = highestTenure()?.owner, replication.state.attributes(of: owner)?.troubles.saveFailure != nil
        else { return [] }
        let creations = (publishedMoves ?? []).filter {
            !$0.state.isOver && $0.move.leaderBefore == nil && $0.move.remove.isEmpty
        }
        return creations.flatMap(\.move.add).sorted().withoutRepetitions
            .compactMap { membership.presentMember(named: $0) }
    }

    /// Whether something waits for ``noteSaved(at:into:)``.
    package var awaitsSave: Bool { observer.memory.hasUnsavedCreators || listKeeper.saving != nil || !canSave }

    /// Everything that ``ClusterEffects/persisted`` has asked for is on disk. See
    /// ``ClusterConfiguration/confirmsSaves``.
    package mutating func noteSaved(at now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { record(.saved, at: now) }
        defer { if isRecorded { record(effects) } }
        firstEvent = effects.network.events.count
        (listKeeper.disk, listKeeper.diskFailure) = (.working, nil)
        publishSaveFailure(at: now)
        observer.noteSaved()
        if !isSilent { publishMemory(at: now) }
        publishVoters(at: now)
        endInput(at: now, into: &effects)
    }

    private mutating func publishMemory(force: Bool = false, at now: Instant) {
        let pages = observer.takeMemoryPages(lastVersion: replication.state.lastVersion, force: force)
        replication.publish(pages, at: now)
    }

    /// Other members hold entries of this node that this process has not published. Publishes everything again, with
    /// higher versions.
    mutating func outrank(_ ownVersion: ReplicatedState.OwnVersion, at now: Instant) {
        replication.outrank(ownVersion, at: now)
        if ownVersion.isOfDirectives {
            orders.expectIndex()
            observer.expectIndices()
        }
        republishIfDue(at: now)
    }

    /// Makes every part publish its entries again, if that is due.
    private mutating func republishIfDue(at now: Instant) {
        guard let isOfTenure = replication.republish(at: now) else { return }
        publishDirectives(at: now, force: true)
        let pages = takeObservationPages(force: true, at: now)
        replication.publish(pages, at: now)
        publishAgentless(at: now, force: true)
        publishMemory(force: true, at: now)
        if coordinator != nil {
            publishWholePlan(at: now)
        } else if isOfTenure {
            publishEndOfTenure(epoch: election.candidate.highestEpoch, at: now)
        }
    }
}
