import SWIM

/// Reads what the coordinator publishes, and passes its steps to the local broker.
extension ClusterNode {
    /// ``Election/highestTenure(hasPlan:in:_:)``
    func highestTenure(hasPlan: Bool = false) -> (owner: MemberID, tenure: TenureAnnouncement)? {
        election.highestTenure(hasPlan: hasPlan, in: replication.state, membership)
    }

    /// ``Election/mayCoordinate(_:_:)``
    func mayCoordinate(_ id: MemberID) -> Bool { election.mayCoordinate(id, membership) }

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
        let isReporting = !replication.state.isBrokerAbsent(local)
        let mustPersist = openMoves.update(
            fresh.filter { $0.leader == local }, own: { table.report(on: $0, by: local) },
            isWanted: { [inbox] in inbox.hasStep(for: $0) }, isReporting: isReporting,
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
