package import SWIM

/// Tells all members at once that the local broker has stopped, and finds out how theirs are.
extension ClusterNode {
    /// What the evidence says about the broker of each member.
    ///
    /// - Complexity: O(members), and O(members) more for each broker that is not reached
    package var brokerFindings: [(MemberID, BrokerFinding)] {
        let (state, agentless) = (replication.state, observer.voterObservations.agentless)
        let evidence = CurrentEvidence(standings: nodeStandings)
        return membership.members.map { ($0.id, BrokerFinding($0, in: state, agentless, evidence)) }
    }

    /// Publishes the local broker's complaints. A stop goes to every member directly, because rumours take several rounds.
    mutating func complain(
        of complaints: [BrokerComplaint], at now: Instant, into effects: inout ClusterEffects,
        besides change: (inout NodeAttributes) -> Void = { _ in }
    ) {
        let (wasStopped, complaints) = (ownTroubles.isStopped, readable(complaints))
        describeItself(at: now) { attributes in
            attributes.troubles.complaints = complaints
            change(&attributes)
        }
        guard ownTroubles.isStopped, !wasStopped else { return }
        replication.tellEveryMember(StateKey(.attributes), membership, into: &effects.network, counting: &statistics)
    }

    /// The adapter has seen its broker stop.
    mutating func noteBrokerStop(at now: Instant, into effects: inout ClusterEffects) {
        polledBroker?.stoppedAt = now
        complain(of: ownTroubles.complaints.filter { $0.kind != .stopped } + [.stopped], at: now, into: &effects)
    }

    /// A broker that has returned is up even if its adapter no longer works. Other brokers may list a dead one as in sync for a while.
    mutating func reviewBrokerStop(at now: Instant) {
        guard let stoppedAt = polledBroker?.stoppedAt, now - stoppedAt >= configuration.reportPatience,
            ownTroubles.isStopped,
            replication.state.partitions.contacts.contact(of: local, by: CurrentEvidence(standings: nodeStandings))
                == .reached
        else { return }
        describeItself(at: now) { $0.troubles.complaints.removeAll { $0.kind == .stopped } }
    }

    private var ownTroubles: NodeAttributes.Troubles {
        replication.state.attributes(of: local)?.troubles ?? NodeAttributes.Troubles()
    }
}
