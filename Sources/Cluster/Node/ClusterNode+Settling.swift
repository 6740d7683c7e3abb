import SWIM

extension ClusterNode {
    /// Updates everything that depends on the member list or on the replicated state. Every call ends with this.
    ///
    /// Returns whether anything has changed.
    @discardableResult
    mutating func settle(at now: Instant, into effects: inout ClusterEffects) -> Bool {
        var changes: StateChanges = []
        if effects.network.events.count > firstEvent {
            changes = noteEvents(effects.network.events, at: now)
            publishAgentless(at: now)
        }
        if let bootEpoch = effects.network.renewedBootEpoch { replication.renew(bootEpoch: bootEpoch, at: now) }
        if election.areOtherListsStale { election.updateOtherLists(membership, at: now) }
        changes.formUnion(replication.takeChanges())
        if !changes.isEmpty {
            effects.markViewChanged()
            if !changes.isDisjoint(with: [.presence, .attributes]) { orders.noteReaders(at: now) }
            if !changes.isDisjoint(with: [.presence, .observations]) {
                observer.lookForBrokers(in: replication.state, membership, at: now)
            }
            if changes.contains(.observations) {
                observer.listen(to: election.electorate.compactMap { $0 }, in: replication.state, at: now)
                if observer.isVoter { observer.expect(creators: plannedCreators, at: now) }
            }
            if changes.contains(.directives) { adoptDirectives(at: now, into: &effects) }
            if !changes.isDisjoint(with: [.attributes, .directives]) { followVoters(at: now, into: &effects) }
            if changes.contains(.directives) { followRoll(at: now) }
            if changes.contains(.plan), coordinator == nil {
                election.noteHolds(in: replication.state, membership, at: now)
                dropFormerPlan(at: now)
            }
            if !changes.isDisjoint(with: [.plan, .groups]) {
                let hasMadeSteps = coordinator.map { $0.publisher.lastStep > 0 } ?? false
                let outcome = election.listen(
                    to: replication.state, hasMadeSteps: hasMadeSteps, membership, at: now)
                follow(outcome, at: now, into: &effects)
            }
            if !changes.isDisjoint(with: [.plan, .groups, .progress]) { inbox.isStale = true }
            updateInbox(at: now, into: &effects)
            observer.note(
                changes, partitions: replication.state.partitions.rows.count * configuration.scale.factor, at: now)
            coordinator?.note(changes, at: now)
            assert(replication.state.checkInvariants(), "the replicated state is inconsistent")
        }
        membership.stateDigest = replication.state.digest
        return !changes.isEmpty || effects.network.renewedBootEpoch != nil
    }

    /// Handles the changes that this call has made in the member list.
    private mutating func noteEvents(_ events: [MembershipEvent], at now: Instant) -> StateChanges {
        for event in events[firstEvent...] {
            noteReturn(event, at: now)
            replication.note(event, membership)
            election.note(event, membership)
            observer.note(event, at: now)
        }
        firstEvent = events.count
        if membership.presentCount > 1 { replication.introduce(at: now) }
        return .suspicion
    }

    // MARK: - The coordinator's entries

    /// ``Election/highestTenure(hasPlan:in:_:)``
    func highestTenure(hasPlan: Bool = false) -> (owner: MemberID, tenure: TenureAnnouncement)? {
        election.highestTenure(hasPlan: hasPlan, in: replication.state, membership)
    }

    /// ``Election/mayCoordinate(_:_:)``
    func mayCoordinate(_ id: MemberID) -> Bool { election.mayCoordinate(id, membership) }

    /// Notes a member's settings, and counts tenures and epochs in an accepted entry that this node does not follow.
    /// Such an entry is kept, because its owner may still get a voter's name.
    mutating func noteAccepted(_ entry: StateEntry) {
        switch entry.payload {
        case .attributes(let attributes):
            election.note(attributes.shared, of: entry.owner)
            if let list = attributes.shared.statement?.list { listKeeper.hear(list, beside: election.list) }
        case .tenure(let tenure):
            if !mayCoordinate(entry.owner) {
                statistics.foreignTenures &+= 1
            } else if tenure.epoch > election.candidate.epochLimit {
                statistics.implausibleEpochs &+= 1
            }
        case .replicas(let reports):
            let excessive = reports.count { $0.group.epoch > election.candidate.epochLimit }
            statistics.implausibleEpochs &+= UInt64(excessive)
        case .inventory, .steps, .moves, .refusals, .directives, .directivePages, .observations,
            .observationPages, .holds, .existence, .existencePages, .agentless, .agentlessPages:
            break
        }
    }

    /// The pages with the steps of the highest epoch, and that epoch.
    var stepPages: (pages: [[ReplicaStep]], epoch: UInt64) {
        guard let (id, tenure) = highestTenure(), tenure.epoch >= election.promise.promisedEpoch || !election.isVoter,
            let owner = replication.state.owner(id)
        else { return ([], 0) }
        let pages = owner.pages(.steps).prefix(tenure.stepPages).map { entry in
            if case .steps(let page) = entry.payload { page } else { [ReplicaStep]() }
        }
        return (pages, tenure.epoch)
    }

    /// Takes the steps that concern the local broker, and hands new ones to it, if that is due.
    mutating func updateInbox(at now: Instant, into effects: inout ClusterEffects) {
        guard inbox.isStale, inbox.updateAt <= now else { return }
        let (pages, epoch) = stepPages
        let fresh = inbox.update(pages, epoch: epoch, for: local, at: now)
        inbox.isStale = false
        let count = pages.reduce(0) { $0 + $1.count }
        inbox.updateAt =
            now + configuration.scale.pause(after: count, each: .microseconds(100), atMost: .milliseconds(200))
        let (table, local) = (replication.state.partitions, local)
        let mustPersist = openMoves.update(
            fresh.filter { $0.leader == local }, own: { table.report(on: $0, by: local) },
            patience: configuration.stallAfter, at: now)
        if mustPersist {
            effects.persisted = persistedState(at: now)
            // Their surplus voters may have changed.
            for step in fresh where step.leader == local { polledBroker?.repeatReport(on: step.partition) }
        }
        for step in fresh { effects.perform(step) }
        if inbox.hasChanged { effects.markDesiredChanged() }
    }
}
