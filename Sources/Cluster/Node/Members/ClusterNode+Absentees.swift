import SWIM

/// Hands what voters remember of absent members over to new voters.
///
/// A node's attributes spread only while it is present. So a new voter may never have heard the name of a node that is
/// switched off, and would overlook its maintenance and its rack.
extension ClusterNode {
    /// The voters of the files have seen every member themselves.
    private var handsOverAbsentees: Bool { election.list.isWritten }

    mutating func takeObservationPages(force: Bool = false, at now: Instant) -> [Publication] {
        let absentees = handsOverAbsentees ? observer.memory.absentees : []
        return observer.takePages(from: replication.state, membership, describing: absentees, force: force, at: now)
    }

    /// The absent members that present and former voters describe.
    var describedAbsentees: [RememberedMember] {
        guard handsOverAbsentees else { return [] }
        let brokers = observer.voterObservations.agentless.named
        var members: [RememberedMember] = []
        for owner in replication.state.owners where mayCoordinate(owner.id) {
            for entry in owner.pages(.observationPages) {
                guard case .observationPages(let page) = entry.payload else { continue }
                for observation in page where Member.isValidName(observation.name.utf8) {
                    var attributes = observation.attributes
                    attributes?.brokerName = brokers.first { $0.member == observation.member }?.name
                    members.append(RememberedMember(observation.member, name: observation.name, attributes: attributes))
                }
            }
        }
        return members
    }
}
