import Placement
import SWIM

/// Keeps this voter's ``NodeRecords``.
extension ClusterNode {
    /// Samples the members, if that is due.
    ///
    /// - Complexity: O(members × log members)
    mutating func advanceRecords(at now: Instant) {
        guard let deadline = observer.records.deadline, deadline <= now else { return }
        let (state, standings): (ReplicatedState, NodeStandings) = (replication.state, nodeStandings)
        var samples: [(member: MemberID, sample: NodeRecord.Sample)] = []
        for member in membership.members {
            var sample: NodeRecord.Sample = NodeRecord.Sample(standing: standings.standing(of: member.id))
            sample.contact = state.partitions.contacts.contact(of: member.id, by: standings)
            sample.standing.note(sample.contact)
            sample.leaderships = state.partitions.contacts.leaderships(of: member.id)
            sample.hasStaleClaim = state.partitions.contacts.hasStaleClaim(member.id)
            // A voter that is cut off sees everybody as dead.
            sample.isDead = member.state == .dead && observer.voterObservations.deadSince(member.id) != nil
            let attributes: NodeAttributes? = state.attributes(of: member.id)
            sample.isExcused =
                attributes?.stopping != nil
                || attributes?.isBrokerDrained == true && attributes?.isBrokerCordoned == false
                || orders.directives.maintenanceEnd(of: member.name, at: now) != nil
            sample.isReceiving =
                sample.standing.isSlow
                && publishedMoves?.contains {
                    !$0.state.isOver && $0.state != .waiting && $0.move.add.contains(member.name)
                }
                    == true
            samples.append((member.id, sample))
        }
        observer.note(samples, at: now)
    }

    /// Adopts the failed copies that the coordinator reports, so that its successor knows of them.
    mutating func adoptFailedCopies(at now: Instant) {
        guard observer.isVoter else { return }
        for (hold, heardAt) in election.publishedHolds(in: replication.state, membership) {
            guard case .avoided(let name, let partition, let until) = hold, let member = presentMember(named: name)
            else { continue }
            let probation: Probation = Probation(until: heardAt + (until - Hold.publication), failedCopy: partition)
            observer.updateRecord(of: member, at: now) { $0.adopt(probation, $1, at: now) }
        }
    }

    /// Clears the records of the nodes that an operator has just uncordoned.
    mutating func clearRecords(at now: Instant) {
        guard observer.isVoter else { return }
        let known: UInt64 = observer.records.clearingStamp
        for record in orders.directives.records where record.stamp > known {
            guard case .uncordon(let name) = record.directive else { continue }
            observer.records.clearingStamp = max(observer.records.clearingStamp, record.stamp)
            // A voter that has restarted hears of old operations, too.
            guard record.age(at: now) < configuration.reportPatience else { continue }
            for member in membership.members where member.name == name {
                observer.updateRecord(of: member.id, at: now) { record, _ in record.clear(at: now) }
            }
            coordinator?.note(.observations, at: now)
        }
    }

    /// Whether `status` names a node as flapping.
    func isFlapping(_ name: String) -> Bool {
        announcedHolds.contains { if case .flapping(name, _) = $0 { true } else { false } }
    }

    /// Whether `status` names a node as flapping, or as avoided after a failed copy.
    func isOnProbation(_ name: String) -> Bool {
        isFlapping(name) || announcedHolds.contains { if case .avoided(name, _, _) = $0 { true } else { false } }
    }

    private var announcedHolds: [Hold] {
        coordinator?.holds ?? election.publishedHolds(in: replication.state, membership).map(\.hold)
    }

    private func presentMember(named name: String) -> MemberID? {
        membership.members.first { $0.name == name && $0.state.isPresent }?.id
    }
}
