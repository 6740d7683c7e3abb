import Placement
package import SWIM

/// How a node leaves: for a while, or for good.
extension ClusterNode {
    /// Leaves for a while. A process that is stopped is usually started again, so nothing should be copied. The others
    /// wait for this node's replicas as if it had died, but do not suspect it first.
    package mutating func stop(at now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { record(.stop, at: now) }
        defer { if isRecorded { record(effects) } }
        beginInput(at: now, effects)
        announceLeave(at: now, into: &effects)
        endInput(at: now, into: &effects)
    }

    /// Leaves for good. The replicas that this node still has are placed elsewhere at once, and it gets no new ones.
    mutating func leaveForGood(at now: Instant, into effects: inout ClusterEffects) {
        if !isSilent, !election.candidate.voters.isEmpty {
            orders.confirmLoss(of: [local], isInformed: replication.comparison.hasAgreed, at: now)
            keepDirectives(isOwn: true, at: now, into: &effects)
        }
        if !isSilent { announceNoReturn(at: now, into: &effects) }
        announceLeave(at: now, into: &effects)
    }

    /// Tells subscribers that this departure is no restart. The confirmed loss cannot tell them: only clusters with
    /// voters have it, and it outlives a return. The attributes end with the process.
    ///
    /// Every member is told directly, because the leave itself spreads faster than updates do.
    private mutating func announceNoReturn(at now: Instant, into effects: inout ClusterEffects) {
        describeItself(at: now) { $0.stopping = .gone }
        replication.tellEveryMember(StateKey(.attributes), membership, into: &effects.network, counting: &statistics)
    }

    /// How often the last updates are sent before a node leaves, because no other member has them yet.
    private static let lastRounds = 3

    private mutating func announceLeave(at now: Instant, into effects: inout ClusterEffects) {
        for _ in 0..<ClusterNode.lastRounds where !isSilent && replication.hasUpdates {
            replication.tellUpdates(&membership, at: now, into: &effects.network, counting: &statistics)
        }
        isLeaving = true
        coordinator = nil
        election.resign()
        membership.leave(at: now, into: &effects.network)
    }
}
