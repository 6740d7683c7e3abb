import Placement
import SWIM

extension ClusterNode {
    /// What has to survive a restart: this node's promise as a voter, the orders that it keeps, and what plans need to
    /// know of absent members.
    func persistedState(at now: Instant) -> PersistedState {
        var persisted = election.promise
        persisted.directives = RunningTimes(
            directives: orders.kept, voters: election.list.isWritten ? election.list : nil,
            observations: observer.rememberedObservations(membership, at: now), openMoves: openMoves
        ).bytes(at: now)
        persisted.memory = observer.memory.bytes
        return persisted
    }

    /// Whether it keeps an order or a voter list, which the members of any cluster that it joins would adopt.
    package var hasOrders: Bool { !orders.kept.isEmpty || election.list.isWritten }

    /// Gives restored orders and observations a time of this process's clock. The first call after a restart is the
    /// first with the current time.
    @inline(__always)
    mutating func anchorDirectives(at now: Instant) {
        guard !isAnchored else { return }
        isAnchored = true
        observer.resume(at: now)
        if orders.anchor(at: now) { publishDirectives(at: now) }
    }

    /// Accepts an operator's directive, unless there is an objection to it.
    mutating func direct(_ directive: Directive, at now: Instant, into effects: inout ClusterEffects) {
        guard objection(to: directive) == nil else { return }
        if directive == .confirm {
            orders.confirmLoss(of: missing, isInformed: replication.comparison.hasAgreed, at: now)
        } else {
            orders.take(directive, isInformed: replication.comparison.hasAgreed, at: now)
        }
        keepDirectives(isOwn: true, at: now, into: &effects)
    }

    /// Adopts the directives that other members publish.
    mutating func adoptDirectives(at now: Instant, into effects: inout ClusterEffects) {
        let isNew = orders.adopt(from: replication.state, at: now)
        statistics.refusedDirectives = orders.directives.refused
        if isNew { keepDirectives(isOwn: false, at: now, into: &effects) }
    }

    /// Publishes and saves orders that have changed, and tells the coordinator.
    ///
    /// - Parameter isOwn: whether this node has accepted or ended a directive itself. Then that is made durable before
    ///   other members hear of it.
    mutating func keepDirectives(isOwn: Bool, at now: Instant, into effects: inout ClusterEffects) {
        followTopics(at: now)
        clearRecords(at: now)
        publishDirectives(at: now)
        if orders.mustPersist(isOwn: isOwn, at: now) { effects.persisted = persistedState(at: now) }
        coordinator?.note(.directives, at: now)
        effects.markViewChanged()
    }

    /// Publishes the directives that have changed, or all of them if forced.
    mutating func publishDirectives(at now: Instant, force: Bool = false) {
        guard !isSilent else { return }
        let version = orders.directives.firstVersion > ProtocolVersion.oldest ? commonVersion : ProtocolVersion.oldest
        let dormancy = dormancy(at: now)
        let pages = orders.takePages(
            readableIn: version, lastVersion: replication.state.lastVersion,
            force: force, dormancy: dormancy, at: now)
        replication.publish(pages, at: now)
    }

    /// Whether any record is old enough to be dormant.
    func hasOldOrders(at now: Instant) -> Bool {
        let retention = configuration.membership.retention
        return orders.directives.records.contains { $0.isUnchanged(for: retention, at: now) }
    }

    private func dormancy(at now: Instant) -> Dormancy? {
        let retention = configuration.membership.retention
        // New and rebuilt voters must save every record.
        guard hasOldOrders(at: now), nextVoters == nil else { return nil }
        if let since = orders.newVoterAt, now - since < retention { return nil }
        return Dormancy(members: membership.members, state: replication.state, retention: retention, at: now)
    }

    /// Publishes and saves how much time has passed for each order, if that is due.
    mutating func advanceOrders(at now: Instant, into effects: inout ClusterEffects) {
        guard let deadline = orders.deadline, deadline <= now else { return }
        let due = orders.takeDue(at: now)
        if due.publish { publishDirectives(at: now) }
        if due.persist { effects.persisted = persistedState(at: now) }
    }

    /// The members whose brokers are missing: those that are suspect or dead, and those that groups name and that have
    /// left, are unknown or have lost their broker. A member is not missing if other members see its broker.
    var missing: [MemberID] {
        let table = replication.state.partitions
        let evidence = nodeStandings.noting(table.contacts)
        var missing = membership.members.filter { $0.state == .suspect || $0.state == .dead }.map(\.id)
        for row in table.rows {
            guard let group = evidence.group(of: row) else { continue }
            missing += (group.voters + group.learners).filter { id in
                if evidence.standing(of: id).isBrokerGone { return true }
                return membership.member(id).map { $0.state == .left } ?? true
            }
        }
        let agentless = observer.voterObservations.agentless
        missing.removeAll(where: agentless.isSeen)
        return missing.sorted().withoutRepetitions
    }
}
