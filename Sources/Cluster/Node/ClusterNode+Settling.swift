import SWIM

extension ClusterNode {
    /// Updates everything that depends on the member list or on the replicated state. Every call ends with this.
    ///
    /// Returns whether anything has changed.
    @discardableResult
    mutating func settle(at now: Instant, into effects: inout ClusterEffects) -> Bool {
        var changes: StateChanges = []
        let mayLackLabels = replication.noteReturn(membership, at: now) || !effects.network.strangerEvents.isEmpty
        if mayLackLabels {
            for (_, event) in effects.network.strangerEvents {
                replication.note(ofStranger: event, membership, at: now)
            }
            effects.markViewChanged()
        }
        if effects.network.events.count > firstEvent {
            changes = noteEvents(effects.network.events, at: now)
            publishAgentless(at: now)
        }
        if let bootEpoch = effects.network.renewedBootEpoch { replication.renew(bootEpoch: bootEpoch, at: now) }
        if election.areOtherListsStale { election.updateOtherLists(membership, at: now) }
        changes.formUnion(replication.takeChanges())
        if !changes.isEmpty { distribute(changes, at: now, into: &effects) }
        membership.stateDigest = replication.state.digest
        return !changes.isEmpty || mayLackLabels || effects.network.renewedBootEpoch != nil
    }

    /// Tells each part what has changed. The order matters: each part reads what those before it have concluded.
    private mutating func distribute(_ changes: StateChanges, at now: Instant, into effects: inout ClusterEffects) {
        effects.markViewChanged()
        followMembers(after: changes, at: now)
        followOrders(after: changes, at: now, into: &effects)
        followCoordinator(after: changes, at: now, into: &effects)
        observer.note(
            changes, partitions: replication.state.partitions.rows.count * configuration.scale.factor, at: now)
        coordinator?.note(changes, at: now)
        assert(replication.state.checkInvariants(), "the replicated state is inconsistent")
    }

    /// Updates which formats the members read, and who is missing in the eyes of the voters.
    private mutating func followMembers(after changes: StateChanges, at now: Instant) {
        if !changes.isDisjoint(with: [.presence, .attributes]) {
            orders.noteReaders(at: now)
            let voters = election.electorate.compactMap { $0 }
            orders.note(voters: voters, isInformed: replication.comparison.hasAgreed, at: now)
        }
        if !changes.isDisjoint(with: [.presence, .observations]) {
            observer.lookForBrokers(in: replication.state, membership, at: now)
        }
        guard changes.contains(.observations) else { return }
        observer.listen(to: election.electorate.compactMap { $0 }, in: replication.state, at: now)
        if observer.isVoter { observer.expect(creators: plannedCreators, at: now) }
    }

    /// Adopts new operations. A change of the voters and a roll are operations that each node carries out itself.
    private mutating func followOrders(after changes: StateChanges, at now: Instant, into effects: inout ClusterEffects)
    {
        if changes.contains(.directives) { adoptDirectives(at: now, into: &effects) }
        if !changes.isDisjoint(with: [.attributes, .directives]) { followVoters(at: now, into: &effects) }
        if changes.contains(.directives) { followRoll(at: now) }
        if !changes.isDisjoint(with: [.presence, .attributes, .directives]), hasOldOrders(at: now) {
            orders.reviewPages(at: now)
        }
    }

    /// Finds out who coordinates, and then takes that node's steps for the local broker.
    private mutating func followCoordinator(
        after changes: StateChanges, at now: Instant, into effects: inout ClusterEffects
    ) {
        if changes.contains(.plan), coordinator == nil {
            election.noteHolds(in: replication.state, membership, at: now)
            adoptFailedCopies(at: now)
            dropFormerPlan(at: now)
        }
        if !changes.isDisjoint(with: [.plan, .attributes]), coordinator == nil, observer.isVoter {
            observer.expect(creators: unsavedCreators, at: now)
        }
        // Brokers report epochs, too.
        if !changes.isDisjoint(with: [.plan, .groups]) {
            let hasMadeSteps = coordinator.map { $0.publisher.lastStep > 0 } ?? false
            let outcome = election.listen(to: replication.state, hasMadeSteps: hasMadeSteps, membership, at: now)
            follow(outcome, at: now, into: &effects)
        }
        if !changes.isDisjoint(with: [.plan, .groups, .progress]) { inbox.isStale = true }
        updateInbox(at: now, into: &effects)
    }

    /// Handles the changes that this call has made in the member list.
    private mutating func noteEvents(_ events: [MembershipEvent], at now: Instant) -> StateChanges {
        for event in events[firstEvent...] {
            noteReturn(event, at: now)
            replication.note(event, membership, at: now)
            election.note(event, membership)
            observer.note(event, at: now)
        }
        firstEvent = events.count
        if membership.presentCount > 1 { replication.introduce(at: now) }
        return .suspicion
    }
}
